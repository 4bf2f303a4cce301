import { MANAGER_SETTINGS } from '#libs/config';
import { type Finding, good, warning } from '#libs/errors';

/**
 * Warns about misspelled setting names, which the manager silently ignores. `place` says where the names were found.
 */
export function checkNames(place: string, names: readonly string[]): Finding {
  const strange = names.filter((name) => !MANAGER_SETTINGS.includes(name));
  if (strange.length === 0) return good('Settings', place);
  return warning('Settings', {
    found: `${place} has ${strange.join(', ')}`,
    effect: 'The manager has no such setting and ignores it.',
    mend: `Correct the name. The valid settings are ${MANAGER_SETTINGS.join(', ')}`,
  });
}
