import { Inject, Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import type { Actor } from '../../platform/actor/actor.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import { Clock } from '../../platform/config/clock.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { Transactor } from '../../platform/database/transactor.js';
import { isName } from '../../platform/http/bodies/text.js';
import { newBearer } from '../../platform/secrets/bearer.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { AuditService } from '../../records/audit/audit.service.js';
import type { Caller } from '../authentication/authenticator.js';
import { newLocalUser } from '../authentication/new-user.js';
import { hashPassword } from '../authentication/secrets.js';
import { SessionEntity } from '../authentication/session.entity.js';
import { strangerAs } from '../authentication/stranger.js';
import { UserEntity } from '../authentication/user.entity.js';
import type { UserOrigin } from '../authentication/user-origin.js';
import type { IdentifiedUser, OutsideUser, Verdict } from '../directory/outside-user.js';
import { auditedUser } from '../users/user-view.js';

const NAME_MAX = 100;
/** How long a user keeps access while the source does not answer. */
const OUTAGE_TOLERANCE_MS = 24 * 3_600_000;

/** Creates an externally authenticated user at the first login, and records what the source says about the user later. */
@Injectable()
export class OutsideUsers {
  constructor(
    private readonly transactor: Transactor,
    private readonly clock: Clock,
    private readonly audit: AuditService,
    private readonly cipher: SecretCipher,
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
  ) {}

  /**
   * Returns the matching user record. Throws if the name belongs to another user. The caller checks whether the user
   * may log in.
   */
  async createOrUpdate(
    origin: Exclude<UserOrigin, 'own'>,
    outside: IdentifiedUser,
    caller: Caller,
  ): Promise<UserEntity> {
    const { externalId, role, handle } = outside;
    const passwordHash = await hashPassword(newBearer('session'));
    // A user who cannot be checked again has access only for as long as the session of this login can last.
    const lifeMs = handle === null ? this.config.sessionHours * 3_600_000 : OUTAGE_TOLERANCE_MS;
    const confirmation = {
      confirmedUntil: new Date(this.clock.now().getTime() + lifeMs),
      sourceHandle: handle === null ? null : await this.cipher.encrypt(handle),
    };
    return this.transactor.run(async (tx) => {
      await lockUntilCommit(tx, 'outside-users');
      const known = await tx.findOneBy(UserEntity, { origin, externalId });
      if (known === null) {
        await assertFree(tx, outside.name);
        const blank = newLocalUser(outside.name, role, passwordHash, this.clock.now());
        const made = Object.assign(blank, { displayName: shown(outside), origin, externalId }, confirmation);
        return this.saved(tx, strangerAs(made, caller), null, made);
      }
      await confirm(tx, known, confirmation);
      const before = auditedUser(known);
      const displayName = shown(outside);
      if (known.role === role && known.displayName === displayName) return known;
      return this.saved(tx, strangerAs(known, caller), before, Object.assign(known, { role, displayName }));
    });
  }

  /**
   * Records the answer to a check of `checked`. A refusal ends the sessions, but only suspends the tokens, so that a
   * mistake in the source destroys nothing.
   */
  applyVerdict(checked: UserEntity, verdict: Verdict): Promise<void> {
    return this.changeUnlessLoggedIn(checked, async (tx, user) => {
      const now = this.clock.now();
      if (verdict.kind === 'confirmed') {
        await confirm(tx, user, {
          sourceHandle: user.sourceHandle,
          confirmedUntil: new Date(now.getTime() + OUTAGE_TOLERANCE_MS),
        });
        const { role = user.role } = verdict;
        if (role !== user.role) await this.saved(tx, SYSTEM_ACTOR, auditedUser(user), Object.assign(user, { role }));
        return;
      }
      const hadAccess = user.confirmedUntil !== null && user.confirmedUntil > now;
      // A provider may end all logins of a user if a refresh token that it has refused is sent again.
      const sourceHandle = user.origin === 'oidc' ? null : user.sourceHandle;
      await confirm(tx, user, { sourceHandle, confirmedUntil: hadAccess ? now : user.confirmedUntil });
      await tx.delete(SessionEntity, { userId: user.id });
      if (!hadAccess) return;
      const subject = { type: 'user', id: user.id, name: user.name };
      const record = { actor: SYSTEM_ACTOR, action: 'user.end-access', subject, before: null };
      await this.audit.append(tx, {
        ...record,
        after: { reason: verdict.reason },
        result: 'succeeded',
        operationId: null,
      });
    });
  }

  async replaceHandle(checked: UserEntity, handle: string): Promise<void> {
    const sourceHandle = await this.cipher.encrypt(handle);
    await this.changeUnlessLoggedIn(checked, (tx, user) =>
      confirm(tx, user, { confirmedUntil: user.confirmedUntil, sourceHandle }),
    );
  }

  /** A login during the check has brought newer facts than the check. */
  private changeUnlessLoggedIn(
    { id, confirmedUntil }: UserEntity,
    change: (tx: EntityManager, user: UserEntity) => Promise<void>,
  ): Promise<void> {
    return this.transactor.run(async (tx) => {
      await lockUntilCommit(tx, 'outside-users');
      const user = await tx.findOneBy(UserEntity, { id });
      if (user !== null && user.confirmedUntil?.getTime() === confirmedUntil?.getTime()) await change(tx, user);
    });
  }

  private async saved(
    tx: EntityManager,
    actor: Actor,
    before: object | null,
    changed: UserEntity,
  ): Promise<UserEntity> {
    const user = await tx.save(changed);
    const action = before === null ? 'user.create' : 'user.update';
    const record = { actor, action, subject: { type: 'user', id: user.id, name: user.name } };
    await this.audit.append(tx, {
      ...record,
      before,
      after: auditedUser(user),
      result: 'succeeded',
      operationId: null,
    });
    return user;
  }
}

/** Does not use `save`, because a check must not change the revision that an admin is editing. */
async function confirm(
  tx: EntityManager,
  user: UserEntity,
  { confirmedUntil, sourceHandle }: Pick<UserEntity, 'confirmedUntil' | 'sourceHandle'>,
): Promise<void> {
  const sql = 'UPDATE app_user SET confirmed_until = $2, source_handle = $3 WHERE id = $1';
  await tx.query(sql, [user.id, confirmedUntil, sourceHandle]);
  Object.assign(user, { confirmedUntil, sourceHandle });
}

/** Reduces the display name to one line without invisible characters. */
const shown = ({ displayName }: OutsideUser): string =>
  displayName
    .replace(/[\p{Cc}\p{Cf}\p{Cs}\u2028\u2029]+/gu, ' ')
    .trim()
    .slice(0, NAME_MAX);

/**
 * Throws if the name is invalid or belongs to another user. The comparison ignores letter case, because people would
 * confuse names that differ only in case.
 */
async function assertFree(tx: EntityManager, name: string): Promise<void> {
  if (!isName(name)) {
    throw new DomainError('forbidden', 'Your name in the directory or at the provider is not a valid user name here.', {
      hint: 'A user name has at most 63 letters, digits, dots, hyphens and underscores. An admin can choose another attribute for the name.',
    });
  }
  const isTaken = await tx
    .createQueryBuilder(UserEntity, 'u')
    .where('lower(u.name) = lower(:name)', { name })
    .getExists();
  if (!isTaken) return;
  throw new DomainError('forbidden', `The name ${name} belongs to another user here.`, {
    hint: 'If that user is you, ask an admin to delete it, then log in again.',
  });
}
