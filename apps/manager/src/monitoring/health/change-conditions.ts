import type { Condition } from '../../fleet/observations/machine-condition.js';

const SLOW_CHANGE_MS = 5000;

/**
 * Says why the configuration cannot be changed now, or nothing if it can. That only degrades the cluster, because the
 * nodes keep serving with the configuration that they have.
 */
export function judgeChanges(writeRefusal: string | null, longestChangeMs: number): Condition[] {
  if (writeRefusal !== null)
    return [{ state: 'degraded', reason: `The manager's database accepts no writes: ${writeRefusal}` }];
  if (longestChangeMs <= SLOW_CHANGE_MS) return [];
  const seconds = Math.floor(longestChangeMs / 1000);
  const reason = `A change of the configuration has been running for ${seconds} s. Other changes may have to wait for it.`;
  return [{ state: 'degraded', reason }];
}
