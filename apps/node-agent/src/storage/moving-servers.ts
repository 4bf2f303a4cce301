import type { MountedStore } from '#libs/contracts';
import type { MountPort } from '#libs/host';
import { mountAt, serverOf, usedAt } from '#libs/storage';

const REDIRECT_ATTEMPTS = 10;

/** Keeps open files working when a store moves to another NFS server. */
export class MovingServers {
  constructor(private readonly mounts: Pick<MountPort, 'list' | 'reaches' | 'redirect'>) {}

  /**
   * Returns the store as it should be mounted right now. A store that gains or loses a replica changes its NFS version,
   * so that the kernel does not share a connection between the two mounts. The old mount stays until the new server
   * answers; its open files are then redirected to that server.
   */
  async resolve(store: MountedStore): Promise<MountedStore> {
    const { name, source } = store;
    if (source.kind === 'own' || source.formerServers === undefined) return store;
    const mount = mountAt(await this.mounts.list(), usedAt(name));
    const version = (['4.1', '4.2'] as const).find((one) => mount?.options.includes(`vers=${one}`));
    if (mount === undefined || version === undefined) return store;
    if (version === source.version) return store;
    const present = serverOf(mount.source);
    for (const server of source.servers) {
      if (!(await this.mounts.reaches(server))) continue;
      await this.redirectOpenFiles(present, server);
      return store;
    }
    return { ...store, source: { ...source, servers: [present], version } };
  }

  /** If every attempt fails, as it does before Linux 5.14, programs with open files wait until they are killed. */
  private async redirectOpenFiles(from: string, to: string): Promise<void> {
    for (let attempt = 1; attempt <= REDIRECT_ATTEMPTS; attempt++) {
      try {
        await this.mounts.redirect(from, to);
        return;
      } catch {
        // A redirect times out while the kernel waits to reconnect to the old address.
      }
    }
  }
}
