import { familyOf } from '#libs/domain';
import { isInOverlay } from '#libs/net';
import { livingPair } from '../../fleet/cluster/manager-pair.js';
import { PANEL_TAG } from '../../load-balancing/services/panel-service.js';
import { networkOf } from '../../redundancy/groups/networks.js';
import { type Facts, listNodeAddresses } from './facts.js';
import { assignAddresses, type Host, type Layout } from './layout.js';
import type { AddressMove } from './run.js';

/** Whether clients depend on an address that stays with the first server. In a finished pair, that is the admin's choice. */
export function needsSiteAddress(facts: Facts, firstId: string): boolean {
  const own = listNodeAddresses(facts, firstId);
  if (facts.virtualIps.length === 0) return own.length > 0;
  const used = [...facts.sites.map(({ address }) => address), ...facts.dnsAddresses];
  return livingPair(facts) === null && used.some((address) => own.includes(address));
}

export const needsMailAddress = (facts: Facts, firstId: string): boolean =>
  facts.mail !== null && listNodeAddresses(facts, firstId).includes(facts.mail.service.spec.address);

/** Gives each node address of the pair its successor, which is of the same family if possible. */
export function listAddressMoves(facts: Facts, { first, second, siteAddresses }: Layout): AddressMove[] {
  return [first, second]
    .flatMap(({ id }) => listNodeAddresses(facts, id))
    .flatMap((from) => {
      const to = siteAddresses.find((one) => familyOf(one) === familyOf(from)) ?? siteAddresses[0];
      return to === undefined ? [] : { from, to };
    });
}

/** Lists the addresses at which clients from outside reach the pair after the run. */
export function listPublicAddresses(facts: Facts, { siteAddresses, mailAddress, overlay }: Layout): string[] {
  const mail = facts.mail?.service.spec;
  const ofMail = mailAddress ?? (typeof mail?.prefixLength === 'number' ? mail.address : []);
  return [...new Set([siteAddresses, facts.virtualIps, ofMail].flat())].filter((one) => !isInOverlay(one, overlay));
}

export const hasInternalManager = (facts: Facts, { first, addresses, overlay }: Layout): boolean =>
  assignAddresses(facts, first.id, addresses).some(
    ({ id, address }) => id === 'manager' && address !== null && isInOverlay(address, overlay),
  );

/** Chooses the virtual IP at which admins reach a manager whose own address is in the overlay. */
export function choosePanelAddress(facts: Facts, layout: Layout): string | undefined {
  if (layout.lost !== null || !hasInternalManager(facts, layout)) return undefined;
  const present = facts.services.find(({ tags }) => tags.includes(PANEL_TAG))?.addresses ?? [];
  return [...present, ...layout.siteAddresses, ...facts.virtualIps].find(
    (one) => familyOf(one) === 'ipv4' && !isInOverlay(one, layout.overlay),
  );
}

/** Finds an address of the second server from which replies for `address` can return through the first server. */
export const findNearAddress = (first: Host, second: Host, address: string): string | undefined =>
  second.addresses.find(
    (one) => familyOf(one.address) === familyOf(address) && networkOf(one.address, first.addresses) !== undefined,
  )?.address;
