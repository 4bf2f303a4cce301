import { decodeTime } from 'ulid';
import { z } from 'zod';
import { ARBITER_PORTS, LONE_GROUNDS, type LoneGround, type Voter } from '#libs/contracts';
import { EtcdLeaseStore, VoterPaths } from '#libs/etcd';
import { beginEra, readOffset } from '#libs/redundancy';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import type { StateDirectory } from '../../shared/state-directory.js';
import { believedMembers } from './believed-members.js';
import type { EtcdServer } from './etcd-server.js';
import type { ArbiterConfig } from './arbiter-config.js';

const FILE = 'alone.json';
const START_MS = 45_000;
const RETRY_MS = 150;

const mark = z.object({
  arbiterId: z.string(),
  ground: z.enum(LONE_GROUNDS),
  /**
   * The epoch offset that `beginEra` returned when this voter continued alone. Null if that call has not finished yet.
   */
  offset: z.int().nullable(),
});
type Mark = z.infer<typeof mark>;

/**
 * Makes this node the only voter. Stops this node from voting if another voter may also have made itself the only voter
 * since then.
 */
export class LoneVoter {
  private mark: Mark | null = null;
  /** True if, since this node began to vote alone, no other voter can have considered it powered off. */
  private isUnbroken = false;

  constructor(
    private readonly folder: StateDirectory,
    private readonly server: EtcdServer,
    private readonly clock: Clock,
    private readonly log: Log,
  ) {}

  async load(): Promise<void> {
    const text = await this.folder.read(FILE);
    this.mark = text === null ? null : mark.parse(JSON.parse(text));
    this.isUnbroken = this.mark !== null && this.mark.offset !== null && (await this.server.isRunning());
  }

  /** Why this node votes alone; undefined if it does not. */
  ground(): LoneGround | undefined {
    return this.mark?.ground;
  }

  async begin(
    { section, others }: ArbiterConfig,
    self: Voter,
    ground: LoneGround,
    mayStill: () => boolean | Promise<boolean>,
  ): Promise<void> {
    const { server, clock } = this;
    await server.stop();
    if (!(await mayStill()))
      throw new Error(
        'The node does not continue alone: its casting vote expired, or the tie-breaker no longer allows it.',
      );
    this.isUnbroken = false;
    await this.write({ arbiterId: section.id, ground, offset: null });
    const aside = new VoterPaths({ ...section, voters: [self] }, ARBITER_PORTS.aside);
    const parting = { ground, otherIds: others.map(({ machineId }) => machineId), foundedMs: decodeTime(section.id) };
    const offset = await this.retryDuringStart(async () => {
      await server.runAside(self);
      if (!(await server.hasSnapshot())) throw new Error('etcd has not taken a snapshot.');
      return beginEra(new EtcdLeaseStore(() => aside), { ...parting, nowMs: clock.now().getTime() });
    }).finally(() => server.stop());
    await this.write({ arbiterId: section.id, ground, offset });
    this.isUnbroken = true;
    this.log.warn('this node now votes alone', { ground });
    await this.retryDuringStart(() => server.run(self));
  }

  /** Returns why etcd must not run now, or null if it may. */
  async blockedReason(config: ArbiterConfig): Promise<string | null> {
    if (this.mark?.arbiterId !== config.section.id) await this.end();
    if (this.mark === null) return null;
    const { offset } = this.mark;
    const theirs = await readOffset(new EtcdLeaseStore(() => config.otherPaths)).catch(() => null);
    if (theirs !== null && (offset === null || theirs > offset)) {
      this.log.warn('another voter continued alone more recently; this node joins it');
      await this.server.forget();
      await this.end();
      return null;
    }
    this.isUnbroken ||= offset !== null && (await isAwaited(config));
    if (this.isUnbroken) return null;
    await this.server.stop();
    const names = config.others.map(({ name }) => name).join(' or ');
    return `it was restarted while it voted alone, and cannot know whether ${names} continued in the meantime`;
  }

  /** Call when another voter has joined, or when etcd's data was deleted. */
  async end(): Promise<void> {
    if (this.mark !== null) await this.folder.remove(FILE);
    this.mark = null;
  }

  private async write(next: Mark): Promise<void> {
    await this.folder.write(FILE, JSON.stringify(next));
    this.mark = next;
  }

  private async retryDuringStart<T>(work: () => Promise<T>): Promise<T> {
    const untilMs = this.clock.monotonicMs() + START_MS;
    for (;;) {
      try {
        return await work();
      } catch (error) {
        if (this.clock.monotonicMs() > untilMs) throw error;
        await this.clock.sleep(RETRY_MS);
      }
    }
  }
}

/** Whether every other voter still lists this node as a member. */
async function isAwaited({ section, others, machineId }: ArbiterConfig): Promise<boolean> {
  const lists = await Promise.all(others.map((voter) => believedMembers(section, voter)));
  return lists.every((members) => members?.some(({ name }) => name === machineId) === true);
}
