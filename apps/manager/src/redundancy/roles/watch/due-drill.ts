import { WEEKDAYS } from '../../model/settings.dto.js';
import type { WriterRoleView } from '../api/writer-role.dto.js';
import { obstaclesOf } from '../orders/pre-check.js';
import type { RolesSnapshot } from '../status/roles-snapshot.js';
import { voterTroubles } from '../status/voter-views.js';

const HOUR_MS = 3_600_000;

/**
 * Returns the role whose weekly drill should start now. Nobody supervises the weekly drill, so it starts only while
 * everything else is healthy. After one drill has failed, no further roles are drilled that week.
 */
export function dueDrill(snapshot: RolesSnapshot, roles: readonly WriterRoleView[]): WriterRoleView | undefined {
  const { now, settings, machines } = snapshot;
  const { drill } = settings.spec;
  if (drill === null || drill.weekday !== WEEKDAYS[now.getUTCDay()] || drill.hourUtc !== now.getUTCHours())
    return undefined;
  const drilledAt = ({ lastDrill }: WriterRoleView): number => (lastDrill === null ? 0 : Date.parse(lastDrill.at));
  const isDone = (role: WriterRoleView): boolean => now.getTime() - drilledAt(role) < HOUR_MS;
  const isAmiss = (role: WriterRoleView): boolean =>
    role.move !== null || role.state !== 'active' || (isDone(role) && role.lastDrill?.failure !== null);
  if (roles.some(isAmiss) || voterTroubles(snapshot).length > 0) return undefined;
  const canBegin = (role: WriterRoleView): boolean =>
    role.isProtected &&
    role.candidates.every(({ nodeId }) => machines.get(nodeId)?.isInMaintenance !== true) &&
    role.candidates.some((one) => one.nodeId !== role.holder?.nodeId && obstaclesOf(role, one, roles).length === 0);
  return roles.filter((role) => !isDone(role) && canBegin(role)).sort((a, b) => drilledAt(a) - drilledAt(b))[0];
}
