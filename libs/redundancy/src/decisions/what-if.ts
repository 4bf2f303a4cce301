import type { WriterRolesSection } from '#libs/contracts';
import { placeReason } from './reasons.js';
import { nameOf, type Standing } from './standing.js';
import { successions } from './succession.js';

export interface Situation {
  /** By the id of the role. */
  readonly holders: ReadonlyMap<string, string | null>;
  /** By the id of the role: candidates that are in trouble or dead already. */
  readonly unready: ReadonlyMap<string, readonly string[]>;
  readonly voters: readonly { readonly machineId: string; readonly isAlive: boolean }[];
  /** The voters that are left would go on without a majority: by casting vote or fence, or because one is alone already. */
  readonly needsNoMajority?: boolean;
  readonly now: Date;
}

export interface Fate {
  readonly roleId: string;
  readonly fromMachineId: string | null;
  readonly toMachineId: string | null;
  readonly outcome: 'stays' | 'moves' | 'lost';
  readonly reason: string;
}

/** What becomes of each role if that machine dies now, by the rules that the agents follow. */
export function whatIf(section: WriterRolesSection, situation: Situation, deadMachineId: string): Fate[] {
  const { holders, voters } = situation;
  const living = voters.filter(({ machineId, isAlive }) => isAlive && machineId !== deadMachineId).length;
  const standings = settled(standingsWithout(section, situation, deadMachineId));
  return standings.map(({ role, holderId, reason }): Fate => {
    const from = { roleId: role.id, fromMachineId: holders.get(role.id) ?? null };
    if (living * 2 <= voters.length && situation.needsNoMajority !== true) {
      const why = `With ${living} of ${voters.length} voters there is no majority, so no machine may hold it until you confirm that the others are off.`;
      return { ...from, toMachineId: null, outcome: 'lost', reason: why };
    }
    if (holderId === null) return { ...from, toMachineId: null, outcome: 'lost', reason };
    return { ...from, toMachineId: holderId, outcome: holderId === from.fromMachineId ? 'stays' : 'moves', reason };
  });
}

type Explained = Standing & { readonly reason: string };

function standingsWithout(section: WriterRolesSection, situation: Situation, deadMachineId: string): Explained[] {
  const isAhead = (until: string | null): boolean => until !== null && Date.parse(until) > situation.now.getTime();
  return section.roles.map((role) => {
    const holderId = situation.holders.get(role.id) ?? null;
    const unready = [deadMachineId, ...(situation.unready.get(role.id) ?? [])];
    return {
      role: { ...role, handover: null },
      epoch: 1,
      holderId: holderId === deadMachineId ? null : holderId,
      lastHolderId: holderId ?? deadMachineId,
      readyIds: role.candidates.map(({ machineId }) => machineId).filter((one) => !unready.includes(one)),
      offer: null,
      lockedToId: role.lock !== null && isAhead(role.lock.until) ? role.lock.machineId : null,
      isDisabled: isAhead(section.disabledUntil),
      reason: `${nameOf(role, holderId)} keeps it.`,
    };
  });
}

/** A displaced role looks for a machine in turn; this ends, as each is less important than the one before. */
function settled(standings: readonly Explained[]): Explained[] {
  const lines = successions(standings);
  const displacedIds = [...lines.values()].flatMap((line) => line[0]?.displacedId ?? []);
  const after = standings.map((standing): Explained => {
    if (displacedIds.includes(standing.role.id)) return { ...standing, holderId: null };
    if (standing.holderId !== null) return standing;
    const next = lines.get(standing.role.id)?.[0];
    return { ...standing, holderId: next?.machineId ?? null, reason: placeReason(standing, next) };
  });
  return displacedIds.length > 0 ? settled(after) : after;
}
