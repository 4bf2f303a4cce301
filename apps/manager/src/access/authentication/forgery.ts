import { createHash, timingSafeEqual } from 'node:crypto';
import { actions, advise, DomainError } from '#libs/errors';

/** The header that carries the CSRF token. Only our own pages can read the token, so other sites cannot send it. */
export const CSRF_HEADER = 'x-csrf-token';

const SAFE = new Set(['GET', 'HEAD', 'OPTIONS']);

/** Derives the CSRF token from the session secret, so it needs no storage and expires with the session. */
export function csrfTokenOf(secret: string): string {
  return createHash('sha256').update(`csrf ${secret}`).digest('base64url');
}

export interface SuspectRequest {
  readonly method: string;
  readonly csrfToken: string | undefined;
  /** `Sec-Fetch-Site` (W3C Fetch Metadata), which browsers send and scripts cannot set. */
  readonly fetchSite: string | undefined;
}

/**
 * Refuses a cookie-authenticated request that another site may have triggered. Read-only methods need no CSRF token.
 */
export function assertNotForged(request: SuspectRequest, secret: string): void {
  if (SAFE.has(request.method)) return;
  const isElsewhere = request.fetchSite !== undefined && !['same-origin', 'none'].includes(request.fetchSite);
  const expected = Buffer.from(csrfTokenOf(secret));
  const sent = Buffer.from(request.csrfToken ?? '');
  if (!isElsewhere && sent.length === expected.length && timingSafeEqual(sent, expected)) return;
  throw new DomainError(
    'forgery-suspected',
    `The request has a session cookie but no valid ${CSRF_HEADER} header.`,
    advise`${actions.sendHeader('X-CSRF-Token')}.`,
  );
}
