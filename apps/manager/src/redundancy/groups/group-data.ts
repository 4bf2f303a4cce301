import { type IdentityData, type MachineReport, type ObservedIdentityCopy, SYNC_MINUTES } from '#libs/contracts';
import type { FieldFault } from '#libs/errors';
import type { MachineSections, ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import type { IdentityCopyView } from './group.dto.js';
import { candidatesOf, type Group, type GroupSpec, type Identity } from './group.js';

interface SeenNode extends Pick<ViewedMachine, 'id' | 'name'> {
  readonly report: Pick<MachineReport, 'standbyData'> | null;
}

/** Builds the section `identityData` for each node. */
export function dataSections(groups: readonly Group[]): Map<string, MachineSections> {
  const sections = new Map<string, { identityData: IdentityData[] }>();
  for (const { spec } of groups) {
    for (const identity of spec.identities) {
      const { roleId, directories, syncMinutes = SYNC_MINUTES.usual } = identity;
      if (directories === undefined) continue;
      for (const id of candidatesOf(spec, identity))
        sections.set(id, {
          identityData: [
            ...(sections.get(id)?.identityData ?? []),
            { roleId, directories: [...directories], syncMinutes },
          ],
        });
    }
  }
  return sections;
}

export function dataFaults(spec: GroupSpec): FieldFault[] {
  return spec.identities.flatMap((identity, place): FieldFault[] => {
    const { directories } = identity;
    if (directories === undefined) return [];
    const pointer = `/spec/identities/${place}/directories`;
    const other = spec.identities
      .slice(0, place)
      .find((one) => one.directories?.some((name) => directories.includes(name)));
    if (other === undefined || !(spec.isPreloaded || spec.spreadsOverSurvivors)) return [];
    return [
      {
        pointer,
        message: `names a directory of ${other.name}`,
        hint: 'With preloading or spreading, one node runs both identities at once. Give each its own directories.',
      },
    ];
  });
}

/** Refuses to take the node with the newest data away from an identity, because no other node could then fetch it. */
export function sourceFaults(spec: GroupSpec, members: readonly SeenNode[]): FieldFault[] {
  return spec.identities.flatMap((identity, place): FieldFault[] => {
    const source = members.find((node) => findCopy(node, identity)?.state === 'source');
    if (identity.directories === undefined || source === undefined || candidatesOf(spec, identity).includes(source.id))
      return [];
    return [
      {
        pointer: `/spec/identities/${place}`,
        message: `has its newest data on ${source.name}, which could no longer hold it`,
        hint: `Hand ${identity.name} over to another node first.`,
      },
    ];
  });
}

const findCopy = ({ report }: SeenNode, { roleId }: Identity): ObservedIdentityCopy | undefined =>
  report?.standbyData?.copies.find((one) => one.roleId === roleId);

export function copyView(nodeId: string, name: string, seen: Partial<ObservedIdentityCopy> = {}): IdentityCopyView {
  const { state = 'unknown', ageSeconds = null, isCopying = false, failure = null } = seen;
  return { nodeId, name, state, ageSeconds, isCopying, failure };
}

export const copyViews = (spec: GroupSpec, identity: Identity, members: readonly SeenNode[]): IdentityCopyView[] =>
  candidatesOf(spec, identity)
    .flatMap((nodeId) => members.filter(({ id }) => id === nodeId))
    .map((node) => copyView(node.id, node.name, findCopy(node, identity)));

export const lackOfDirectories = ({ name, report }: SeenNode, { directories = [] }: Identity): string[] =>
  directories
    .filter(
      (directory) => report !== null && report.standbyData?.directories.some((own) => own.name === directory) !== true,
    )
    .map((directory) => `${name} has no directory ${directory} in its catalogue.`);

const mib = (bytes: number): string => `${Math.ceil(bytes / 1024 ** 2)} MiB`;

/**
 * A node keeps two copies of each identity that it may hold on the agent's disk: the last complete one, and the next. The
 * services' own directories must be able to grow to the size of the regular's.
 */
export function lackOfCopySpace(spec: GroupSpec, members: readonly SeenNode[]): string[] {
  const sizes = spec.identities.flatMap((identity) =>
    (members.find(({ id }) => id === identity.nodeId)?.report?.standbyData?.directories ?? [])
      .filter(({ name }) => identity.directories?.includes(name) === true)
      .map(({ name, bytes }) => ({ name, bytes: bytes ?? 0, nodeIds: candidatesOf(spec, identity) })),
  );
  return members.flatMap(({ id, name, report }) => {
    const { directories = [], spaceBytes = null } = report?.standbyData ?? {};
    const wanted = sizes.filter(({ nodeIds }) => nodeIds.includes(id));
    const lacks: string[] = [];
    let needed = wanted.reduce((sum, { bytes }) => sum + 2 * bytes, 0);
    for (const own of directories) {
      const largest = Math.max(0, ...wanted.filter((one) => one.name === own.name).map(({ bytes }) => bytes));
      const growth = Math.max(0, largest - (own.bytes ?? 0));
      if (own.isOnAgentDisk) needed += growth;
      else if (own.freeBytes !== null && own.freeBytes < growth)
        lacks.push(
          `${name} needs ${mib(growth)} more in the directory ${own.name}, but has ${mib(own.freeBytes)} free.`,
        );
    }
    if (spaceBytes !== null && spaceBytes < needed)
      lacks.push(
        `${name} needs ${mib(needed)} on the agent's disk for copies of the data, but has ${mib(spaceBytes)}.`,
      );
    return lacks;
  });
}
