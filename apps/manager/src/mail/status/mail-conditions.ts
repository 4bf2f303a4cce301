import { Injectable } from '@nestjs/common';
import type { ObservedWriterRole } from '#libs/contracts';
import { ASK_PROVIDER, DomainError } from '#libs/errors';
import type { ServerCondition } from '../../fleet/node-reports/combine-conditions.js';
import { type MailPlacement, readMailPlacement } from '../model/mail-placement.js';
import { type MailServiceEntity, readMailService } from '../model/mail-service.entity.js';
import { findSilentHolder, isUncertain, type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import { Transactor } from '../../platform/database/transactor.js';
import { networkOf } from '../../redundancy/groups/networks.js';
import { describeRoutingFault, describeRoutingWait } from '../../fleet/node-reports/routing.js';
import { RoleSpares } from '../../fleet/availability/role-spares.js';
import { Clock } from '../../platform/config/clock.js';
import { judgeMailAvailability } from './mail-availability.js';
import type { WithAvailability } from '../../fleet/availability/availability.js';

export interface MailCondition extends ServerCondition {
  readonly service: MailServiceEntity;
  /** The nodes with the role `mail`. */
  readonly nodes: readonly ReportingNode[];
  /** Null if no node serves mail. */
  readonly holder: ReportingNode | null;
  readonly queuedCount: number | null;
}

/** Judges the mail service by what its nodes report. */
@Injectable()
export class MailConditions {
  constructor(
    private readonly transactor: Transactor,
    private readonly reports: Reports,
    private readonly roles: RoleSpares,
    private readonly clock: Clock,
  ) {}

  /** Returns null if the cluster has no mail service. */
  async read(): Promise<WithAvailability<MailCondition> | null> {
    const service = await readMailService(this.transactor.reader);
    return service === undefined ? null : this.judge(service);
  }

  async judge(service: MailServiceEntity): Promise<WithAvailability<MailCondition>> {
    const placement = await readMailPlacement(this.transactor.reader);
    const condition = judgeMailService(service, await this.reports.readAll(), placement);
    const role = this.roles.read().get(service.id);
    return { ...condition, availability: judgeMailAvailability(condition, role, this.clock.now()) };
  }

  async requireHolder(): Promise<ReportingNode> {
    const condition = await this.read();
    if (condition === null) throw noMailService();
    if (condition.holder === null) throw new DomainError('node-unreachable', condition.reason);
    return condition.holder;
  }
}

export const noMailService = (): DomainError =>
  new DomainError('conflict', 'The cluster has no mail service.', {
    hint: 'An operator can add one under Mail → Service and relay, or with "directorate mail services add".',
    forOwner: `Mail is not available yet. ${ASK_PROVIDER}`,
  });

export function judgeMailService(
  service: MailServiceEntity,
  all: readonly ReportingNode[],
  placement: MailPlacement,
): MailCondition {
  const nodes = all.filter(({ roles }) => roles.includes('mail'));
  const roleOn = ({ report }: ReportingNode): ObservedWriterRole | undefined =>
    report?.writerRoles?.find(({ id }) => id === service.id);
  // For a few seconds after a failover, the last report of the previous holder is still recent.
  const [holder = null] = nodes
    .filter((node) => node.report?.mailServer?.state === 'serving')
    .filter((node) => node.report?.mailServer?.isSingle === true || roleOn(node)?.state === 'active')
    .toSorted((one, other) => (roleOn(other)?.epoch ?? 0) - (roleOn(one)?.epoch ?? 0));
  const wait = describeWait(placement, all);
  const troubles = nodes.flatMap(
    (node) => (node === holder ? node.report?.mailServer?.detail : describeTrouble(node, service, wait)) || [],
  );
  const unrouted = describeRoutingWait(holder?.report, [service.spec]);
  const common = { service, nodes, holder, queuedCount: holder?.report?.mailServer?.queuedCount ?? null };
  if (unrouted !== null) return { ...common, state: 'down', reason: unrouted };
  if (holder !== null)
    return { ...common, state: troubles.length === 0 ? 'up' : 'degraded', reason: troubles.join(' ') };
  if (nodes.length === 0) return { ...common, state: 'down', reason: 'No node has the role mail.' };
  // The mail servers of a holder whose agent is silent keep running until its lease ends.
  const isHolderSilent = findSilentHolder(nodes, service.id) !== undefined;
  const isSingleSilent = nodes.some((node) => node.id === placement.singleId && isUncertain(node));
  const areAllSilent = nodes.every(({ report }) => report === null) && nodes.some(isUncertain);
  if (isHolderSilent || isSingleSilent || areAllSilent)
    return { ...common, state: 'unknown', reason: troubles.join(' ') };
  return { ...common, state: 'down', reason: ['No node serves mail.', ...troubles].join(' ') };
}

/** Says why a node could not take over, or returns null. */
function describeTrouble(node: ReportingNode, { id, spec }: MailServiceEntity, wait: string | null): string | null {
  const { name, roles, report, silence } = node;
  if (report === null) return silence;
  if (!roles.includes('app-server')) return `${name} also needs the role app-server.`;
  if (spec.prefixLength === null && !report.addresses.some(({ address }) => address === spec.address))
    return `${name} cannot run the service at ${spec.address}, which is another node's own address. Give the service a free address.`;
  const { state, detail } = report.mailServer ?? { state: 'starting', detail: 'It has no mail configuration yet.' };
  if (state === 'failed' || state === 'starting') return `${name}: ${detail}`;
  const role = report.writerRoles?.find((one) => one.id === id);
  const trouble = role?.trouble ?? describeRoutingFault(report, [spec]);
  if (role !== undefined) return trouble === null ? null : `${name}: ${trouble}`;
  if (networkOf(spec.address, report.addresses) === undefined && report.routing === undefined)
    return `${name} has no address in the network of ${spec.address}. Add one, or change the address of the service.`;
  return `${name} ${wait ?? 'is not a candidate yet.'}`;
}

/** Says why further nodes may not run the service yet, as the rest of a sentence that begins with a node's name. */
function describeWait(
  { singleId, dismissed, needsArbiter }: MailPlacement,
  all: readonly ReportingNode[],
): string | null {
  if (singleId !== null)
    return needsArbiter
      ? 'becomes a standby once the voters have a majority.'
      : 'cannot be a standby until two nodes can vote. They need the package etcd-server.';
  const last = dismissed.find(({ wasSingle }) => wasSingle);
  if (last === undefined) return null;
  const name = all.find(({ id }) => id === last.nodeId)?.name ?? 'the previous mail node';
  return `waits until ${name} confirms that it no longer serves mail alone. If that node is lost, switch it off and remove it from the cluster.`;
}
