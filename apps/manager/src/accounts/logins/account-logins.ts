import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import { hashPassword } from '../../access/authentication/secrets.js';
import { revokeCredentials } from '../../access/authentication/revoke-credentials.js';
import { UserEntity } from '../../access/authentication/user.entity.js';
import { createSignInLink, type SignInLink } from '../../access/sessions/sign-in-links.js';
import { newLocalUser } from '../../access/authentication/new-user.js';
import { auditedUser } from '../../access/users/user-view.js';
import type { Change, Changed } from '../../changes/change.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Clock } from '../../platform/config/clock.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { readEntities } from '../../platform/database/prepared.js';
import { assertMatches, type Precondition } from '../../platform/http/headers/etag.js';
import { newBearer } from '../../platform/secrets/bearer.js';
import { AccountEntity } from '../model/account.js';
import type { SaveLogin } from './login.dto.js';

/** Whoever has `accounts:write` manages logins, so this class touches no user outside the given account. */
@Injectable()
export class AccountLogins {
  constructor(private readonly clock: Clock) {}

  /** Builds the change that adds a login to an account, or sets the password of one that it has. */
  async saving(actor: Actor, accountId: string, input: SaveLogin, dryRun: boolean): Promise<Change<UserEntity>> {
    const { name, password } = input;
    const passwordHash = await hashPassword(password ?? newBearer('session'));
    const work = async (tx: EntityManager): Promise<Changed<UserEntity>> => {
      await lockAccount(tx, accountId);
      const present = await tx.findOne(UserEntity, { where: { name, accountId }, lock: { mode: 'pessimistic_write' } });
      if (present !== null) return password === undefined ? unchanged(present) : setPassword(tx, present, passwordHash);
      await freeName(tx, name);
      const user = Object.assign(newLocalUser(name, 'customer', passwordHash, this.clock.now()), { accountId });
      const object = await tx.save(user);
      return { ...unchanged(object), before: null };
    };
    return { actor, dryRun, action: 'account.save-login', title: `Save the login ${name}`, work };
  }

  removal(
    actor: Actor,
    accountId: string,
    name: string,
    precondition: Precondition,
    dryRun: boolean,
  ): Change<UserEntity> {
    const work = async (tx: EntityManager): Promise<Changed<UserEntity>> => {
      const account = await lockAccount(tx, accountId);
      assertMatches(precondition, account.revision);
      const user = await tx.findOne(UserEntity, { where: { name, accountId }, lock: { mode: 'pessimistic_write' } });
      if (user === null) throw new DomainError('not-found', `The account ${account.name} has no login ${name}.`);
      await tx.delete(UserEntity, { id: user.id });
      return { ...unchanged(user), after: null };
    };
    return { actor, dryRun, action: 'account.delete-login', title: `Delete the login ${name}`, work };
  }

  /** Builds the change that creates a sign-in link for the named login, or for the oldest one. */
  linkCreation(actor: Actor, accountId: string, name: string | undefined): Change<SignInLink & { login: string }> {
    return {
      actor,
      dryRun: false,
      action: 'account.create-sign-in-link',
      title: 'Create a sign-in link',
      work: async (tx) => {
        const account = await getAccount(tx, accountId);
        const logins = await tx.find(UserEntity, { where: { accountId, isEnabled: true }, order: { id: 'ASC' } });
        const user = logins.find((login) => login.name === (name ?? login.name));
        if (user === undefined) {
          const message = `The account ${account.name} has no enabled login${name === undefined ? '' : ` ${name}`}.`;
          throw new DomainError('conflict', message, { hint: 'Add one with "directorate accounts save-login".' });
        }
        const link = await createSignInLink(tx, user, actor, this.clock.now());
        return {
          subject: { type: 'account', id: accountId, name: account.name },
          before: null,
          after: { login: user.name, expiresAt: link.expiresAt },
          object: { ...link, login: user.name },
        };
      },
    };
  }
}

async function getAccount(tx: EntityManager, id: string): Promise<AccountEntity> {
  const account = await tx.findOneBy(AccountEntity, { id });
  if (account === null) throw new DomainError('not-found', `There is no account ${id}.`);
  return account;
}

async function lockAccount(tx: EntityManager, id: string): Promise<AccountEntity> {
  await lockUntilCommit(tx, 'hosting');
  return getAccount(tx, id);
}

function unchanged(object: UserEntity): Changed<UserEntity> {
  const audited = auditedUser(object);
  return { subject: { type: 'user', id: object.id, name: object.name }, before: audited, after: audited, object };
}

async function setPassword(tx: EntityManager, user: UserEntity, passwordHash: string): Promise<Changed<UserEntity>> {
  const before = auditedUser(user);
  Object.assign(user, { passwordHash, mustChangePassword: false, failedLogIns: 0, lockedUntil: null });
  await revokeCredentials(tx, user.id);
  const object = await tx.save(user);
  return { ...unchanged(object), before, after: { ...auditedUser(object), hasNewPassword: true } };
}

/**
 * Throws if another user has the name in any spelling, because customers choose their names and could pose as `Admin`.
 * A login whose account was removed by an undo or a restore gives way.
 */
async function freeName(tx: EntityManager, name: string): Promise<void> {
  await tx.query(
    `DELETE FROM app_user WHERE lower(name) = lower($1) AND account_id IS NOT NULL
       AND NOT EXISTS (SELECT FROM account WHERE account.id = account_id)`,
    [name],
  );
  if ((await readEntities(tx, UserEntity, 'WHERE lower(name) = lower($1)', [name])).length === 0) return;
  throw new DomainError('name-taken', `Another user has the name ${name}.`, {
    faults: [{ pointer: '/name', message: 'is taken' }],
    hint: 'Choose another name for the login.',
  });
}
