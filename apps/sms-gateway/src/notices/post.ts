import { Webhook } from 'standardwebhooks';
import { fetchOutside, isSuccess } from '../shared/fetch-outside.js';

const TIMEOUT_MS = 10_000;

/**
 * Posts a notice, signed as specified by Standard Webhooks 1.0. Rejects unless the receiver responds with a 2xx status.
 */
export async function postSigned(url: string, secret: string, id: string, content: object): Promise<void> {
  const at = new Date();
  const payload = JSON.stringify(content);
  const webhook = secret.startsWith('whsec_') ? new Webhook(secret) : new Webhook(secret, { format: 'raw' });
  const request = new Request(url, {
    method: 'POST',
    body: payload,
    redirect: 'error',
    headers: {
      'content-type': 'application/json',
      'webhook-id': id,
      'webhook-timestamp': String(Math.floor(at.getTime() / 1000)),
      'webhook-signature': webhook.sign(id, at, payload),
    },
  });
  const answer = await fetchOutside(request, AbortSignal.timeout(TIMEOUT_MS));
  if (!isSuccess(answer)) throw new Error(`${new URL(url).host} answers ${answer.status}`);
}
