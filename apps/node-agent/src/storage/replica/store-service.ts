import type { KeptStore, MachineState } from '#libs/contracts';
import type { Host, ReplicaPort } from '#libs/host';
import { Stopwatch } from '#libs/redundancy';
import { DRBD, EXPORT_ROOT, isReadOnly, keptAt, mountAt, planStoreStart, type StoreServerStep } from '#libs/storage';
import type { PartResult } from '../../machine-state/part.js';
import type { Clock } from '../../shared/clock.js';
import { Mutex } from '../../shared/mutex.js';
import type { StoresPart } from '../stores.part.js';

/** How long rpc.mountd or nfsdcld may be missing before the store fails over. NFS keeps working for that long. */
const DAEMON_RESTART_MS = 10_000;

/** Returns the store as its holder mounts it: on the DRBD device. */
export const onDrbd = (store: KeptStore): KeptStore => ({ ...store, backing: { kind: 'device', path: DRBD.device } });

/**
 * Mounts and exports stores. Both the reconciler and the writer role's driver use this class, and a lock keeps them
 * from working at the same time.
 */
export class StoreService {
  private readonly mutex = new Mutex();
  private readonly daemonWatch: Stopwatch;

  constructor(
    private readonly stores: Pick<StoresPart, 'reconcile' | 'checkSoon'>,
    private readonly host: Pick<Host, 'storeServer' | 'mounts'>,
    private readonly drbd: Pick<ReplicaPort, 'endUsers' | 'unmount'>,
    clock: Pick<Clock, 'monotonicMs'>,
  ) {
    this.daemonWatch = new Stopwatch(clock);
  }

  /** `choose` is called once the lock is held. If it returns null, nothing is touched. */
  keep(document: MachineState | null, choose: () => KeptStore[] | null): Promise<PartResult> {
    return this.mutex.run(async () => {
      const stores = choose();
      if (stores === null) return { aim: '', steps: [], failures: [] };
      const chosen = document && { ...document, sections: { ...document.sections, stores } };
      // A repair that began before the store was given up must not start the NFS server again.
      return this.stores.reconcile(chosen, () => choose() === null);
    });
  }

  /**
   * Only mounts and exports a store, because clients are waiting. Its directories, quotas and size are left to the next
   * `keep`. `beforeStep` may throw to end the work.
   */
  start(store: KeptStore, beforeStep: (step: StoreServerStep) => Promise<void>): Promise<void> {
    return this.mutex.run(async () => {
      const { storeServer } = this.host;
      const observed = await storeServer.observe([{ ...store, folders: [], purged: [] }], []);
      for (const step of planStoreStart(store, observed)) {
        await beforeStep(step);
        await storeServer.apply(step);
      }
    });
  }

  /** Returns why clients are not being served, or null if they are. Also schedules the repair of the NFS server. */
  async trouble(store: string): Promise<string | null> {
    const mount = mountAt(await this.host.mounts.list(), keptAt(store));
    if (mount === undefined) return 'The store is not mounted.';
    if (isReadOnly(mount)) return 'Its file system has become read-only: see dmesg.';
    const { isServing, hasLostDaemon = false } = await this.host.storeServer.observe([], []);
    // Routine checks are further apart than the outage tolerance, so the store would fail over before its repair.
    if (!isServing || hasLostDaemon) this.stores.checkSoon();
    const unchangedMs = this.daemonWatch.msAt(hasLostDaemon);
    if (!isServing) return 'The NFS server is not running.';
    return hasLostDaemon && unchangedMs >= DAEMON_RESTART_MS ? 'rpc.mountd or nfsdcld is not running.' : null;
  }

  /** Stops the NFS server before unmounting, so that clients wait instead of getting errors about missing files. */
  async stop(): Promise<void> {
    const { storeServer, mounts } = this.host;
    const mounted = async (): Promise<string[]> =>
      (await mounts.list())
        .filter(({ target }) => target.startsWith(`${EXPORT_ROOT}/`))
        .map(({ target }) => target.slice(EXPORT_ROOT.length + 1));
    // Kill long-running work on the directories first, because it would hold the lock.
    for (const store of await mounted()) this.drbd.endUsers(store);
    await this.mutex.run(async () => {
      const stores = await mounted();
      if (stores.length > 0)
        await storeServer.apply({ kind: 'stop-serving', reason: 'this node stops serving the store' });
      for (const store of stores) await this.drbd.unmount(store);
      await this.stores.reconcile(null);
    });
  }
}
