import type { SmsTransport } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { isGsm7 } from '#libs/smpp';
import { chooseEscaping, fillTemplate, guessContentType, guessSenderKind, type Values } from '#libs/sms';
import { fetchOutside } from '../../shared/fetch-outside.js';
import type { OutgoingMessage, SendOutcome, Transport } from '../transport.js';
import { isFlash } from '../user-data.js';
import { normalizeHttpId } from './receipts.js';
import { readAnswer } from './read-answer.js';

type Provider = Extract<SmsTransport, { kind: 'http' }>;

const TIMEOUT_MS = 30_000;
/** These errors occur before any of the request is sent, so the message can safely be retried. */
const UNSENT = new Set([
  'ECONNREFUSED',
  'ENOTFOUND',
  'EAI_AGAIN',
  'EHOSTUNREACH',
  'ENETUNREACH',
  'UND_ERR_CONNECT_TIMEOUT',
]);
/** Matches the errors for a rejected provider certificate. In that case, too, none of the request has been sent. */
const UNTRUSTED = /CERT|^UNABLE_TO_VERIFY/;

/** Sends messages to a provider's own HTTP API, with requests built from a template. */
export class HttpTransport implements Transport {
  readonly trouble = null;
  readonly binds = 0;
  private readonly stopping = new AbortController();
  private readonly running = new Set<Promise<SendOutcome>>();

  constructor(
    private readonly provider: Provider,
    private readonly linkId = '',
  ) {}

  get window(): number {
    return this.provider.window;
  }

  send(message: OutgoingMessage): Promise<SendOutcome> {
    const sending = this.post(message).finally(() => this.running.delete(sending));
    this.running.add(sending);
    return sending;
  }

  async close(): Promise<void> {
    await Promise.all(this.running);
  }

  destroy(): void {
    this.stopping.abort(new Error('this gateway no longer holds the link'));
  }

  private async post(message: OutgoingMessage): Promise<SendOutcome> {
    const values = listValues(message, this.provider, this.linkId);
    const request = buildRequest(this.provider, values);
    if (request === null) {
      return buildRequest(this.provider, { ...values, from: 'x', fromWithPlus: 'x', text: 'x' }) === null
        ? { kind: 'postponed', reason: 'the URL or a header of the link is not valid', isThrottled: false }
        : {
            kind: 'refused',
            reason: 'its sender or text has characters that the URL or a header of the link cannot carry',
          };
    }
    try {
      const signal = AbortSignal.any([this.stopping.signal, AbortSignal.timeout(TIMEOUT_MS)]);
      const answer = await fetchOutside(request, signal, true);
      const outcome = readAnswer(this.provider, answer.status, answer.text);
      // If the provider returns no id, its receipts can only refer to the gateway's message id.
      const usesOurId = outcome.kind === 'sent' && outcome.providerId === null && this.provider.receipts;
      return usesOurId ? { kind: 'sent', providerId: normalizeHttpId(message.id) } : outcome;
    } catch (error) {
      const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error;
      const code = cause instanceof Error && 'code' in cause ? String(cause.code) : '';
      const reason = `the request to the provider failed: ${messageOf(cause)}`;
      return UNSENT.has(code) || UNTRUSTED.test(code)
        ? { kind: 'postponed', reason, isThrottled: false }
        : { kind: 'uncertain', reason };
    }
  }
}

function listValues(
  { id, from, to, text, validForMs, options }: OutgoingMessage,
  { secret, receiptKey }: Provider,
  linkId: string,
): Required<Values> {
  const validSeconds = Math.max(60, Math.floor(validForMs / 1000));
  return {
    id,
    from,
    to,
    text,
    secret: secret ?? '',
    secretBase64: Buffer.from(secret ?? '').toString('base64'),
    linkId,
    receiptKey: receiptKey ?? '',
    fromWithPlus: guessSenderKind(from) === 'international' ? `+${from}` : from,
    coding: isGsm7(text) ? 'text' : 'unicode',
    flash: String(isFlash(options)),
    validSeconds: String(validSeconds),
    validMinutes: String(Math.round(validSeconds / 60)),
    expiresAt: new Date(Date.now() + validSeconds * 1000).toISOString(),
  };
}

/**
 * Builds the HTTP request from the link's template. Returns null if the values do not make a valid request. The
 * original error is dropped, because its text would show the secret.
 */
function buildRequest({ method, url, headers, body }: Provider, values: Values): Request | null {
  try {
    const sent = new Headers(
      headers.map(({ name, value }): [string, string] => [name, fillTemplate(value, values, 'plain')]),
    );
    const type = method === 'POST' ? (sent.get('content-type') ?? guessContentType(body)) : null;
    if (type !== null) sent.set('content-type', type);
    return new Request(fillTemplate(url, values, 'url'), {
      method,
      headers: sent,
      redirect: 'error',
      ...(type === null ? {} : { body: fillTemplate(body, values, chooseEscaping(type)) }),
    });
  } catch {
    return null;
  }
}
