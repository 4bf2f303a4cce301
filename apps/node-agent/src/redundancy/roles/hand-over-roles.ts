import type { WriterRole, WriterRolesSection } from '#libs/contracts';
import type { RoleElector } from '#libs/redundancy';
import type { Clock } from '../../shared/clock.js';

/** A successor that is ready accepts an offer within a second. */
const ACCEPT_MS = 5000;
/** How long a successor may take to catch up. It must fit into each stage of the shutdown that hands roles over. */
const CATCH_UP_MS = 30_000;
/** How long a released role may stay vacant. The offer, which names the successor, disappears with this node's lease. */
const VACANT_MS = 5000;
const POLL_MS = 50;

/** Chooses the roles that are handed over. */
export type RoleFilter = (role: Pick<WriterRole, 'id' | 'kind'>) => boolean;

/**
 * Offers some of this node's roles to their successors, and waits until they have moved. A role that is locked, or that no node
 * accepts, stays here. Returns the reasons of the moves that were still waiting for their successors at the end.
 */
export async function handOverRoles(
  elector: Pick<RoleElector, 'configure' | 'report'>,
  section: WriterRolesSection,
  ownId: string,
  isChosen: RoleFilter,
  clock: Clock,
): Promise<string[]> {
  const chosenIds = new Set(section.roles.filter(isChosen).map(({ id }) => id));
  const report = (): ReturnType<RoleElector['report']> => elector.report().filter(({ id }) => chosenIds.has(id));
  const heldIds = report().flatMap(({ id, holderId }) => (holderId === ownId ? [id] : []));
  await elector.configure(withMaintenance(section, ownId, isChosen));
  const beganMs = clock.monotonicMs();
  let servedMs = beganMs;
  for (;;) {
    const left = report().filter(
      ({ id, holderId }) => holderId === ownId || (holderId === null && heldIds.includes(id)),
    );
    const nowMs = clock.monotonicMs();
    if (left.some(({ state }) => state === 'stopping')) servedMs = nowMs;
    const isWaiting = left.some(({ state, delay }) =>
      state === 'active' || state === 'starting'
        ? nowMs - beganMs < (delay === undefined ? ACCEPT_MS : CATCH_UP_MS)
        : nowMs - servedMs < VACANT_MS,
    );
    if (!isWaiting) return left.flatMap(({ delay }) => delay ?? []);
    await clock.sleep(POLL_MS);
  }
}

/** A holder in maintenance offers its roles, and serves each until a successor has accepted it. */
export function withMaintenance(section: WriterRolesSection, ownId: string, isChosen: RoleFilter): WriterRolesSection {
  const leave = (role: WriterRole): WriterRole => ({
    ...role,
    candidates: role.candidates.map((one) => (one.machineId === ownId ? { ...one, isInMaintenance: true } : one)),
  });
  return { ...section, roles: section.roles.map((role) => (isChosen(role) ? leave(role) : role)) };
}
