import type { MachineReport, ObservedWriterRole, WriterRole, WriterRolesSection } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import type { ViewedMachine } from '../../../fleet/machine-documents/cluster-view.js';
import { isFresh, type Observation } from '../../../fleet/observations/freshness.js';
import type { Shortfalls } from '../../sources/role-sources.js';
import type { Orders } from '../../model/orders.js';
import type { RedundancySettingsEntity } from '../../model/settings.entity.js';

/** The desired and the observed state of all writer roles at one moment. */
export interface RolesSnapshot {
  readonly now: Date;
  readonly settings: RedundancySettingsEntity;
  readonly section: WriterRolesSection;
  readonly orders: ReadonlyMap<string, Orders>;
  readonly usualGapsMs: ReadonlyMap<string, number>;
  readonly shortfalls: Shortfalls;
  /** Why clients would not follow a role to another node, by the role's id. */
  readonly addressFaults?: ReadonlyMap<string, string>;
  readonly voterIds: readonly string[];
  readonly machines: ReadonlyMap<
    string,
    Pick<ViewedMachine, 'name' | 'isInMaintenance' | 'sections'> & Partial<Pick<ViewedMachine, 'roles' | 'messages'>>
  >;
  readonly observations: ReadonlyMap<string, Observation | null>;
}

export const nodeIn = ({ machines }: RolesSnapshot, nodeId: string): { nodeId: string; name: string } => ({
  nodeId,
  name: machines.get(nodeId)?.name ?? 'a node that has left',
});

/** Returns null if the node has no fresh report. */
export function reportIn({ observations, now }: RolesSnapshot, machineId: string): MachineReport | null {
  const observation = observations.get(machineId) ?? null;
  return isFresh(observation, now) ? observation.report : null;
}

/** Whether a node currently reports an address on a network interface. Real servers have virtual IPs on `lo`. */
export function hasAddress(snapshot: RolesSnapshot, machineId: string, address: string): boolean {
  const wanted = canonicalAddress(address);
  const reported = reportIn(snapshot, machineId)?.addresses ?? [];
  return reported.some((one) => one.device !== 'lo' && canonicalAddress(one.address) === wanted);
}

/** Returns what a node currently reports about a role. */
export const roleReportIn = (
  snapshot: RolesSnapshot,
  machineId: string,
  roleId: string,
): ObservedWriterRole | undefined => reportIn(snapshot, machineId)?.writerRoles?.find(({ id }) => id === roleId);

/**
 * Chooses which node's report about a role to trust. A choice is needed because the last report of a dead holder still
 * counts as fresh for a while. The report with the highest epoch wins, then a report from a node that can reach the
 * arbiter, then the newest report.
 */
export function decisiveReport(
  snapshot: RolesSnapshot,
  { id, candidates }: WriterRole,
): ObservedWriterRole | undefined {
  const reports = candidates.flatMap(({ machineId }) => {
    const roleReport = roleReportIn(snapshot, machineId, id);
    const canAsk = Number(reportIn(snapshot, machineId)?.arbiter?.hasQuorum === true);
    return roleReport === undefined
      ? []
      : [{ roleReport, canAsk, at: snapshot.observations.get(machineId)?.observedAt.getTime() ?? 0 }];
  });
  return reports.sort((a, b) => b.roleReport.epoch - a.roleReport.epoch || b.canAsk - a.canAsk || b.at - a.at)[0]
    ?.roleReport;
}

/** Formats a time like `2026-03-01 04:30 UTC`. */
export const minuteText = (instant: string): string =>
  `${new Date(instant).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
