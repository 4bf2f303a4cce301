import { familyOf } from '#libs/domain';
import { findProvider } from '../../fleet/machine-documents/routed-addresses.js';
import { findNetworkKind, isRoutedKind } from '../../fleet/machines/network-paths.js';
import { findRouting } from '../../fleet/node-reports/routing.js';
import { type AddressOwner, describeAddressFault } from '../../redundancy/groups/role-addresses.js';
import type { Facts } from './facts.js';
import type { Layout } from './layout.js';
import { listPublicAddresses, needsMailAddress, needsSiteAddress } from './public-addresses.js';

export const obstacleIf = (isTrue: boolean, text: string): string[] => (isTrue ? [text] : []);

/** Lists what speaks against the overlay, and against the addresses at which clients will reach the pair. */
export function findNetworkObstacles(facts: Facts, layout: Layout, owners: readonly AddressOwner[]): string[] {
  // A pair that has lost a server is repaired even if its addresses cannot move.
  if (layout.lost !== null) return [];
  const fixed = facts.nodeAddresses.find(({ address }) =>
    [...layout.siteAddresses, layout.mailAddress].includes(address),
  );
  if (fixed !== undefined)
    return [`${fixed.address} is a server's own address, which cannot move. Give a new address.`];
  const ofProviders = findProviderObstacles(facts, layout);
  return [
    ...findMissingAddresses(facts, layout),
    ...findOtherPartners(facts, layout),
    ...(ofProviders.length > 0 ? ofProviders : findAddressFaults(facts, layout, owners)),
  ];
}

function findMissingAddresses(facts: Facts, { first, siteAddresses, mailAddress }: Layout): string[] {
  const needsMail = needsMailAddress(facts, first.id);
  return [
    ...obstacleIf(
      siteAddresses.length === 0 && needsSiteAddress(facts, first.id),
      `The sites use the own address of ${first.name}, which cannot move. Give a new address for the sites (--site-address).`,
    ),
    ...obstacleIf(
      siteAddresses.length > 0 && !first.roles.includes('director'),
      `An address for the sites needs a director. Give ${first.name} that role.`,
    ),
    ...obstacleIf(
      new Set(siteAddresses.map(familyOf)).size < siteAddresses.length,
      'The sites can get only one IPv4 address and one IPv6 address.',
    ),
    ...obstacleIf(
      mailAddress === null && needsMail,
      `The mail service uses the own address of ${first.name}, which cannot move. Give a new address for mail (--mail-address).`,
    ),
    ...obstacleIf(
      mailAddress !== null && !needsMail && mailAddress !== facts.mail?.service.spec.address,
      `No mail service uses the own address of ${first.name}. Leave out the address for mail.`,
    ),
    ...obstacleIf(
      mailAddress !== null && familyOf(mailAddress) === 'ipv6',
      'The address for mail must be an IPv4 address.',
    ),
  ];
}

/** The run pairs the two addresses of the sites. Ending another pair for that would take an address from its sites. */
function findOtherPartners({ addressBook }: Facts, { siteAddresses }: Layout): string[] {
  if (siteAddresses.length < 2) return [];
  return siteAddresses.flatMap((address) =>
    addressBook
      .listPair(address)
      .filter((partner) => !siteAddresses.includes(partner))
      .map(
        (partner) => `${address} is already paired with ${partner}. Give these two for the sites, or end their pair.`,
      ),
  );
}

function findProviderObstacles(facts: Facts, layout: Layout): string[] {
  const { first, second, overlay } = layout;
  const addresses = listPublicAddresses(facts, layout);
  const stuck = addresses.filter(
    (one) =>
      findProvider(one, facts) === undefined &&
      !facts.movableAddresses.includes(one) &&
      isRoutedKind(findNetworkKind([first, second], one)),
  );
  const members = facts.nodes.filter(({ id }) => id === first.id || id === second.id);
  return [
    ...obstacleIf(
      overlay !== null && stuck.length > 0,
      `In this network, only the provider can move ${stuck.join(' and ')}. Add an address provider first, for example with "directorate address-providers add hetzner --type hetzner-cloud --addresses ${stuck.join(',')} --secret".`,
    ),
    ...members.flatMap(({ name, report }) =>
      findRouting(
        report,
        addresses.map((address) => ({ address })),
      ).flatMap(({ address, fault }) =>
        fault === null
          ? []
          : `${name} cannot have ${address} routed to it. ${fault.message} See "directorate address-providers list".`,
      ),
    ),
  ];
}

function findAddressFaults(facts: Facts, layout: Layout, owners: readonly AddressOwner[]): string[] {
  const { first, second, siteAddresses, mailAddress, addresses } = layout;
  const given = [...addresses, ...siteAddresses, mailAddress];
  const check = (address: string, purpose: string): string[] => {
    const isShared = given.filter((one) => one === address).length > 1;
    const fault = isShared
      ? 'is given twice, but each use needs an address of its own'
      : describeAddressFault(address, [first, second], owners);
    return fault === null ? [] : [`The address ${address} for ${purpose} ${fault}.`];
  };
  return [
    ...siteAddresses.filter((one) => !facts.virtualIps.includes(one)).flatMap((one) => check(one, 'the sites')),
    ...(mailAddress !== null && needsMailAddress(facts, first.id) ? check(mailAddress, 'mail') : []),
  ];
}
