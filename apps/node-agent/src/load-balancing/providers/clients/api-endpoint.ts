import type { LookupAddress } from 'node:dns';
import { lookup } from 'node:dns/promises';
import { type IncomingHttpHeaders, type IncomingMessage, request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import type { LookupFunction } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import type { z } from 'zod';
import { messageOf } from '#libs/errors';
import { ProviderError } from './provider-client.js';

const TIMEOUT_MS = 10_000;
const LOOKUP_PATIENCE_MS = 500;
const BODY_MAX_BYTES = 4 * 1024 * 1024;
const UNAVAILABLE = new Set([502, 503, 504]);

export interface ApiRequest {
  readonly method: 'GET' | 'POST' | 'PUT';
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
  readonly timeoutMs?: number;
}

export interface ApiResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  /** Undefined if the body is not JSON. */
  readonly body: unknown;
}

/** The HTTP API of a provider. Redirects are not followed, so the secret goes to no other host. */
export class ApiEndpoint {
  private knownAddresses: LookupAddress[] | null = null;

  constructor(
    private readonly url: string,
    private readonly stopping: AbortSignal,
  ) {}

  async send({ method, path, headers, body, timeoutMs = TIMEOUT_MS }: ApiRequest): Promise<ApiResponse> {
    const url = new URL(`${this.url}${path}`);
    const timeout = AbortSignal.timeout(timeoutMs);
    const signal = AbortSignal.any([timeout, this.stopping]);
    const request = url.protocol === 'https:' ? httpsRequest : httpRequest;
    const options = {
      method,
      headers: { 'user-agent': 'Directorate', ...headers },
      signal,
      agent: false,
      lookup: this.lookUp,
    };
    try {
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        request(url, options, resolve).on('error', reject).end(body);
      });
      const answer = { status: response.statusCode ?? 0, headers: response.headers, body: await readJson(response) };
      assertAvailable(url, answer.status);
      return answer;
    } catch (error) {
      if (error instanceof ProviderError) throw error;
      if (timeout.aborted) throw new ProviderError('slow', `${url.host} did not answer within ${timeoutMs / 1000} s.`);
      const cause = error instanceof AggregateError ? error.errors.map(messageOf).join(', ') : messageOf(error);
      throw new ProviderError('unreachable', `${url.host} is not available: ${cause}.`);
    }
  }

  /**
   * The name server may have been on the failed node, so the last result is the fallback. IPv4 comes first, because
   * Hetzner Robot can be restricted to the IPv4 addresses of its clients.
   */
  private readonly lookUp: LookupFunction = (host, _options, done) => {
    const known = this.knownAddresses;
    const fresh = lookup(host, { all: true, order: 'ipv4first' }).then((found) => (this.knownAddresses = found));
    const chosen = known === null ? fresh : Promise.race([fresh.catch(() => known), wait(LOOKUP_PATIENCE_MS, known)]);
    chosen.then(
      (addresses) => done(null, addresses),
      (error: unknown) => done(new Error(messageOf(error)), []),
    );
  };
}

export function assertAvailable({ host }: URL, status: number): void {
  if (UNAVAILABLE.has(status)) throw new ProviderError('unreachable', `${host} is not available: HTTP ${status}.`);
}

async function readJson(response: AsyncIterable<Buffer>): Promise<unknown> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of response) {
    bytes += chunk.length;
    if (bytes > BODY_MAX_BYTES) return undefined;
    chunks.push(chunk);
  }
  try {
    return JSON.parse(Buffer.concat(chunks).toString());
  } catch {
    return undefined;
  }
}

export function parseBody<T>(schema: z.ZodType<T>, { status, body }: ApiResponse): T {
  const parsed = schema.safeParse(body);
  if (parsed.success) return parsed.data;
  throw new ProviderError(
    'failed',
    `The response (HTTP ${status}) does not have the expected format. Check the endpoint.`,
  );
}
