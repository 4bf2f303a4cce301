import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import { parseJoinKey } from '#libs/join-key';
import { AuditService } from '../../records/audit/audit.service.js';
import { type Actor, recordedActor } from '../../platform/actor/actor.js';
import { ROLE_SCOPES } from '../../platform/actor/scopes.js';
import { bearerHash } from '../../platform/secrets/bearer.js';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { assertMatches, type Precondition } from '../../platform/http/headers/etag.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import type { OperationSubject } from '../../records/operations/operation.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import type { TestNode } from '../joining/joining.dto.js';
import { type JoinRequest, newJoinToken, stateOf } from './join-request.js';
import { JoinRequestRepository, type UsedToken } from './join-request.repository.js';

export interface NewToken {
  readonly id: string;
  readonly token: string;
  readonly expiresAt: Date;
}

const subjectOf = ({ nodeId, hostname }: JoinRequest): OperationSubject => ({
  type: 'node',
  id: nodeId,
  name: hostname,
});
const audited = ({ hostname, addresses, fingerprint, remoteAddress }: JoinRequest): object => ({
  hostname,
  addresses,
  fingerprint,
  remoteAddress,
});

const NEW_COMMAND = 'Create a new command on the manager: Nodes → Add a node, or "directorate nodes invite".';

const unknownToken = (): DomainError =>
  new DomainError('unauthenticated', 'The token of this join command is unknown, already used, or expired.', {
    hint: NEW_COMMAND,
  });

/** A join command is valid only while its creator may still add nodes. A refusal does not use up the token. */
function assertMakerMay({ createdBy: { userName, tokenId, tokenName }, role, scopes }: UsedToken): void {
  const refusal = (why: string): DomainError =>
    new DomainError('forbidden', `This join command is no longer valid: ${why}.`, {
      hint: `Ask a user who has permission to add nodes. ${NEW_COMMAND}`,
    });
  if (role === null) throw refusal(`${userName}, who created it, was deleted or disabled`);
  if (!ROLE_SCOPES[role].includes('nodes:write')) {
    throw refusal(`${userName}, who created it, no longer has the scope nodes:write`);
  }
  if (tokenId === null || scopes?.includes('nodes:write') === true) return;
  const token = `the API token ${tokenName ?? tokenId}, which created it,`;
  throw refusal(`${token} was revoked, has expired, or no longer has the scope nodes:write`);
}

/** Handles join requests. A host sends one with a single-use token, and an admin approves or denies it. */
@Injectable()
export class JoinRequestsService {
  constructor(
    private readonly requests: JoinRequestRepository,
    private readonly changes: ChangesService,
    private readonly audit: AuditService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  /** Creates a token for one host. Only its hash is stored. */
  async invite(actor: Actor, minutes: number): Promise<NewToken> {
    const token = newJoinToken();
    const expiresAt = new Date(this.clock.now().getTime() + minutes * 60_000);
    const { object } = await this.changes.store({
      actor,
      dryRun: false,
      action: 'join-token.create',
      title: 'Create a join token',
      work: async (tx) => {
        const id = await this.requests.insertToken(tx, bearerHash(token), recordedActor(actor), expiresAt);
        const subject = { type: 'join-token', id, name: 'join command' };
        return { subject, before: null, after: { expiresAt }, object: id };
      },
    });
    return { id: object, token, expiresAt };
  }

  /** Checks the token without using it up, because the host still needs it for its join request. */
  async assertUsable(token: string): Promise<void> {
    if (!(await this.requests.isTokenGood(bearerHash(token)))) throw unknownToken();
  }

  /** Records a join request. An unreadable key does not use up the token, so the same command can be run again. */
  async submit(token: string, joinKey: string, from: Pick<Actor, 'remoteAddress' | 'traceId'>): Promise<JoinRequest> {
    const key = parseJoinKey(joinKey, this.clock.now());
    return this.transactor.run(async (tx) => {
      const used = await this.requests.useToken(tx, bearerHash(token));
      if (used === null) throw unknownToken();
      assertMakerMay(used);
      const { remoteAddress } = from;
      const request = await this.requests.insert(tx, key, joinKey, { remoteAddress, invitedBy: used.createdBy });
      const actor = { ...SYSTEM_ACTOR, ...used.createdBy, ...from, tokenId: used.id, tokenName: 'join command' };
      const record = { subject: subjectOf(request), before: null, after: audited(request), operationId: null };
      await this.audit.append(tx, { actor, action: 'join-request.create', result: 'succeeded', ...record });
      return request;
    });
  }

  deny(actor: Actor, id: string, precondition: Precondition, dryRun: boolean): Promise<ChangeResult<JoinRequest>> {
    return this.changes.store({
      actor,
      dryRun,
      action: 'join-request.deny',
      title: 'Deny a join request',
      work: async (tx) => {
        const object = await this.requests.lock(tx, id);
        assertMatches(precondition, object.revision);
        if (stateOf(object, this.clock.now()) === 'approved') {
          throw new DomainError('conflict', `${object.hostname} was already approved.`, {
            hint: 'Remove the node instead, once its operation has ended.',
          });
        }
        await this.requests.remove(tx, id);
        return { subject: subjectOf(object), before: audited(object), after: null, object };
      },
    });
  }

  /** Returns the join key to test or add: either the pasted key or the one from a join request. */
  async joinKeyOf({ joinKey, joinRequestId }: TestNode): Promise<string> {
    if (joinKey !== undefined && joinRequestId === undefined) return joinKey;
    if (joinRequestId !== undefined && joinKey === undefined) return this.requests.joinKeyOf(joinRequestId);
    throw invalidInput([
      { pointer: '/joinKey', message: 'is required unless joinRequestId is given; give exactly one of them' },
    ]);
  }
}
