import { request, type IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { CACHED_PAGES_NOTICE, type HealthCheckOf, SHUTDOWN_NOTICES } from '#libs/contracts';
import { MAX_ANSWER_BYTES } from '../wire/conversation.js';
import { mismatch } from '../wire/matching.js';
import type { ProbeRun } from '../probe-run.js';
import { type Question, redirection } from './redirection.js';
import { secure, type TlsSettings } from '../wire/tls.js';
import { excerpt } from '../wire/transcript.js';

type HttpCheck = HealthCheckOf<'http'> | HealthCheckOf<'https'>;

/**
 * Requests one page over HTTP/1.1 (RFC 9112) and checks its status and body. Redirects are followed only if the check
 * says so.
 */
export async function probeHttp(check: HttpCheck, tls: TlsSettings | null, run: ProbeRun): Promise<string> {
  const host = check.host ?? run.target.hostName ?? bracketed(run.target.virtualAddress);
  const { port, address } = run.target;
  let question: Question = { scheme: tls === null ? 'http' : 'https', port, host, target: check.target };
  // By default, the certificate must match the name in the `Host` header.
  let response = await fetchResponse(
    check,
    question,
    { ...(tls ?? ANY_TLS), serverName: tls?.serverName ?? hostNameOf(check.host) },
    run,
  );
  for (let left = check.redirects ?? 0; left > 0; left -= 1) {
    const next = redirection(response, question);
    if (next === null) break;
    response.destroy();
    question = next;
    response = await fetchResponse(
      check,
      question,
      { ...(tls ?? ANY_TLS), serverName: hostNameOf(question.host) },
      run,
    );
  }
  const asked = `${check.method} ${question.target}`;
  const status = response.statusCode ?? 0;
  run.answer = String(status);
  const answered = `${address} port ${question.port} answered ${status} to ${asked}`;
  if (!check.statuses.some(({ from, to }) => status >= from && status <= to)) {
    const wanted = check.statuses.map(({ from, to }) => (from === to ? from : `${from}–${to}`)).join(', ');
    const unwanted = `${answered}, wanted ${wanted}`;
    run.atTimeout(() => unwanted);
    const page = await readNotice(response);
    run.isShuttingDown = Object.values(SHUTDOWN_NOTICES).some((notice) => page.includes(notice));
    if (run.isShuttingDown) run.fail(`${answered}, because it is shutting down`);
    run.servesCachedPages = page.includes(CACHED_PAGES_NOTICE);
    run.fail(run.servesCachedPages ? `${answered}, because it serves only cached pages` : unwanted);
  }
  if (check.expect === null) return answered;
  run.step(`the first ${MAX_ANSWER_BYTES} bytes of ${asked}`);
  run.atTimeout(() => `${answered}, but the body did not arrive completely in ${run.timeoutMs} ms`);
  const text = await body(response);
  run.transcript.add('<', text);
  const problem = mismatch(check, text);
  if (problem !== null) run.fail(`${answered} with "${excerpt(text, 80)}", ${problem}`);
  return `${answered}, with the expected text`;
}

/** Enough for a health page with a line for each of 100 failed stores. A longer body is not worth the wait. */
const NOTICE_BYTES_MAX = 16_384;

/** Returns the body of an answer that may say why the server is unavailable, or else an empty text. */
async function readNotice(response: IncomingMessage): Promise<string> {
  const bytes = Number(response.headers['content-length'] ?? Infinity);
  if (response.statusCode !== 503 || bytes > NOTICE_BYTES_MAX) return '';
  return body(response).catch(() => '');
}

const ANY_TLS: TlsSettings = { verify: false, ca: null, serverName: null, certificate: null, key: null };

async function fetchResponse(
  check: HttpCheck,
  question: Question,
  tls: TlsSettings,
  run: ProbeRun,
): Promise<IncomingMessage> {
  const plain = await run.dialTcp(question.port);
  const socket = question.scheme === 'http' ? plain : await secure(run, plain, tls);
  const asked = `${check.method} ${question.target}`;
  run.transcript.add('>', `${asked} HTTP/1.1\nHost: ${question.host}`);
  run.step(asked);
  const response = await send(check, question, socket);
  run.transcript.add('<', head(response));
  return response;
}

function send(check: HttpCheck, { host, target }: Question, socket: Socket): Promise<IncomingMessage> {
  const own = new Set(check.headers.map(({ name }) => name.toLowerCase()));
  const bytes = check.body === null ? null : Buffer.from(check.body, 'utf8');
  const usual: readonly (readonly [string, string])[] = [
    ['Host', host],
    ['User-Agent', 'directorate-check'],
    ['Accept', '*/*'],
    ['Connection', 'close'],
    ...(bytes === null ? [] : ([['Content-Length', String(bytes.length)]] as const)),
  ];
  const headers = [
    ...usual.filter(([name]) => !own.has(name.toLowerCase())),
    ...check.headers.map(({ name, value }) => [name, value] as const),
  ];
  return new Promise((resolve, reject) => {
    const asking = request({
      method: check.method,
      path: target,
      headers: headers.flat(),
      createConnection: () => wrap(socket),
    });
    asking.once('response', resolve);
    asking.on('error', reject);
    asking.end(bytes ?? undefined);
  });
}

/**
 * Hides the socket behind a plain stream. The HTTP client of Node.js refuses a socket on which data has already arrived,
 * and health scripts behind inetd send their answer without waiting for the request.
 */
function wrap(socket: Socket): Duplex {
  // @ts-expect-error: Node.js accepts a pair of streams here, but @types/node allows only web streams.
  return Duplex.from({ readable: socket, writable: socket });
}

/** Reads the body up to the size limit. */
async function body(response: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    chunks.push(chunk);
    length += chunk.length;
    if (length >= MAX_ANSWER_BYTES) break;
  }
  return Buffer.concat(chunks).subarray(0, MAX_ANSWER_BYTES).toString('utf8');
}

function head(response: IncomingMessage): string {
  const lines: string[] = [];
  for (let index = 0; index < response.rawHeaders.length; index += 2) {
    const name = response.rawHeaders[index] ?? '';
    const value = /^set-cookie$/i.test(name) ? '…' : (response.rawHeaders[index + 1] ?? '');
    lines.push(`${name}: ${value}`);
  }
  return [`HTTP/${response.httpVersion} ${response.statusCode ?? ''} ${response.statusMessage ?? ''}`, ...lines].join(
    '\n',
  );
}

const bracketed = (address: string): string => (address.includes(':') ? `[${address}]` : address);

/** Returns the name in `name:port` for TLS, or null if there is none or it is an IPv6 address. */
function hostNameOf(host: string | null): string | null {
  const name = host?.replace(/:\d+$/, '') ?? '';
  return name === '' || name.startsWith('[') || name.includes(':') ? null : name;
}
