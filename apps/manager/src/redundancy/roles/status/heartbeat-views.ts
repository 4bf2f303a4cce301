import type { HeartbeatView, PeerHeartbeatsView } from '../api/redundancy.dto.js';
import { nodeIn, reportIn, type RolesSnapshot } from './roles-snapshot.js';

/**
 * Lists the heartbeats between all nodes. Heartbeats serve only for diagnosis; the lease alone decides who holds a
 * role.
 */
export function heartbeatViews(snapshot: RolesSnapshot): PeerHeartbeatsView[] {
  return [...snapshot.machines.keys()].flatMap((fromId) => {
    const reported = reportIn(snapshot, fromId)?.arbiter?.heartbeats ?? [];
    const ofPeers = reported.filter(({ machineId }) => machineId !== fromId && snapshot.machines.has(machineId));
    return [...Map.groupBy(ofPeers, ({ machineId }) => machineId)].map(([toId, own]) => {
      const beats = own.map(({ address, kind, isHeard, since }) => ({ address, kind, isHeard, since }));
      const pair = { from: nodeIn(snapshot, fromId), to: nodeIn(snapshot, toId), beats };
      return { ...pair, ...judge(snapshot, pair) };
    });
  });
}

/** Returns the addresses at which no heartbeat of any kind is answered. */
export const deadPaths = (beats: readonly HeartbeatView[]): string[] =>
  [...Map.groupBy(beats, ({ address }) => address)].flatMap(([address, own]) =>
    own.some(({ isHeard }) => isHeard) ? [] : address,
  );

function judge(
  snapshot: RolesSnapshot,
  { from, to, beats }: Pick<PeerHeartbeatsView, 'from' | 'to' | 'beats'>,
): Pick<PeerHeartbeatsView, 'verdict' | 'meaning'> {
  const reachesVoters = (nodeId: string): boolean => reportIn(snapshot, nodeId)?.arbiter?.hasQuorum === true;
  if (!beats.some(({ isHeard }) => isHeard)) {
    if (!reachesVoters(from.nodeId)) {
      return {
        verdict: 'isolated',
        meaning: `${from.name} hears neither ${to.name} nor a majority of the voters. It gives up the roles that another node could take.`,
      };
    }
    return reachesVoters(to.nodeId)
      ? {
          verdict: 'cut-apart',
          meaning: `${from.name} does not hear ${to.name}, but both reach the voters. No role moves while that lasts.`,
        }
      : { verdict: 'peer-gone', meaning: `${to.name} is dead or cut off. It loses its roles when its lease ends.` };
  }
  const dead = deadPaths(beats);
  if (dead.length > 0) {
    const effect = 'A role moves only if the network port for its own addresses is dead.';
    return {
      verdict: 'path-cut',
      meaning: `${to.name} is up, but ${from.name} does not hear it at ${dead.join(', ')}. ${effect}`,
    };
  }
  // Many firewalls drop pings, so unanswered pings alone mean nothing.
  const mute = [...Map.groupBy(beats, ({ kind }) => kind)].flatMap(([kind, own]) =>
    kind === 'icmp' || own.some(({ isHeard }) => isHeard) ? [] : kind,
  );
  if (mute.length === 0) return { verdict: 'well', meaning: `${from.name} hears ${to.name} by every path.` };
  const effect = 'The node keeps its roles as long as it renews its lease and serves them.';
  return {
    verdict: 'service-down',
    meaning: `${to.name} is up, but a program there does not answer (${mute.join(', ')}). ${effect}`,
  };
}
