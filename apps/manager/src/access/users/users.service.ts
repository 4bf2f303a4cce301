import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { readAccountNames } from '../../accounts/model/account.js';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { Clock } from '../../platform/config/clock.js';
import { readEntities } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { assertMatches, type Precondition } from '../../platform/http/headers/etag.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { type ListRules, type Page, paginate } from '../../platform/http/lists/paginate.js';
import type { OperationSubject } from '../../records/operations/operation.js';
import type { Actor } from '../../platform/actor/actor.js';
import { revokeCredentials } from '../authentication/revoke-credentials.js';
import { hashPassword, isPassword } from '../authentication/secrets.js';
import { SessionEntity } from '../authentication/session.entity.js';
import { UserEntity } from '../authentication/user.entity.js';
import { assertManagedLocally } from '../authentication/user-origin.js';
import { assignAccount, releaseLogin } from './account-members.js';
import { newLocalUser } from '../authentication/new-user.js';
import type { ChangeEmail, ChangePassword, CreateUser, PatchUser, UsersQuery, UserView } from './user.dto.js';
import { auditedUser, toUserView } from './user-view.js';

const RULES: ListRules<UserEntity> = {
  entity: UserEntity,
  sortable: { name: 'name', role: 'role', createdAt: 'id' },
  defaultSort: 'name:asc',
  search: 'name',
  hasTags: true,
  filters: { name: 'name', role: 'role' },
};

const subjectOf = ({ id, name }: UserEntity): OperationSubject => ({ type: 'user', id, name });

@Injectable()
export class UsersService {
  constructor(
    private readonly transactor: Transactor,
    private readonly changes: ChangesService,
    private readonly clock: Clock,
  ) {}

  list(query: UsersQuery): Promise<Page<UserEntity>> {
    return paginate(this.transactor.reader, RULES, query);
  }

  async get(id: string, tx: EntityManager = this.transactor.reader): Promise<UserEntity> {
    const [user] = await readEntities(tx, UserEntity, 'WHERE id = $1', [id]);
    if (user === undefined) throw new DomainError('not-found', `There is no user ${id}.`);
    return user;
  }

  async views(users: readonly UserEntity[]): Promise<UserView[]> {
    const accountOf = await readAccountNames(this.transactor.reader, users);
    return users.map((user) => toUserView(user, accountOf(user)));
  }

  async view(user: UserEntity): Promise<UserView> {
    return toUserView(user, (await readAccountNames(this.transactor.reader, [user]))(user));
  }

  async create(actor: Actor, input: CreateUser, dryRun: boolean): Promise<ChangeResult<UserEntity>> {
    const passwordHash = await hashPassword(input.password);
    return this.changes.store({
      actor,
      dryRun,
      action: 'user.create',
      title: `Create the user ${input.name}`,
      work: async (tx) => {
        if (await tx.existsBy(UserEntity, { name: input.name })) throw nameTaken(input.name);
        const user = Object.assign(newLocalUser(input.name, input.spec.role, passwordHash, this.clock.now()), {
          displayName: input.spec.displayName ?? '',
          email: input.spec.email ?? '',
          isEnabled: input.spec.enabled ?? true,
          mayRotateTokens: input.spec.mayRotateTokens ?? false,
          mustChangePassword: true,
          tags: input.tags ?? [],
        });
        await assignAccount(tx, user, input.spec.account);
        const object = await tx.save(user);
        return { subject: subjectOf(object), before: null, after: auditedUser(object), object };
      },
    });
  }

  async patch(
    actor: Actor,
    id: string,
    input: PatchUser,
    precondition: Precondition,
    dryRun: boolean,
  ): Promise<ChangeResult<UserEntity>> {
    const passwordHash = input.password === undefined ? null : await hashPassword(input.password);
    return this.changes.store({
      actor,
      dryRun,
      action: 'user.update',
      title: 'Change a user',
      work: async (tx) => {
        const user = await this.lock(tx, id, precondition);
        const before = auditedUser(user);
        const { displayName, role, enabled, email = user.email } = input.spec ?? {};
        const hasNewEmail = email !== user.email;
        if (displayName !== undefined && displayName !== user.displayName)
          assertManagedLocally(user, 'name', '/spec/displayName');
        if (role !== undefined && role !== user.role) assertManagedLocally(user, 'role', '/spec/role');
        if (passwordHash !== null) assertManagedLocally(user, 'password', '/password');
        if (displayName !== undefined) user.displayName = displayName;
        if (role !== undefined) user.role = role;
        if (user.accountId !== null && input.spec?.account === null) releaseLogin(user, passwordHash !== null);
        await assignAccount(tx, user, input.spec?.account);
        if (hasNewEmail) user.email = email;
        if (enabled !== undefined) user.isEnabled = enabled;
        if (enabled === true) Object.assign(user, { failedLogIns: 0, lockedUntil: null });
        user.mayRotateTokens = input.spec?.mayRotateTokens ?? user.mayRotateTokens;
        if (input.tags !== undefined) user.tags = input.tags;
        if (passwordHash !== null) {
          Object.assign(user, { passwordHash, mustChangePassword: true, failedLogIns: 0, lockedUntil: null });
          await revokeCredentials(tx, id);
        }
        const object = await tx.save(user);
        await assertAdminRemains(tx);
        return { subject: subjectOf(object), before, after: auditedUser(object), object };
      },
    });
  }

  async remove(
    actor: Actor,
    id: string,
    precondition: Precondition,
    dryRun: boolean,
  ): Promise<ChangeResult<UserEntity>> {
    return this.changes.store({
      actor,
      dryRun,
      action: 'user.delete',
      title: 'Delete a user',
      work: async (tx) => {
        const object = await this.lock(tx, id, precondition);
        await tx.delete(UserEntity, { id });
        await assertAdminRemains(tx);
        return { subject: subjectOf(object), before: auditedUser(object), after: null, object };
      },
    });
  }

  /** Changes the caller's password and ends their other sessions. */
  async changePassword(actor: Actor, input: ChangePassword): Promise<UserEntity> {
    const known = await this.get(actor.userId);
    assertManagedLocally(known, 'password', '/newPassword');
    await assertCurrentPassword(known, input.currentPassword);
    if (input.newPassword === input.currentPassword) {
      throw invalidInput([{ pointer: '/newPassword', message: 'must differ from the current password' }]);
    }
    const passwordHash = await hashPassword(input.newPassword);
    const { object } = await this.changes.store({
      actor,
      dryRun: false,
      action: 'user.change-password',
      title: 'Change own password',
      work: async (tx) => {
        const user = await this.lock(tx, actor.userId, { kind: 'any' });
        const saved = await tx.save(Object.assign(user, { passwordHash, mustChangePassword: false }));
        const others = tx.createQueryBuilder().delete().from(SessionEntity).where('user_id = :id', { id: user.id });
        await others.andWhere('id <> :own', { own: actor.sessionId ?? '' }).execute();
        return { subject: subjectOf(saved), before: null, after: null, object: saved };
      },
    });
    return object;
  }

  /** Needs the password, because the address can be used to replace it. */
  async changeEmail(actor: Actor, { currentPassword, email }: ChangeEmail): Promise<UserEntity> {
    await assertCurrentPassword(await this.get(actor.userId), currentPassword);
    const { object } = await this.changes.store({
      actor,
      dryRun: false,
      action: 'user.change-email',
      title: 'Change own e-mail address',
      work: async (tx) => {
        const user = await this.lock(tx, actor.userId, { kind: 'any' });
        const before = { email: user.email };
        const saved = await tx.save(Object.assign(user, { email }));
        return { subject: subjectOf(saved), before, after: { email }, object: saved };
      },
    });
    return object;
  }

  private async lock(tx: EntityManager, id: string, precondition: Precondition): Promise<UserEntity> {
    const user = await tx.findOne(UserEntity, { where: { id }, lock: { mode: 'pessimistic_write' } });
    if (user === null) throw new DomainError('not-found', `There is no user ${id}.`);
    assertMatches(precondition, user.revision);
    return user;
  }
}

async function assertCurrentPassword({ passwordHash }: UserEntity, password: string): Promise<void> {
  if (await isPassword(passwordHash, password)) return;
  throw new DomainError('invalid-input', 'The current password is wrong.', {
    faults: [{ pointer: '/currentPassword', message: 'is not your password' }],
  });
}

const nameTaken = (name: string): DomainError =>
  new DomainError('name-taken', `A user named ${name} already exists.`, {
    faults: [{ pointer: '/name', message: 'is taken' }],
  });

/**
 * Throws if no enabled local admin is left. A local admin is needed to manage the cluster while the LDAP directory is
 * down or gives nobody a role.
 */
async function assertAdminRemains(tx: EntityManager): Promise<void> {
  if (await tx.existsBy(UserEntity, { role: 'admin', isEnabled: true, origin: 'own' })) return;
  throw new DomainError('conflict', 'This would leave the cluster without an enabled local admin.', {
    hint: 'Make another local user an admin first. LDAP and OpenID Connect users do not count.',
  });
}
