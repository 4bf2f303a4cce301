import { randomUUID } from 'node:crypto';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { chmod, chown, rename, rm } from 'node:fs/promises';
import { PassThrough, type Transform } from 'node:stream';

/** The maximum number of waiting connections per socket. nginx would not open this many anyway. */
const MAX_CONNECTIONS = 4096;

/** The owner and the group of a socket file. Only they may connect: nginx as the owner, Apache through the group. */
interface SocketOwner {
  readonly uid: number;
  readonly gid: number;
}

interface Listener {
  readonly server: Server;
  /** The connections that are being held. Null after `release`, when new connections are forwarded without waiting. */
  waiting: Set<Socket> | null;
}

/**
 * Holds the requests for programs that are stopped, such as the PHP pool of a paused site or the nginx of a store. nginx
 * passes them to a socket here, and they are forwarded as soon as the program is back. No request is rejected or sent
 * twice.
 */
export class WaitingRoom {
  private readonly listeners = new Map<string, Listener>();

  /**
   * Requests for the program NAME wait at `folder`/NAME.sock, and are later forwarded to `programs`/NAME.sock. What a
   * connection sends passes through a filter from `createFilter`.
   */
  constructor(
    private readonly folder: string,
    private readonly programs: string,
    private readonly createFilter: () => Transform = () => new PassThrough(),
  ) {}

  /** Starts accepting and holding requests for these programs. */
  async open(names: readonly string[], ownerOf: (name: string) => SocketOwner): Promise<void> {
    for (const name of names) {
      const listener = this.listeners.get(name) ?? (await this.listenFor(name));
      listener.waiting ??= new Set();
      this.listeners.set(name, listener);
      const { uid, gid } = ownerOf(name);
      await chown(this.pathOf(name), uid, gid);
      await chmod(this.pathOf(name), 0o660);
    }
  }

  /** Forwards the waiting requests for this program, and all that still arrive until `open` is called again. */
  release(name: string): void {
    const listener = this.listeners.get(name);
    if (listener === undefined) return;
    for (const visitor of listener.waiting ?? []) this.forward(visitor, name);
    listener.waiting = null;
  }

  /** Forwards the waiting requests of all programs except these, and closes their sockets. */
  async keep(names: readonly string[]): Promise<void> {
    for (const [name, listener] of this.listeners) {
      if (names.includes(name)) continue;
      this.release(name);
      this.listeners.delete(name);
      listener.server.close();
      await rm(this.pathOf(name), { force: true });
    }
  }

  private async listenFor(name: string): Promise<Listener> {
    const server = createServer({ pauseOnConnect: true, allowHalfOpen: true }, (visitor) => {
      visitor.on('error', () => undefined).once('close', () => listener.waiting?.delete(visitor));
      if (listener.waiting === null) this.forward(visitor, name);
      else listener.waiting.add(visitor);
    });
    const listener: Listener = { server, waiting: new Set() };
    server.maxConnections = MAX_CONNECTIONS;
    // Every site can read in /proc/net/unix to which name a socket was bound.
    const path = `${this.folder}/${randomUUID().slice(0, 8)}.bound`;
    await new Promise<void>((resolve, reject) => {
      server.on('error', reject).listen(path, resolve);
    });
    await rename(path, this.pathOf(name));
    server.unref();
    return listener;
  }

  private forward(visitor: Socket, name: string): void {
    const program = connect({ path: `${this.programs}/${name}.sock`, allowHalfOpen: true });
    program.on('error', () => visitor.destroy());
    program.pipe(visitor);
    visitor.pipe(this.createFilter()).pipe(program);
    visitor.once('close', () => program.destroy());
  }

  private pathOf(name: string): string {
    return `${this.folder}/${name}.sock`;
  }
}
