import createClient from 'openapi-fetch';
import { problemFrom, type paths } from '#libs/api-client/browser';
import { actingOnce } from './act-once.js';
import { isShared, Outdated, OUTDATED, type Shared } from './outdated.js';
import { localise } from './sentences.js';

const ENDED = 'unauthenticated';
let csrfToken: string | null = null;

/** Stores the session's CSRF token, which is sent with every request that changes something. */
export function rememberCsrfToken(token: string | null): void {
  csrfToken = token;
}

export const readCsrfToken = (): string | null => csrfToken;

let reads = new AbortController();

/**
 * Aborts all pending GET requests. If a connection died without being closed, its requests never finish, and a browser
 * with six pending requests starts no new request.
 */
export function abandonReads(): void {
  reads.abort(new Error('The connection to the manager is dead.'));
  reads = new AbortController();
}

let isHeld = false;

/**
 * While nobody is logged in, only session requests are sent. The page behind the login dialog would otherwise keep
 * polling and be refused each time.
 */
export function holdRequests(isToBeHeld: boolean): void {
  isHeld = isToBeHeld;
}

const isOfSession = ({ url }: Request): boolean => new URL(url).pathname.startsWith('/api/v1/sessions');

const sendChange = actingOnce((request) => fetch(request));

const send = (request: Request): Promise<Response> => {
  if (isHeld && !isOfSession(request)) return Promise.resolve(Response.json({ code: ENDED }, { status: 401 }));
  return request.method === 'GET'
    ? fetch(request, { signal: AbortSignal.any([request.signal, reads.signal]) })
    : sendChange(request);
};

/** The client for the public API on this page's origin. The panel uses nothing that an API token cannot use. */
export const api = createClient<paths>({
  baseUrl: window.location.origin,
  credentials: 'same-origin',
  fetch: send,
  headers: { accept: 'application/json, application/problem+json' },
});

api.use({
  onRequest: ({ request }) => {
    // The manager applies this only for customers.
    request.headers.append('prefer', 'owner-wording');
    if (request.method === 'GET') return request;
    if (csrfToken !== null) request.headers.set('x-csrf-token', csrfToken);
    return request;
  },
});

/**
 * Calls the listener when the manager answers 401, which means that the session has ended. Returns a function that
 * unsubscribes.
 */
export function onUnauthenticated(onRefused: () => void): () => void {
  const listener = {
    onResponse: ({ request, response }: { request: Request; response: Response }): void => {
      if (response.status === 401 && !isHeld && !isOfSession(request)) onRefused();
    },
  };
  api.use(listener);
  return () => api.eject(listener);
}

interface FetchAnswer {
  readonly response: Response;
  readonly data?: unknown;
  readonly error?: unknown;
}

async function objectAt(url: string): Promise<Shared | null> {
  const answer: unknown = await send(new Request(url.replace(/\?.*/, '')))
    .then((response) => response.json())
    .catch(() => null);
  return isShared(answer) ? answer : null;
}

/**
 * Returns the response body. Throws an `ApiProblem` for an error response, so that queries and mutations fail with its
 * reason.
 */
export async function answerOf<A extends FetchAnswer>(call: Promise<A>): Promise<NonNullable<A['data']>> {
  const { response, data, error } = await call;
  localise(data ?? error);
  if (response.ok) return data as NonNullable<A['data']>;
  const problem = problemFrom(response.status, error);
  throw problem.code === OUTDATED ? new Outdated(problem, await objectAt(response.url)) : problem;
}

/** Returns the response body with its ETag, which a later change sends as `If-Match`. */
export async function taggedAnswerOf<A extends FetchAnswer>(
  call: Promise<A>,
): Promise<{ readonly answer: NonNullable<A['data']>; readonly etag: string }> {
  const { response } = await call;
  return { answer: await answerOf(call), etag: response.headers.get('etag') ?? '' };
}
