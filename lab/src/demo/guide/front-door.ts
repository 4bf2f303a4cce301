import { randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, request as ask, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { DomainError, ERROR_CATALOGUE, messageOf } from '#libs/errors';
import { BLOG_DOMAIN } from '../topology.js';
import type { Guide } from './guide.js';

const PREFIX = '/guide/';
const BODY_BYTES = 1000;
const FILES = new Map([
  ['', { name: 'guide.html', type: 'text/html' }],
  ['guide.css', { name: 'guide.css', type: 'text/css' }],
  ['guide.js', { name: 'guide.js', type: 'text/javascript' }],
]);
const HEADERS = {
  'cache-control': 'no-store',
  'content-security-policy': "default-src 'self'; frame-ancestors 'none'",
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
};

/**
 * Creates a random URL path for the guide. This path is the guide's only protection against other users of this host
 * and against other sites in the browser.
 */
export const newGuidePath = (): string => `${PREFIX}${randomBytes(16).toString('hex')}/`;

export interface FrontDoorOptions {
  readonly projectDir: string;
  readonly guidePath: string;
  /**
   * The active manager's Unix socket. Machines on the host share files, so it is reachable from any network namespace.
   */
  readonly managerSocket: () => string;
  /** Gets the requests for the blog's domain, if the demo has a blog. */
  readonly blogSocket?: string | undefined;
}

/** The demo's only listener, on 127.0.0.1. It serves the guide and proxies everything else to the manager or the blog. */
export class FrontDoor {
  /** Null until the cluster is up. */
  guide: Guide | null = null;
  readonly #server = createServer({ requestTimeout: 0 }, (request, response) => {
    const work =
      request.url?.startsWith(PREFIX) === true ? this.#answer(request, response) : this.#pass(request, response);
    work.catch((error: unknown) => refuse(response, error));
  });

  constructor(private readonly options: FrontDoorOptions) {}

  /** Returns the port. Pass 0 to use any free port. */
  async open(port: number): Promise<number> {
    await once(this.#server.listen(port, '127.0.0.1'), 'listening');
    return (this.#server.address() as AddressInfo).port;
  }

  async close(): Promise<void> {
    const closed = once(this.#server.close(), 'close');
    this.#server.closeAllConnections();
    await closed;
  }

  async #pass(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method, url: path, headers } = request;
    const blogSocket = headers.host?.split(':')[0] === BLOG_DOMAIN ? this.options.blogSocket : undefined;
    const outage = blogSocket === undefined ? 'No manager is active at the moment.' : 'The blog did not answer.';
    const call = ask({ socketPath: blogSocket ?? this.options.managerSocket(), agent: false, method, path, headers });
    response.once('close', () => call.destroy());
    const answer = await new Promise<IncomingMessage>((resolve, reject) => {
      call.on('error', (cause) => {
        reject(new DomainError('unavailable', `${outage} Try again in a few seconds.`, { cause }));
      });
      request.pipe(call.once('response', resolve));
    });
    response.writeHead(answer.statusCode ?? 502, answer.headers).flushHeaders();
    await pipeline(answer, response);
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { guidePath, projectDir } = this.options;
    const [path = ''] = (request.url ?? '').split('?');
    if (!timingSafeEqual(Buffer.alloc(guidePath.length, path), Buffer.from(guidePath))) {
      throw new DomainError(
        'not-found',
        'The guide has a new address at each start. Open the one that npm start printed.',
      );
    }
    const { guide } = this;
    if (guide === null) throw new DomainError('unavailable', 'The demo is still starting. Try again when it is ready.');
    const rest = path.slice(guidePath.length);
    const file = FILES.get(rest);
    if (request.method === 'POST') send(response, 'text/plain', await guide.act(rest, await bodyOf(request)));
    else if (rest === 'state') send(response, 'application/json', JSON.stringify(guide.view()));
    else if (file === undefined) throw new DomainError('not-found', 'There is no such page. Actions require POST.');
    else send(response, file.type, await readFile(join(projectDir, 'lab/src/demo/guide/page', file.name), 'utf8'));
  }
}

async function bodyOf(request: IncomingMessage): Promise<string> {
  let body = Buffer.alloc(0);
  for await (const chunk of request as AsyncIterable<Buffer>) {
    if (body.length <= BODY_BYTES) body = Buffer.concat([body, chunk]);
  }
  if (body.length > BODY_BYTES) throw new DomainError('payload-too-large', `Send ${BODY_BYTES} bytes at most.`);
  return body.toString();
}

function send(response: ServerResponse, type: string, body: string, status = 200): void {
  response.writeHead(status, { ...HEADERS, 'content-type': `${type}; charset=utf-8` }).end(`${body}\n`);
}

function refuse(response: ServerResponse, error: unknown): void {
  const status = error instanceof DomainError ? ERROR_CATALOGUE[error.code].status : 500;
  if (response.headersSent) response.destroy();
  else send(response, 'text/plain', messageOf(error), status);
}
