import type { Condition } from '../../fleet/observations/machine-condition.js';
import { type RunningChanges, SLOW_CHANGE_MS } from '../../platform/database/running-changes.js';

const OVERLOADED: Condition = {
  state: 'degraded',
  reason: `Several recent changes of the configuration took more than ${SLOW_CHANGE_MS / 1000} s. Check the load of the manager's node.`,
};

/**
 * Says why the configuration cannot be changed now, or nothing if it can. That only degrades the cluster, because the
 * nodes keep serving with the configuration that they have.
 */
export function judgeChanges(writeRefusal: string | null, changes: RunningChanges): Condition[] {
  if (writeRefusal !== null)
    return [{ state: 'degraded', reason: `The manager's database accepts no writes: ${writeRefusal}` }];
  const longestChangeMs = changes.longestMs();
  if (longestChangeMs <= SLOW_CHANGE_MS) return changes.isOverloaded() ? [OVERLOADED] : [];
  const seconds = Math.floor(longestChangeMs / 1000);
  const reason = `A change of the configuration has been running for ${seconds} s. Other changes may have to wait for it.`;
  return [{ state: 'degraded', reason }];
}
