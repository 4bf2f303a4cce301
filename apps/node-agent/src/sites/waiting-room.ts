import { randomUUID } from 'node:crypto';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { chmod, chown, rename, rm } from 'node:fs/promises';

/** The maximum number of waiting connections per site. nginx would not open this many anyway. */
const MAX_CONNECTIONS = 4096;

/** Who may connect to a site's socket: nginx as its owner, and the site's Apache through its group. */
interface SocketOwner {
  readonly uid: number;
  readonly gid: number;
}

interface Listener {
  readonly server: Server;
  readonly waiting: Set<Socket>;
}

/**
 * Holds PHP requests while their site is paused. nginx passes them to a socket here, and they are forwarded to the
 * site's PHP pool as soon as it resumes. No request is rejected or sent twice. `StoreDetour` does the same for a store.
 */
export class WaitingRoom {
  private readonly listeners = new Map<string, Listener>();

  /** `folder` holds the waiting sockets. `programs` is the directory with the PHP-FPM sockets. */
  constructor(
    private readonly folder: string,
    private readonly programs: string,
  ) {}

  /** Starts accepting and holding requests for these sites. */
  async open(users: readonly string[], ownerOf: (user: string) => SocketOwner): Promise<void> {
    for (const user of users) {
      if (!this.listeners.has(user)) this.listeners.set(user, await this.listenFor(user));
      const { uid, gid } = ownerOf(user);
      await chown(this.pathOf(user), uid, gid);
      await chmod(this.pathOf(user), 0o660);
    }
  }

  /** Forwards the waiting requests of all sites except these to PHP-FPM, and closes their sockets. */
  async keep(users: readonly string[]): Promise<void> {
    for (const [user, listener] of this.listeners) {
      if (users.includes(user)) continue;
      this.listeners.delete(user);
      for (const visitor of listener.waiting) this.forward(visitor, user);
      // Also forward a connection that arrives at this very moment.
      listener.server.removeAllListeners('connection').on('connection', (visitor) => this.forward(visitor, user));
      listener.server.close();
      await rm(this.pathOf(user), { force: true });
    }
  }

  private async listenFor(user: string): Promise<Listener> {
    const waiting = new Set<Socket>();
    const server = createServer({ pauseOnConnect: true, allowHalfOpen: true }, (visitor) => {
      waiting.add(visitor);
      visitor.on('error', () => undefined).once('close', () => waiting.delete(visitor));
    });
    server.maxConnections = MAX_CONNECTIONS;
    // Every site can read in /proc/net/unix to which name a socket was bound.
    const path = `${this.folder}/${randomUUID().slice(0, 8)}.bound`;
    await new Promise<void>((resolve, reject) => {
      server.on('error', reject).listen(path, resolve);
    });
    await rename(path, this.pathOf(user));
    server.unref();
    return { server, waiting };
  }

  private forward(visitor: Socket, user: string): void {
    const program = connect({ path: `${this.programs}/${user}.sock`, allowHalfOpen: true });
    program.on('error', () => visitor.destroy());
    program.pipe(visitor);
    visitor.pipe(program);
    visitor.once('close', () => program.destroy());
  }

  private pathOf(user: string): string {
    return `${this.folder}/${user}.sock`;
  }
}
