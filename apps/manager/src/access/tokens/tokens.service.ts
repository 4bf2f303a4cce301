import { Injectable } from '@nestjs/common';
import { isNetworkWithin } from '#libs/domain';
import { DomainError, OwnerConflict } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { newId } from '../../platform/common/new-id.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { assertMatches, type Precondition } from '../../platform/http/headers/etag.js';
import { type ListRules, type Page, paginate } from '../../platform/http/lists/paginate.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import type { OperationSubject } from '../../records/operations/operation.js';
import type { Actor } from '../../platform/actor/actor.js';
import { isUnprivileged } from '../../platform/actor/customers.js';
import { type Scope, SCOPES } from '../../platform/actor/scopes.js';
import { ApiTokenEntity } from '../authentication/api-token.entity.js';
import { bearerHash, newBearer } from '../../platform/secrets/bearer.js';
import type { CreateToken, TokensQuery } from './token.dto.js';
import { findOrigin } from './token-origin.js';

const LONGEST_LIFE_MS = 366 * 86_400_000;
/** For customers and viewers. */
export const TOKENS_MAX = 50;

const RULES: ListRules<ApiTokenEntity> = {
  entity: ApiTokenEntity,
  sortable: { name: 'name', createdAt: 'id', expiresAt: 'expiresAt' },
  defaultSort: 'createdAt:asc',
  search: 'name',
  hasTags: true,
};

const subjectOf = ({ id, name }: ApiTokenEntity): OperationSubject => ({ type: 'token', id, name });
const audited = ({ name, scopes, hasAllScopes, allowedNetworks, expiresAt, tags }: ApiTokenEntity): object => ({
  name,
  scopes,
  allScopes: hasAllScopes,
  allowedNetworks,
  expiresAt,
  tags,
});

/** API tokens for automation. Each has a name, scopes and an expiry date. Only a hash of the secret is stored. */
@Injectable()
export class TokensService {
  constructor(
    private readonly transactor: Transactor,
    private readonly changes: ChangesService,
    private readonly clock: Clock,
  ) {}

  list(actor: Actor, query: TokensQuery): Promise<Page<ApiTokenEntity>> {
    if (query.all === 'true' && !actor.scopes.has('users:read')) {
      throw new DomainError('forbidden', 'Listing the tokens of all users requires the scope users:read.');
    }
    const within = query.all === 'true' ? [] : [{ sql: 'user_id = ?', value: actor.userId }];
    return paginate(this.transactor.reader, RULES, query, within);
  }

  async get(actor: Actor, id: string, tx: EntityManager = this.transactor.reader): Promise<ApiTokenEntity> {
    const token = await tx.findOneBy(ApiTokenEntity, { id });
    const isVisible = token !== null && (token.userId === actor.userId || actor.scopes.has('users:read'));
    if (!isVisible) throw new DomainError('not-found', `There is no token ${id}.`);
    return token;
  }

  async create(
    actor: Actor,
    input: CreateToken,
    dryRun: boolean,
  ): Promise<{ readonly result: ChangeResult<ApiTokenEntity>; readonly secret: string }> {
    const now = this.clock.now();
    const expiresAt = new Date(input.spec.expiresAt);
    assertLifetime(expiresAt, now);
    const { scopes = [...SCOPES], allScopes: hasAllScopes = false } = input.spec;
    if (hasAllScopes) await this.assertMayGiveAllScopes(actor, scopes);
    else assertHoldsScopes(actor, scopes);
    const allowedNetworks = await this.limitNetworks(actor, input.spec.allowedNetworks ?? []);
    const secret = newBearer('token');
    const result = await this.changes.store({
      actor,
      dryRun,
      action: 'token.create',
      title: `Create the token ${input.name}`,
      work: async (tx) => {
        // This locks the user, so simultaneous requests do not count the same tokens.
        const { parent, issuerId } = await findOrigin(tx, actor);
        if (isUnprivileged(actor)) await assertBelowMaximum(tx, actor.userId);
        if (await tx.existsBy(ApiTokenEntity, { userId: actor.userId, name: input.name })) throw nameTaken(input.name);
        const object = await tx.save(
          tx.create(ApiTokenEntity, {
            id: newId(now),
            userId: actor.userId,
            name: input.name,
            scopes,
            hasAllScopes,
            allowedNetworks,
            parentId: parent?.id ?? null,
            issuerId,
            isIssuedOnHost: false,
            tokenHash: bearerHash(secret),
            expiresAt: parent !== null && parent.expiresAt < expiresAt ? parent.expiresAt : expiresAt,
            lastUsedAt: null,
            tags: input.tags ?? [],
          }),
        );
        return { subject: subjectOf(object), before: null, after: audited(object), object };
      },
    });
    return { result, secret };
  }

  /** Revokes a token at once, together with the tokens that it has created. */
  remove(actor: Actor, id: string, precondition: Precondition, dryRun: boolean): Promise<ChangeResult<ApiTokenEntity>> {
    return this.changes.store({
      actor,
      dryRun,
      action: 'token.delete',
      title: 'Revoke a token',
      work: async (tx) => {
        const object = await this.get(actor, id, tx);
        if (object.userId !== actor.userId && !actor.scopes.has('users:write')) {
          throw new DomainError('forbidden', 'Revoking the token of another user requires the scope users:write.');
        }
        assertMatches(precondition, object.revision);
        await tx.delete(ApiTokenEntity, { id });
        return { subject: subjectOf(object), before: audited(object), after: null, object };
      },
    });
  }

  /**
   * Returns the networks from which a new token may be used. A token that is limited to certain networks passes that
   * limit on to the tokens that it creates, because it could otherwise escape the limit.
   */
  private async limitNetworks({ tokenId, tokenName }: Actor, wanted: string[]): Promise<string[]> {
    if (tokenId === null) return wanted;
    const { allowedNetworks: own } = await this.transactor.reader.findOneByOrFail(ApiTokenEntity, { id: tokenId });
    if (wanted.length === 0) return own;
    const outside = wanted.findIndex((network) => !own.some((outer) => isNetworkWithin(network, outer)));
    if (own.length === 0 || outside === -1) return wanted;
    throw new DomainError('forbidden', `The token ${tokenName} cannot create a token for networks outside its own.`, {
      hint: 'Log in with your password to create this token.',
      faults: [{ pointer: `/spec/allowedNetworks/${outside}`, message: `must be within ${own.join(', ')}` }],
    });
  }

  /**
   * Throws if the caller may not create a token with `allScopes`. A token that is limited to a list of scopes may not
   * do so, because it could otherwise escape its limit by creating an unlimited token.
   */
  private async assertMayGiveAllScopes({ tokenId, tokenName }: Actor, listed: readonly Scope[]): Promise<void> {
    // A list of scopes is accepted together with `allScopes` only if the list is complete. This allows a client to send
    // the spec of an existing token back unchanged.
    if (listed.length < SCOPES.length) {
      const message = 'cannot limit a token that has allScopes: send only one of the two';
      throw invalidInput([{ pointer: '/spec/scopes', message }]);
    }
    if (tokenId === null) return;
    if (await this.transactor.reader.existsBy(ApiTokenEntity, { id: tokenId, hasAllScopes: true })) return;
    throw new DomainError(
      'forbidden',
      `The token ${tokenName} has a list of scopes, so it cannot create a token with all scopes.`,
      {
        hint: 'Log in with your password to create this token, or list its scopes.',
      },
    );
  }
}

async function assertBelowMaximum(tx: EntityManager, userId: string): Promise<void> {
  if ((await tx.countBy(ApiTokenEntity, { userId })) < TOKENS_MAX) return;
  throw new OwnerConflict(`You already have ${TOKENS_MAX} tokens, which is the limit.`, {
    hint: 'Revoke tokens that have expired or that you no longer need.',
  });
}

function assertLifetime(expiresAt: Date, now: Date): void {
  const pointer = '/spec/expiresAt';
  const life = expiresAt.getTime() - now.getTime();
  if (Number.isNaN(life)) throw invalidInput([{ pointer, message: 'is not a valid date and time' }]);
  if (life <= 0) throw invalidInput([{ pointer, message: 'must be in the future' }]);
  if (life > LONGEST_LIFE_MS) throw invalidInput([{ pointer, message: 'must be within a year' }]);
}

function assertHoldsScopes(actor: Actor, wanted: readonly Scope[]): void {
  const granted = new Set([...actor.grants.values()].flatMap((scopes) => [...scopes]));
  const excess = wanted.filter((scope) => !actor.scopes.has(scope) && !granted.has(scope));
  if (excess.length === 0) return;
  throw new DomainError('forbidden', `A token cannot have scopes that you lack: ${excess.join(', ')}.`, {
    faults: excess.map((scope) => ({
      pointer: `/spec/scopes/${wanted.indexOf(scope)}`,
      message: `you do not have the scope ${scope}`,
    })),
  });
}

const nameTaken = (name: string): DomainError =>
  new DomainError('name-taken', `You already have a token named ${name}.`, {
    faults: [{ pointer: '/name', message: 'is taken' }],
  });
