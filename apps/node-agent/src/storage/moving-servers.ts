import type { MountedStore } from '#libs/contracts';
import type { MountPort } from '#libs/host';
import { mountAt, serverOf, usedAt } from '#libs/storage';
import type { Clock } from '../shared/clock.js';
import type { UsedStores } from './used-stores.js';

const RECONNECT_MS = 15_000;

/** Keeps files open while the server of their store becomes another one. */
export class MovingServers {
  private readonly reconnectedAtMs = new Map<string, number>();

  constructor(
    private readonly mounts: Pick<MountPort, 'list' | 'reaches' | 'redirect'>,
    private readonly seen: Pick<UsedStores, 'of'>,
    private readonly clock: Pick<Clock, 'monotonicMs'>,
  ) {}

  /**
   * The store as it shall be mounted now. One that gets or loses a replica changes its version of NFS, so that the kernel shares no
   * connection between the two mounts. The former mount stays until the new server answers; what is open there then goes on with it.
   */
  async follow(store: MountedStore): Promise<MountedStore> {
    const { name, source } = store;
    if (source.kind === 'own' || source.formerServers === undefined) return store;
    const mount = mountAt(await this.mounts.list(), usedAt(name));
    const version = (['4.1', '4.2'] as const).find((one) => mount?.options.includes(`vers=${one}`));
    if (mount === undefined || version === undefined) return store;
    const present = serverOf(mount.source);
    if (version === source.version) {
      if (source.isFloating === true) await this.reconnect(name, present);
      return store;
    }
    for (const server of source.servers) {
      if (!(await this.mounts.reaches(server))) continue;
      // Before Linux 5.14 it cannot be done, and programs with open files wait until they are ended.
      await this.mounts.redirect(present, server).catch(() => undefined);
      return store;
    }
    return { ...store, source: { ...source, servers: [present], version } };
  }

  /** TCP repeats ever more slowly, and might find the new holder only after the time for reclaiming locks. */
  private async reconnect(name: string, server: string): Promise<void> {
    const sinceMs = this.clock.monotonicMs() - (this.reconnectedAtMs.get(name) ?? -Infinity);
    if (this.seen.of(name)?.state !== 'hung' || sinceMs < RECONNECT_MS || !(await this.mounts.reaches(server))) return;
    this.reconnectedAtMs.set(name, this.clock.monotonicMs());
    await this.mounts.redirect(server, server).catch(() => undefined);
  }
}
