import { request as requestHttp } from 'node:http';
import { request as requestHttps, type RequestOptions } from 'node:https';

/** A visitor gives up on a server that does not accept the connection sooner than on a slow page. */
const CONNECT_TIMEOUT_MS = 20_000;

/**
 * Sends one request on a new connection, by HTTPS if `options` name a CA. Returns the body, and throws unless the status
 * is 2xx.
 */
export function fetchOnce(options: RequestOptions, timeoutMs: number, body?: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const send = options.ca === undefined ? requestHttp : requestHttps;
    const request = send({ ...options, agent: false, signal: AbortSignal.timeout(timeoutMs) }, (response) => {
      let text = '';
      response.on('data', (chunk: Buffer) => (text += chunk.toString())).on('error', reject);
      response.on('end', () => {
        const { statusCode = 0 } = response;
        if (statusCode >= 200 && statusCode < 300) resolve(text);
        else reject(new Error(`status ${statusCode}`));
      });
    });
    const connectTimer = setTimeout(() => request.destroy(new Error('no connection')), CONNECT_TIMEOUT_MS);
    request.on('socket', (socket) => socket.once('connect', () => clearTimeout(connectTimer)));
    request.on('error', reject).on('close', () => clearTimeout(connectTimer));
    request.end(body);
  });
}
