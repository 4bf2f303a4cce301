import { request } from 'node:https';
import type { CustomFetch } from 'openid-client';

const ANSWER_BYTES = 1024 * 1024;

/** Like `fetch`, but accepts a custom CA, uses only HTTPS, and does not follow redirects. */
export const httpsFetch =
  (ca: string | null): CustomFetch =>
  (url, { method, headers, body, signal }) =>
    new Promise((resolve, reject) => {
      const options = { method, headers, agent: false, minVersion: 'TLSv1.2', ...(ca === null ? {} : { ca }) } as const;
      const call = request(url, { ...options, ...(signal === undefined ? {} : { signal }) }, (response) => {
        const chunks: Buffer[] = [];
        let bytes = 0;
        response.on('data', (chunk: Buffer) => {
          chunks.push(chunk);
          bytes += chunk.length;
          if (bytes <= ANSWER_BYTES) return;
          reject(new Error('the response is too large'));
          call.destroy();
        });
        response.on('error', reject);
        response.on('end', () => {
          const status = response.statusCode ?? 502;
          const type = response.headers['content-type'];
          const hasBody = chunks.length > 0 && ![204, 205, 304].includes(status);
          resolve(
            new Response(hasBody ? Buffer.concat(chunks) : null, {
              status,
              headers: type === undefined ? {} : { 'content-type': type },
            }),
          );
        });
      });
      call.on('error', reject);
      call.end(body instanceof URLSearchParams ? body.toString() : typeof body === 'string' ? body : undefined);
    });
