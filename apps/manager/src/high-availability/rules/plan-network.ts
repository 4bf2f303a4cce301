import { isInOverlay, overlayPrefixOf } from '#libs/net';
import { counted } from '#libs/pool';
import { findProvider } from '../../fleet/machine-documents/routed-addresses.js';
import { type Facts, listNodeAddresses } from './facts.js';
import { assignAddresses, type Layout } from './layout.js';
import { install, MAIL_PAUSE, step, when } from './planned-step.js';
import { choosePanelAddress, hasInternalManager, listAddressMoves, listPublicAddresses } from './public-addresses.js';
import type { PlannedStep } from './run.js';

/** The hosts of the run get the overlay's packages together with their others. */
export function planOverlay(facts: Facts, { first, second, witness, lost, overlay }: Layout): PlannedStep[] {
  if (overlay === null) return [];
  const others = facts.nodes.filter(({ id }) => ![first, second, witness, lost].some((host) => host?.id === id));
  return [
    ...when(facts.overlay === null, ...others.map((node) => install(node, ['overlay']))),
    step(`Connect all nodes through the overlay network ${overlayPrefixOf(overlay, 'ipv4')}`, {
      kind: 'overlay',
      network: overlay.ipv4,
    }),
    ...when(
      lost === null && facts.virtualIps.length > 0,
      step(
        'Move the real servers into the overlay network',
        { kind: 'overlay-servers' },
        'Some open connections may end.',
      ),
    ),
  ];
}

export function planProviderCheck(facts: Facts, layout: Layout): PlannedStep[] {
  // Only mail nodes check an address that the mail service already has, and the second server is none yet.
  const addresses = listPublicAddresses(facts, layout).filter(
    (one) => findProvider(one, facts) !== undefined && one !== facts.mail?.service.spec.address,
  );
  const title = `Check that the provider can route ${addresses.join(' and ')} to both servers`;
  return when(addresses.length > 0 && layout.lost === null, step(title, { kind: 'providers', addresses }));
}

export const planMailAddress = ({ mailAddress: address }: Layout): PlannedStep[] =>
  address === null
    ? []
    : [
        step(
          `Move the mail service to ${address}`,
          { kind: 'mail-address', address },
          `${MAIL_PAUSE} It is then sent from the new address.`,
        ),
      ];

export function planPublicServices(facts: Facts, layout: Layout): PlannedStep[] {
  const { siteAddresses: addresses } = layout;
  const address = choosePanelAddress(facts, layout);
  return [
    ...when(
      addresses.length > 0,
      step(`Offer the services at ${addresses.join(' and ')}`, { kind: 'site-addresses', addresses }),
    ),
    ...(address === undefined ? [] : [step(`Offer the panel and the API at ${address}`, { kind: 'panel', address })]),
  ];
}

export function planSiteMove(facts: Facts, layout: Layout): PlannedStep[] {
  const moves = listAddressMoves(facts, layout);
  const title = `Move the sites and their DNS zones to ${layout.siteAddresses.join(' and ')}`;
  return when(moves.length > 0, step(title, { kind: 'sites-moved', moves }));
}

/** Names what still depends on the own address of a living node after the run. */
function describeNodeAddressUsers(facts: Facts, layout: Layout): string[] {
  const { lost, mailAddress } = layout;
  const moves = listAddressMoves(facts, layout);
  return facts.nodeAddresses.flatMap(({ address, nodeId }) => {
    const stays = !moves.some(({ from }) => from === address);
    const siteCount = facts.sites.filter((site) => site.address === address).length;
    const users = [
      ...when(stays && siteCount > 0, counted(siteCount, 'site')),
      ...when(stays && facts.dnsAddresses.includes(address), 'the DNS service'),
      ...when(mailAddress === null && facts.mail?.service.spec.address === address, 'the mail service'),
    ].join(', ');
    return when(
      users !== '' && nodeId !== lost?.id,
      `The node address ${address} cannot fail over. These stay there: ${users}.`,
    );
  });
}

export function listNetworkNotes(facts: Facts, layout: Layout): string[] {
  const { first, lost, overlay, addresses } = layout;
  const outside = assignAddresses(facts, first.id, addresses).filter(
    ({ address }) => overlay !== null && address !== null && !isInOverlay(address, overlay),
  );
  const moves = listAddressMoves(facts, layout);
  const staying = facts.services.filter(
    (one) => one.role !== 'app-server' && moves.some(({ from }) => one.addresses.includes(from)),
  );
  return [
    ...outside.map(
      ({ purpose }) =>
        `The address of ${purpose} is outside the overlay network, so the overlay does not encrypt its traffic.`,
    ),
    ...when(
      lost === null && hasInternalManager(facts, layout) && choosePanelAddress(facts, layout) === undefined,
      'The cluster has no IPv4 virtual IP, so from outside, the panel answers only at the own address of the active server.',
    ),
    ...(lost === null ? [] : listNodeAddresses(facts, lost.id)).map(
      (address) =>
        `${address} was the own address of the lost server. Change the DNS records, and move the sites, that still use it.`,
    ),
    ...describeNodeAddressUsers(facts, layout),
    ...staying.map(
      ({ name }) => `The service ${name} stays at an address that cannot move. Add it at the new address, too.`,
    ),
  ];
}
