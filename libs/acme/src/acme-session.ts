import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { messageOf } from '#libs/errors';
import type { AccountKey, ExternalAccount } from './account-key.js';
import { AcmeError } from './acme-error.js';
import { type Answer, exchange, readRetryAt } from './exchange.js';

export interface AcmeAuthority {
  readonly directoryUrl: string;
  /** The root certificates of a private CA's API. If null, the public roots are trusted. */
  readonly trustedRootsPem: string | null;
  readonly email: string | null;
  readonly externalAccount: ExternalAccount | null;
}

const httpsUrl = z.url({ protocol: /^https$/ });
const directory = z.object({
  newNonce: httpsUrl,
  newAccount: httpsUrl,
  newOrder: httpsUrl,
  renewalInfo: httpsUrl.optional(),
  meta: z
    .object({
      termsOfService: httpsUrl.optional().catch(undefined),
      caaIdentities: z.array(z.string()).optional(),
      externalAccountRequired: z.boolean().optional(),
    })
    .optional(),
});
export type AcmeDirectory = z.infer<typeof directory>;

const REQUEST_TIMEOUT_MS = 30_000;
const ANSWER_BYTES = 262_144;
const NONCE_ATTEMPTS = 20;
/** Some CAs answer 429 or 503 to requests in quick succession. Longer waits are left to the caller. */
const BUSY = { statuses: [429, 502, 503, 504], attempts: 3, usualWaitMs: 2000, longestWaitMs: 10_000 };

export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export function readAnswer<Value>(answer: Answer, schema: z.ZodType<Value>, what: string): Value {
  const { data } = schema.safeParse(parseJson(answer.text));
  if (data === undefined) throw new AcmeError(`The CA's answer is not an ACME ${what}.`);
  return data;
}

/** Signed requests to one CA (RFC 8555 section 6). `signal` ends all of them. */
export class AcmeSession {
  private knownDirectory: AcmeDirectory | null = null;
  private accountUrl: string | null = null;
  private nonce: string | null = null;

  constructor(
    private readonly authority: AcmeAuthority,
    private readonly key: AccountKey,
    readonly signal: AbortSignal,
  ) {}

  async directory(): Promise<AcmeDirectory> {
    this.knownDirectory ??= readAnswer(await this.get(this.authority.directoryUrl), directory, 'directory');
    return this.knownDirectory;
  }

  /** Creates the account and accepts the CA's terms. For a known key, the CA returns the existing account. */
  async register(): Promise<void> {
    const { newAccount, meta } = await this.directory();
    const { email, externalAccount } = this.authority;
    if (meta?.externalAccountRequired === true && externalAccount === null) {
      const message = 'The CA needs an external account: enter the key ID and HMAC key from your account with the CA.';
      throw new AcmeError(message, { type: 'externalAccountRequired' });
    }
    this.accountUrl = null;
    // Some CAs accept the credentials of an external account only once, so look for an existing account first.
    const answer = await this.post(newAccount, { onlyReturnExisting: true }).catch(async (error: unknown) => {
      if (!(error instanceof AcmeError) || error.type !== 'accountDoesNotExist') throw error;
      return this.post(newAccount, {
        termsOfServiceAgreed: true,
        contact: email === null ? undefined : [`mailto:${email}`],
        externalAccountBinding:
          externalAccount === null ? undefined : await this.key.bindTo(externalAccount, newAccount),
      });
    });
    if (answer.headers.location === undefined) throw new AcmeError('The CA did not name the account.');
    this.accountUrl = answer.headers.location;
  }

  thumbprint(): Promise<string> {
    return this.key.thumbprint();
  }

  get isRegistered(): boolean {
    return this.accountUrl !== null;
  }

  get(url: string): Promise<Answer> {
    return this.retry(() => this.send(url, 'GET'));
  }

  /** A null payload reads the resource. */
  post(url: string, payload: object | null): Promise<Answer> {
    return this.retry(async () => {
      const spare = this.nonce;
      this.nonce = null;
      const nonce = spare ?? (await this.fetchNonce());
      return this.send(url, 'POST', JSON.stringify(await this.key.sign(url, nonce, this.accountUrl, payload)));
    });
  }

  private async fetchNonce(): Promise<string> {
    const { newNonce } = await this.directory();
    const nonce = (await this.retry(() => this.send(newNonce, 'HEAD'))).headers['replay-nonce'];
    if (typeof nonce !== 'string') throw new AcmeError('The CA sent no nonce.');
    return nonce;
  }

  private async retry(attempt: () => Promise<Answer>): Promise<Answer> {
    let [staleNonces, busyAnswers] = [0, 0];
    for (;;) {
      const answer = await attempt();
      if (answer.status >= 200 && answer.status < 300) return answer;
      const retryAt = readRetryAt(answer, new Date());
      const error = AcmeError.fromProblem(
        parseJson(answer.text),
        `The CA answered with status ${answer.status}.`,
        retryAt,
      );
      if (error.type === 'badNonce' && ++staleNonces < NONCE_ATTEMPTS) continue;
      const waitMs = retryAt === null ? BUSY.usualWaitMs : Math.max(0, retryAt.getTime() - Date.now());
      if (!BUSY.statuses.includes(answer.status) || ++busyAnswers >= BUSY.attempts || waitMs > BUSY.longestWaitMs)
        throw error;
      await sleep(waitMs, undefined, { signal: this.signal });
    }
  }

  private async send(address: string, method: string, body?: string): Promise<Answer> {
    if (!httpsUrl.safeParse(address).success) throw new AcmeError('The CA named an address that does not use HTTPS.');
    const url = new URL(address);
    const answer = await exchange(url, {
      method,
      headers: {
        'user-agent': 'Directorate',
        ...(body === undefined ? {} : { 'content-type': 'application/jose+json' }),
      },
      ...(body === undefined ? {} : { body }),
      ca: this.authority.trustedRootsPem ?? undefined,
      maxBytes: ANSWER_BYTES,
      timeoutMs: REQUEST_TIMEOUT_MS,
      signal: this.signal,
    }).catch((error: unknown) => {
      throw new AcmeError(`Cannot reach ${url.host}: ${messageOf(error)}.`);
    });
    const nonce = answer.headers['replay-nonce'];
    if (typeof nonce === 'string' && method === 'POST') this.nonce = nonce;
    return answer;
  }
}
