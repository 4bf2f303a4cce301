import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import { ChangesService } from '../changes/changes.service.js';
import { readDatabaseServices } from '../databases/model/database-service.entity.js';
import type { Machine } from '../fleet/machines/machine.js';
import { MachineRepository } from '../fleet/machines/machine.repository.js';
import { type ReportingNode, Reports } from '../fleet/node-reports/reports.js';
import { readMailService } from '../mail/model/mail-service.entity.js';
import { type Actor, recordedActor } from '../platform/actor/actor.js';
import { namesIn } from '../platform/common/names-in.js';
import { lockUntilCommit } from '../platform/database/advisory-locks.js';
import { OperationsService } from '../records/operations/operations.service.js';
import { warnOfMailAddress } from './mail-address.js';
import {
  listHeldSiteIds,
  type Part,
  readOpenRecoveries,
  readRecoveries,
  type Recovery,
  saveRecovery,
  titleOf,
} from './model/recovery.js';
import { readItems, readParts } from './read-parts.js';
import { listMissingRoles, reassignServices, reassignStores } from './reassign-parts.js';
import type { RecoverNode, RecoveryPlanView } from './recovery.dto.js';
import { isLost, type PlacedPart, selectParts } from './select-parts.js';
import { readAddressProviders } from '../load-balancing/providers/address-provider.entity.js';

export interface BegunRecovery {
  readonly operationId: string;
  readonly plan: RecoveryPlanView;
}

/** Gives a node what lost nodes had, and starts the restore. `RecoveryWatch` follows it from there. */
@Injectable()
export class Recoveries {
  constructor(
    private readonly changes: ChangesService,
    private readonly machines: MachineRepository,
    private readonly reports: Reports,
    private readonly operations: OperationsService,
  ) {}

  async begin(actor: Actor, nodeId: string, request: RecoverNode, dryRun: boolean): Promise<BegunRecovery> {
    const machine = await this.machines.get(nodeId);
    const { object } = await this.changes.apply({
      actor,
      dryRun,
      action: 'node.take-over',
      title: `Give ${machine.name} the stores and services of lost nodes`,
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        const begun = await this.assign(tx, actor, machine, request);
        const subject = { type: 'node', id: nodeId, name: machine.name };
        return { subject, before: null, after: { request, plan: begun.plan }, object: begun };
      },
    });
    return object;
  }

  private async assign(
    tx: EntityManager,
    actor: Actor,
    machine: Machine,
    request: RecoverNode,
  ): Promise<BegunRecovery> {
    const members = this.reports.readFor(await this.machines.list(tx));
    const earlier = await readRecoveries(tx);
    const all = await readParts(tx, members, earlier);
    const parts = selectParts(all, machine.id, request);
    const running = findRepeated(await readOpenRecoveries(tx), parts, request);
    if (running[0] !== undefined) return { operationId: running[0].operationId, plan: toPlan(running, [], []) };

    const node = requireAbleNode(machine, members);
    const lostIds = parts.filter(isLost).map(({ id }) => id);
    const addedRoles = listMissingRoles(node, parts, members);
    if (addedRoles.length > 0) await this.machines.change(tx, node.id, { roles: [...node.roles, ...addedRoles] });
    const warnings = [
      ...(await reassignStores(tx, node, lostIds, request.device)),
      ...(await reassignServices(tx, node, lostIds)),
      ...all.flatMap((part) => warnOfSilentNodes(part, members)),
    ];
    const mail = parts.some(({ kind }) => kind === 'mail-service') ? await readMailService(tx) : undefined;
    if (mail !== undefined) warnings.push(...warnOfMailAddress(mail.spec, machine, await readAddressProviders(tx)));

    const operationId = await this.createOperation(tx, actor, machine, parts);
    const recoveries: Recovery[] = [];
    for (const part of parts) {
      const unfinished = isLost(part) ? undefined : earlier.find(({ id }) => id === part.id);
      const recovery = await planRecovery(tx, part, unfinished, request, { nodeId: node.id, operationId });
      await saveRecovery(tx, recovery);
      recoveries.push(recovery);
    }
    return { operationId, plan: toPlan(recoveries, addedRoles, warnings) };
  }

  /** The restore has its own operation, because that of the change ends as soon as the nodes have their documents. */
  private async createOperation(
    tx: EntityManager,
    actor: Actor,
    node: Machine,
    parts: readonly Part[],
  ): Promise<string> {
    const { id } = await this.operations.create(tx, {
      kind: 'node.recover',
      title: `Recover lost data on ${node.name}`,
      subject: { type: 'node', id: node.id, name: node.name },
      actor: recordedActor(actor),
      steps: parts.map((part) => ({ name: part.id, title: `Recover ${titleOf(part)}` })),
    });
    for (const part of parts) await this.operations.begin(id, part.id, tx);
    if (parts.length === 0) await this.operations.succeed(id, null, tx);
    return id;
  }
}

function requireAbleNode({ id, name }: Machine, members: readonly ReportingNode[]): ReportingNode {
  const node = members.find((one) => one.id === id);
  if (node === undefined) throw new DomainError('node-busy', `${name} is joining or leaving the cluster.`);
  if (node.report === null) throw new DomainError('node-unreachable', node.silence);
  return node;
}

/** Returns the recoveries of a running operation that the request only repeats. Refuses to change their terms. */
function findRepeated(open: readonly Recovery[], parts: readonly PlacedPart[], request: RecoverNode): Recovery[] {
  const meant = open.filter(({ id }) => parts.some((part) => part.id === id));
  const [running] = meant;
  if (running === undefined) return [];
  const { day = running.day, acceptDataLoss = running.acceptsDataLoss } = request;
  const same = meant.filter(({ operationId }) => operationId === running.operationId);
  if (same.length === parts.length && day === running.day && acceptDataLoss === running.acceptsDataLoss) return same;
  throw new DomainError('node-busy', `Another recovery of ${titleOf(running)} is running: ${running.operationId}.`, {
    hint: 'Wait until that operation has ended.',
  });
}

async function planRecovery(
  tx: EntityManager,
  part: PlacedPart,
  unfinished: Recovery | undefined,
  { day, acceptDataLoss = false }: RecoverNode,
  { nodeId, operationId }: Pick<Recovery, 'nodeId' | 'operationId'>,
): Promise<Recovery> {
  const { id, kind, name } = part;
  // An external server keeps its data when the node that manages it is lost.
  const hasSurvived =
    isLost(part) && (await readDatabaseServices(tx)).some((one) => one.id === id && one.spec.external);
  return {
    id,
    kind,
    name,
    nodeId,
    operationId,
    phase: 'running',
    day: day ?? unfinished?.day ?? null,
    acceptsDataLoss: acceptDataLoss,
    items: unfinished?.items ?? (hasSurvived ? [] : await readItems(tx, part)),
    isInUse: unfinished?.isInUse ?? false,
    failure: null,
    warning: null,
  };
}

function warnOfSilentNodes(part: PlacedPart, members: readonly ReportingNode[]): string[] {
  const isSilent = part.nodes.every(({ id }) => members.find((one) => one.id === id)?.report === null);
  if (isLost(part) || !isSilent) return [];
  return [`No node of ${titleOf(part)} responds. To recover it too, first remove ${namesIn(part.nodes)} by force.`];
}

function describe({ kind, items, day }: Recovery): string {
  if (kind === 'mail-service') return 'Start the mail servers.';
  if (items.length === 0) return 'There is no data to restore.';
  return `Restore ${namesIn(items)} from the newest backup${day === null ? '' : ` up to ${day}`}.`;
}

const toPlan = (recoveries: readonly Recovery[], addedRoles: string[], warnings: string[]): RecoveryPlanView => ({
  parts: recoveries.map((one) => ({ kind: one.kind, name: one.name, detail: describe(one) })),
  addedRoles,
  heldSiteCount: listHeldSiteIds(recoveries).size,
  warnings,
});
