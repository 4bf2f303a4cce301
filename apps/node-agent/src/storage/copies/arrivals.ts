import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { COPY_PATH, COPY_PROTOCOL, type KeptStore, type MachineState } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { CopyPort } from '#libs/host';
import { nodeServerName } from '#libs/pki';
import { keptAt } from '#libs/storage';
import type { Log } from '../../shared/log.js';
import { peerNames } from '../../shared/peer-names.js';

export const SWITCHING = `HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: ${COPY_PROTOCOL}\r\n\r\n`;

interface Running {
  readonly connection: Duplex;
  readonly ended: Promise<void>;
}

export interface ArrivalsOptions {
  readonly copier: CopyPort;
  readonly document: () => MachineState | null;
  readonly log: Log;
}

/**
 * Receives sites from the stores of other nodes. It accepts only the copies in the node's document, and only from the
 * node named there.
 */
export class Arrivals {
  private readonly running = new Map<string, Running>();

  constructor(private readonly options: ArrivalsOptions) {}

  /** Handles the HTTP upgrade request with which the sending node starts a copy. */
  async accept(request: IncomingMessage, connection: Duplex, head: Buffer): Promise<void> {
    connection.on('error', () => undefined);
    const copyId = request.url?.startsWith(COPY_PATH) === true ? request.url.slice(COPY_PATH.length) : '';
    const place = this.placeOf(copyId, peerNames(request));
    if (place === null) {
      refuse(connection, 'This node expects no such copy from the sending node');
      return;
    }
    const { folder, uid } = place;
    if (!(await this.options.copier.isMade(folder, uid))) {
      refuse(connection, 'The target directory is still being created');
      return;
    }
    await this.end(copyId);
    connection.write(SWITCHING);
    if (head.length > 0) connection.unshift(head);
    const ended = this.options.copier.receive(folder, connection).catch((error: unknown) => {
      this.options.log.warn('receiving a copy failed', { copyId, error: messageOf(error) });
      connection.destroy();
    });
    const running = { connection, ended };
    this.running.set(copyId, running);
    await ended;
    if (this.running.get(copyId) === running) this.running.delete(copyId);
  }

  /** Ends the copies that the document no longer expects. Resolves when they have stopped writing. */
  async endUnexpected(stores: readonly KeptStore[]): Promise<void> {
    const expected = new Set(stores.flatMap(({ folders }) => folders.flatMap(({ arrival }) => arrival?.copyId ?? [])));
    await Promise.all([...this.running.keys()].filter((id) => !expected.has(id)).map((id) => this.end(id)));
  }

  private async end(copyId: string): Promise<void> {
    const running = this.running.get(copyId);
    running?.connection.destroy();
    await running?.ended;
  }

  private placeOf(copyId: string, names: readonly string[]): { readonly folder: string; readonly uid: number } | null {
    const document = this.options.document();
    for (const store of document?.sections?.stores ?? []) {
      const found = store.folders.find(({ arrival }) => arrival?.copyId === copyId);
      const from = found?.arrival?.machineId;
      if (found === undefined || from === undefined || document === null) continue;
      const isSender = names.includes(nodeServerName(from, document.clusterId));
      return isSender && found.state === 'present'
        ? { folder: `${keptAt(store.name)}/${found.name}`, uid: found.uid }
        : null;
    }
    return null;
  }
}

export function refuse(connection: Duplex, message: string): void {
  const body = JSON.stringify({ code: 'invalid-input', message, hint: 'The copy is retried automatically.' });
  const head = `HTTP/1.1 409 Conflict\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: ${Buffer.byteLength(body)}\r\n\r\n`;
  connection.end(head + body);
}
