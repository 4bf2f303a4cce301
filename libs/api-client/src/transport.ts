import { X509Certificate } from 'node:crypto';
import { request as httpRequest, type IncomingMessage, type RequestOptions } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { pipeline, Readable } from 'node:stream';
import type { ReadableStream } from 'node:stream/web';
import type { PeerCertificate } from 'node:tls';
import { DomainError, messageOf } from '#libs/errors';
import { managerServerName } from '#libs/pki';
import type { ApiEndpoint } from './endpoint.js';

export interface TransportOptions {
  readonly endpoint: ApiEndpoint;
  /**
   * The cluster's CA certificates (PEM). If set, the server's certificate must have a manager's name, whatever the
   * address.
   */
  readonly caPem?: string;
  /** Milliseconds without any byte after which the server counts as unreachable. */
  readonly silenceMs?: number;
}

const SILENCE_MS = 60_000;
/** A manager that fails over cannot close its connections. The new one resets them when it gets a TCP keepalive probe. */
const KEEP_ALIVE_MS = 5000;
const WITHOUT_BODY = new Set([101, 103, 204, 205, 304]);

/** The body of an upload is streamed, so the request must state its length. */
export const isUpload = ({ headers }: Request): boolean => headers.get('content-type') === 'application/octet-stream';

/** A `fetch` over unix sockets, plain HTTP, and TLS under the cluster's own CA. */
export function createTransport(options: TransportOptions): (request: Request) => Promise<Response> {
  return async (request) => {
    const body = request.body === null || isUpload(request) ? null : Buffer.from(await request.arrayBuffer());
    const answer = await send(request, body, options);
    const status = answer.statusCode ?? 0;
    const stream = WITHOUT_BODY.has(status) ? null : (Readable.toWeb(answer) as ReadableStream<Uint8Array>);
    if (stream === null) answer.resume();
    return new Response(stream as ConstructorParameters<typeof Response>[0], { status, headers: headersOf(answer) });
  };
}

function send(request: Request, body: Buffer | null, options: TransportOptions): Promise<IncomingMessage> {
  const { endpoint, caPem, silenceMs = SILENCE_MS } = options;
  const url = new URL(request.url);
  const base: RequestOptions = {
    method: request.method,
    path: `${url.pathname}${url.search}`,
    headers: {
      ...Object.fromEntries(request.headers),
      ...(body === null ? {} : { 'content-length': body.byteLength.toString() }),
    },
    signal: request.signal,
    timeout: silenceMs,
    ...(endpoint.socketPath === null
      ? { host: url.hostname.replace(/^\[|\]$/g, ''), port: url.port || (endpoint.isTls ? 443 : 80) }
      : { socketPath: endpoint.socketPath }),
  };
  const trust =
    caPem === undefined ? {} : { ca: caPem, checkServerIdentity: refuseOtherThanManager, ...internalName(caPem) };
  return new Promise((resolve, reject) => {
    const call = endpoint.isTls ? httpsRequest({ ...base, ...trust }, resolve) : httpRequest(base, resolve);
    call.setSocketKeepAlive(true, KEEP_ALIVE_MS);
    call.on('timeout', () => call.destroy(new Error(`no answer within ${silenceMs} ms`)));
    call.on('error', (cause) => reject(unreachable(endpoint, cause)));
    if (body !== null || request.body === null) {
      call.end(body ?? undefined);
      return;
    }
    pipeline(request.body, call, () => undefined);
    // After a refusal, the rest of the file would be sent in vain.
    call.on('response', (answer) => answer.on('end', () => call.writableEnded || call.destroy()));
  });
}

/**
 * Requests the manager's internal name by SNI. The manager then presents the cluster's certificate, even if the panel
 * has a custom certificate for the host name in the URL.
 */
function internalName(caPem: string): { servername?: string } {
  const [, clusterId] = /^CN=Directorate cluster (\w+)$/m.exec(new X509Certificate(caPem).subject) ?? [];
  return clusterId === undefined ? {} : { servername: managerServerName(clusterId) };
}

class ForeignCertificate extends Error {}

/** Verifies the manager by the name in its certificate, because its addresses may change. */
function refuseOtherThanManager(_host: string, certificate: PeerCertificate): Error | undefined {
  const names = certificate.subjectaltname?.split(', ') ?? [];
  if (names.some((name) => /^DNS:manager\.[0-9a-z]{26}\.directorate$/i.test(name))) return undefined;
  return new ForeignCertificate('the certificate does not belong to a manager');
}

function unreachable(endpoint: ApiEndpoint, cause: Error): DomainError {
  const where = endpoint.socketPath ?? endpoint.baseUrl;
  const hint =
    !(cause instanceof ForeignCertificate) && /certificate|self[- ]signed|SSL|TLS/i.test(messageOf(cause))
      ? 'Give the CA certificate of the cluster with --ca-file or DIRECTORATE_CA_FILE.'
      : 'Is the manager running, and is the URL right?';
  return new DomainError('unavailable', `The manager at ${where} cannot be reached: ${messageOf(cause)}.`, {
    hint,
    cause,
  });
}

function headersOf(answer: IncomingMessage): Headers {
  const headers = new Headers();
  for (let at = 0; at + 1 < answer.rawHeaders.length; at += 2) {
    headers.append(answer.rawHeaders[at] ?? '', answer.rawHeaders[at + 1] ?? '');
  }
  return headers;
}
