import { once } from 'node:events';
import { type IncomingMessage, request as requestHttp } from 'node:http';
import { isIP, type LookupFunction } from 'node:net';
import { resolveOutside } from '#libs/notify';

interface Answer {
  readonly status: number;
  readonly text: string;
}

const ANSWER_MAX = 100_000;

const lookup: LookupFunction = (name, { all }, callback) => {
  resolveOutside(name).then(
    (found) => (all === true ? callback(null, found) : callback(null, found[0]?.address ?? '', found[0]?.family)),
    (error: unknown) => callback(error as NodeJS.ErrnoException, ''),
  );
};

async function readStart(body: AsyncIterable<Uint8Array> | null): Promise<string> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of body ?? []) {
    chunks.push(chunk);
    bytes += chunk.length;
    if (bytes >= ANSWER_MAX) break;
  }
  return new TextDecoder().decode(Buffer.concat(chunks)).slice(0, ANSWER_MAX);
}

/** `fetch` accepts no resolver, so it could connect to another address than the one that was checked. */
async function fetchByName(request: Request, signal: AbortSignal): Promise<IncomingMessage> {
  const body = request.body === null ? undefined : Buffer.from(await request.arrayBuffer());
  const headers = { accept: '*/*', 'user-agent': 'node', ...Object.fromEntries(request.headers) };
  const call = requestHttp(request.url, { method: request.method, headers, lookup, signal });
  const [response] = (await once(call.on('error', () => undefined).end(body), 'response')) as [IncomingMessage];
  if (request.redirect !== 'error' || ![301, 302, 303, 307, 308].includes(response.statusCode ?? 0)) return response;
  response.destroy();
  throw new Error('unexpected redirect');
}

/**
 * Calls a URL that a user has chosen, and keeps its DNS from leading to this node itself. An address was checked when
 * it was saved, and with HTTPS, the certificate proves that the name has led to its own server.
 */
export async function fetchOutside(request: Request, signal: AbortSignal, readsBody = false): Promise<Answer> {
  const { protocol, hostname } = new URL(request.url);
  if (protocol === 'http:' && isIP(hostname.replace(/^\[|\]$/g, '')) === 0) {
    const response = await fetchByName(request, signal);
    if (!readsBody) response.destroy();
    return { status: response.statusCode ?? 0, text: readsBody ? await readStart(response) : '' };
  }
  const { status, body } = await fetch(request, { signal });
  if (!readsBody) await body?.cancel();
  return { status, text: readsBody ? await readStart(body) : '' };
}

export const isSuccess = ({ status }: Answer): boolean => status >= 200 && status < 300;
