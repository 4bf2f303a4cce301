import type { RootFault } from '#libs/contracts';
import type { ObservedState } from '#libs/domain';
import { ASK_PROVIDER } from '#libs/errors';
import { judgeSilence, type ReportingNode } from '../../fleet/node-reports/reports.js';
import type { SiteAvailabilityView } from './site-availability.dto.js';
import type { ServingState, SiteNodeView } from './site.dto.js';
import type { SiteEntity } from '../model/site.entity.js';
import type { NodeAddress } from '../../fleet/machine-documents/cluster-view.js';
import { isForOwner, wordCondition } from '../../platform/actor/audience.js';

export interface SiteCondition {
  readonly state: ObservedState;
  readonly reason: string;
  readonly nodes: readonly SiteNodeView[];
}

export interface SiteNodeAddress extends Pick<NodeAddress, 'address' | 'nodeId'> {
  /** Whether a virtual service passes the visitors on. Otherwise only the address's own node can serve them. */
  readonly isBalanced: boolean;
  /** Whether that node has the role. Maintenance makes no difference, because it does not drain direct traffic. */
  readonly isAppServer: boolean;
}

type JudgedSite = Pick<SiteEntity, 'id' | 'state' | 'storeId' | 'name'> & Partial<Pick<SiteEntity, 'virtualIp'>>;

/** Indexes the nodes' reports by site. It is built once for a whole list of sites. */
export class ServedSites {
  /** The silent nodes that are known to be down. */
  readonly downNodeIds: ReadonlySet<string>;
  private readonly nodes;
  /** The problems that stores report with site directories, by store id and site name. */
  private readonly folderFaults: ReadonlyMap<string, string>;

  /** What is wrong with the node addresses whose node is silent, was removed or serves no sites. */
  private readonly ownerFaults = new Map<string, Pick<SiteCondition, 'state' | 'reason'>>();
  /** The id of the only node that serves an address. */
  private readonly soleServers = new Map<string, string>();

  constructor(machines: readonly ReportingNode[], nodeAddresses: readonly SiteNodeAddress[] = []) {
    for (const { address, nodeId, isBalanced, isAppServer } of nodeAddresses) {
      const owner = machines.find(({ id }) => id === nodeId);
      if (owner === undefined)
        this.ownerFaults.set(address, {
          state: 'down',
          reason: `Its address ${address} belongs to a node that was removed. Give the site another address.`,
        });
      else if (owner.report === null)
        this.ownerFaults.set(address, {
          state: judgeSilence(owner).state,
          reason: `Only ${owner.name} has its address ${address}. ${owner.silence}`,
        });
      else if (!isBalanced && !isAppServer)
        this.ownerFaults.set(address, {
          state: 'down',
          reason: `Its address ${address} belongs to ${owner.name}, which does not have the role app-server. Give the node that role, or the site another address.`,
        });
      else if (!isBalanced) this.soleServers.set(address, nodeId);
    }
    this.downNodeIds = new Set(machines.filter(({ isDown }) => isDown === true).map(({ id }) => id));
    this.nodes = machines
      .filter(({ roles }) => roles.includes('app-server'))
      .map((machine) => ({ machine, sites: new Map(machine.report?.sites?.map((site) => [site.id, site])) }));
    const stores = machines.flatMap(({ report }) => report?.stores ?? []);
    this.folderFaults = new Map(
      stores.flatMap(({ id, folderFaults = [] }) => folderFaults.map(({ name, detail }) => [`${id} ${name}`, detail])),
    );
  }

  findDirectoryFault({ storeId, name }: Pick<SiteEntity, 'storeId' | 'name'>): string | undefined {
    return this.folderFaults.get(`${storeId} ${name}`);
  }

  /** All app servers read the same files, but only one that has had a visitor may know of their fault. */
  findRootFault({ id }: Pick<SiteEntity, 'id'>): RootFault | undefined {
    return this.nodes.map(({ sites }) => sites.get(id)?.rootFault).find((one) => one !== undefined);
  }

  readCondition({ id, state, storeId, name, virtualIp = '' }: JudgedSite, addressFault?: string): SiteCondition {
    if (state === 'archived') return { state: 'down', reason: 'It is archived.', nodes: [] };
    const nodes = this.nodes.map(({ machine, sites }): SiteNodeView => {
      const toView = (serving: ServingState, reason: string, since: string | null = null): SiteNodeView => ({
        nodeId: machine.id,
        name: machine.name,
        state: serving,
        reason,
        since,
      });
      const seen = sites.get(id);
      if (machine.report === null) return toView('unknown', machine.silence);
      if (seen !== undefined) return toView(seen.state, seen.detail, seen.since);
      if (machine.siteIds?.has(id) === true) return toView('serving', 'is served');
      const { sitesOmitted = 0, sitesHash } = machine.report;
      if (sitesHash !== undefined && machine.siteIds === undefined)
        return toView('unknown', `${machine.name} serves a list of sites that this manager does not know.`);
      if (sitesHash === undefined && sitesOmitted > 0)
        return toView('serving', 'The node serves too many sites to report each one.');
      return toView('waiting', `${machine.name} has not set up the site yet.`);
    });
    const sole = nodes.find(({ nodeId }) => nodeId === this.soleServers.get(virtualIp));
    const isCutOff = sole !== undefined && !ANSWERING.includes(sole.state);
    const served = this.ownerFaults.get(virtualIp) ?? summary(isCutOff ? [sole] : nodes, this.downNodeIds);
    const warning = this.nodes.map(({ sites }) => sites.get(id)?.warning).find((one) => one !== undefined);
    const fault =
      this.findDirectoryFault({ storeId, name }) ?? (served.state === 'up' ? (addressFault ?? warning) : undefined);
    if (fault === undefined) return { ...served, nodes };
    return { state: served.state === 'up' ? 'degraded' : served.state, reason: fault, nodes };
  }
}

/** A site whose visitors get errors is down, even if the app servers do their part. */
export function addOutage(condition: SiteCondition, { state, reason }: SiteAvailabilityView): SiteCondition {
  if (state !== 'down' || condition.state === 'down') return condition;
  return { ...condition, state, reason: condition.state === 'up' ? reason : `${reason} ${condition.reason}` };
}

const OWNER_REASONS: Readonly<Record<ServingState, string>> = {
  serving: 'is served',
  suspended: 'visitors see a page that says it is suspended',
  paused: 'only static files are served; PHP requests wait',
  waiting: 'The site is being set up.',
  failed: `The site could not be set up. ${ASK_PROVIDER}`,
  unknown: 'There is no recent report on the site.',
};

/** The reasons name nodes and quote their reports, so the owner of the site gets others. */
export function wordSiteCondition(condition: SiteCondition, siteState: SiteEntity['state']): SiteCondition {
  if (!isForOwner() || siteState === 'archived') return condition;
  const nodes = condition.nodes.map(({ nodeId, name, state, since }) => ({
    nodeId,
    name,
    state,
    reason: OWNER_REASONS[state],
    since,
  }));
  const isStarting = nodes.some(({ state }) => state === 'waiting') && !nodes.some(({ state }) => state === 'failed');
  return { ...wordCondition(condition, 'site'), ...(isStarting && { reason: OWNER_REASONS.waiting }), nodes };
}

const ANSWERING: readonly ServingState[] = ['serving', 'suspended', 'paused'];

function summary(
  nodes: readonly SiteNodeView[],
  downNodeIds: ReadonlySet<string>,
): Pick<SiteCondition, 'state' | 'reason'> {
  if (nodes.length === 0) return { state: 'down', reason: 'No node has the role app-server.' };
  const answering = nodes.filter(({ state }) => ANSWERING.includes(state));
  const [worst] = nodes.filter(({ state }) => !ANSWERING.includes(state));
  if (worst === undefined) return { state: 'up', reason: `Served by ${named(nodes)}.` };
  const reason = `Not served by ${worst.name}: ${worst.reason}`;
  if (answering.length > 0) return { state: 'degraded', reason };
  const mayServe = nodes.some(({ nodeId, state }) => state === 'unknown' && !downNodeIds.has(nodeId));
  return { state: mayServe ? 'unknown' : 'down', reason };
}

const named = (nodes: readonly SiteNodeView[]): string =>
  nodes.length <= 3 ? nodes.map(({ name }) => name).join(', ') : `all ${nodes.length} nodes`;
