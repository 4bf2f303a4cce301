import type { UserRole } from '../../platform/actor/scopes.js';
import { foldCase, parseDn } from './distinguished-name.js';

/** Maps each role to the groups whose members get it. */
export type RoleGroups = Readonly<Record<Exclude<UserRole, 'customer'>, readonly string[]>>;

const HIGHEST_FIRST = ['admin', 'operator', 'viewer'] as const satisfies readonly UserRole[];

/**
 * Returns a key for comparing groups. Two spellings of the same group have the same key. A DN and a plain name never
 * have the same key.
 */
export function groupKey(group: string): string {
  const dn = parseDn(group);
  return dn === null ? `name ${foldCase(group)}` : `dn ${dn.components.join()}`;
}

/** The highest role that one of the groups gives; null when none of them is mapped. */
export function roleOfGroups(groups: readonly string[], map: RoleGroups): UserRole | null {
  const member = new Set(groups.map(groupKey));
  // Spaces around a group name in the settings are treated as a typing mistake and ignored. Spaces around the name of a
  // group from the directory are significant, because they make it a different group.
  const isMember = (configured: string): boolean =>
    member.has(groupKey(configured)) || member.has(groupKey(configured.trim()));
  return HIGHEST_FIRST.find((role) => map[role].some(isMember)) ?? null;
}
