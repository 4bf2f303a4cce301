import type { EntityManager } from 'typeorm';
import { decodeTime } from 'ulid';
import type { MachineReport } from '#libs/contracts';
import { offsetAfterLoss } from '#libs/redundancy';
import { rowsOf } from '../../platform/database/rows-of.js';
import type { RoleDefinition } from '../sources/role-sources.js';
import type { ArbiterRecord } from './arbiter-record.js';

/** The current report of each member, by its id. Null for a member that is silent. */
export type MemberReports = ReadonlyMap<string, Pick<MachineReport, 'arbiter' | 'writerRoles'> | null>;

/** For these roles, only the arbiter knows which node's copy has the confirmed writes. */
const KINDS_WITH_COPIES: readonly RoleDefinition['kind'][] = ['manager', 'store', 'database'];

/**
 * Whether no member has the arbiter's data, and a new arbiter can safely start. Every voter and candidate must respond,
 * because a silent one may have the data, or still hold a role.
 */
export function mayReplaceArbiter(
  { id, voters, founders }: Pick<ArbiterRecord, 'id' | 'voters' | 'founders'>,
  roles: readonly Pick<RoleDefinition, 'kind' | 'candidates'>[],
  reports: MemberReports,
): boolean {
  const listMembers = (nodes: readonly { readonly machineId: string }[]): string[] =>
    nodes.map(({ machineId }) => machineId).filter((machineId) => reports.has(machineId));
  const isCutOff = (machineId: string): boolean => {
    const seen = reports.get(machineId)?.arbiter;
    return seen?.id === id && !seen.hasQuorum;
  };
  const voterIds = listMembers(voters);
  if (voterIds.length === 0 || listMembers(founders).length > 0) return false;
  if (!voterIds.every((one) => isCutOff(one) && reports.get(one)?.arbiter?.isEmpty === true)) return false;
  return roles.every(({ kind, candidates }) => {
    const candidateIds = listMembers(candidates);
    return candidateIds.every(isCutOff) && (candidateIds.length < 2 || !KINDS_WITH_COPIES.includes(kind));
  });
}

/** Chooses where the epochs of the next arbiter begin. */
export async function chooseEpochOffset(
  tx: EntityManager,
  lost: ArbiterRecord,
  reports: MemberReports,
  now: Date,
): Promise<number> {
  const [recorded] = await rowsOf<{ epoch: number | null }>(
    tx,
    `SELECT max((certificate ->> 'epoch')::float8) AS epoch FROM writer_role_switch`,
    [],
  );
  const reported = [...reports.values()].flatMap((report) => report?.writerRoles ?? []).map(({ epoch }) => epoch);
  const highest = Math.max(lost.epochOffset ?? 0, recorded?.epoch ?? 0, ...reported);
  return offsetAfterLoss(highest, now.getTime() - decodeTime(lost.id));
}
