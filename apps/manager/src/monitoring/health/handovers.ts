import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { Condition } from '../../fleet/observations/machine-condition.js';
import type { WriterRoleView } from '../../redundancy/roles/api/writer-role.dto.js';

type Role = Pick<WriterRoleView, 'id' | 'name' | 'state' | 'move'>;
type Nodes = readonly Pick<ReportingNode, 'id' | 'report'>[];

/** How long a node may take for one step of a handover, such as starting the role, before that is an outage. */
export const HANDOVER_STEP_MS = 10_000;

/** Whether a handover of the role is making progress, and nothing else has failed. */
function isBeingHandedOver({ id, state, move }: Role, nodes: Nodes): boolean {
  // A node without a report may be the holder, which has died while the order was waiting.
  if (state === 'failing' || state === 'unknown' || nodes.some(({ report }) => report === null)) return false;
  const candidates = nodes.flatMap(({ id: nodeId, report }) => {
    const own = report?.writerRoles?.find((one) => one.id === id);
    return report && own ? { ...own, nodeId, stateAgeMs: Date.parse(report.at) - Date.parse(own.since) } : [];
  });
  const recent = candidates.filter(({ stateAgeMs }) => stateAgeMs < HANDOVER_STEP_MS);
  // The order ends when the role is active. The role's service can report that it serves a moment later.
  if (move === null) return recent.some((one) => one.state === 'active' && one.switches[0]?.cause === 'handover');
  return recent.length > 0 && candidates.some(({ nodeId, trouble }) => nodeId === move.nodeId && trouble === null);
}

/**
 * Turns `down` into `degraded` for a role, or for its service, during a handover. Clients only pause for a moment then,
 * so a monitor should not report an outage.
 */
export function excuseHandover(condition: Condition, role: Role | undefined, nodes: Nodes): Condition {
  if (condition.state !== 'down' || role === undefined || !isBeingHandedOver(role, nodes)) return condition;
  return { state: 'degraded', reason: `${role.name} is being handed over.` };
}
