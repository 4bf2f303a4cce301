import { type IncomingHttpHeaders, request as requestHttp } from 'node:http';
import { request as requestHttps, type RequestOptions } from 'node:https';

/** A visitor gives up on a server that does not accept the connection sooner than on a slow page. */
const CONNECT_TIMEOUT_MS = 20_000;

export interface Response {
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

/** Sends one request on a new connection, by HTTPS if `options` name a CA. Throws unless the status is 2xx. */
export function fetchResponse(options: RequestOptions, timeoutMs: number, body?: string): Promise<Response> {
  return new Promise((resolve, reject) => {
    const send = options.ca === undefined ? requestHttp : requestHttps;
    const request = send({ ...options, agent: false, signal: AbortSignal.timeout(timeoutMs) }, (response) => {
      let text = '';
      response.on('data', (chunk: Buffer) => (text += chunk.toString())).on('error', reject);
      response.on('end', () => {
        const { statusCode = 0, headers } = response;
        if (statusCode >= 200 && statusCode < 300) resolve({ headers, text });
        else reject(new Error(`status ${statusCode}`));
      });
    });
    const connectTimer = setTimeout(() => request.destroy(new Error('no connection')), CONNECT_TIMEOUT_MS);
    request.on('socket', (socket) => socket.once('connect', () => clearTimeout(connectTimer)));
    request.on('error', reject).on('close', () => clearTimeout(connectTimer));
    request.end(body);
  });
}

/** Returns only the body of `fetchResponse`. */
export const fetchOnce = async (options: RequestOptions, timeoutMs: number, body?: string): Promise<string> =>
  (await fetchResponse(options, timeoutMs, body)).text;
