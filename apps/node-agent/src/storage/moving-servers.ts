import type { MountedStore } from '#libs/contracts';
import type { MountPort } from '#libs/host';
import { mountAt, serverOf, usedAt } from '#libs/storage';

const REDIRECT_ATTEMPTS = 10;
/** The NFS version with which replicated stores are mounted. */
const REPLICATED = '4.1';

/** Keeps open files working when a store moves to another NFS server. */
export class MovingServers {
  constructor(private readonly mounts: Pick<MountPort, 'list' | 'reaches' | 'redirect'>) {}

  /**
   * Returns the store as it should be mounted right now. A store that gains or loses a replica changes its NFS version,
   * so that the kernel does not share a connection between the two mounts. The old mount stays until the new server
   * answers, and its open files are redirected to that server.
   */
  async resolve(store: MountedStore, isHung: boolean): Promise<MountedStore> {
    const { name, source } = store;
    if (source.kind === 'own' || source.formerServers === undefined) return store;
    const mount = mountAt(await this.mounts.list(), usedAt(name));
    const version = ([REPLICATED, '4.2'] as const).find((one) => mount?.options.includes(`vers=${one}`));
    if (mount === undefined || version === undefined) return store;
    const [present, [nearest = '']] = [serverOf(mount.source), source.servers];
    if (version === source.version) {
      // If a replica is removed and added again before this node has remounted, the connection is left redirected to the
      // holder's own address. No NFS server listens there any more, so it has to return to the floating address.
      if (isHung && version === REPLICATED) await this.redirect(source.formerServers, nearest, 1);
      return store;
    }
    const hasLostReplica = version === REPLICATED;
    // Move the connection to the holder's own address while the floating one still answers. The kernel rarely lets a
    // connection be moved once it has broken.
    if (hasLostReplica) await this.redirect([present], nearest, 1);
    for (const server of source.servers) {
      if (!(await this.mounts.reaches(server))) continue;
      await this.redirect(hasLostReplica ? [present, nearest] : [present], server, REDIRECT_ATTEMPTS);
      return store;
    }
    // With `isFloating`, requests wait for the store instead of failing.
    return {
      ...store,
      source: { ...source, servers: [present], version, ...(hasLostReplica && { isFloating: true }) },
    };
  }

  /** If every attempt fails, as it does before Linux 5.14, programs with open files wait until they are killed. */
  private async redirect(servers: readonly string[], to: string, attempts: number): Promise<void> {
    for (const from of servers.filter((server) => server !== to)) {
      for (let attempt = 1; attempt <= attempts; attempt++) {
        try {
          await this.mounts.redirect(from, to);
          break;
        } catch {
          // A redirect times out while the kernel waits to reconnect to the old address.
        }
      }
    }
  }
}
