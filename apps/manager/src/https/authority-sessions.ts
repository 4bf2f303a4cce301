import { setMaxListeners } from 'node:events';
import { Injectable } from '@nestjs/common';
import { VERSION } from '#libs/config';
import { AcmeError, AcmeSession } from '#libs/acme';
import { messageOf } from '#libs/errors';
import { Clock } from '../platform/config/clock.js';
import { Transactor } from '../platform/database/transactor.js';
import { SEALED } from '../platform/secrets/seal-mark.js';
import { SecretCipher } from '../platform/secrets/secret-cipher.js';
import { AcmeAccount } from './acme-account.js';
import type { AuthorityStatusView } from './authority.dto.js';
import { type AuthorityEntity, markOf } from './authority.js';

const RETRY = { firstMs: 30_000, longestMs: 900_000 };
/** The directory of a CA can change, and a CA that has failed should be noticed before a renewal needs it. */
const SESSION_MS = 6 * 3_600_000;

interface Connection {
  readonly mark: string;
  readonly session: Promise<AcmeSession>;
  /** When to replace the connection. */
  endsAtMs: number;
  status: AuthorityStatusView;
  failingSinceMs: number | null;
}

/** Keeps one session with each CA. After a failure, all orders get the same error until it is time to try again. */
@Injectable()
export class AuthoritySessions {
  private readonly connections = new Map<string, Connection>();
  private readonly stopping = new AbortController();

  constructor(
    private readonly account: AcmeAccount,
    private readonly cipher: SecretCipher,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {
    // Every request in progress listens to this signal.
    setMaxListeners(0, this.stopping.signal);
  }

  /** Returns a session with a registered account. */
  connect(authority: AuthorityEntity): Promise<AcmeSession> {
    const known = this.find(authority);
    if (known !== undefined && this.nowMs() < known.endsAtMs) return known.session;
    const session = this.register(authority);
    const connection: Connection = {
      mark: markOf(authority),
      session,
      endsAtMs: Infinity,
      status: known?.status ?? { state: 'connecting', reason: '', termsUrl: null },
      failingSinceMs: known?.failingSinceMs ?? null,
    };
    this.connections.set(authority.id, connection);
    void this.recordOutcome(connection);
    return session;
  }

  /** Makes the next order register again, which shows whether the CA is down or has forgotten the account. */
  reconnect(authority: AuthorityEntity): void {
    const known = this.find(authority);
    if (known?.status.state === 'ready') known.endsAtMs = 0;
  }

  /** Call this after the account key has changed. */
  forgetAll(): void {
    this.connections.clear();
  }

  statusOf(authority: AuthorityEntity): AuthorityStatusView {
    if (!authority.spec.enabled) return { state: 'disabled', reason: '', termsUrl: null };
    return this.find(authority)?.status ?? { state: 'connecting', reason: '', termsUrl: null };
  }

  failingSinceMs(authority: AuthorityEntity): number | null {
    return this.find(authority)?.failingSinceMs ?? null;
  }

  /** Ends all requests, because the manager stops. */
  abort(): void {
    this.stopping.abort();
  }

  get signal(): AbortSignal {
    return this.stopping.signal;
  }

  private find(authority: AuthorityEntity): Connection | undefined {
    const known = this.connections.get(authority.id);
    return known?.mark === markOf(authority) ? known : undefined;
  }

  private async register({ spec }: AuthorityEntity): Promise<AcmeSession> {
    const { directoryUrl, trustedRoots, email, eabKeyId, eabHmacKey } = spec;
    const key = await this.account.readKey(this.transactor.reader);
    const hmacKey = eabKeyId === '' ? '' : await this.cipher.decrypt(eabHmacKey.slice(SEALED.length));
    if (key === null || hmacKey === null)
      throw new Error("A key was encrypted with another secrets.key. Save the CA's settings again.");
    const settings = {
      directoryUrl,
      trustedRootsPem: trustedRoots === '' ? null : trustedRoots,
      email: email === '' ? null : email,
      externalAccount: eabKeyId === '' ? null : { keyId: eabKeyId, hmacKey },
      client: `Directorate/${VERSION}`,
    };
    const session = new AcmeSession(settings, key, this.signal);
    await session.register(await this.account.readFormerKeys(this.transactor.reader));
    return session;
  }

  private async recordOutcome(connection: Connection): Promise<void> {
    try {
      const session = await connection.session;
      const [{ meta }, { contactRefusal }] = [await session.directory(), session];
      const reason = contactRefusal === null ? '' : `The CA refused the e-mail address: ${contactRefusal}`;
      connection.status = { state: 'ready', reason, termsUrl: meta?.termsOfService ?? null };
      connection.failingSinceMs = null;
      connection.endsAtMs = this.nowMs() + SESSION_MS;
    } catch (error) {
      const nowMs = this.nowMs();
      connection.status = { state: 'failing', reason: messageOf(error), termsUrl: connection.status.termsUrl };
      connection.failingSinceMs ??= nowMs;
      const pauseMs = Math.min(RETRY.longestMs, Math.max(RETRY.firstMs, nowMs - connection.failingSinceMs));
      const demandedMs = error instanceof AcmeError ? (error.retryAt?.getTime() ?? 0) : 0;
      connection.endsAtMs = Math.min(nowMs + SESSION_MS, Math.max(nowMs + pauseMs, demandedMs));
    }
  }

  private nowMs(): number {
    return this.clock.now().getTime();
  }
}
