import type { ClientAvailabilityView } from '../../fleet/availability/availability.dto.js';
import {
  hasMoved,
  isFailingOver,
  isNew,
  SINGLE_NODE,
  type Spare,
  type Working,
} from '../../fleet/availability/availability.js';
import { judgeRoleSpare, judgeServedRole, type RoleProtection } from '../../fleet/availability/role-spares.js';
import type { ServerCondition } from '../../fleet/node-reports/combine-conditions.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';

interface Condition extends ServerCondition {
  readonly service: { readonly id: string; readonly createdAt: Date };
  readonly nodes: readonly ReportingNode[];
  readonly holder: ReportingNode | null;
}

export function judgeMailAvailability(
  condition: Condition,
  role: RoleProtection | undefined,
  now: Date,
): ClientAvailabilityView {
  return { ...judgeService(condition, role, now), ...judgeStandby(condition, role) };
}

const canStart = (node: ReportingNode): boolean =>
  node.roles.includes('app-server') && node.report !== null && node.report.mailServer?.state !== 'failed';

function judgeService(
  { service, state, reason, nodes, holder }: Condition,
  role: RoleProtection | undefined,
  now: Date,
): Working {
  if (holder !== null) {
    // With a holder, the service is down only until the provider has moved its address.
    if (state === 'down') return { state: 'waiting', reason };
    const limit = holder.report?.mailServer?.detail ?? '';
    return limit === '' ? judgeServedRole(role) : { state: 'partial', reason: limit };
  }
  if (isNew(service, now) && nodes.length > 0 && nodes.every(canStart) && !hasMoved(nodes, service.id))
    return { state: 'starting', reason };
  if (nodes.some(canStart) && isFailingOver(nodes, service.id)) return { state: 'waiting', reason };
  return { state: state === 'unknown' ? state : 'down', reason };
}

function judgeStandby({ nodes, reason }: Condition, role: RoleProtection | undefined): Spare {
  if (nodes.length < 2) return SINGLE_NODE;
  return role === undefined && reason !== '' ? { spare: 'lost', spareReason: reason } : judgeRoleSpare(role);
}
