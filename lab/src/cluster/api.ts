import { randomUUID } from 'node:crypto';
import { createTransport, parseEndpoint, problemFrom } from '#libs/api-client';
import { DomainError, messageOf } from '#libs/errors';
import { poll } from '#libs/testing';
import type { Note } from './until.js';

/** An answer of the API, whatever its status. */
export interface ApiAnswer<T = Record<string, unknown>> {
  readonly status: number;
  readonly body: T;
  readonly etag: string | null;
}

export interface OperationView {
  readonly id: string;
  readonly title: string;
  readonly state: string;
  readonly warning: string | null;
  readonly steps: readonly {
    readonly name: string;
    readonly title: string;
    readonly state: string;
    readonly detail?: string | null;
  }[];
  readonly error?: { readonly code: string; readonly message: string; readonly hint?: string | null } | null;
  readonly result?: unknown;
}

export interface ClusterApiOptions {
  /** Aborting this signal ends every wait for an operation. */
  readonly signal?: AbortSignal | undefined;
  /** The cluster's CA certificate, for an endpoint with HTTPS. */
  readonly caPem?: string;
  /** The timeout for one request. The default is a minute. */
  readonly answerLimitMs?: number;
  /** Makes the error for a change that was refused, or whose operation failed, unless the cause is a timeout. */
  readonly createFailure?: ((message: string) => Error) | undefined;
}

export type Method = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
type RequestHeaders = Readonly<Record<string, string>>;

const ENDED = new Set(['succeeded', 'failed', 'cancelled']);
/** The error codes which mean that the manager gave up waiting for a node. A slow machine can cause them. */
const NO_ANSWER_CODES: readonly unknown[] = ['command-timeout', 'node-unreachable'];
const ANSWER_LIMIT_MS = 60_000;
const OPERATION_LIMIT_MS = 240_000;
const POLL_MS = 200;

/** The public REST API as automation would use it. Paths are below `/api/v1`. */
export class ClusterApi {
  #token = '';

  /**
   * `endpoint` is `unix:PATH` or a URL. If it is a function, it is called for each request, so that requests can follow
   * the active manager of a pair.
   */
  constructor(
    private readonly endpoint: string | (() => string),
    private readonly options: ClusterApiOptions = {},
  ) {}

  useToken(token: string): void {
    this.#token = token;
  }

  /** Sends a request. Error responses are returned, not thrown. */
  async call<T = Record<string, unknown>>(
    method: Method,
    path: string,
    body?: unknown,
    headers: RequestHeaders = {},
  ): Promise<ApiAnswer<T>> {
    const sent = new Headers({ accept: 'application/json, application/problem+json', ...headers });
    if (this.#token !== '') sent.set('authorization', `Bearer ${this.#token}`);
    if (body !== undefined) sent.set('content-type', 'application/json');
    if (method === 'POST' && !sent.has('idempotency-key')) sent.set('idempotency-key', randomUUID());
    const endpoint = parseEndpoint(typeof this.endpoint === 'string' ? this.endpoint : this.endpoint());
    const limitMs = this.options.answerLimitMs ?? ANSWER_LIMIT_MS;
    const signal = AbortSignal.timeout(limitMs);
    const init = { method, headers: sent, signal, body: body === undefined ? null : JSON.stringify(body) };
    try {
      // Set the transport's own timeout higher than ours, because it reports a slow manager as unreachable.
      const { caPem } = this.options;
      const transport = createTransport({
        endpoint,
        silenceMs: 2 * limitMs,
        ...(caPem === undefined ? {} : { caPem }),
      });
      const answer = await transport(new Request(`${endpoint.baseUrl}/api/v1${path}`, init));
      const text = await answer.text();
      const parsed: unknown = text === '' ? {} : JSON.parse(text);
      return { status: answer.status, body: parsed as T, etag: answer.headers.get('etag') };
    } catch (cause) {
      if (!signal.aborted) throw cause;
      throw new DomainError('command-timeout', `${method} ${path} got no answer within ${limitMs} ms.`, { cause });
    }
  }

  /** Like `call`, but throws on an error response. */
  async send<T = Record<string, unknown>>(
    method: Method,
    path: string,
    body?: unknown,
    headers?: RequestHeaders,
  ): Promise<ApiAnswer<T>> {
    const answer = await this.call<T>(method, path, body, headers);
    if (answer.status >= 300) throw new DomainError('command-failed', `${method} ${path}: ${describeRefusal(answer)}`);
    return answer;
  }

  async get<T = Record<string, unknown>>(path: string): Promise<T> {
    return (await this.send<T>('GET', path)).body;
  }

  /** Returns the object with this name from a list, or null if there is none. */
  async byName<T extends { readonly name: string }>(path: string, name: string): Promise<T | null> {
    const { items } = await this.get<{ readonly items: readonly T[] }>(`${path}?limit=500`);
    return items.find((item) => item.name === name) ?? null;
  }

  /** Reads an object's current ETag, then changes the object. */
  async change(method: 'PUT' | 'PATCH' | 'DELETE', path: string, body?: unknown): Promise<ApiAnswer> {
    const { etag } = await this.call('GET', path.split('?')[0] ?? path);
    return this.call(method, path, body, etag === null ? {} : { 'if-match': etag });
  }

  /** Sends a change and waits until its operation has succeeded. */
  async run(
    method: Method,
    path: string,
    options: {
      readonly body?: unknown;
      readonly etag?: string;
      readonly limitMs?: number;
      readonly note?: Note | undefined;
    } = {},
  ): Promise<OperationView> {
    const { body, etag, limitMs, note } = options;
    return this.finish(
      await this.send(method, path, body, etag === undefined ? {} : { 'if-match': etag }),
      limitMs,
      note,
    );
  }

  /** Waits for the operation that an answer names; throws unless it succeeds. */
  async finish(answer: ApiAnswer, limitMs?: number, note?: Note): Promise<OperationView> {
    const ended = await this.settle(answer, limitMs, note);
    if (ended.state !== 'succeeded') throw this.#createFailure(describeFailure(ended), ended.error?.code);
    return ended;
  }

  /** Waits for the operation that an answer names, however it ends. `note` gets each step that begins. */
  async settle(answer: ApiAnswer, limitMs = OPERATION_LIMIT_MS, note?: Note): Promise<OperationView> {
    if (answer.status >= 300)
      throw this.#createFailure(`The change was refused: ${describeRefusal(answer)}`, answer.body['code']);
    const { id, title } = (answer.body['operation'] ?? answer.body) as OperationView;
    let obstacle = 'no step has begun';
    const readIfEnded = async (): Promise<OperationView | undefined> => {
      try {
        const operation = await this.get<OperationView>(`/operations/${id}`);
        if (ENDED.has(operation.state)) return operation;
        const running = operation.steps.find(({ state }) => state === 'running')?.title ?? obstacle;
        if (running !== obstacle) note?.(running);
        obstacle = running;
      } catch (error) {
        // Keep polling, because the operation survives a restart or a failover of the manager.
        obstacle = messageOf(error);
      }
      return undefined;
    };
    const ended = await poll(readIfEnded, { limitMs, everyMs: POLL_MS, signal: this.options.signal });
    if (ended === null)
      throw new DomainError('command-timeout', `${title} did not end within ${limitMs} ms: ${obstacle}`);
    return ended.value;
  }

  #createFailure(message: string, code: unknown): Error {
    if (NO_ANSWER_CODES.includes(code)) return new DomainError('command-timeout', message);
    return this.options.createFailure?.(message) ?? new DomainError('command-failed', message);
  }
}

function describeRefusal({ status, body }: ApiAnswer<unknown>): string {
  const { message, faults, hint, code } = problemFrom(status, body);
  const fields = faults.map((fault) => `${fault.pointer} ${fault.message}.`);
  return [message, ...fields, hint, `(${status} ${code})`].filter(Boolean).join(' ');
}

function describeFailure({ title, state, steps, error }: OperationView): string {
  const failed = steps
    .filter((step) => step.state === 'failed')
    .map((step) => `(${step.title}: ${step.detail ?? 'failed'})`);
  return [`${title}: ${error?.message ?? state}`, ...failed, error?.hint].filter(Boolean).join(' ');
}
