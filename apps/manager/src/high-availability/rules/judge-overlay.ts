import { familyOf } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { isInOverlay } from '#libs/net';
import { livingPair } from '../../fleet/cluster/manager-pair.js';
import { describeRoutingFault, findRouting } from '../../fleet/node-reports/routing.js';
import { PANEL_TAG } from '../../load-balancing/services/panel-service.js';
import { findOverlayAddress, isInService, listServersOn, whyUnanswered } from './facts.js';
import { act, assertPresent, getNode, type Situation, type Verdict, waitFor } from './verdict.js';

/** Turns the overlay on, and waits until the running nodes reach each other through it. */
export function judgeOverlay({ facts, firstId, secondId }: Situation, network: string): Verdict {
  if (facts.overlay === null) return act({ kind: 'enable-overlay', network });
  if (facts.overlay.ipv4 !== network)
    throw new DomainError('conflict', 'The overlay has another network than when this run was planned.', {
      hint: 'Start a new run.',
    });
  const needed = facts.overlayNodes.filter(
    ({ nodeId, state }) => state !== 'unknown' || nodeId === firstId || nodeId === secondId,
  );
  return waitFor(needed.find(({ state }) => state !== 'up')?.reason);
}

/** Replaces each real server of a virtual IP with one at its node's overlay address, once that one is in service. */
export function judgeOverlayServers({ facts }: Situation): Verdict {
  const services = facts.services.filter(({ addresses }) => addresses.some((one) => facts.virtualIps.includes(one)));
  for (const service of services) {
    for (const node of facts.nodes) {
      const servers = listServersOn([service], node.id);
      // The replies of a masqueraded server follow a failover only in the network of the virtual IP.
      const old = servers.find(
        ({ server }) => server.forwardingMethod !== 'masquerading' && !isInOverlay(server.address, facts.overlay),
      );
      const address = old && findOverlayAddress(facts, node, familyOf(old.server.address));
      if (old === undefined || address === undefined) continue;
      const twin = servers.find(({ server }) => server.address === address && server.port === old.server.port);
      if (twin === undefined) return act({ kind: 'copy-server', server: old.server, address });
      return isInService(old) && !isInService(twin)
        ? waitFor(
            `${node.name} does not answer for ${service.name} at ${address} yet. ${twin.status?.reason ?? ''}`.trim(),
          )
        : act({ kind: 'remove-server', server: old.server });
    }
  }
  return null;
}

/** Waits until both servers have checked that the provider would route these addresses to them. */
export function judgeProviders({ facts, firstId, secondId }: Situation, addresses: readonly string[]): Verdict {
  for (const { name, report } of [getNode(facts, firstId), getNode(facts, secondId)]) {
    for (const address of addresses) {
      if (findRouting(report, [{ address }]).length === 0)
        return waitFor(`${name} has not asked the provider about ${address} yet.`);
      const fault = describeRoutingFault(report, [{ address }]);
      if (fault !== null) return waitFor(`${name}: ${fault}`);
    }
  }
  return null;
}

/** Forwards the API's port from a virtual IP to the active manager. */
export function judgePanel({ facts }: Situation, address: string): Verdict {
  const service = facts.services.find(({ tags, addresses }) => tags.includes(PANEL_TAG) && addresses.includes(address));
  const { address: managerAddress } = assertPresent(livingPair(facts) ?? undefined, 'The manager pair');
  if (service === undefined) return act({ kind: 'add-panel-service', address, managerAddress });
  return waitFor(whyUnanswered(service));
}
