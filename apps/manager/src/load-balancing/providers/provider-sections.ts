import type { AddressProvider, DocumentSections } from '#libs/contracts';
import { canonicalAddress, formatNetwork, isInNetwork } from '#libs/domain';
import { directorsForAddress } from '../../fleet/machine-documents/active-director.js';
import type { ClusterView, NetworkAddress } from '../../fleet/machine-documents/cluster-view.js';
import { findProvider, listFixedAddresses } from '../../fleet/machine-documents/routed-addresses.js';
import type { PlannedStep } from '../../fleet/machine-documents/section-steps.js';

/** A node may hold an address. */
interface Candidacy {
  readonly address: string;
  readonly nodeId: string;
}

/** Lists who may hold the addresses of writer roles, and of a mail service without a standby. */
export function listRoleCandidacies({ machines, sections }: ClusterView): Candidacy[] {
  return machines.flatMap(({ id: nodeId }) => {
    const { writerRoles, mail } = (sections?.get(nodeId) ?? {}) as DocumentSections;
    const roles = (writerRoles?.roles ?? []).filter(({ candidates }) =>
      candidates.some((one) => one.machineId === nodeId),
    );
    return [...roles.flatMap(({ addresses }) => addresses), ...(mail ? [mail] : [])].map(({ address }) => ({
      address,
      nodeId,
    }));
  });
}

/** Roles come first, so that a new virtual IP cannot draw a network away from a role. */
function listCandidacies(view: ClusterView): Candidacy[] {
  const { quorumIp, quorumCarrierIds, machines, virtualIps } = view;
  const managers = machines.filter(({ id, roles }) => quorumCarrierIds?.includes(id) ?? roles.includes('manager'));
  return [
    ...listRoleCandidacies(view),
    ...(quorumIp === null ? [] : managers.map(({ id }) => ({ address: quorumIp.address, nodeId: id }))),
    ...virtualIps
      .filter(({ address }) => findProvider(address, view) !== undefined)
      .flatMap(({ address }) => directorsForAddress(address, view).map(({ id }) => ({ address, nodeId: id }))),
  ];
}

/** Gives each provider, with its secret, to the nodes that may hold its addresses. */
export function withProviderSections(view: ClusterView): ClusterView {
  const { addressProviders = [], machines } = view;
  if (addressProviders.length === 0) return view;
  const candidacies = listCandidacies(view);
  const directorIds = machines.filter(({ roles }) => roles.includes('director')).map(({ id }) => id);
  const describeUse = (network: NetworkAddress) => {
    const inside = candidacies.filter(({ address }) => isInNetwork(address, network.address, network.prefixLength));
    const usedAddresses = [...new Set(inside.map(({ address }) => canonicalAddress(address)))];
    // The directors check an unused network, so that a mistake shows before anything depends on it.
    return {
      network: { ...network, usedAddresses },
      nodeIds: inside.length === 0 ? directorIds : inside.map(({ nodeId }) => nodeId),
    };
  };
  const byNode = new Map<string, AddressProvider[]>();
  for (const provider of addressProviders) {
    const uses = provider.networks.map(describeUse);
    const nodes = machines
      .filter(({ id }) => uses.some(({ nodeIds }) => nodeIds.includes(id)))
      .map((node) => ({
        id: node.id,
        name: node.name,
        addresses: listFixedAddresses(node).map(({ address }) => address),
      }));
    for (const { id } of nodes) {
      const networks = uses.filter(({ nodeIds }) => nodeIds.includes(id)).map(({ network }) => network);
      byNode.set(id, [...(byNode.get(id) ?? []), { ...provider, networks, nodes }]);
    }
  }
  const sections = new Map(view.sections);
  for (const [id, own] of byNode) sections.set(id, { ...sections.get(id), addressProviders: own });
  return { ...view, sections };
}

/** Describes a change of the section for a dry run. */
export function providerSteps(
  before: readonly AddressProvider[] = [],
  after: readonly AddressProvider[] = [],
): PlannedStep[] {
  const list = (providers: readonly AddressProvider[]): string[] =>
    providers.flatMap(({ name, networks }) => networks.map((network) => `${formatNetwork(network)} through ${name}`));
  const [former, wanted] = [list(before), list(after)];
  return [
    ...former
      .filter((one) => !wanted.includes(one))
      .map((one) => ({ command: `stop moving ${one}`, reason: "the provider's route stays as it is" })),
    ...wanted
      .filter((one) => !former.includes(one))
      .map((one) => ({ command: `move ${one}`, reason: 'whenever this node becomes the holder' })),
  ];
}
