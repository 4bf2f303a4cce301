import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { DomainError } from '#libs/errors';
import { isSiteOwner, isUnprivileged } from '../actor/customers.js';
import { isApiCall } from './api-call.js';
import { remoteAddressOf } from './remote-address.js';

const WINDOW_MS = 60_000;
const KEYS_MAX = 10_000;
const STRANGERS_SHARE = 100;
const OWNER_WRITES_SHARE = 20;
const READ_METHODS = new Set(['GET', 'HEAD', 'OPTIONS']);
/** App servers call this for all their customers. It checks no password, so it has the normal limit. */
const DATABASE_SESSIONS = '/api/v1/database-sessions';

export interface Allowance {
  readonly isAllowed: boolean;
  readonly limit: number;
  readonly remaining: number;
  /** Seconds until the window resets. */
  readonly resetSeconds: number;
}

/** Counts requests per key in windows of one minute; a window begins with its first request. */
export class RequestWindows {
  private readonly windows = new Map<string, { readonly endsAt: number; count: number }>();

  constructor(private readonly limit: number) {}

  countRequest(key: string, nowMs: number): Allowance {
    let window = this.windows.get(key);
    if (window === undefined || window.endsAt <= nowMs) {
      this.forgetEnded(nowMs);
      window = { endsAt: nowMs + WINDOW_MS, count: 0 };
      this.windows.set(key, window);
    }
    window.count += 1;
    return {
      isAllowed: window.count <= this.limit,
      limit: this.limit,
      remaining: Math.max(0, this.limit - window.count),
      resetSeconds: Math.ceil((window.endsAt - nowMs) / 1000),
    };
  }

  private forgetEnded(nowMs: number): void {
    if (this.windows.size < KEYS_MAX) return;
    for (const [key, { endsAt }] of this.windows) if (endsAt <= nowMs) this.windows.delete(key);
  }
}

/**
 * Requests are counted per address if unauthenticated, and per user for those who could multiply their limit with
 * tokens. Operators and admins are counted per token or session, so that a runaway script does not lock them out.
 */
function keyOf(request: FastifyRequest): string {
  if (request.actor !== undefined && isUnprivileged(request.actor)) return request.actor.userId;
  return request.actor?.tokenId ?? request.actor?.sessionId ?? `address ${remoteAddressOf(request)}`;
}

/** Rate-limits requests under /api/v1, and reports the remaining allowance in every response. */
export function limitRate(fastify: FastifyInstance, requestsPerMinute: number, now: () => number): void {
  const windows = new RequestWindows(requestsPerMinute);
  // Unauthenticated callers get a lower limit: they mostly log in, and checking a password is expensive.
  const strangers = new RequestWindows(strangersLimit(requestsPerMinute));
  // Even a refused write or a dry run costs an audit entry or holds a lock that all sites share.
  const ownerWrites = new RequestWindows(ownerWritesLimit(requestsPerMinute));
  fastify.addHook('onRequest', (request, reply, done) => {
    if (!isApiCall(request)) {
      done();
      return;
    }
    const isStranger = request.actor === undefined && request.routeOptions.url?.startsWith(DATABASE_SESSIONS) !== true;
    const allowance = (isStranger ? strangers : windows).countRequest(keyOf(request), now());
    const { actor, method } = request;
    const refusal =
      allowance.isAllowed && actor !== undefined && isSiteOwner(actor) && !READ_METHODS.has(method)
        ? refusalOf(reply, ownerWrites.countRequest(actor.userId, now()), 'write requests')
        : refusalOf(reply, allowance, 'requests');
    done(refusal ?? undefined);
  });
}

/** Sets the rate limit headers. Returns an error if the limit is exceeded, and null otherwise. */
export function refusalOf(reply: FastifyReply, allowance: Allowance, counted: string): DomainError | null {
  const { isAllowed, limit, remaining, resetSeconds } = allowance;
  void reply.headers({
    'ratelimit-limit': limit,
    'ratelimit-remaining': remaining,
    'ratelimit-reset': resetSeconds,
  });
  if (isAllowed) return null;
  return new DomainError('too-many-requests', `More than ${limit} ${counted} in a minute.`, {
    hint: `Try again in ${resetSeconds} s.`,
    retryAfterSeconds: resetSeconds,
  });
}

export const ownerWritesLimit = (requestsPerMinute: number): number =>
  Math.max(1, Math.floor(requestsPerMinute / OWNER_WRITES_SHARE));

/** Unauthenticated callers get one hundredth of the normal limit. */
export const strangersLimit = (requestsPerMinute: number): number =>
  Math.max(1, Math.floor(requestsPerMinute / STRANGERS_SHARE));
