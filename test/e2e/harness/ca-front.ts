import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, request, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import type { Pebble } from '../../shared/servers/pebble.js';

/** A proxy in front of Pebble for what Debian 12's Pebble lacks: rate limits, renewal information and a CAA identity. */
export class CaFront {
  /** The payloads of the requests for new orders, including the refused ones. */
  readonly orders: { readonly replaces?: string }[] = [];
  /** The renewal IDs of the certificates that the CA is about to revoke. */
  readonly revoked = new Set<string>();
  isLimiting = false;
  private readonly server: Server;

  private constructor(private readonly pebble: Pebble) {
    this.server = createServer(
      pebble.tls,
      (asked, answer) => void this.handle(asked, answer).catch(() => answer.destroy()),
    );
  }

  static async start(pebble: Pebble): Promise<CaFront> {
    const front = new CaFront(pebble);
    await once(front.server.listen(0, '127.0.0.1'), 'listening');
    return front;
  }

  get rootPem(): string {
    return this.pebble.rootPem;
  }

  get directoryUrl(): string {
    return `https://127.0.0.1:${(this.server.address() as AddressInfo).port}/dir`;
  }

  stop(): void {
    this.server.close().closeAllConnections();
  }

  private async handle(asked: IncomingMessage, answer: ServerResponse): Promise<void> {
    const { url = '', method, headers } = asked;
    const body = await text(asked);
    if (url.startsWith('/renewal/')) {
      const startMs = Date.now() + (this.revoked.has(url.slice('/renewal/'.length)) ? -2 : 60) * 86_400_000;
      answer.end(
        JSON.stringify({ suggestedWindow: { start: new Date(startMs), end: new Date(startMs + 86_400_000) } }),
      );
      return;
    }
    if (url === '/order-plz') {
      const { payload } = JSON.parse(body) as { payload: string };
      const order = JSON.parse(Buffer.from(payload, 'base64url').toString()) as { replaces?: string };
      this.orders.push(order);
      if (this.revoked.has(order.replaces ?? '')) {
        // As if an earlier order for the same certificate had been interrupted.
        answer.writeHead(409).end(JSON.stringify({ type: 'urn:ietf:params:acme:error:alreadyReplaced' }));
        return;
      }
      if (this.isLimiting) {
        const problem = { type: 'urn:ietf:params:acme:error:rateLimited', detail: 'too many new orders' };
        answer.writeHead(429, { 'retry-after': '7200' }).end(JSON.stringify(problem));
        return;
      }
    }
    // Pebble builds its URLs from the Host header, so they all lead through this proxy.
    const sent = request(new URL(url, this.pebble.directoryUrl), { method, headers, ca: this.rootPem }).end(body);
    const [got] = (await once(sent, 'response')) as [IncomingMessage];
    if (url !== '/dir') {
      got.pipe(answer.writeHead(got.statusCode ?? 502, got.headers));
      return;
    }
    const additions = { renewalInfo: new URL('/renewal', this.directoryUrl), meta: { caaIdentities: ['ca.test'] } };
    answer.end(JSON.stringify({ ...(JSON.parse(await text(got)) as object), ...additions }));
  }
}
