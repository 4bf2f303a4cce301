import type { ObservedSmsLink } from '#libs/contracts';
import type { SmsLinkOnNodeView, SmsLinkStatusView } from './status.dto.js';

/** A link as reported by one responding gateway. */
export interface SeenLink {
  readonly node: { readonly id: string; readonly name: string };
  readonly link: ObservedSmsLink;
}

export interface KnownLink {
  readonly id: string;
  readonly name: string;
  readonly isEnabled: boolean;
  /** Every gateway uses the link at the same time, because it has no connections that a provider limits. */
  readonly isShared: boolean;
  /** The node to which an admin has moved the link. */
  readonly heldBy: string | null;
}

/** A link is degraded when this many of its last 100 responses were refusals. */
const MANY_REFUSALS = 20;

type Health = Pick<SmsLinkStatusView, 'state' | 'reason'>;

/** Derives a link's status from the gateways' reports. `ownerId` is the node that holds its lease. */
export function statusOfLink(
  { id, name, isEnabled, isShared, heldBy }: KnownLink,
  seen: readonly SeenLink[],
  ownerId: string | null,
  queued: number,
): SmsLinkStatusView {
  const owner = isShared ? undefined : seen.find(({ node }) => node.id === ownerId);
  const users = isShared ? seen : owner === undefined ? [] : [owner];
  return {
    id,
    name,
    shared: isShared,
    queued,
    ...healthOf(isEnabled, seen, users),
    owner: owner === undefined ? null : { id: owner.node.id, name: owner.node.name },
    moved: heldBy !== null && heldBy === owner?.node.id,
    nodes: seen.map(onNode),
  };
}

/** `users` are the gateways that should be connected to the link. */
function healthOf(isEnabled: boolean, seen: readonly SeenLink[], users: readonly SeenLink[]): Health {
  if (!isEnabled) return { state: 'disabled', reason: 'An admin has disabled the link.' };
  if (users.length === 0) {
    const isNowhere = seen.length === 0;
    return {
      state: 'down',
      reason: isNowhere ? 'No gateway that may hold it is running.' : 'No gateway holds it yet.',
    };
  }
  const connected = users.filter(({ link }) => link.state === 'connected');
  const broken = users.find(({ link }) => link.state !== 'connected');
  const trouble = broken === undefined ? '' : `${broken.node.name}: ${broken.link.detail || broken.link.state}`;
  if (connected.length === 0) return { state: 'down', reason: trouble };
  const refused = Math.max(...connected.map(({ link }) => link.refused));
  if (refused >= MANY_REFUSALS) {
    return { state: 'degraded', reason: `${refused} of its last 100 responses were refusals.` };
  }
  if (broken !== undefined) return { state: 'degraded', reason: trouble };
  return { state: 'up', reason: `Connected by ${connected.map(({ node }) => node.name).join(', ')}.` };
}

const onNode = ({ node: { id, name }, link }: SeenLink): SmsLinkOnNodeView => {
  const { state, detail, since, binds, inFlight, window, perSecond, refused, modems = [] } = link;
  return {
    node: { id, name },
    state,
    detail,
    since: new Date(since),
    binds,
    inFlight,
    window,
    perSecond,
    refused,
    modems,
  };
};
