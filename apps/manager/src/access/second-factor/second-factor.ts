import { Injectable } from '@nestjs/common';
import { DomainError, OwnerConflict } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { AuditService } from '../../records/audit/audit.service.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { assertMatches, type Precondition } from '../../platform/http/headers/etag.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import type { Actor } from '../../platform/actor/actor.js';
import { isPassword } from '../authentication/secrets.js';
import { UserEntity } from '../authentication/user.entity.js';
import { assertManagedLocally } from '../authentication/user-origin.js';
import { acceptedStep, newRecoveryCodes, newTotpSecret, recoveryCodeHash, totpUri } from './totp.js';

export interface Enrolment {
  readonly secret: string;
  readonly uri: string;
}

/** Two-factor login with an authenticator app (RFC 6238), and recovery codes in case the app is lost. */
@Injectable()
export class SecondFactor {
  constructor(
    private readonly transactor: Transactor,
    private readonly clock: Clock,
    private readonly cipher: SecretCipher,
    private readonly audit: AuditService,
  ) {}

  isNeeded(user: UserEntity): boolean {
    return user.totpConfirmedAt !== null;
  }

  /** Creates a secret for the app. It takes effect only after `confirm`. */
  async enrol(actor: Actor, password: string): Promise<Enrolment> {
    const secret = newTotpSecret();
    const sealed = await this.cipher.encrypt(secret);
    await this.change(actor, 'user.enrol-second-factor', async (user) => {
      assertManagedLocally(user, 'second factor', '/password');
      await assertPassword(user, password);
      if (this.isNeeded(user)) throw alreadyThere();
      return { totpSecret: sealed, totpLastStep: null };
    });
    return { secret, uri: totpUri(secret, actor.userName, '') };
  }

  /** Makes logins require a code. Returns the recovery codes, which cannot be shown again. */
  async confirm(actor: Actor, code: string): Promise<readonly string[]> {
    const codes = newRecoveryCodes();
    await this.change(actor, 'user.confirm-second-factor', async (user) => {
      if (this.isNeeded(user)) throw alreadyThere();
      const step = await this.stepOf(user, code);
      if (step === null) {
        throw new DomainError('invalid-input', 'The code is wrong or has expired.', {
          faults: [{ pointer: '/code', message: 'is not the current code for the new secret' }],
          hint: 'Check the clock of the phone. If the app did not save the secret, enrol again.',
        });
      }
      const recoveryCodeHashes = codes.map(recoveryCodeHash);
      return { totpConfirmedAt: this.clock.now(), totpLastStep: String(step), recoveryCodeHashes };
    });
    return codes;
  }

  /** Removes the caller's second factor. It requires the password, so that an unattended browser is not enough. */
  async remove(actor: Actor, password: string): Promise<void> {
    await this.change(actor, 'user.remove-second-factor', async (user) => {
      await assertPassword(user, password);
      return NOTHING;
    });
  }

  /** Removes the second factor of a user who has lost it. */
  async reset(actor: Actor, userId: string, precondition: Precondition): Promise<void> {
    const work = ({ revision }: UserEntity): Promise<Partial<UserEntity>> => {
      assertMatches(precondition, revision);
      return Promise.resolve(NOTHING);
    };
    await this.change(actor, 'user.reset-second-factor', work, userId);
  }

  /** Returns whether the code is valid, and marks it as used. */
  async accept(userId: string, code: string): Promise<boolean> {
    return this.transactor.run(async (tx) => {
      const user = await lock(tx, userId);
      const step = await this.stepOf(user, code);
      const hash = recoveryCodeHash(code);
      if (step !== null) await tx.update(UserEntity, userId, { totpLastStep: String(step) });
      else if (user.recoveryCodeHashes.includes(hash)) {
        await tx.update(UserEntity, userId, {
          recoveryCodeHashes: user.recoveryCodeHashes.filter((one) => one !== hash),
        });
      } else return false;
      return true;
    });
  }

  private async stepOf(user: UserEntity, code: string): Promise<number | null> {
    const secret = user.totpSecret === null ? null : await this.cipher.decrypt(user.totpSecret);
    if (secret === null) return null;
    const last = user.totpLastStep === null ? null : Number(user.totpLastStep);
    return acceptedStep(secret, code, last, this.clock.now().getTime());
  }

  private async change(
    actor: Actor,
    action: string,
    work: (user: UserEntity) => Promise<Partial<UserEntity>>,
    userId: string = actor.userId,
  ): Promise<void> {
    await this.transactor.run(async (tx) => {
      const user = await lock(tx, userId);
      const subject = { type: 'user', id: user.id, name: user.name } as const;
      const before = { hasSecondFactor: this.isNeeded(user) };
      const saved = await tx.save(Object.assign(user, await work(user)));
      const after = { hasSecondFactor: this.isNeeded(saved) };
      await this.audit.append(tx, { actor, action, subject, before, after, result: 'succeeded', operationId: null });
    });
  }
}

const NOTHING: Partial<UserEntity> = {
  totpSecret: null,
  totpConfirmedAt: null,
  totpLastStep: null,
  recoveryCodeHashes: [],
};

async function lock(tx: EntityManager, id: string): Promise<UserEntity> {
  const user = await tx.findOne(UserEntity, { where: { id }, lock: { mode: 'pessimistic_write' } });
  if (user === null) throw new DomainError('not-found', `There is no user ${id}.`);
  return user;
}

async function assertPassword(user: UserEntity, password: string): Promise<void> {
  if (await isPassword(user.passwordHash, password)) return;
  throw new DomainError('invalid-input', 'The password is wrong.', {
    faults: [{ pointer: '/password', message: 'is not your password' }],
  });
}

const alreadyThere = (): DomainError =>
  new OwnerConflict('You already have a second factor.', { hint: 'Remove it first to enrol another app.' });
