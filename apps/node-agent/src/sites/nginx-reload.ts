import { type BackgroundProcess, hasHandledSignal, isAnyNginxWorkerAccepting } from '#libs/host';

export type ReloadOutcome = 'running' | 'loaded' | 'refused';

export interface ChildLister {
  listChildren(process: BackgroundProcess): Promise<number[]>;
}

/**
 * Follows one reload of nginx. A configuration that has passed `nginx -t` can still fail to load, such as for lack of
 * file descriptors or memory. nginx then keeps its workers, and says so only in its log.
 */
export class NginxReload {
  private constructor(
    private readonly processes: ChildLister,
    private readonly master: BackgroundProcess,
    private readonly formerChildren: readonly number[],
  ) {}

  /** Call this just before the signal is sent. */
  static async begin(processes: ChildLister, master: BackgroundProcess): Promise<NginxReload> {
    return new NginxReload(processes, master, await processes.listChildren(master));
  }

  async readOutcome(): Promise<ReloadOutcome> {
    const { processes, master, formerChildren } = this;
    // Asked first, because nginx may start its new workers and become idle between the two questions.
    const isIdle = await hasHandledSignal(master.pid, 'SIGHUP');
    const children = await processes.listChildren(master);
    if (children.length === 0 || children.some((pid) => !formerChildren.includes(pid))) return 'loaded';
    return isIdle ? 'refused' : 'running';
  }

  /** Whether nginx has refused the configuration, or new connections reach only its new workers. */
  async hasEnded(): Promise<boolean> {
    if (!(await hasHandledSignal(this.master.pid, 'SIGHUP'))) return false;
    return (await this.readOutcome()) === 'refused' || !(await isAnyNginxWorkerAccepting(this.formerChildren));
  }
}
