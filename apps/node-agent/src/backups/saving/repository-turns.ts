const EXCLUSIVE = ['forget', 'prune', 'rebuild-index', 'repair', 'tag'];
/** These take no lock, but fail if a prune rewrites the files that they read. */
const READING = ['restore', 'dump'];

function mustWait(command: string, running: string): boolean {
  if (command === 'backup') return EXCLUSIVE.includes(running);
  return EXCLUSIVE.includes(command) && ['backup', ...EXCLUSIVE, ...READING].includes(running);
}

/** Makes the commands of this process wait for each other where restic would refuse one because of the other's lock. */
export class RepositoryTurns {
  private readonly running = new Set<{ repository: string; command: string; ended: Promise<void> }>();

  async run(repository: string, command: string, work: () => Promise<void>): Promise<void> {
    for (;;) {
      const obstacle = [...this.running].find((one) => one.repository === repository && mustWait(command, one.command));
      if (obstacle === undefined) break;
      await obstacle.ended.catch(() => undefined);
    }
    const turn = { repository, command, ended: work().finally((): void => void this.running.delete(turn)) };
    this.running.add(turn);
    await turn.ended;
  }
}
