import type { Failure, PartWarning } from '../machine-state/part.js';

/**
 * A store that cannot be hosted or mounted does not fail a change, because the agent keeps trying. This turns such
 * failures into warnings for the operations that change the store's entry in that section.
 */
export const warnAboutStores = (section: 'stores' | 'mounts', failures: readonly Failure[]): PartWarning[] =>
  failures.flatMap(({ subject, message, concerns, isPending = false }): PartWarning[] => {
    if (concerns === undefined) return [];
    const selectSettings: PartWarning['selectSettings'] = (sections) =>
      sections[section]?.find(({ name }) => concerns.includes(name));
    return [{ message: `${subject}: ${message}`, selectSettings, isPending }];
  });
