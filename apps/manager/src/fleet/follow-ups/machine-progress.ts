import { type Aspect, hasApplied, type MachineReport, type RealServerPreparation } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import type { PreparationChange } from '../machine-documents/order/preparation-change.js';

/** What a node has reported about the configuration documents that it was sent. */
export interface MachineProgress {
  /** The revisions whose changes the node has confirmed as fully applied. */
  readonly done: ReadonlySet<number>;
  /** The newest revision that exists for the node. 0 if there is none. */
  readonly newest: number;
  /** The node's last report, however old. Null if it has never reported. */
  readonly report: MachineReport | null;
  /** The report is recent enough to describe the current state. */
  readonly isFresh: boolean;
}

/**
 * True if a node has applied a revision. After a database restore, a node can report a higher revision than the manager
 * has issued. Such a report is ignored, because it refers to a configuration that was lost in the restore.
 */
export function hasDone({ done, newest, report }: MachineProgress, revision: number, aspect: Aspect): boolean {
  if (done.has(revision)) return true;
  if (report === null) return false;
  const reported = Math.max(report.appliedRevision, ...Object.values(report.applied ?? {}));
  return reported <= newest && hasApplied(report, revision, aspect);
}

/**
 * Returns the address that a node names in its failure report when this preparation (its network setup as a real
 * server) has failed.
 */
const concernOf = (preparation: RealServerPreparation): string =>
  canonicalAddress(preparation.method === 'masquerading' ? preparation.address : preparation.virtualIp);

/**
 * True if the node reports a failure and the virtual IP is missing on the node. Traffic that a director sent to the
 * node would then be lost.
 */
export function hasLost({ report, isFresh }: MachineProgress, preparation: RealServerPreparation): boolean {
  if (!isFresh || report === null || preparation.method === 'masquerading') return false;
  return report.failures.length > 0 && !report.addresses.some(({ address }) => address === preparation.virtualIp);
}

/** True if all nodes that a change waits for have applied it. Directors that have left the cluster are ignored. */
export function isFinished(
  change: PreparationChange,
  progressOf: (machineId: string) => MachineProgress | null,
): boolean {
  const { machineId, preparation, phase, revision, directors } = change;
  if (phase === 'departed') return true;
  if (phase === 'departing') {
    return Object.entries(directors).every(([id, document]) => {
      const progress = progressOf(id);
      return progress === null || hasDone(progress, document, { part: 'ipvs-table' });
    });
  }
  const progress = progressOf(machineId);
  if (progress === null) return false;
  if (phase === 'failed') return progress.isFresh && !hasLost(progress, preparation);
  return hasDone(progress, revision, { part: 'network', concern: concernOf(preparation) });
}
