import createClient, { type Client } from 'openapi-fetch';
import type { components, paths } from './api.generated.js';
import { parseEndpoint } from './endpoint.js';
import { problemFrom } from './problem.js';
import { createTransport } from './transport.js';

/** The objects of the API by name, such as `Schemas['NodeView']`. */
export type Schemas = components['schemas'];
/** Typed `GET`, `POST`, `PUT`, `PATCH` and `DELETE` for every path of the OpenAPI document. */
export type ApiClient = Client<paths>;

export interface ApiClientOptions {
  /** `https://HOST:7443`, `http://127.0.0.1:8080` or `unix:/path/of/http.sock`. */
  readonly url: string;
  /** Bearer secret of a token or session. Without it, only login is possible. */
  readonly token: string | null;
  /** The cluster's CA certificate. Null uses the system's CAs. */
  readonly caPem: string | null;
  /** The client's name, such as `directorate-cli/1.0`. It is shown in the list of sessions. */
  readonly userAgent?: string;
  /** How long the manager may take to answer. The default is one minute. */
  readonly silenceMs?: number;
  /** Called before each request is sent. It can cancel the request by throwing. */
  readonly beforeSending?: (request: Request) => Promise<void>;
}

/** A client of the public API, typed by its OpenAPI document. */
export function createApiClient(options: ApiClientOptions): ApiClient {
  const endpoint = parseEndpoint(options.url);
  const { caPem, silenceMs } = options;
  const transport = createTransport({
    endpoint,
    ...(caPem !== null && { caPem }),
    ...(silenceMs !== undefined && { silenceMs }),
  });
  return createClient<paths>({
    baseUrl: endpoint.baseUrl,
    fetch: async (request) => {
      await options.beforeSending?.(request);
      return transport(request);
    },
    headers: {
      accept: 'application/json, application/problem+json',
      ...(options.userAgent === undefined ? {} : { 'user-agent': options.userAgent }),
      ...(options.token === null ? {} : { authorization: `Bearer ${options.token}` }),
    },
  });
}

interface FetchAnswer {
  readonly response: Response;
  readonly data?: unknown;
  readonly error?: unknown;
}

/** Returns the response body and the ETag needed to change the object. Throws an `ApiProblem` for an error response. */
export function unwrap<A extends FetchAnswer>(answer: A): { body: NonNullable<A['data']>; etag: string } {
  const { response, data, error } = answer;
  if (!response.ok) throw problemFrom(response.status, error);
  return { body: data as NonNullable<A['data']>, etag: response.headers.get('etag') ?? '*' };
}
