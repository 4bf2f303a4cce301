import { Body, Controller, HttpCode, Post } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { observedIdentityCopy } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { MachineQuestions } from '../../fleet/commands/machine-questions.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { Transactor } from '../../platform/database/transactor.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { Creates, Shows } from '../../platform/http/openapi.js';
import { AuditService } from '../../records/audit/audit.service.js';
import { copyView } from './group-data.js';
import { GroupViews } from './group-views.js';
import { AcceptIdentityData, type IdentityCopyView, IdentityStatusView, SyncIdentityData } from './group.dto.js';
import { RedundancyGroups } from './groups.service.js';

const PATIENCE_MS = 25_000;
const ACCEPT_REFUSALS: Readonly<Record<IdentityCopyView['state'], string | null>> = {
  outdated: null,
  conflicting: null,
  source: 'already has the newest data',
  current: 'has a current copy, which needs no confirmation',
  missing: 'has no complete copy to start from',
  unknown: 'does not report the state of its data',
};

@ApiTags('redundancy')
@RequireScope('cluster:write')
@Controller('api/v1/redundancy-groups')
export class GroupDataController {
  constructor(
    private readonly groups: RedundancyGroups,
    private readonly views: GroupViews,
    private readonly questions: MachineQuestions,
    private readonly audit: AuditService,
    private readonly transactor: Transactor,
  ) {}

  /**
   * Copies the directories of an identity to its standbys now.
   *
   * A copy that takes more than 15 seconds continues in the background, and has `isCopying` set in the response. If a
   * node's copy fails, the response has status 409 and gives the reason.
   */
  @Post(':id/sync')
  @HttpCode(200)
  @Shows(IdentityStatusView)
  @Creates('not-found')
  async sync(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: SyncIdentityData,
  ): Promise<IdentityStatusView> {
    const { name, roleId, copies } = await this.find(id, input.identity);
    if (!copies.some(({ state }) => state === 'source'))
      throw new DomainError('conflict', `No node reports that it has the newest data of ${name}.`, {
        hint: 'Wait until the identity runs on a node that is reporting.',
      });
    const targets = copies.filter(({ state }) => state !== 'source' && state !== 'unknown');
    if (targets.length === 0)
      throw new DomainError('conflict', `No node that could receive the data of ${name} is reporting.`);
    await this.record(actor, 'redundancy.sync-data', { name, roleId }, targets);
    const synced = copies.map(async (node) => {
      if (!targets.includes(node)) return node;
      // The node's result is newer than its last report.
      const result = await this.send(actor, 'identity-data.sync', roleId, node, `Copy the data of ${name}`);
      return copyView(node.nodeId, node.name, observedIdentityCopy.safeParse(result).data);
    });
    const failures = (await Promise.allSettled(synced)).flatMap((one) =>
      one.status === 'rejected' ? [messageOf(one.reason)] : [],
    );
    if (failures.length > 0) throw new DomainError('conflict', failures.join(' '));
    return { name, roleId, copies: await Promise.all(synced) };
  }

  /**
   * Lets a node take an identity over with the data that it has.
   *
   * What the last holder wrote after that data is lost. This applies to a node whose data is outdated or conflicting, or
   * whose last copy failed. It ends when the node gets a new copy, another node takes over, or the node's agent restarts.
   */
  @Post(':id/accept-data')
  @HttpCode(200)
  @Shows(IdentityStatusView)
  @Creates('not-found')
  async acceptData(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: AcceptIdentityData,
  ): Promise<IdentityStatusView> {
    const { name, roleId, copies } = await this.find(id, input.identity);
    const node = copies.find(({ nodeId }) => nodeId === input.nodeId);
    if (node === undefined) throw new DomainError('not-found', `That node cannot hold the identity ${name}.`);
    const refusal = node.state === 'current' && node.failure !== null ? null : ACCEPT_REFUSALS[node.state];
    if (refusal !== null) throw new DomainError('conflict', `${node.name} ${refusal}.`);
    await this.record(actor, 'redundancy.accept-data', { name, roleId }, [node]);
    await this.send(actor, 'identity-data.accept', roleId, node, `Accept the data of ${name} on ${node.name}`);
    return { name, roleId, copies };
  }

  private async find(groupId: string, name: string): Promise<Required<IdentityStatusView>> {
    const [group] = await this.views.views(
      (await this.groups.all(this.transactor.reader)).filter(({ id }) => id === groupId),
    );
    const identity = group?.status.identities.find((one) => one.name === name);
    if (identity === undefined) throw new DomainError('not-found', `There is no identity ${name} in that group.`);
    if (identity.copies === undefined)
      throw new DomainError('conflict', `The identity ${name} has no directories to copy.`);
    return { name, roleId: identity.roleId, copies: identity.copies };
  }

  private async record(
    actor: Actor,
    action: string,
    { name, roleId }: IdentityStatusView,
    nodes: readonly IdentityCopyView[],
  ): Promise<void> {
    const entry = { actor, action, before: null, after: { nodes: nodes.map((one) => one.name) }, operationId: null };
    await this.transactor.run((tx) =>
      this.audit.append(tx, { ...entry, subject: { type: 'writer-role', id: roleId, name }, result: 'succeeded' }),
    );
  }

  private send(
    actor: Actor,
    type: 'identity-data.sync' | 'identity-data.accept',
    roleId: string,
    { nodeId, name }: IdentityCopyView,
    title: string,
  ): Promise<unknown> {
    return this.questions
      .queryNode(actor, {
        machineId: nodeId,
        machineName: name,
        type,
        kind: type,
        payload: { roleId },
        title,
        step: title,
        patienceMs: PATIENCE_MS,
      })
      .catch((cause: unknown) => {
        throw new DomainError('conflict', messageOf(cause), { cause });
      });
  }
}
