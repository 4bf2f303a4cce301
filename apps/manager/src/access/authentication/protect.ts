import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { DomainError } from '#libs/errors';
import { isApiCall } from '../../platform/http/api-call.js';
import { refusalOf, RequestWindows, strangersLimit } from '../../platform/http/rate-limit.js';
import { remoteAddressOf } from '../../platform/http/remote-address.js';
import type { Authenticator } from './authenticator.js';
import { CSRF_HEADER } from './forgery.js';
import { sessionCookieOf } from './session-cookie.js';

/**
 * The routes that need no session or API token: those for logins, for joining hosts, and for the users of mailboxes.
 * These routes check credentials themselves.
 */
const OPEN = [
  'POST /api/v1/sessions',
  'POST /api/v1/sessions/link',
  'POST /api/v1/password-resets',
  'POST /api/v1/password-resets/completion',
  'POST /api/v1/join-requests',
  'POST /api/v1/own-mailbox',
  'POST /api/v1/database-sessions',
  'POST /api/v1/database-sessions/check',
  ...['', '/start', '/callback'].map((step) => `GET /api/v1/sessions/oidc${step}`),
  'GET /api/v1/node-installer',
  'GET /api/v1/node-packages/:file',
];
const isOpen = ({ method, routeOptions }: FastifyRequest): boolean =>
  OPEN.includes(`${method} ${routeOptions.url ?? ''}`);

/**
 * Limits how many invalid bearer tokens a client address may send. Invalid cookies are not counted, because the panel
 * keeps polling after its session has expired. Valid credentials are never refused here, so that one client cannot lock
 * out other clients behind the same address.
 */
export class FailedAuthentications {
  private readonly windows: RequestWindows;

  constructor(
    requestsPerMinute: number,
    private readonly now: () => number,
  ) {
    this.windows = new RequestWindows(strangersLimit(requestsPerMinute));
  }

  /**
   * Returns the error to send for a failed request. That is the original error, or a 429 error once the client's
   * address is over its limit.
   */
  answer(request: FastifyRequest, reply: FastifyReply, error: unknown): unknown {
    const isGuess = error instanceof DomainError && error.code === 'unauthenticated';
    if (!isGuess || request.headers.authorization === undefined) return error;
    const allowance = this.windows.countRequest(remoteAddressOf(request), this.now());
    return refusalOf(reply, allowance, 'failed authentications') ?? error;
  }
}

/** Requires authentication for everything under /api/v1 except the `OPEN` routes. Even unknown paths return 401. */
export function protect(fastify: FastifyInstance, authenticator: Authenticator, failures: FailedAuthentications): void {
  fastify.addHook('onRequest', async (request, reply) => {
    if (!isApiCall(request) || isOpen(request)) return;
    const { authorization } = request.headers;
    const credentials = {
      authorization,
      cookie: sessionCookieOf(request),
      method: request.method,
      csrfToken: headerOf(request, CSRF_HEADER),
      fetchSite: headerOf(request, 'sec-fetch-site'),
    };
    const caller = { remoteAddress: remoteAddressOf(request), traceId: request.traceId ?? '' };
    try {
      request.actor = await authenticator.authenticate(credentials, caller);
    } catch (error) {
      throw failures.answer(request, reply, error);
    }
  });
}

function headerOf(request: FastifyRequest, name: string): string | undefined {
  const value = request.headers[name];
  return typeof value === 'string' ? value : undefined;
}
