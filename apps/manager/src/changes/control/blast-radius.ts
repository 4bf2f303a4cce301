import { actions, advise, DomainError } from '#libs/errors';
import type { Impact } from '../impact.js';

/** Limits on how much one change may affect without explicit confirmation. */
export interface BlastRadius {
  /** The most services that may be changed or removed. New services do not count. */
  readonly maxServices: number;
  /** The number of servers that a change may always take out of traffic. */
  readonly maxServers: number;
  /**
   * A change may take more than `maxServers` servers out of traffic, as long as they are at most this percentage of all
   * servers that get traffic.
   */
  readonly maxServerPercent: number;
}

/**
 * Throws if a change exceeds the limits. `enabledServers` is the number of servers that got traffic before the change.
 */
export function assertWithin(radius: BlastRadius, impact: Impact, enabledServers: number): void {
  const services = impact.services.filter(({ effect }) => effect !== 'created').length;
  const servers = impact.servers.filter(({ losesTraffic }) => losesTraffic).length;
  const { maxServices, maxServers, maxServerPercent } = radius;
  const servesEnough = servers <= maxServers || servers * 100 <= enabledServers * maxServerPercent;
  if (services <= maxServices && servesEnough) return;
  const [ofServices, ofServers] = [
    `${services} ${services === 1 ? 'service' : 'services'} (limit: ${maxServices})`,
    `${servers} of ${enabledServers} active servers (limit: ${maxServers}, or ${maxServerPercent} %)`,
  ];
  throw new DomainError(
    'blast-radius',
    `This change affects ${ofServices} and removes traffic from ${ofServers}.`,
    advise`If this is intended, ${actions.repeatWith('confirmBlastRadius')}. You can set the limits ${actions.call('changeControl.patch')}.`,
  );
}
