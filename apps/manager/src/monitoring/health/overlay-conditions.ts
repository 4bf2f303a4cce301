import type { MachineReport } from '#libs/contracts';
import type { Condition } from '../../fleet/observations/machine-condition.js';
import { describeOverlayProblem } from '../../fleet/observations/watch/overlay-problem.js';

interface OverlayNode {
  readonly id: string;
  readonly name: string;
  /** Null if the node is down. */
  readonly report: Pick<MachineReport, 'overlay'> | null;
}

/** Nodes keep reporting without the overlay, and health checks pass a link that loses only large packets. */
export function judgeOverlayLinks(nodes: readonly OverlayNode[]): Condition[] {
  const runningIds = new Set(nodes.filter(({ report }) => report !== null).map(({ id }) => id));
  return nodes.flatMap(({ name, report }) => {
    const problem = describeOverlayProblem(report ?? {}, name, (id) => runningIds.has(id));
    return problem === null ? [] : { state: 'degraded', reason: problem.message };
  });
}
