import { type IncomingHttpHeaders, type OutgoingHttpHeaders, request } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';

export interface PageRequest {
  /** The path is sent unchanged, so that a test can request `/a/../b` or `//a`. */
  readonly path: string;
  readonly method?: string;
  readonly headers?: OutgoingHttpHeaders;
  readonly body?: string;
}

export interface FetchedPage {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  /** Decompressed, if necessary. */
  readonly body: string;
}

/** Requests a page from a web server on a loopback port. */
export function fetchPage(port: number, host: string, { body, headers, ...page }: PageRequest): Promise<FetchedPage> {
  return new Promise((resolve, reject) => {
    const options = { ...page, host: '127.0.0.1', port, headers: { host, ...headers }, agent: false };
    request({ ...options, maxHeaderSize: 2 ** 17 }, (response) => {
      const decode = (bytes: Buffer): string =>
        (response.headers['content-encoding'] === 'gzip' && bytes.length > 0 ? gunzipSync(bytes) : bytes).toString();
      buffer(response)
        .then((bytes) => resolve({ status: response.statusCode ?? 0, headers: response.headers, body: decode(bytes) }))
        .catch(reject);
    })
      .on('error', reject)
      .end(body);
  });
}
