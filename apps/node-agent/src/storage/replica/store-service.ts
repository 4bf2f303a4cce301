import type { KeptStore, MachineState } from '#libs/contracts';
import type { Host, ReplicaPort } from '#libs/host';
import { DRBD, EXPORT_ROOT, keptAt, mountAt } from '#libs/storage';
import type { MachinePart, PartResult } from '../../machine-state/part.js';
import { Mutex } from '../../shared/mutex.js';

/** The store as its holder keeps it. */
export const onDrbd = (store: KeptStore): KeptStore => ({ ...store, backing: { kind: 'device', path: DRBD.device } });

/** Mounts and exports, for the document and for a writer role: one of them at a time. */
export class StoreService {
  private readonly mutex = new Mutex();

  constructor(
    private readonly stores: MachinePart,
    private readonly host: Pick<Host, 'keeper' | 'mounts'>,
    private readonly drbd: Pick<ReplicaPort, 'endUsers' | 'unmount'>,
  ) {}

  /** `choose` is asked when its turn has come; null: nothing may be touched. */
  keep(document: MachineState | null, choose: () => KeptStore[] | null): Promise<PartResult> {
    return this.mutex.run(async () => {
      const stores = choose();
      if (stores === null) return { aim: '', steps: [], failures: [] };
      return this.stores.reconcile(document && { ...document, sections: { ...document.sections, stores } });
    });
  }

  /** Why clients are not served; null: they are. */
  async trouble(store: string): Promise<string | null> {
    const mount = mountAt(await this.host.mounts.list(), keptAt(store));
    if (mount === undefined) return 'The store is not mounted.';
    if (mount.options.includes('ro')) return 'Its file system has become read-only: see dmesg.';
    return (await this.host.keeper.observe([], [])).isServing ? null : 'The NFS server does not run.';
  }

  /** The server stops first: clients then wait, instead of hearing that their files are gone. */
  async stop(): Promise<void> {
    const { keeper, mounts } = this.host;
    const mounted = async (): Promise<string[]> =>
      (await mounts.list())
        .filter(({ target }) => target.startsWith(`${EXPORT_ROOT}/`))
        .map(({ target }) => target.slice(EXPORT_ROOT.length + 1));
    // Long work on folders would keep the turn.
    for (const store of await mounted()) this.drbd.endUsers(store);
    await this.mutex.run(async () => {
      const stores = await mounted();
      if (stores.length > 0) await keeper.apply({ kind: 'stop-serving', reason: 'the store leaves' });
      for (const store of stores) await this.drbd.unmount(store);
      await this.stores.reconcile(null);
    });
  }
}
