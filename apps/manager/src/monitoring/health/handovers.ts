import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { Condition } from '../../fleet/observations/machine-condition.js';
import type { WriterRoleView } from '../../redundancy/roles/api/writer-role.dto.js';

type Role = Pick<WriterRoleView, 'id' | 'name' | 'state' | 'move'>;

/** How long a node may take for one step of a handover, such as starting the role, before that is an outage. */
const STEP_MS = 10_000;

/** Whether the role is changing hands on an admin's order, and does so at the usual pace. */
function isBeingHandedOver({ id, state, move }: Role, nodes: readonly Pick<ReportingNode, 'report'>[]): boolean {
  if (state === 'failing' || state === 'unknown') return false;
  return nodes.some(({ report }) => {
    const own = report?.writerRoles?.find((one) => one.id === id);
    if (report === null || own === undefined || Date.parse(report.at) - Date.parse(own.since) >= STEP_MS) return false;
    // The order ends when the role is active. The role's service can report that it serves a moment later.
    return move !== null || (own.state === 'active' && own.switches[0]?.cause === 'handover');
  });
}

/**
 * Turns `down` into `degraded` for a role, or for its service, during a handover. Clients only pause for a moment then,
 * so a monitor should not call anyone.
 */
export function excuseHandover(
  condition: Condition,
  role: Role | undefined,
  nodes: readonly Pick<ReportingNode, 'report'>[],
): Condition {
  if (condition.state !== 'down' || role === undefined || !isBeingHandedOver(role, nodes)) return condition;
  return { state: 'degraded', reason: `${role.name} is being handed over.` };
}
