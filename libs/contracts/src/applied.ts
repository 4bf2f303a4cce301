import type { MachineReport } from './reports.js';

/** The parts of a node's configuration. Each is reconciled with the machine document independently. */
export const MACHINE_PARTS = [
  'rehearsal',
  'overlay',
  'overlay-removal',
  'firewall',
  'service-watches',
  'ipvs-settings',
  'network',
  'hairpin',
  'ipvs-table',
  'packet-marks',
  'health-checks',
  'stores',
  'copies',
  'mounts',
  'uploads',
  'shell',
  'challenges',
  'databases',
  'site-ports',
  'site-smtp',
  'page-cache',
  'sites',
  'page-cache-plugins',
  'cron',
  'web-tools',
  'sms',
  'dns',
  'mail',
  'failover',
  'arbiter',
  'writer-roles',
  'manager-pair',
  'partnership',
] as const;
export type MachinePartId = (typeof MACHINE_PARTS)[number];

/** A part and, optionally, one service (by id or key) or address in it. Without `concern`, the whole part is meant. */
export interface Aspect {
  readonly part: MachinePartId;
  readonly concern?: string;
}

type Progress = Pick<MachineReport, 'appliedRevision' | 'applied' | 'failures'>;

/** Whether a node has applied a revision of its document for one part, or for one item in that part. */
export function hasApplied(report: Progress, revision: number, { part, concern }: Aspect): boolean {
  if (report.appliedRevision >= revision) return true;
  if ((report.applied?.[part] ?? 0) < revision) return false;
  const failures = report.failures.filter((failure) => failure.part === part);
  return concern === undefined
    ? failures.length === 0
    : !failures.some(({ concerns }) => concerns?.includes(concern) !== false);
}
