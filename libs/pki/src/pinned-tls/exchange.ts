import { request } from 'node:http';
import type { TLSSocket } from 'node:tls';

export interface HttpQuestion {
  readonly method: string;
  readonly path: string;
  /** For the header `Host`. */
  readonly host: string;
  readonly port?: number;
  readonly headers: Readonly<Record<string, string>>;
  /** JSON; null: no body. */
  readonly body: string | null;
  readonly limitMs: number;
  readonly longestAnswer: number;
}

export interface HttpAnswer {
  readonly status: number;
  readonly text: string;
  /** Timestamps in milliseconds around the request alone, excluding the TLS handshake. */
  readonly sentAt: number;
  readonly answeredAt: number;
}

/**
 * Sends one HTTP request over an open connection. Rejects with a `TimeoutError` if the response is not complete in
 * time. Call it as soon as the handshake is done: Node.js refuses a socket with unread data, such as session tickets.
 */
export function exchange(socket: TLSSocket, question: HttpQuestion): Promise<HttpAnswer> {
  const { method, path, host, port, headers, body, limitMs, longestAnswer } = question;
  return new Promise((resolve, reject) => {
    const deadline = AbortSignal.timeout(limitMs);
    deadline.addEventListener('abort', () => reject(deadline.reason as Error));
    const sentAt = Date.now();
    const call = request({
      createConnection: () => socket,
      method,
      path,
      host,
      port,
      headers: {
        ...headers,
        connection: 'close',
        ...(body === null ? {} : { 'content-type': 'application/json', 'content-length': Buffer.byteLength(body) }),
      },
      signal: deadline,
    });
    call.on('error', reject);
    call.on('response', (response) => {
      const answeredAt = Date.now();
      const chunks: Buffer[] = [];
      let length = 0;
      response.on('data', (chunk: Buffer) => {
        length += chunk.length;
        chunks.push(chunk);
        if (length <= longestAnswer) return;
        reject(new Error('the answer is too long'));
        call.destroy();
      });
      response.on('error', reject);
      response.on('end', () => {
        const text = Buffer.concat(chunks).toString('utf8');
        resolve({ status: response.statusCode ?? 0, text, sentAt, answeredAt });
      });
    });
    call.end(body ?? undefined);
  });
}
