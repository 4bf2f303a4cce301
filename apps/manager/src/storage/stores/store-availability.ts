import type { ClientAvailabilityView } from '../../fleet/availability/availability.dto.js';
import {
  EXTERNAL_SPARE,
  isFailingOver,
  isNew,
  type Spare,
  WORKING,
  type Working,
} from '../../fleet/availability/availability.js';
import { judgeRoleSpare, judgeServedRole, type RoleProtection } from '../../fleet/availability/role-spares.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { StoreEntity } from '../model/store.entity.js';
import type { StoreCondition } from './store-status.js';

/** A store works if an app server can use it, because the directors send no visitors to those that cannot. */
export function judgeStoreAvailability(
  store: Pick<StoreEntity, 'kind' | 'createdAt'>,
  condition: StoreCondition,
  nodes: readonly ReportingNode[],
  roles: ReadonlyMap<string, RoleProtection>,
  now: Date,
): ClientAvailabilityView {
  const { replica } = condition;
  const role = roles.get(replica?.roleId ?? '');
  const use = judgeUse(condition, isNew(store, now));
  const spare = store.kind === 'external' ? EXTERNAL_SPARE : judgeReplica(condition, role);
  if (use.state === 'working') return { ...judgeServedRole(role), ...spare };
  const isWaiting =
    replica?.state === 'degraded' && condition.state !== 'ready' && isFailingOver(nodes, replica.roleId);
  return { state: isWaiting ? 'waiting' : use.state, reason: use.reason, ...spare };
}

/** A store that no app server can use has failed, whatever its own node reports. */
export function judgeStoreState(
  condition: StoreCondition,
  availability: Working,
): Pick<StoreCondition, 'state' | 'reason'> {
  const { state, reason } = condition;
  return availability.state === 'down' ? { state: 'failed', reason: availability.reason } : { state, reason };
}

function judgeUse({ state, reason, mounts, observed }: StoreCondition, isRecent: boolean): Working {
  const reported = mounts.filter((mount) => mount.state !== 'unknown');
  const isMounted = reported.some((mount) => mount.state === 'mounted');
  // A store that only refuses writes can still be read.
  if (state === 'failed') return { state: observed?.state === 'ready' && isMounted ? 'partial' : 'down', reason };
  const [first] = reported;
  if (first !== undefined && !isMounted) {
    const isStarting = isRecent && state !== 'unknown' && reported.every((mount) => mount.state === 'waiting');
    return {
      state: isStarting ? 'starting' : 'down',
      reason: state === 'ready' ? `No app server can use it: ${first.reason}` : reason,
    };
  }
  if (state === 'ready') return WORKING;
  return { state: state === 'preparing' && isRecent ? 'starting' : 'unknown', reason };
}

function judgeReplica({ replica }: StoreCondition, role: RoleProtection | undefined): Spare {
  if (replica === undefined || replica.state === 'ending') return { spare: 'none', spareReason: 'It has no replica.' };
  return replica.state === 'in-sync' ? judgeRoleSpare(role) : { spare: 'lost', spareReason: replica.reason };
}
