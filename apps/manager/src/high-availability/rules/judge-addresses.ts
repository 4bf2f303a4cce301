import { familyOf } from '#libs/domain';
import { PAIRING_TAG } from '../../load-balancing/services/node-address-rules.js';
import { describeRoutingWait } from '../../fleet/node-reports/routing.js';
import {
  type Facts,
  findOverlayAddress,
  isInService,
  listNodeAddresses,
  listServersOn,
  whyUnanswered,
} from './facts.js';
import { isBusy } from './judge-serving.js';
import { when } from './planned-step.js';
import { findNearAddress } from './public-addresses.js';
import { whyDirectorsUnready, whyRoleUnready } from './readiness.js';
import type { AddressMove } from './run.js';
import { act, assertPresent, getNode, type Situation, type Verdict, waitFor } from './verdict.js';

/** Each site is a change of its own, so the run records its progress after this many. */
const SITES_AT_ONCE = 20;

/** Balances the first server's own addresses to both servers, so that they answer while the sites on the first stop. */
export function judgeDetour({ facts, firstId, secondId }: Situation): Verdict {
  const [first, second] = [getNode(facts, firstId), getNode(facts, secondId)];
  for (const address of listNodeAddresses(facts, firstId)) {
    const target = findOverlayAddress(facts, second, familyOf(address)) ?? findNearAddress(first, second, address);
    const present = facts.services.filter(({ addresses }) => addresses.includes(address));
    const port = facts.sitePorts.find((one) => !present.some((service) => service.balances(one)));
    if (target !== undefined && port !== undefined) return act({ kind: 'add-detour', address, port, target });
  }
  return null;
}

export function judgeNoDetour({ facts, secondId }: Situation): Verdict {
  const detours = facts.services.filter(({ tags }) => tags.includes(PAIRING_TAG));
  const servers = listServersOn(detours, secondId);
  const enabled = servers.find(({ server }) => server.adminState === 'enabled');
  if (enabled !== undefined) return act({ kind: 'set-server', server: enabled.server, adminState: 'drain' });
  if (servers.some((server) => isBusy(server, facts.now))) return waitFor('Open connections are ending.');
  const [detour] = detours;
  return detour === undefined ? null : act({ kind: 'remove-service', serviceId: detour.id });
}

/** Says why clients should not be sent to these virtual IPs yet. */
function whyUnproven(facts: Facts, addresses: readonly string[]): string | null {
  for (const address of addresses) {
    const holder = facts.nodes.find(({ report }) =>
      report?.addresses.some((one) => one.address === address && one.device !== 'lo'),
    );
    if (holder === undefined) return `No director holds ${address} yet. ${whyDirectorsUnready(facts) ?? ''}`.trim();
    const routing = describeRoutingWait(holder.report, [{ address }]);
    if (routing !== null) return routing;
    // Web servers run only for sites. SMS gateways are left out, because they fail their check without a link.
    const roles = ['dns', ...when(facts.sites.length > 0, 'app-server')];
    const silent = facts.services.find(
      (one) => roles.includes(one.role ?? '') && one.addresses.includes(address) && !one.servers.some(isInService),
    );
    if (silent !== undefined) return whyUnanswered(silent);
  }
  return whyDirectorsUnready(facts);
}

export const judgeSiteAddresses = ({ facts, hasActed }: Situation, addresses: readonly string[]): Verdict =>
  hasActed ? waitFor(whyUnproven(facts, addresses)) : act({ kind: 'offer-services', addresses });

export function judgeSitesMoved({ facts }: Situation, moves: readonly AddressMove[]): Verdict {
  const unproven = waitFor(
    whyUnproven(
      facts,
      moves.map(({ to }) => to),
    ),
  );
  for (const { from, to } of moves) {
    const siteIds = facts.sites.filter(({ address }) => address === from).map(({ id }) => id);
    if (siteIds.length > 0)
      return unproven ?? act({ kind: 'move-sites', siteIds: siteIds.slice(0, SITES_AT_ONCE), address: to });
    if (facts.dnsAddresses.includes(from)) return unproven ?? act({ kind: 'move-dns', from, to });
  }
  return unproven;
}

export function judgeMailAddress({ facts }: Situation, address: string): Verdict {
  const { service, holder, reason } = assertPresent(facts.mail ?? undefined, 'The mail service');
  if (service.spec.address !== address) return act({ kind: 'move-mail', serviceId: service.id, address });
  const report = facts.nodes.find(({ id }) => id === holder?.id)?.report;
  if (report?.addresses.some((one) => one.address === address) !== true)
    return waitFor(`The mail service is not at ${address} yet. ${reason}`.trim());
  return waitFor(describeRoutingWait(report, [{ address }]));
}

/** The former address of the mail service answers only while the service runs on the server that has this address. */
export function judgeMailReturned({ facts, firstId }: Situation): Verdict {
  const role = facts.roles.find(({ kind }) => kind === 'mail');
  const isElsewhere = role !== undefined && role.holder?.nodeId !== firstId;
  return waitFor(whyRoleUnready(role)) ?? (isElsewhere ? act({ kind: 'hand-over', role, nodeId: firstId }) : null);
}
