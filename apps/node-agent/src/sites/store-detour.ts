import { link, rm, stat } from 'node:fs/promises';
import { connect } from 'node:net';
import { Transform } from 'node:stream';
import { storeDetoursOf, storeSocketOf, storeSocketsOf, type WebPlaces } from '#libs/sites';
import { converse, httpGet } from '../daemons/probe.js';
import { Mutex } from '../shared/mutex.js';
import { makeDirectory, replaceFile } from '../shared/run-files.js';
import { WaitingRoom } from './waiting-room.js';

/** How long the former nginx gets to accept the connections in its queue. Its store may hang. */
const QUEUE_MS = 5000;
/**
 * How long the detour stays open after a replacement. A busy front can find the store's socket missing, and try the
 * detour only when the new nginx is already listening.
 */
const LINGER_MS = 10_000;

/**
 * Adds `Connection: close` after the request line. Otherwise the front would keep the connection, and use it during the
 * next replacement, when it leads to the nginx that is quitting.
 */
function addCloseHeader(): Transform {
  let isAdded = false;
  return new Transform({
    transform(chunk: Buffer, _encoding, done): void {
      const end = isAdded ? 0 : chunk.indexOf('\n') + 1;
      if (end > 0) {
        this.push(Buffer.concat([chunk.subarray(0, end), Buffer.from('Connection: close\r\n')]));
        isAdded = true;
      }
      done(null, chunk.subarray(end));
    },
  });
}

/**
 * Holds the requests for a store while its nginx is replaced. The front tries the detour's socket whenever the socket
 * of the store refuses a connection.
 */
export class StoreDetour {
  private readonly mutex = new Mutex();
  private readonly room: WaitingRoom;
  private closing: NodeJS.Timeout | undefined;

  constructor(
    private readonly places: Pick<WebPlaces, 'run'>,
    private readonly store: string,
  ) {
    this.room = new WaitingRoom(storeDetoursOf(places), storeSocketsOf(places), addCloseHeader);
  }

  holdRequestsDuring(replace: () => Promise<void>): Promise<void> {
    return this.mutex.run(async () => {
      clearTimeout(this.closing);
      // Without the detour some requests fail, but without the replacement all of them would.
      await this.open().catch(() => undefined);
      await replace().finally(() => this.closeLater());
    });
  }

  /** Whether an earlier agent has ended in the middle of a replacement, and left nginx without its socket. */
  wasInterrupted(): Promise<boolean> {
    const socket = storeSocketOf(this.places, this.store);
    return this.mutex.run(async () => (await stat(socket).catch(() => null))?.isFile() === true);
  }

  private closeLater(): void {
    this.room.release(this.store);
    // A socket file that cannot be removed is harmless, because it refuses connections.
    const close = (): void => void this.mutex.run(() => this.room.keep([])).catch(() => undefined);
    this.closing = setTimeout(close, LINGER_MS).unref();
  }

  private async open(): Promise<void> {
    const { places, store } = this;
    await makeDirectory(storeDetoursOf(places), 0o755);
    const { gid } = await stat(storeSocketsOf(places));
    await this.room.open([store], () => ({ uid: 0, gid }));
    // When nginx quits, it resets the connections that it has not accepted yet. So its socket is first replaced by a
    // plain file, which sends new requests to the detour. The answer to one last request, over a hard link to the
    // socket, shows that nginx has accepted all earlier ones. nginx later deletes the file as if it were its socket.
    const [socket, former] = [storeSocketOf(places, store), `${storeDetoursOf(places)}/${store}.former`];
    await rm(former, { force: true });
    await link(socket, former);
    await replaceFile(socket, '');
    await converse(connect(former), httpGet('/'), AbortSignal.timeout(QUEUE_MS));
    await rm(former);
  }
}
