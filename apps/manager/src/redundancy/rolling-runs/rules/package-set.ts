import type { InstalledPackage } from '#libs/contracts';
import { fileNameOf, type StoredPackage } from '../../../nodes/packages/stored-package.js';
import type { ClusterFacts, NodeFacts } from './facts.js';
import { isAtLeast } from './versions.js';

type Given = Pick<StoredPackage, 'name' | 'version' | 'architecture' | 'release'>;

const isSameKind = (one: InstalledPackage, other: InstalledPackage): boolean =>
  one.name === other.name && one.architecture === other.architecture;

/** Lists why the nodes cannot be upgraded from these packages. `version` is the one that the admin has asked for. */
export function findPackageFaults(
  packages: readonly Given[],
  version: string | null,
  { nodes, managerVersion }: Pick<ClusterFacts, 'nodes' | 'managerVersion'>,
): string[] {
  const [first] = packages;
  if (first === undefined) return [];
  const setFault = findSetFault(first, packages, version, managerVersion);
  if (setFault !== null) return [setFault];
  const faults = nodes.flatMap((node) => listNodeFaults(packages, node).map((fault) => ({ fault, name: node.name })));
  return [...Map.groupBy(faults, ({ fault }) => fault)].map(
    ([fault, affected]) => `${affected.map(({ name }) => name).join(', ')}: ${fault}`,
  );
}

function findSetFault(
  first: Given,
  packages: readonly Given[],
  version: string | null,
  managerVersion: string,
): string | null {
  const other = packages.find(({ release }) => release !== first.release);
  if (other !== undefined)
    return `${fileNameOf(first)} and ${fileNameOf(other)} are of different releases. Give the packages of one release.`;
  const twin = packages.find((one, index) => packages.slice(0, index).some((earlier) => isSameKind(one, earlier)));
  if (twin !== undefined)
    return `Two different files contain ${twin.name} for ${twin.architecture}, one of them as ${fileNameOf(twin)}. Give only one.`;
  if (version !== null && version !== first.release) return `${fileNameOf(first)} is not of the version ${version}.`;
  if (isAtLeast(first.release, managerVersion)) return null;
  return `${fileNameOf(first)} is older than the manager, which has version ${managerVersion}. A run cannot downgrade.`;
}

function listNodeFaults(packages: readonly Given[], { report }: NodeFacts): string[] {
  // The admin upgrades such a node by hand.
  if (report?.abilities.includes('upgrade') !== true) return [];
  if (report.packages === undefined)
    return [
      `The agent ${report.version} cannot install packages from the manager. Upgrade it from its apt sources, or by hand.`,
    ];
  return report.packages.flatMap((installed) => {
    const given = packages.find((one) => isSameKind(one, installed));
    const architecture = installed.architecture === 'all' ? '' : ` for the architecture ${installed.architecture}`;
    if (given === undefined)
      return `The package ${installed.name}${architecture} is needed, but is not among the files.`;
    if (isAtLeast(given.version, installed.version)) return [];
    return `${fileNameOf(given)} is older than the installed version ${installed.version}. A run cannot downgrade.`;
  });
}
