import { setTimeout } from 'node:timers/promises';
import { Inject, Injectable } from '@nestjs/common';
import { actions, advise, DomainError } from '#libs/errors';
import { type EntityManager, In, LessThan, MoreThan } from 'typeorm';
import { AuditService } from '../../records/audit/audit.service.js';
import { newId } from '../../platform/common/new-id.js';
import { Clock } from '../../platform/config/clock.js';
import { readEntities } from '../../platform/database/prepared.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import type { Actor } from '../../platform/actor/actor.js';
import { isTerminatedSql } from '../authentication/access-conditions.js';
import type { Caller } from '../authentication/authenticator.js';
import { Guesses } from '../authentication/guesses.js';
import { lockSeconds } from '../authentication/lockout.js';
import { bearerHash, newBearer } from '../../platform/secrets/bearer.js';
import { hashPassword, isPassword } from '../authentication/secrets.js';
import { strangerAs } from '../authentication/stranger.js';
import { SecondFactor } from '../second-factor/second-factor.js';
import type { IdentifiedUser } from '../directory/outside-user.js';
import { DirectoryLogIn } from '../sources/directory-log-in.js';
import { OutsideUsers } from '../sources/outside-users.js';
import { SessionEntity, type SessionKind } from '../authentication/session.entity.js';
import { UserEntity } from '../authentication/user.entity.js';
import type { LogIn, LogInByLink } from './session.dto.js';
import { type RedeemedLink, redeemSignInLink } from './sign-in-links.js';

export interface OpenSession {
  readonly session: SessionEntity;
  readonly user: UserEntity;
}

export interface NewSession extends OpenSession {
  /** The session secret. It cannot be retrieved later, because the database stores only its hash. */
  readonly token: string;
}

/**
 * The maximum number of sessions in a list. The list has no pagination, because nobody needs to read more entries than
 * this.
 */
const LIST_LIMIT = 500;

/**
 * LDAP rejects an unknown user faster than a wrong password. Both refusals take at least this long, to hide the
 * difference.
 */
const REFUSAL_MS = 300;

const wrong = (): DomainError =>
  new DomainError('unauthenticated', 'The user name or the password is wrong.', {
    hint: 'After five consecutive failures, the user is temporarily locked.',
  });

const secondFactorRequired = (): DomainError =>
  new DomainError('second-factor-required', 'The password is correct, but a second-factor code is also required.', {
    faults: [{ pointer: '/code', message: 'is required' }],
    ...advise`${actions.repeatWith('code', 'CODE')}. Use the six digits that the authenticator app shows, or a recovery code.`,
  });

/**
 * Handles login and logout. Rejecting an unknown user takes as long as rejecting a wrong password, so that the response
 * time does not reveal which users exist.
 */
@Injectable()
export class SessionsService {
  private decoy: Promise<string> | undefined;
  private readonly guesses = new Guesses();

  constructor(
    private readonly transactor: Transactor,
    private readonly clock: Clock,
    private readonly audit: AuditService,
    private readonly secondFactor: SecondFactor,
    private readonly directory: DirectoryLogIn,
    private readonly outsideUsers: OutsideUsers,
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
  ) {}

  /** Local users take precedence, and their login never waits for the LDAP directory. */
  async logIn(input: LogIn, caller: Caller & { readonly userAgent: string }): Promise<NewSession> {
    const name = input.userName ?? input.username ?? '';
    if (await this.directory.handlesName(name)) {
      const [namesake] = await readEntities(this.transactor.reader, UserEntity, 'WHERE lower(name) = lower($1)', [
        name,
      ]);
      if (namesake === undefined || namesake.origin === 'ldap') {
        return this.byDirectory({ name, password: input.password, kind: kindOf(input) }, namesake ?? null, caller);
      }
    }
    const known = await this.transactor.reader.findOneBy(UserEntity, { name, isEnabled: true });
    this.decoy ??= hashPassword('a password that nobody has');
    const isRight = await isPassword(known?.passwordHash ?? (await this.decoy), input.password);
    if (known === null) throw wrong();
    const lockedUntil = known.lockedUntil;
    if (lockedUntil !== null && lockedUntil > this.clock.now()) {
      // Reveal the lockout only to someone who knows the password. Otherwise it would reveal that the user exists.
      throw isRight ? locked(lockedUntil, this.clock.now()) : wrong();
    }
    if (!isRight) {
      await this.fail(known, caller);
      throw wrong();
    }
    if (this.secondFactor.isNeeded(known)) {
      if (input.code === undefined) throw secondFactorRequired();
      if (!(await this.secondFactor.accept(known.id, input.code))) {
        await this.fail(known, caller);
        throw wrong();
      }
    }
    return this.open(known.id, kindOf(input), caller);
  }

  /**
   * Logs a user in through the LDAP directory. `known` is the existing user with this name, if there is one. While a
   * name is locked out, it is not sent to the directory, so further guesses reveal nothing about the password.
   */
  private async byDirectory(
    { name, password, kind }: { readonly name: string; readonly password: string; readonly kind: SessionKind },
    known: UserEntity | null,
    caller: Caller & { readonly userAgent: string },
  ): Promise<NewSession> {
    const now = this.clock.now();
    if (known === null ? this.guesses.isLocked(name, now.getTime()) : !mayTry(known, now)) throw wrong();
    const evenly = setTimeout(REFUSAL_MS);
    const outside = await this.directory.identify(name, password);
    if (outside === null) {
      await evenly;
      if (known === null) this.guesses.fail(name, now.getTime());
      else await this.fail(known, caller);
      throw wrong();
    }
    this.guesses.forget(name);
    const user = await this.outsideUsers.createOrUpdate('ldap', outside, caller);
    if (!mayTry(user, now)) throw wrong();
    return this.open(user.id, kind, caller);
  }

  /** Opens a cookie session for a user whom the provider has authenticated, or returns the reason for refusing it. */
  async logInFromProvider(
    outside: IdentifiedUser,
    caller: Caller & { readonly userAgent: string },
  ): Promise<NewSession | 'name-taken' | 'disabled'> {
    const user = await this.outsideUsers.createOrUpdate('oidc', outside, caller).catch((error: unknown) => {
      if (error instanceof DomainError && error.code === 'forbidden') return null;
      throw error;
    });
    if (user === null) return 'name-taken';
    return user.isEnabled ? this.open(user.id, 'cookie', caller) : 'disabled';
  }

  /** Whoever created the link has identified the customer, so no password or second factor is needed. */
  async logInByLink(input: LogInByLink, caller: Caller & { readonly userAgent: string }): Promise<NewSession> {
    const link = await redeemSignInLink(this.transactor.reader, input.secret, this.clock.now());
    if (link !== null) return this.open(link.userId, kindOf(input), caller, link);
    throw new DomainError('unauthenticated', 'This sign-in link has expired or has already been used.', {
      hint: 'Get a new link, or log in with a password.',
    });
  }

  /** Lists the valid sessions of one user, or of all users if `userId` is null. Newest first. */
  async list(userId: string | null): Promise<OpenSession[]> {
    const now = this.clock.now();
    const sessions = await this.transactor.reader.find(SessionEntity, {
      where: {
        ...(userId === null ? {} : { userId }),
        expiresAt: MoreThan(now),
        lastUsedAt: MoreThan(this.usedSince(now)),
      },
      order: { id: 'DESC' },
      take: LIST_LIMIT,
    });
    const users = await this.transactor.reader.findBy(UserEntity, { id: In(sessions.map((one) => one.userId)) });
    const byId = new Map(users.map((user) => [user.id, user]));
    return sessions.flatMap((session) => {
      const user = byId.get(session.userId);
      return user === undefined ? [] : [{ session, user }];
    });
  }

  /** Ends one of the caller's sessions or, with `users:write`, any session. */
  async revoke(actor: Actor, id: string): Promise<void> {
    const session = await this.transactor.reader.findOneBy(SessionEntity, { id });
    const isVisible = session !== null && (session.userId === actor.userId || actor.scopes.has('users:write'));
    if (!isVisible) throw new DomainError('not-found', `There is no session ${id}.`);
    const user = await this.transactor.reader.findOneByOrFail(UserEntity, { id: session.userId });
    await this.end(actor, { session, user });
  }

  /** When the session ends if it is not used again: at the idle timeout or at its expiry, whichever comes first. */
  idleUntil(session: SessionEntity): Date {
    const idle = (session.lastUsedAt?.getTime() ?? 0) + this.config.sessionIdleMinutes * 60_000;
    return new Date(Math.min(idle, session.expiresAt.getTime()));
  }

  async own(actor: Actor): Promise<OpenSession> {
    const session =
      actor.sessionId === null ? null : await this.transactor.reader.findOneBy(SessionEntity, { id: actor.sessionId });
    const user = await this.transactor.reader.findOneBy(UserEntity, { id: actor.userId });
    if (session === null || user === null) {
      throw new DomainError('not-found', 'This request was made with a token, not in a session.');
    }
    return { session, user };
  }

  async logOut(actor: Actor): Promise<void> {
    await this.end(actor, await this.own(actor));
  }

  private usedSince(now: Date): Date {
    return new Date(now.getTime() - this.config.sessionIdleMinutes * 60_000);
  }

  private async end(actor: Actor, { session, user }: OpenSession): Promise<void> {
    await this.transactor.run(async (tx) => {
      await tx.delete(SessionEntity, { id: session.id });
      const subject = { type: 'session', id: session.id, name: user.name };
      const record = { actor, action: 'session.delete', subject, before: null, after: null };
      await this.audit.append(tx, { ...record, result: 'succeeded', operationId: null });
    });
  }

  private async open(
    userId: string,
    kind: SessionKind,
    caller: Caller & { readonly userAgent: string },
    link: RedeemedLink | null = null,
  ): Promise<NewSession> {
    const now = this.clock.now();
    const token = newBearer('session');
    return this.transactor.run(async (tx) => {
      const user = await tx.findOneOrFail(UserEntity, { where: { id: userId }, lock: { mode: 'pessimistic_write' } });
      await assertNotTerminated(tx, userId);
      await tx.query('UPDATE app_user SET failed_log_ins = 0, locked_until = NULL, last_log_in_at = $1 WHERE id = $2', [
        now,
        userId,
      ]);
      await tx.delete(SessionEntity, { userId, expiresAt: LessThan(now) });
      const session = tx.create(SessionEntity, {
        id: newId(now),
        userId,
        kind,
        issuerId: link?.issuerId ?? null,
        issuerTokenId: link?.issuerTokenId ?? null,
        userAgent: caller.userAgent.slice(0, 300),
        tokenHash: bearerHash(token),
        remoteAddress: caller.remoteAddress,
        createdAt: now,
        expiresAt: new Date(now.getTime() + this.config.sessionHours * 3_600_000),
        lastUsedAt: now,
      });
      await tx.insert(SessionEntity, session);
      const subject = { type: 'session', id: session.id, name: user.name };
      const after = link && { bySignInLink: true };
      const record = { actor: strangerAs(user, caller), action: 'session.create', subject, before: null, after };
      await this.audit.append(tx, { ...record, result: 'succeeded', operationId: null });
      return { session, user: Object.assign(user, { lastLogInAt: now, lockedUntil: null }), token };
    });
  }

  private async fail(known: UserEntity, caller: Caller): Promise<void> {
    await this.transactor.run(async (tx) => {
      const user = await tx.findOneOrFail(UserEntity, {
        where: { id: known.id },
        lock: { mode: 'pessimistic_write' },
      });
      const failures = user.failedLogIns + 1;
      const seconds = lockSeconds(failures);
      const lockedUntil = seconds === 0 ? null : new Date(this.clock.now().getTime() + seconds * 1000);
      await tx.query('UPDATE app_user SET failed_log_ins = $1, locked_until = $2 WHERE id = $3', [
        failures,
        lockedUntil,
        user.id,
      ]);
      const subject = { type: 'session', id: '', name: user.name };
      const record = { actor: strangerAs(user, caller), action: 'session.create', subject, before: null, after: null };
      await this.audit.append(tx, { ...record, result: 'unauthenticated', operationId: null });
    });
  }
}

async function assertNotTerminated(tx: EntityManager, userId: string): Promise<void> {
  const found = await rowsOf(tx, `SELECT 1 FROM app_user u WHERE id = $1 AND ${isTerminatedSql('u')}`, [userId]);
  if (found.length === 0) return;
  throw new DomainError('forbidden', 'This account is terminated.', { hint: 'Ask your hosting provider.' });
}

const kindOf = ({ cookie }: Pick<LogIn, 'cookie'>): SessionKind => (cookie === true ? 'cookie' : 'bearer');

const mayTry = ({ isEnabled, lockedUntil }: UserEntity, now: Date): boolean =>
  isEnabled && (lockedUntil === null || lockedUntil <= now);

function locked(until: Date, now: Date): DomainError {
  const seconds = Math.ceil((until.getTime() - now.getTime()) / 1000);
  return new DomainError('too-many-requests', `Too many failed logins: this user is locked for ${seconds} s.`, {
    hint: 'Wait, or ask an admin to unlock you.',
    retryAfterSeconds: seconds,
  });
}
