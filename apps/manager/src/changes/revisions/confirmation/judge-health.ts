import type { ObservedState } from '#libs/domain';
import type { VirtualServiceStatus } from '../../../fleet/observations/observed-status.js';
import type { ServiceHealthBefore } from '../../model/revision.js';

/** The states, from best to worst. */
const ORDER: readonly ObservedState[] = ['up', 'degraded', 'unknown', 'down'];

/**
 * Describes in one sentence how a service is less healthy than before a change. Returns null if the service is no
 * worse. A server counts as lost only if it was healthy before and should still get traffic, so a server that the
 * change itself disabled does not count.
 */
export function worseThan(before: ServiceHealthBefore, now: VirtualServiceStatus): string | null {
  const { name } = before;
  if (ORDER.indexOf(now.state) > ORDER.indexOf(before.state)) {
    return `${name} was ${before.state} and is now ${now.state}: ${now.reason}`;
  }
  const serving = now.servers.filter(
    ({ adminState, desired }) => adminState === 'enabled' && (desired?.weight ?? 0) > 0,
  );
  const expected = serving.filter(({ id }) => before.healthyServers.includes(id));
  const healthy = expected.filter(({ state }) => state === 'up').length;
  if (healthy === expected.length) return null;
  return `${name} had ${expected.length} healthy servers that are still enabled, and now has ${healthy}: ${now.reason}`;
}
