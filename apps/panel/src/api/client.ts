import createClient from 'openapi-fetch';
import { problemFrom, type paths } from '#libs/api-client/browser';
import { isShared, Outdated, OUTDATED, type Shared } from './outdated.js';
import { localise } from './sentences.js';

const ENDED = 'unauthenticated';
let csrfToken: string | null = null;

/** The proof of the session in the cookie; sent with each change. */
export function rememberProof(token: string | null): void {
  csrfToken = token;
}

let reads = new AbortController();

/**
 * Gives up what is being read. On a connection that is dead without being closed nothing ever comes, and a browser that waits for six
 * answers begins no other request.
 */
export function abandonReads(): void {
  reads.abort(new Error('The connection to the manager is dead.'));
  reads = new AbortController();
}

let isHeld = false;

/** While nobody is logged in, only what has to do with logging in is asked: the pages behind it would be refused again and again. */
export function holdRequests(isToBeHeld: boolean): void {
  isHeld = isToBeHeld;
}

const isOfSession = ({ url }: Request): boolean => new URL(url).pathname.startsWith('/api/v1/sessions');

const send = (request: Request): Promise<Response> => {
  if (isHeld && !isOfSession(request)) return Promise.resolve(Response.json({ code: ENDED }, { status: 401 }));
  return request.method === 'GET'
    ? fetch(request, { signal: AbortSignal.any([request.signal, reads.signal]) })
    : fetch(request);
};

/** The public API on this page's own origin. What the panel does, a token can do. */
export const api = createClient<paths>({
  baseUrl: window.location.origin,
  credentials: 'same-origin',
  fetch: send,
  headers: { accept: 'application/json, application/problem+json' },
});

api.use({
  onRequest: ({ request }) => {
    if (request.method === 'GET') return request;
    if (csrfToken !== null) request.headers.set('x-csrf-token', csrfToken);
    if (request.method === 'POST') request.headers.set('idempotency-key', crypto.randomUUID());
    return request;
  },
});

/** Tells when the manager no longer knows who asks; the answer ends it. */
export function whenUnknown(tell: () => void): () => void {
  const listener = {
    onResponse: ({ request, response }: { request: Request; response: Response }): void => {
      if (response.status === 401 && !isHeld && !isOfSession(request)) tell();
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

/** What the API answered; throws an `ApiProblem` for a refusal, so that queries and mutations fail with its reason. */
export async function answerOf<A extends FetchAnswer>(call: Promise<A>): Promise<NonNullable<A['data']>> {
  const { response, data, error } = await call;
  localise(data ?? error);
  if (response.ok) return data as NonNullable<A['data']>;
  const problem = problemFrom(response.status, error);
  throw problem.code === OUTDATED ? new Outdated(problem, await objectAt(response.url)) : problem;
}

/** The answer with its ETag, for what is changed as it was seen. */
export async function taggedAnswerOf<A extends FetchAnswer>(
  call: Promise<A>,
): Promise<{ readonly answer: NonNullable<A['data']>; readonly etag: string }> {
  const { response } = await call;
  return { answer: await answerOf(call), etag: response.headers.get('etag') ?? '' };
}
