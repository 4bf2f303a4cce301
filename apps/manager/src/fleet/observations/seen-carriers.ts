import { isTunnelDevice } from '#libs/net';
import { isFresh, type Observation } from './freshness.js';

/** Lists the cluster's addresses that the node holds, without the virtual IPs that it has only as a real server. */
export const listHeldAddresses = ({ report }: Observation): string[] =>
  report.addresses
    .filter(({ managed, device }) => managed && device !== 'lo' && !isTunnelDevice(device))
    .map(({ address }) => address);

/**
 * Maps each shared virtual IP to the director that holds it. Two directors may both claim an address: briefly during a
 * failover, or for longer if one director receives no VRRP advertisements. The most recent claim wins. A director that
 * reports a problem wins only if no other director claims the address.
 */
export function carriersSeen(
  directors: ReadonlyMap<string, { readonly observation: Observation | null }>,
  now: Date,
): Map<string, string> {
  const claims = [...directors].flatMap(([id, { observation }]) => {
    const failover = isFresh(observation, now) ? observation.report.failover : undefined;
    const taken = (failover?.groups ?? []).filter(({ isCarried }) => isCarried).map(({ since }) => since);
    if (observation === null || failover === undefined || taken.length === 0) return [];
    const addresses = listHeldAddresses(observation);
    return [{ id, addresses, isWell: failover.trouble === null, since: taken.sort().at(-1) ?? '' }];
  });
  claims.sort((one, other) => Number(one.isWell) - Number(other.isWell) || one.since.localeCompare(other.since));
  return new Map(claims.flatMap(({ id, addresses }) => addresses.map((address) => [address, id] as const)));
}
