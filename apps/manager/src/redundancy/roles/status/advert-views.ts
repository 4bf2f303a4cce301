import type { PeerHeartbeatsView } from '../api/redundancy.dto.js';
import { nodeIn, reportIn, type RolesSnapshot } from './roles-snapshot.js';

/**
 * Adds the VRRP adverts between directors to the list of heartbeats. If two directors also exchange heartbeats for a
 * writer role, the verdict from those heartbeats is kept.
 */
export function withAdverts(snapshot: RolesSnapshot, ofRoles: readonly PeerHeartbeatsView[]): PeerHeartbeatsView[] {
  const all = [...ofRoles, ...[...snapshot.machines.keys()].flatMap((fromId) => heardBy(snapshot, fromId))];
  return [...Map.groupBy(all, ({ from, to }) => `${from.nodeId} ${to.nodeId}`).values()].map((same) =>
    same.reduce(({ from, to, verdict, beats, meaning }, other) => ({
      from,
      to,
      verdict,
      beats: [...beats, ...other.beats],
      meaning: `${meaning} ${other.meaning}`,
    })),
  );
}

function heardBy(snapshot: RolesSnapshot, fromId: string): PeerHeartbeatsView[] {
  const own = reportIn(snapshot, fromId)?.failover;
  if (own?.adverts === undefined) return [];
  const byName = Map.groupBy(own.adverts, ({ name }) => name);
  const shared = new Set(own.groups.map(({ routerId }) => routerId));
  return [...snapshot.machines].flatMap(([toId, { name }]): PeerHeartbeatsView[] => {
    const beats = (byName.get(name) ?? []).map(
      ({ address, isHeard, since }) => ({ address, kind: 'vrrp', isHeard, since }) as const,
    );
    const pair = { from: nodeIn(snapshot, fromId), to: nodeIn(snapshot, toId), beats };
    if (beats.some(({ isHeard }) => isHeard)) {
      return [
        { ...pair, verdict: 'well', meaning: `${name} has virtual IPs, and ${pair.from.name} hears its adverts.` },
      ];
    }
    // A backup director sends no VRRP adverts. Missing adverts are therefore a problem only if the director held
    // virtual IPs according to its last report.
    const lastGroups = snapshot.observations.get(toId)?.report.failover?.groups ?? [];
    if (beats.length === 0 || !lastGroups.some(({ routerId, isCarried }) => isCarried && shared.has(routerId)))
      return [];
    if (reportIn(snapshot, toId) === null) {
      return [{ ...pair, verdict: 'peer-gone', meaning: `${name} had virtual IPs, and is dead or cut off.` }];
    }
    const meaning = `${name} reports that it holds virtual IPs, but its adverts do not arrive. If this persists, allow IP protocol 112 (VRRP) between the directors.`;
    return [{ ...pair, verdict: 'cut-apart', meaning }];
  });
}
