import { OVERLAY_NODES_MAX } from '#libs/contracts';
import { overlayAddressOf, type OverlayNetworks, overlayPrefixOf } from '#libs/net';
import type { Machine } from '../../fleet/machines/machine.js';
import { isFresh, type Observation, silenceSince } from '../../fleet/observations/freshness.js';
import { describeOverlayProblem } from '../../fleet/observations/watch/overlay-problem.js';
import { namesIn } from '../../platform/common/names-in.js';
import type { OverlayNodeView, OverlayView } from './overlay.dto.js';

export interface OverlayMember extends Pick<Machine, 'id' | 'name' | 'addresses'> {
  readonly hostNumber: number | undefined;
  readonly observation: Observation | null;
}

export const OVERLAY_OFF: OverlayView = {
  state: 'off',
  reason: 'The overlay network is off.',
  network: null,
  ipv6Network: null,
  nodes: [],
};

/** A node is not blamed for peers that are not running. */
function judgeNode(
  { id, name, addresses, observation }: OverlayMember,
  address: string | null,
  running: readonly OverlayMember[],
): Pick<OverlayNodeView, 'state' | 'reason'> {
  if (address === null)
    return {
      state: 'down',
      reason: `${name} has no address, because the overlay is limited to ${OVERLAY_NODES_MAX} nodes.`,
    };
  if (observation === null || !running.some((one) => one.id === id))
    return { state: 'unknown', reason: silenceSince(name, observation) };
  const { overlay } = observation.report;
  const problem = describeOverlayProblem({ overlay }, name, (peerId) => running.some((one) => one.id === peerId));
  if (problem !== null) return { state: 'down', reason: `${problem.message} ${problem.hint}` };
  if (overlay === undefined || !addresses.some((own) => own.address === address))
    return { state: 'connecting', reason: `${name} is setting the overlay up.` };
  const awaited = running.filter(
    (one) => one.id !== id && !overlay.links.some(({ nodeId, state }) => nodeId === one.id && state === 'up'),
  );
  return awaited.length > 0
    ? { state: 'connecting', reason: `${name} is waiting for ${namesIn(awaited)}.` }
    : { state: 'up', reason: `${name} reaches all running nodes.` };
}

export function viewOverlay(networks: OverlayNetworks, members: readonly OverlayMember[], now: Date): OverlayView {
  const running = members.filter(({ observation }) => isFresh(observation, now));
  const nodes = members.map((member): OverlayNodeView => {
    const address = member.hostNumber === undefined ? null : overlayAddressOf(networks, 'ipv4', member.hostNumber);
    return { nodeId: member.id, name: member.name, address, ...judgeNode(member, address, running) };
  });
  const view = { network: overlayPrefixOf(networks, 'ipv4'), ipv6Network: overlayPrefixOf(networks, 'ipv6'), nodes };
  const [worst] = ['down', 'unknown', 'connecting'].flatMap((wanted) => nodes.filter(({ state }) => state === wanted));
  if (worst === undefined) return { state: 'up', reason: 'All nodes reach each other.', ...view };
  return { state: worst.state === 'connecting' ? 'connecting' : 'degraded', reason: worst.reason, ...view };
}
