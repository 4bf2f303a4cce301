import { Inject, Injectable } from '@nestjs/common';
import { isWithin } from '#libs/domain';
import { actions, advise, DomainError } from '#libs/errors';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { Clock } from '../../platform/config/clock.js';
import type { Actor, CredentialIds } from '../../platform/actor/actor.js';
import { CredentialRepository, type KnownSession, type KnownToken } from './credential.repository.js';
import { grantsWithin } from './grants-within.js';
import { ROLE_SCOPES, type Scope, type UserRole } from '../../platform/actor/scopes.js';
import { bearerHash, bearerKind } from '../../platform/secrets/bearer.js';
import type { SessionKind } from './session.entity.js';
import { assertNotForged } from './forgery.js';
import { scopesOfToken } from './token-scopes.js';

export interface Caller {
  readonly remoteAddress: string;
  readonly traceId: string;
}

/** The parts of a request that are used to authenticate it. */
export interface Credentials {
  readonly authorization: string | undefined;
  /** The session secret from the cookie. Ignored when there is an `Authorization` header. */
  readonly cookie: string | undefined;
  readonly method: string;
  readonly csrfToken: string | undefined;
  readonly fetchSite: string | undefined;
}

const SCOPES_OF: Readonly<Record<UserRole, ReadonlySet<Scope>>> = {
  customer: new Set(ROLE_SCOPES.customer),
  viewer: new Set(ROLE_SCOPES.viewer),
  operator: new Set(ROLE_SCOPES.operator),
  admin: new Set(ROLE_SCOPES.admin),
};

/** "Last used" is stored with this precision, so that not every request causes a database write. */
const LAST_USED_PRECISION_MS = 30_000;

/**
 * Finds the user to whom a session secret or an API token belongs. A token loses every permission that its user loses.
 */
@Injectable()
export class Authenticator {
  constructor(
    private readonly credentials: CredentialRepository,
    private readonly clock: Clock,
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
  ) {}

  /**
   * Returns the actor for a header or cookie. Throws if the credentials are missing, unknown, expired, disabled or
   * forged.
   */
  async authenticate(credentials: Credentials, caller: Caller): Promise<Actor> {
    const { authorization, cookie } = credentials;
    if (authorization === undefined && cookie !== undefined) return this.byCookie(cookie, credentials, caller);
    const secret = /^Bearer +(\S+)$/i.exec(authorization ?? '')?.[1];
    if (secret === undefined) {
      throw new DomainError(
        'unauthenticated',
        'No credentials were sent.',
        advise`${actions.sendHeader('Authorization')}.`,
      );
    }
    const kind = bearerKind(secret);
    const actor =
      kind === 'session'
        ? await this.bySession(bearerHash(secret), 'bearer', caller)
        : kind === 'token'
          ? await this.byToken(bearerHash(secret), caller)
          : null;
    if (actor === null) throw notValid();
    return actor;
  }

  /** Returns the actor of an earlier request with its present permissions, or null if its access has ended. */
  async findCurrentActor({ sessionId, tokenId }: CredentialIds): Promise<Actor | null> {
    const [now, caller] = [this.clock.now(), { remoteAddress: '', traceId: '' }];
    if (sessionId !== null) {
      const session = await this.credentials.findSessionById(sessionId, now);
      return session && actorOf(session, caller, rightsOfSession(session));
    }
    const token = tokenId === null ? null : await this.credentials.findTokenById(tokenId, now);
    return token && actorOf(token, caller, rightsOfToken(token));
  }

  private async byCookie(secret: string, credentials: Credentials, caller: Caller): Promise<Actor> {
    const isSession = bearerKind(secret) === 'session';
    const actor = isSession ? await this.bySession(bearerHash(secret), 'cookie', caller) : null;
    if (actor === null) throw notValid();
    assertNotForged(credentials, secret);
    return actor;
  }

  private async bySession(tokenHash: string, kind: SessionKind, caller: Caller): Promise<Actor | null> {
    const now = this.clock.now();
    const usedSince = new Date(now.getTime() - this.config.sessionIdleMinutes * 60_000);
    const session = await this.credentials.session(tokenHash, kind, now, usedSince);
    if (session === null) return null;
    if (isOld(session.lastUsedAt, now)) await this.credentials.touchSession(session.sessionId, now);
    return actorOf(session, caller, rightsOfSession(session));
  }

  private async byToken(tokenHash: string, caller: Caller): Promise<Actor | null> {
    const now = this.clock.now();
    const token = await this.credentials.token(tokenHash, now);
    if (token === null) return null;
    assertFrom(token, caller);
    if (isOld(token.lastUsedAt, now)) await this.credentials.touchToken(token.tokenId, now);
    return actorOf(token, caller, rightsOfToken(token));
  }
}

const notValid = (): DomainError =>
  new DomainError('unauthenticated', 'The token is not valid: unknown, expired or revoked.', {
    hint: 'Log in again, or create a new token. The tokens of an LDAP or OpenID Connect user may only need that login.',
  });

function assertFrom({ tokenName, allowedNetworks }: KnownToken, { remoteAddress }: Caller): void {
  if (allowedNetworks.length === 0 || allowedNetworks.some((network) => isWithin(remoteAddress, network))) return;
  throw new DomainError('forbidden', `The token ${tokenName} may not be used from ${remoteAddress}.`, {
    hint: `It may be used from ${allowedNetworks.join(', ')}.`,
  });
}

const isOld = (at: Date | null, now: Date): boolean =>
  at === null || now.getTime() - at.getTime() > LAST_USED_PRECISION_MS;

interface Rights extends Pick<Actor, 'scopes' | 'grants'> {
  readonly sessionId?: string;
  readonly tokenId?: string;
  readonly tokenName?: string;
}

const rightsOfSession = ({ sessionId, role, grants }: KnownSession): Rights => ({
  scopes: SCOPES_OF[role],
  grants: grantsWithin(grants),
  sessionId,
});

function rightsOfToken(token: KnownToken): Rights {
  const { tokenId, tokenName, role, grants } = token;
  const allowed = scopesOfToken(token);
  const scopes = new Set(allowed.filter((scope) => SCOPES_OF[role].has(scope)));
  return { scopes, grants: grantsWithin(grants, allowed), tokenId, tokenName };
}

function actorOf(owner: KnownSession | KnownToken, { remoteAddress, traceId }: Caller, rights: Rights): Actor {
  const { userId, userName, role, mustChangePassword } = owner;
  const { scopes, grants, sessionId = null, tokenId = null, tokenName = null } = rights;
  return {
    userId,
    userName,
    role,
    mustChangePassword,
    remoteAddress,
    traceId,
    scopes,
    grants,
    sessionId,
    tokenId,
    tokenName,
  };
}
