import { isAccountBackup, type Schemas } from '#libs/api-client/browser';

/**
 * Maps the name of each backup to the node that has its newest copy. The newest backup comes first. A file that the user
 * has `chosen` by uploading it counts as a backup whatever its name.
 */
export function locateBackups(nodes: readonly Schemas['NodeBackupsView'][], chosen = ''): Map<string, string> {
  const copies = nodes
    .flatMap(({ node, sources }) => sources.map((source) => ({ ...source, node })))
    .filter((source) => isAccountBackup(source) || source.name === chosen);
  const located = new Map<string, string>();
  for (const { name, node } of copies.toSorted((one, other) => other.changedAt.localeCompare(one.changedAt)))
    if (!located.has(name)) located.set(name, node);
  return located;
}
