import type { MachineReport, MachineResources, TrafficRule } from '#libs/contracts';
import type { ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { lackOfCopySpace, lackOfDirectories } from './group-data.js';
import type { GroupCheckView } from './group.dto.js';
import { type GroupSpec, type Identity, nodesOf, substitutesOf } from './group.js';
import { prefixLengthFor } from './networks.js';

export interface SeenNode extends Pick<ViewedMachine, 'id' | 'name' | 'addresses' | 'routedNetworks'> {
  /** Undefined while the cluster's firewall is off. */
  readonly firewallRules?: readonly Pick<TrafficRule, 'kind' | 'ports'>[] | undefined;
  /** Null if the node is not reporting. */
  readonly report: Pick<MachineReport, 'resources' | 'services' | 'standbyData'> | null;
}

interface Measured extends MachineResources {
  readonly name: string;
}

/**
 * A node that may have to take over from a regular node. If the substitute is a survivor, it must carry the regular's
 * load in addition to its own.
 */
interface Replacement {
  readonly regular: Measured;
  readonly substitute: Measured;
  readonly isSurvivor: boolean;
}

const NAMED_AT_MOST = 5;
const GOOD: Readonly<Record<GroupCheckView['name'], string>> = {
  nodes: 'All nodes report.',
  network: 'Every node is in the networks of the aliases that it may get.',
  services: 'Every node has the services that it may have to run.',
  processors: 'No node has fewer processors than a node that it may replace.',
  memory: 'There is enough memory for what the regulars use now.',
  disk: 'There is enough disk space for what the regulars use now.',
};

/** Checks whether the nodes of a group could replace each other. */
export function preflight(spec: GroupSpec, members: readonly SeenNode[]): GroupCheckView[] {
  const seen = (ids: readonly string[]): SeenNode[] => members.filter(({ id }) => ids.includes(id));
  const ofCandidates = (lacks: (node: SeenNode, identity: Identity) => string[]): string[] =>
    spec.identities.flatMap((one) =>
      seen([one.nodeId, ...substitutesOf(spec, one)]).flatMap((node) => lacks(node, one)),
    );
  const replacements = spec.identities.flatMap((identity) =>
    seen([identity.nodeId])
      .flatMap(measured)
      .flatMap((regular) =>
        seen(substitutesOf(spec, identity)).flatMap((node) =>
          measured(node).map((substitute) => ({ regular, substitute, isSurvivor: !spec.standbyIds.includes(node.id) })),
        ),
      ),
  );
  const nodes = seen(nodesOf(spec));
  const silent = nodes.filter(({ report }) => report === null);
  const unmeasured = nodes.filter(({ report }) => report?.resources === undefined);
  const gone =
    nodes.length < nodesOf(spec).length ? ['A node has left the cluster: replace it with another node.'] : [];
  return [
    check('nodes', [...gone, ...silent.map(({ name }) => `${name} does not report.`)], []),
    check('network', [...ofCandidates(lackOfNetworks), ...ofCandidates(lackOfFirewallRules)], []),
    check('services', [...ofCandidates(lackOfServices), ...ofCandidates(lackOfDirectories)], silent),
    check('processors', replacements.flatMap(lackOfProcessors), unmeasured),
    check(
      'memory',
      replacements.flatMap((one) => lackOfSpace('memory', one)),
      unmeasured,
    ),
    check(
      'disk',
      [...replacements.flatMap((one) => lackOfSpace('disk', one)), ...lackOfCopySpace(spec, nodes)],
      unmeasured,
    ),
  ];
}

/** Lists the resources in which a node is too small to replace the regular of an identity. */
export function shortfallsOf(
  spec: GroupSpec,
  roleId: string,
  successorId: string,
  members: readonly SeenNode[],
): string[] {
  const regularId = spec.identities.find((one) => one.roleId === roleId)?.nodeId;
  const [regular, substitute] = [regularId, successorId].map(
    (id) => members.filter((one) => one.id === id).flatMap(measured)[0],
  );
  if (regular === undefined || substitute === undefined || regularId === successorId) return [];
  const one = { regular, substitute, isSurvivor: !spec.standbyIds.includes(successorId) };
  return [...lackOfProcessors(one), ...lackOfSpace('memory', one), ...lackOfSpace('disk', one)];
}

function check(name: GroupCheckView['name'], found: readonly string[], unheard: readonly SeenNode[]): GroupCheckView {
  const lacks = [...new Set(found)];
  const more = lacks.length > NAMED_AT_MOST ? [`And ${lacks.length - NAMED_AT_MOST} more.`] : [];
  if (lacks.length > 0) return { name, state: 'warning', text: [...lacks.slice(0, NAMED_AT_MOST), ...more].join(' ') };
  if (unheard.length === 0) return { name, state: 'good', text: GOOD[name] };
  return { name, state: 'unknown', text: `No data from ${unheard.map((node) => node.name).join(', ')}.` };
}

const measured = ({ name, report }: SeenNode): Measured[] =>
  report?.resources === undefined ? [] : [{ name, ...report.resources }];

const lackOfNetworks = (node: SeenNode, { addresses }: Identity): string[] =>
  addresses
    .filter(({ address }) => prefixLengthFor(address, node) === undefined)
    .map(({ address }) => `${node.name} is not in the network of ${address}.`);

/** The holder's own health checks bypass its firewall. Without checks, the ports of the services are unknown. */
function lackOfFirewallRules({ name, firewallRules }: SeenNode, identity: Identity): string[] {
  if (firewallRules === undefined) return [];
  const describe = (what: string): string => `The firewall of ${name} has no rule for ${what} of ${identity.name}.`;
  const checkedPorts = (identity.health?.checks ?? []).flatMap(({ port }) => port ?? []);
  if (checkedPorts.length === 0)
    return identity.services.length === 0 || firewallRules.some(({ kind }) => kind === 'allow')
      ? []
      : [describe('the services')];
  const open = firewallRules.filter(({ kind }) => kind !== 'block').flatMap(({ ports }) => ports);
  return checkedPorts
    .filter((port) => !open.some(({ from, to }) => from <= port && port <= to))
    .map((port) => describe(`port ${port}`));
}

const lackOfServices = ({ name, report }: SeenNode, { services }: Identity): string[] =>
  services
    .filter((service) => report?.services.every((own) => own.name !== service) === true)
    .map((service) => `${name} has no service ${service} in its catalogue.`);

const lackOfProcessors = ({ regular, substitute }: Replacement): string[] =>
  substitute.processors < regular.processors
    ? [`${regular.name} has ${regular.processors} processors, ${substitute.name} only ${substitute.processors}.`]
    : [];

/**
 * Checks whether a substitute has enough memory or disk space. For a standby, the total capacity counts rather than the
 * free capacity. The standby may already be running the same services, because it is preloaded or has taken over, and
 * their usage must not be counted twice.
 */
function lackOfSpace(what: 'memory' | 'disk', { regular, substitute, isSurvivor }: Replacement): string[] {
  const used = regular[`${what}Bytes`] - regular[`${what}FreeBytes`];
  const available = isSurvivor ? substitute[`${what}FreeBytes`] : substitute[`${what}Bytes`];
  if (available >= used) return [];
  return [
    `${regular.name} uses ${gib(used)} of ${what}, ${substitute.name} has ${gib(available)}${isSurvivor ? ' free' : ''}.`,
  ];
}

const gib = (bytes: number): string => `${(bytes / 1024 ** 3).toFixed(1)} GiB`;
