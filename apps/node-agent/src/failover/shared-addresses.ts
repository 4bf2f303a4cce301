import type { FailoverGroup, FailoverSection } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';

/** In canonical form. */
export const addressesOf = (groups: readonly FailoverGroup[]): ReadonlySet<string> =>
  new Set(groups.flatMap(({ addresses }) => addresses.map(({ address }) => canonicalAddress(address))));

/** Virtual IPs that move between directors by themselves, in canonical form. */
export const sharedAddresses = (section: FailoverSection | undefined): ReadonlySet<string> =>
  addressesOf(section?.groups ?? []);

/** `10.0.0.100 and 2 more` */
export const nameOf = ({ addresses: [first, ...rest] }: FailoverGroup): string =>
  `${first?.address ?? ''}${rest.length === 0 ? '' : ` and ${rest.length} more`}`;

/** Only there a director takes addresses back by itself. */
export const hasPreferred = ({ groups }: FailoverSection): boolean => groups.some(({ isPreferred }) => isPreferred);

/** By the director's own clock, so that it ends without a manager. */
export const isDisabled = ({ disabledUntil }: FailoverGroup, now: Date): boolean =>
  disabledUntil !== undefined && now.getTime() < Date.parse(disabledUntil);
