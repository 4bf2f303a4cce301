import { DomainError } from '#libs/errors';
import type { FailoverView } from '../../../load-balancing/failover/failover.dto.js';
import type { PinnedVirtualIpsView } from '../../model/settings.dto.js';

/**
 * Returns the current director of each group of shared virtual IPs. Throws if a group's director is unclear, because
 * its addresses could then be pinned to the wrong director.
 */
export function pinsOf({ groups }: FailoverView): PinnedVirtualIpsView[] {
  return groups.map(({ addresses, directors }) => {
    const [carrier, ...more] = directors.filter(({ isCarrier }) => isCarrier);
    if (carrier !== undefined && more.length === 0) return { nodeId: carrier.nodeId, name: carrier.name, addresses };
    throw new DomainError('conflict', `It is not known which director has ${addresses[0] ?? ''}.`, {
      hint: 'Try again when "directorate directors list" names exactly one, or leave the virtual IPs out.',
    });
  });
}
