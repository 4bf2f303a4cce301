import { Injectable, Logger } from '@nestjs/common';
import { Clock } from '../../platform/config/clock.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import type { IdentifiedUser } from '../directory/outside-user.js';
import { type FailureKind, SourceFailure } from '../directory/steps.js';
import { begin, type Begun, finish } from '../provider/oidc-provider.js';
import { UserSourcesService } from './user-sources.service.js';

const LIFE_MS = 10 * 60_000;

/** Why the login failed. The login page has a message for each of these codes. */
export type Refusal = 'expired' | 'refused' | 'no-role' | 'unavailable' | 'name-taken' | 'disabled';

const REFUSALS: Readonly<Record<FailureKind, Refusal>> = {
  away: 'unavailable',
  settings: 'unavailable',
  unknown: 'refused',
  outside: 'no-role',
};

type Kept = Begun & { readonly endsAt: number };

export interface Departure {
  readonly to: string;
  /**
   * The login state, which the same browser must bring back. It is encrypted, so only this cluster can read or create
   * it.
   */
  readonly kept: string;
  readonly expiresAt: Date;
}

/**
 * Logins through the OpenID Connect provider. No state is stored on the server, so any manager can finish a login that
 * another began.
 */
@Injectable()
export class ProviderLogIn {
  private readonly logger = new Logger(ProviderLogIn.name);

  constructor(
    private readonly sources: UserSourcesService,
    private readonly cipher: SecretCipher,
    private readonly clock: Clock,
  ) {}

  /** The label of the button on the login page; null if no provider is enabled. */
  async label(): Promise<string | null> {
    const { oidc } = await this.sources.get();
    return oidc.enabled ? oidc.name : null;
  }

  begin(redirectUri: string, mayAddOfflineAccess = true): Promise<Departure | Refusal> {
    return this.catchRefusal(async () => {
      const { to, begun } = await begin(await this.sources.oidcAccess(), redirectUri, mayAddOfflineAccess);
      const expiresAt = new Date(this.clock.now().getTime() + LIFE_MS);
      const kept: Kept = { ...begun, endsAt: expiresAt.getTime() };
      const sealed = Buffer.from(await this.cipher.encrypt(JSON.stringify(kept)), 'base64').toString('base64url');
      return { to: to.href, kept: sealed, expiresAt };
    });
  }

  /** `query` is the query string with which the provider redirected the browser here. The login may begin again. */
  async finish(sealed: string | undefined, query: string): Promise<IdentifiedUser | Departure | Refusal> {
    const opened = sealed === undefined ? null : await this.opened(sealed);
    if (opened === null || opened.endsAt <= this.clock.now().getTime()) return 'expired';
    const user = await this.catchRefusal(async () => finish(await this.sources.oidcAccess(), opened, query));
    return user ?? this.begin(opened.redirectUri, false);
  }

  private async opened(sealed: string): Promise<Kept | null> {
    const bytes = Buffer.from(sealed, 'base64url');
    // A value this short cannot be valid, because it could not even hold the nonce and the authentication tag.
    if (bytes.length < 32) return null;
    const text = await this.cipher.decrypt(bytes.toString('base64'));
    return text === null ? null : (JSON.parse(text) as Kept);
  }

  private async catchRefusal<T>(work: () => Promise<T>): Promise<T | Refusal> {
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof SourceFailure)) throw error;
      this.logger.warn(`A login at the provider failed: ${error.message} ${error.hint}`);
      return REFUSALS[error.kind];
    }
  }
}
