import type { ObservedManagerPair } from '#libs/contracts';

/** Describes what would change at a failover. What only one of the nodes has reported is not compared. */
export function describeDifferences(one?: ObservedManagerPair, other?: ObservedManagerPair): string[] {
  const differences: string[] = [];
  if (one?.version !== undefined && other?.version !== undefined && one.version !== other.version)
    differences.push(`The managers run the releases ${one.version} and ${other.version}. Upgrade the older one.`);
  const names = (one?.settings ?? [])
    .filter(({ name, digest }) => other?.settings?.some((its) => its.name === name && its.digest !== digest))
    .map(({ name }) => name);
  if (names.length > 0)
    differences.push(
      `The two manager.env files differ in ${names.join(', ')}. Make them agree, and restart the manager whose file you changed.`,
    );
  return differences;
}
