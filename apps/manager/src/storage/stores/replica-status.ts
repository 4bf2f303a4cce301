import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { Replica } from '../model/replica.js';
import type { StoreReplicaSpec, StoreReplicaView } from './store.dto.js';

export function replicaSpec(replica: Replica | null): StoreReplicaSpec | null {
  if (replica?.phase !== 'wanted') return null;
  const { nodeId, device, linkAddress } = replica.copies[1];
  return { nodeId, address: replica.address, device, linkAddress };
}

/** Collects what one of the two nodes reports about a replica. */
export function readReplicaReport({ id }: Replica, nodeId: string, machines: readonly ReportingNode[]) {
  const machine = machines.find((one) => one.id === nodeId);
  const name = machine?.name ?? 'a removed node';
  const role = machine?.report?.writerRoles?.find((one) => one.id === id);
  const copy = machine?.report?.storeReplica?.id === id ? machine.report.storeReplica : undefined;
  const absence = machine?.silence ?? 'One of its nodes is no longer a member.';
  const said = typeof role?.trouble === 'string' ? `${name}: ${role.trouble}` : null;
  return { name, role, copy, isMember: machine !== undefined, trouble: absence === '' ? said : absence };
}

/** Derives from the reports of both nodes whether a store would survive the loss of the node that serves it. */
export function replicaStatus(replica: Replica, machines: readonly ReportingNode[]): StoreReplicaView {
  const [first, second] = replica.copies;
  const holderNodeId = replica.holderId ?? first.nodeId;
  const holder = readReplicaReport(replica, holderNodeId, machines);
  const other = readReplicaReport(replica, holderNodeId === first.nodeId ? second.nodeId : first.nodeId, machines);
  const syncPercent = holder.copy?.syncPercent ?? null;
  const toView = (state: StoreReplicaView['state'], reason: string): StoreReplicaView => ({
    state,
    reason,
    syncPercent,
    holderNodeId,
    roleId: replica.id,
  });
  if (replica.phase === 'ending') return toView('ending', holder.trouble ?? `The store stays on ${holder.name}.`);
  if (replica.holderId === null)
    return toView('starting', holder.trouble ?? `${holder.name} is preparing the replication.`);
  if (holder.role?.state !== 'active') return toView('degraded', holder.trouble ?? 'No node serves it now.');
  if (syncPercent !== null) return toView('syncing', `${holder.name} is copying to ${other.name}.`);
  const trouble = holder.trouble ?? other.trouble;
  if (trouble === null && holder.copy?.isInSync === true && other.role !== undefined) {
    const faults = [holder, other].map(({ name, copy }) =>
      copy?.growthFault === undefined ? '' : ` It cannot grow on ${name}: ${copy.growthFault}`,
    );
    return toView(
      'in-sync',
      `${holder.name} serves it; ${other.name} has every write and can take over.${faults.join('')}`,
    );
  }
  return toView('degraded', trouble ?? `${other.name} does not have every write.`);
}
