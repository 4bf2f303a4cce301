/**
 * The client and the real server of the benchmark. The client fails unless every connection gets its whole reply.
 *
 * usage: node traffic.js serve <port>…
 *        node traffic.js visit <port>     connects from consecutive ports, and reads a `Visits` as JSON from standard input
 */
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { json } from 'node:stream/consumers';
import type { Endpoint } from './services.js';

export interface Visits {
  /** One connection is made to each. */
  readonly endpoints: readonly Endpoint[];
  readonly parallel: number;
  readonly requestBytes: number;
}

const REPLY = Buffer.alloc(1000);
const TIMEOUT_MS = 60_000;

/** A request starts with its own length. The server closes first, as a web server does. */
function answer(socket: Socket): void {
  let missing: number | undefined;
  socket.on('error', () => undefined);
  socket.on('data', (chunk: Buffer) => {
    missing = (missing ?? chunk.readUInt32BE()) - chunk.length;
    if (missing === 0) socket.end(REPLY);
  });
}

async function visit({ address, port }: Endpoint, localPort: number, request: Buffer): Promise<void> {
  const socket = connect({ host: address, port, localPort, timeout: TIMEOUT_MS });
  socket.on('timeout', () => socket.destroy(new Error(`${address} port ${port} does not answer`)));
  socket.write(request);
  await once(socket.resume(), 'close');
  if (socket.bytesRead !== REPLY.length) throw new Error(`${address} port ${port} sent ${socket.bytesRead} bytes`);
}

const [mode, ...ports] = process.argv.slice(2);
if (mode === 'serve') {
  await Promise.all(ports.map((port) => once(createServer(answer).listen(Number(port), '0.0.0.0'), 'listening')));
  console.log('listening');
} else {
  const { endpoints, parallel, requestBytes } = (await json(process.stdin)) as Visits;
  const request = Buffer.alloc(requestBytes);
  request.writeUInt32BE(requestBytes);
  const remaining = endpoints.entries();
  const visitRemaining = async (): Promise<void> => {
    for (const [index, endpoint] of remaining) await visit(endpoint, Number(ports[0]) + index, request);
  };
  await Promise.all(Array.from({ length: parallel }, visitRemaining));
}
