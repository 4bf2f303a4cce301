import { Injectable } from '@nestjs/common';
import { SWITCH_CAUSES } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { isTunnelDevice } from '#libs/net';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import type { FailoverView } from '../../load-balancing/failover/failover.dto.js';
import { Failover } from '../../load-balancing/failover/failover.service.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { VoterView } from '../../redundancy/roles/api/redundancy.dto.js';
import type { WriterRoleView } from '../../redundancy/roles/api/writer-role.dto.js';
import { type FailoverCount, readFailoverCounts, virtualIpsRoleId } from '../../redundancy/model/switches.js';
import { RoleStatus } from '../../redundancy/roles/status/role-status.js';
import { roleViews } from '../../redundancy/roles/status/role-views.js';
import { hasQuorum, voterViews } from '../../redundancy/roles/status/voter-views.js';
import type { Family, Sample } from './exposition.js';

export interface RedundancySnapshot {
  readonly roles: readonly Pick<
    WriterRoleView,
    'id' | 'name' | 'kind' | 'state' | 'holder' | 'isProtected' | 'candidates'
  >[];
  readonly voters: readonly Pick<VoterView, 'name' | 'reason'>[];
  readonly hasQuorum: boolean;
  readonly virtualIps: Pick<FailoverView, 'groups' | 'unprotected'>;
  readonly nodes: readonly ReportingNode[];
  readonly counts: readonly FailoverCount[];
}

/** Metrics for writer roles, voters and virtual IPs. */
@Injectable()
export class RedundancyFamilies {
  constructor(
    private readonly status: RoleStatus,
    private readonly failover: Failover,
    private readonly reports: Reports,
    private readonly transactor: Transactor,
  ) {}

  async read(): Promise<Family[]> {
    const snapshot = await this.status.snapshot();
    return redundancyFamilies({
      roles: roleViews(snapshot),
      voters: voterViews(snapshot),
      hasQuorum: hasQuorum(snapshot),
      virtualIps: await this.failover.view(),
      nodes: await this.reports.readAll(),
      counts: await readFailoverCounts(this.transactor.reader),
    });
  }
}

/** Every possible holder has a series, so that a former holder drops to 0 instead of keeping its last value in a graph. */
export function redundancyFamilies(snapshot: RedundancySnapshot): Family[] {
  return [
    ...roleFamilies(snapshot),
    ...voterFamilies(snapshot),
    ...virtualIpFamilies(snapshot),
    ...copyFamilies(snapshot),
  ];
}

function copyFamilies({ nodes, roles }: RedundancySnapshot): Family[] {
  const copies = nodes.flatMap(({ name: node, report }) =>
    roles.flatMap(({ id, name: role }) => {
      const copy = report?.standbyData?.copies.find(({ roleId }) => roleId === id);
      return copy === undefined ? [] : [{ ...copy, labels: { role, node } }];
    }),
  );
  if (copies.length === 0) return [];
  return [
    family(
      'standby_copy_age_seconds',
      "The age of a node's last complete copy of an identity's data.",
      copies.flatMap(({ labels, ageSeconds }) => (ageSeconds === null ? [] : [{ labels, value: ageSeconds }])),
    ),
    family(
      'standby_copy_failed',
      "1 if a node's last attempt to copy an identity's data failed.",
      copies.map(({ labels, failure }) => flag(labels, failure !== null)),
    ),
  ];
}

const family = (name: string, help: string, samples: Sample[]): Family => ({
  name: `directorate_${name}`,
  help,
  type: name.endsWith('_total') ? 'counter' : 'gauge',
  samples,
});
const flag = (labels: Sample['labels'], isSet: boolean): Sample => ({ labels, value: Number(isSet) });

/** Includes causes that have not occurred yet, because `increase()` misses the first value of a new series. */
const countByCause = (counts: readonly FailoverCount[], roleId: string, labels: Sample['labels']): Sample[] =>
  SWITCH_CAUSES.map((cause) => ({
    labels: { ...labels, cause },
    value: counts.find((one) => one.roleId === roleId && one.cause === cause)?.count ?? 0,
  }));

function roleFamilies({ roles, counts }: RedundancySnapshot): Family[] {
  return [
    family(
      'role_up',
      'Whether a node serves the writer role. Absent if its state is unknown.',
      roles
        .filter(({ state }) => state !== 'unknown')
        .map(({ name, kind, state }) => flag({ role: name, kind }, state === 'active')),
    ),
    family(
      'role_protected',
      'Whether another node would take over the role if its holder failed now.',
      roles.map(({ name, kind, isProtected }) => flag({ role: name, kind }, isProtected)),
    ),
    family(
      'role_holder',
      'Whether the node holds the role.',
      roles.flatMap(({ name: role, holder, candidates }) =>
        candidates.map(({ nodeId, name: node }) => flag({ role, node }, nodeId === holder?.nodeId)),
      ),
    ),
    family(
      'role_candidate_ready',
      'Whether the node is able to serve the role.',
      roles.flatMap(({ name: role, candidates }) =>
        candidates.map(({ name: node, isReady }) => flag({ role, node }, isReady)),
      ),
    ),
    family(
      'role_failovers_total',
      'How often a node has taken the role, by cause.',
      roles.flatMap(({ id, name }) => countByCause(counts, id, { role: name })),
    ),
  ];
}

function voterFamilies({ voters, hasQuorum: hasMajority }: RedundancySnapshot): Family[] {
  if (voters.length === 0) return [];
  return [
    family(
      'voter_up',
      'Whether the voter is voting. Also 0 when its node is not reporting.',
      voters.map(({ name, reason }) => flag({ node: name }, reason === null)),
    ),
    family('voter_majority', 'Whether a majority of the voters answers.', [flag({}, hasMajority)]),
  ];
}

function virtualIpFamilies({ virtualIps: { groups, unprotected }, nodes, counts }: RedundancySnapshot): Family[] {
  const shared = groups.flatMap((group) => group.addresses.map((address) => ({ address, group })));
  const directors = nodes
    .filter(({ roles }) => roles.includes('director'))
    .map((node) => ({ node: node.name, held: listHeldAddresses(node) }));
  return [
    family('virtual_ip_holder', 'Whether the director holds the virtual IP. Also 0 when it is not reporting.', [
      ...shared.flatMap(({ address, group }) =>
        group.directors.map(({ name: node, isCarrier }) => flag({ address, node }, isCarrier)),
      ),
      ...unprotected.flatMap((address) =>
        directors.map(({ node, held }) => flag({ address, node }, held.has(canonicalAddress(address)))),
      ),
    ]),
    family(
      'virtual_ip_protected',
      'Whether another director would take over the virtual IP now. Absent if it has no automatic failover.',
      shared.map(({ address, group }) => flag({ address }, group.isProtected)),
    ),
    family(
      'virtual_ip_failovers_total',
      'How often a director has taken the virtual IP, by cause.',
      shared.flatMap(({ address, group }) => countByCause(counts, virtualIpsRoleId(group.routerId), { address })),
    ),
  ];
}

/** A director that is also a real server has the virtual IP on `lo` or on a tunnel without holding it. */
function listHeldAddresses({ report }: ReportingNode): Set<string> {
  const held = (report?.addresses ?? []).filter(({ device }) => device !== 'lo' && !isTunnelDevice(device));
  return new Set(held.map(({ address }) => canonicalAddress(address)));
}
