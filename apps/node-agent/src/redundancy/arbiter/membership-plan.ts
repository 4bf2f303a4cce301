import { isIPv6 } from 'node:net';
import { ARBITER_PORTS, type ArbiterSection, type Voter, VOTERS_NEEDED } from '#libs/contracts';

export interface Peer {
  /** The node's id; empty for a member that was added but has never run. */
  readonly name: string;
  readonly peerURLs: readonly string[];
}

/** A member as etcd lists it. */
export interface Member extends Peer {
  readonly ID: string;
  /** Empty if the member has never run. */
  readonly clientURLs: readonly string[];
  readonly isLearner: boolean;
}

export type MembershipStep =
  | { readonly kind: 'stay' | 'wait' | 'forget' | 'add' }
  | { readonly kind: 'found' | 'join'; readonly peers: readonly Peer[] }
  | { readonly kind: 'remove' | 'dismiss' | 'promote' | 'update'; readonly member: Member };

export interface MembershipState {
  readonly hasData: boolean;
  /** Null if no majority answers. */
  readonly members: readonly Member[] | null;
}

export const urlsOf = (addresses: readonly string[], port: number): string[] =>
  addresses.map((address) => `https://${isIPv6(address) ? `[${address}]` : address}:${port}`).sort();

export const peerOf = ({ machineId, addresses }: Voter): Peer => ({
  name: machineId,
  peerURLs: urlsOf(addresses, ARBITER_PORTS.peer),
});

const isOf = (member: Member, voter: Voter): boolean =>
  member.name === ''
    ? peerOf(voter).peerURLs.some((url) => member.peerURLs.includes(url))
    : member.name === voter.machineId;

/** Plans a voter's next step towards full membership in etcd. */
export function planMembership(
  self: Voter,
  { voters, founders }: Pick<ArbiterSection, 'voters' | 'founders'>,
  { hasData, members }: MembershipState,
): MembershipStep {
  if (members === null) {
    if (hasData) return { kind: 'stay' };
    // Only the initial voters, the founders, may create the etcd cluster. Creating it a second time would issue the
    // same epochs again.
    const isFounder = founders.some(({ machineId }) => machineId === self.machineId);
    return isFounder ? { kind: 'found', peers: founders.map(peerOf) } : { kind: 'wait' };
  }
  const member = members.find((one) => isOf(one, self));
  const former = members.find((one) => !voters.some((voter) => isOf(one, voter)));
  if (member === undefined) {
    if (hasData) return { kind: 'forget' };
    if (members.length < VOTERS_NEEDED) return { kind: 'add' };
    // etcd accepts no new member while an existing one is down.
    return former === undefined ? { kind: 'add' } : { kind: 'remove', member: former };
  }
  if (!hasData) {
    // A member that lost its data has forgotten its votes, so it must not vote under the same member id again.
    if (member.clientURLs.length > 0) return { kind: 'remove', member };
    const peers = members.map((one) => ({
      name: one === member ? self.machineId : one.name || one.ID,
      peerURLs: one.peerURLs,
    }));
    return { kind: 'join', peers };
  }
  if (member.isLearner) return { kind: 'promote', member };
  // No replacement voter will join and remove the former member, so this voter does it.
  if (former !== undefined && voters.length < Math.max(VOTERS_NEEDED, members.length))
    return { kind: 'dismiss', member: former };
  const isAtHome = [...member.peerURLs].sort().join() === peerOf(self).peerURLs.join();
  return isAtHome ? { kind: 'stay' } : { kind: 'update', member };
}
