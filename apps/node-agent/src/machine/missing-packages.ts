import { existsSync } from 'node:fs';
import type { DocumentSections, PackageSet } from '#libs/contracts';
import { listUnconfiguredPackages, missingPackagesOf } from '#libs/host';

/** Programs or absolute paths, with the Debian package of each. */
export type Needs = Readonly<Record<string, string>>;

export type PackageSets = Readonly<Record<PackageSet, () => Needs | Promise<Needs>>>;

export const neededIf = (isNeeded: boolean, needs: Needs): Needs => (isNeeded ? needs : {});

/** Lists the Debian packages that this node needs for its document, and lacks. */
export async function findMissingPackages(
  features: readonly { packages?(sections: DocumentSections): Needs | Promise<Needs> }[],
  sections: DocumentSections | undefined,
): Promise<string[]> {
  if (sections === undefined) return [];
  const needs: Needs = {};
  for (const feature of features) Object.assign(needs, await feature.packages?.(sections));
  return listMissing(Object.entries(needs));
}

/** Lists the Debian packages that this node lacks for work that is not in its document yet. */
export async function findMissingOfSets(known: PackageSets, sets: readonly PackageSet[]): Promise<string[]> {
  const needs = await Promise.all(sets.map(async (set) => Object.entries(await known[set]())));
  return listMissing(needs.flat());
}

/** Lists the Debian packages of those needs that the host lacks. */
export async function listMissing(needs: readonly (readonly [string, string])[]): Promise<string[]> {
  const programs = needs.filter(([name]) => !name.startsWith('/'));
  const missingFiles = needs.filter(([name]) => name.startsWith('/') && !existsSync(name));
  const unconfigured = needs.length === 0 ? new Set() : await listUnconfiguredPackages();
  const others = [...missingFiles, ...needs.filter(([, name]) => unconfigured.has(name))].map(([, name]) => name);
  return [...new Set([...(await missingPackagesOf(Object.fromEntries(programs))), ...others])].sort();
}
