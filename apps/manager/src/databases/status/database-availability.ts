import type { ClientAvailabilityView } from '../../fleet/availability/availability.dto.js';
import {
  EXTERNAL_SPARE,
  hasMoved,
  isFailingOver,
  isNew,
  SINGLE_NODE,
  type Spare,
  type Working,
} from '../../fleet/availability/availability.js';
import { judgeRoleSpare, judgeServedRole, type RoleProtection } from '../../fleet/availability/role-spares.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import { type DatabaseServiceEntity, nodeIdsOf } from '../model/database-service.entity.js';

interface Condition {
  readonly service: Pick<DatabaseServiceEntity, 'id' | 'spec' | 'createdAt'>;
  readonly state: 'up' | 'degraded' | 'starting' | 'down' | 'unknown';
  readonly reason: string;
}

export function judgeDatabaseAvailability(
  condition: Condition,
  nodes: readonly ReportingNode[],
  role: RoleProtection | undefined,
  now: Date,
): ClientAvailabilityView {
  const isServed = condition.state === 'up' || condition.state === 'degraded';
  return {
    ...(isServed ? judgeServedRole(role) : judgeUnserved(condition, nodes, now)),
    ...judgeStandby(condition, role),
  };
}

function judgeUnserved({ service, state, reason }: Condition, all: readonly ReportingNode[], now: Date): Working {
  const nodes = all.filter(({ id }) => nodeIdsOf(service.spec).includes(id));
  const isFaultless = nodes.every(
    ({ report }) => report !== null && report.databaseServers?.find(({ id }) => id === service.id)?.state !== 'failed',
  );
  if (nodes.length > 0 && isFaultless && isNew(service, now) && !hasMoved(nodes, service.id))
    return { state: 'starting', reason };
  if (state === 'down') return { state, reason };
  return { state: state === 'starting' || isFailingOver(nodes, service.id) ? 'waiting' : 'unknown', reason };
}

function judgeStandby({ service: { spec }, state, reason }: Condition, role: RoleProtection | undefined): Spare {
  if (spec.external !== null) return EXTERNAL_SPARE;
  if (spec.standbyNodeId === null) return SINGLE_NODE;
  return state === 'up' ? judgeRoleSpare(role) : { spare: 'lost', spareReason: reason };
}
