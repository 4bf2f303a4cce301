/** After this time, the same request is a new wish, even if the former one never got an answer. */
const REPEAT_WITHIN_MS = 600_000;
/** A nearby manager answers between the two clicks of a double click. */
const DOUBLE_CLICK_MS = 500;

interface Attempt {
  readonly idempotencyKey: string;
  readonly startedAt: number;
  /** Null if the connection failed, so that nobody knows whether the manager has acted. */
  readonly answer: Promise<Response> | null;
}

type Send = (request: Request) => Promise<Response>;

function withKey(request: Request, idempotencyKey: string): Request {
  if (request.method === 'POST') request.headers.set('idempotency-key', idempotencyKey);
  return request;
}

/**
 * Makes a repeated request act once. A double click shares the answer of the first click, and a request that is sent
 * again after a lost answer has the same idempotency key.
 */
export function actingOnce(send: Send): Send {
  const attempts = new Map<string, Attempt>();
  let latest: (Attempt & { readonly wish: string }) | null = null;
  return async (request) => {
    // A preview changes nothing, and its sender may abort it, which must not fail another one.
    if (new URL(request.url).searchParams.get('dryRun') === 'true') return send(withKey(request, crypto.randomUUID()));
    const isJson = request.headers.get('content-type')?.includes('json') ?? true;
    const body = isJson ? await request.clone().text() : crypto.randomUUID();
    const wish = JSON.stringify([request.method, request.url, request.headers.get('if-match'), body]);
    const former = attempts.get(wish);
    if (former?.answer) return (await former.answer).clone();
    if (latest?.wish === wish && latest.answer && Date.now() - latest.startedAt < DOUBLE_CLICK_MS)
      return (await latest.answer).clone();

    const isRepeated = former !== undefined && Date.now() - former.startedAt < REPEAT_WITHIN_MS;
    const attempt = isRepeated ? former : { idempotencyKey: crypto.randomUUID(), startedAt: Date.now(), answer: null };
    // The clone has turned the body into a blob, which the browser's developer tools cannot show.
    const readable = isJson && body !== '' ? new Request(request, { body }) : request;
    const answer = send(withKey(readable, attempt.idempotencyKey));
    attempts.set(wish, { ...attempt, answer });
    latest = { ...attempt, wish, answer };
    try {
      const response = await answer;
      attempts.delete(wish);
      if (!response.ok) latest = null;
      return response.clone();
    } catch (error) {
      attempts.set(wish, { ...attempt, answer: null });
      latest = null;
      throw error;
    }
  };
}
