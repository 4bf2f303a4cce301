import type { FailoverGroup, FailoverSection } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';

/** Returns the groups' addresses in canonical form. */
export const addressesOf = (groups: readonly FailoverGroup[]): ReadonlySet<string> =>
  new Set(groups.flatMap(({ addresses }) => addresses.map(({ address }) => canonicalAddress(address))));

/** Returns the virtual IPs that fail over between directors, in canonical form. */
export const sharedAddresses = (section: FailoverSection | undefined): ReadonlySet<string> =>
  addressesOf(section?.groups ?? []);

/** Whether a director has some of the group's addresses, but not all. */
export function isHeldInPart(group: FailoverGroup, held: readonly { readonly address: string }[]): boolean {
  const wanted = addressesOf([group]);
  const found = new Set(held.map(({ address }) => canonicalAddress(address)).filter((address) => wanted.has(address)));
  return found.size > 0 && found.size < wanted.size;
}

/** Returns a label such as `10.0.0.100 and 2 more`. */
export const nameOf = ({ addresses: [first, ...rest] }: FailoverGroup): string =>
  `${first?.address ?? ''}${rest.length === 0 ? '' : ` and ${rest.length} more`}`;

/** A director takes addresses back automatically only in groups where it is the preferred one. */
export const hasPreferred = ({ groups }: FailoverSection): boolean => groups.some(({ isPreferred }) => isPreferred);

/**
 * Whether failover is disabled for a group. This uses the director's own clock, so that the period ends even without a
 * manager.
 */
export const isDisabled = ({ disabledUntil }: FailoverGroup, now: Date): boolean =>
  disabledUntil !== undefined && now.getTime() < Date.parse(disabledUntil);

/** Maps each virtual IP that a provider routes, in canonical form, to this director's own address on the uplink. */
export const mapUplinkIps = ({ groups }: FailoverSection): ReadonlyMap<string, string> =>
  new Map(
    groups
      .flatMap(({ addresses }) => addresses)
      .flatMap(({ address, uplinkIp }) => (uplinkIp === undefined ? [] : [[canonicalAddress(address), uplinkIp]])),
  );
