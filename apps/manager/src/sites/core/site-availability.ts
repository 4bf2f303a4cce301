import type { RootFault } from '#libs/contracts';
import type {
  AvailabilityState,
  ClientAvailabilityView,
  SpareState,
} from '../../fleet/availability/availability.dto.js';
import {
  findWorstSpare,
  findWorstState,
  judgePoolSpare,
  type Spare,
  SPARE_READY,
  WORKING,
} from '../../fleet/availability/availability.js';
import type { SiteState } from '../model/site.js';
import type { Entrance } from './entrances.js';
import type { SiteAvailabilityView, SiteCause } from './site-availability.dto.js';
import type { SiteNodeView } from './site.dto.js';

export interface SitePart extends Pick<ClientAvailabilityView, 'state' | 'spare'> {
  /** The ids of the objects and nodes that provide it. */
  readonly ids?: readonly string[];
}

/** Everything that a visitor's request passes through. */
export interface SiteParts {
  readonly state: SiteState;
  /** Nodes may still be applying the site's last change. */
  readonly isJustChanged: boolean;
  readonly nodes: readonly Pick<SiteNodeView, 'nodeId' | 'state'>[];
  /** The silent nodes that are known to be down. */
  readonly downNodeIds?: ReadonlySet<string>;
  readonly rootFault?: RootFault | undefined;
  /** One for each address of the site. */
  readonly entrances: readonly Pick<Entrance, 'state' | 'spare' | 'nodeIds' | 'isDirect' | 'ids'>[];
  readonly storeId?: string;
  readonly store: SitePart;
  /** Null if the site has no database. */
  readonly database: SitePart | null;
}

export const CAUSE_NOUNS: Readonly<Record<SiteCause, string>> = {
  store: 'storage',
  servers: 'web server',
  address: 'address',
  database: 'database',
  files: 'files',
};

const ROOT_REASONS: Readonly<Record<RootFault, string>> = {
  missing: "The site's document root does not exist. Create that directory, or change the setting.",
  closed: "The web server may not enter the site's document root. Give the directories the mode 755.",
  'unreadable-index': "The web server may not read the site's index file. Give the public files the mode 644.",
};

/** What a site needs of the cluster. */
type ClusterCause = Exclude<SiteCause, 'files'>;

const PARTIAL_REASONS: Readonly<Record<ClusterCause, string>> = {
  store: 'The site cannot save files.',
  servers: 'Some requests to the site fail or have to wait.',
  address: 'Some visitors cannot reach the site.',
  database: 'Some requests to the database fail.',
};

export function judgeSiteAvailability(parts: SiteParts): SiteAvailabilityView {
  const { store, database, entrances } = parts;
  if (parts.state !== 'active') {
    const reason = `The site is ${parts.state === 'archived' ? 'deleted' : parts.state}.`;
    return { state: 'off', reason, cause: null, spare: 'none', spareReason: reason };
  }
  const servers = judgeServers(parts);
  const spare = findWorstSpare(
    describeSpare('servers', servers.spare),
    describeSpare('database', database?.spare ?? 'ready'),
    describeSpare('store', store.spare),
    ...entrances.map((one) => describeSpare('address', one.spare)),
  );
  const ofStore = { cause: 'store', state: store.state } as const;
  // The app servers and their health checks fail for as long as they wait for the store.
  const { cause, state } =
    store.state === 'waiting' || store.state === 'starting'
      ? ofStore
      : findWorstState<{ cause: ClusterCause; state: AvailabilityState }>(
          ofStore,
          { cause: 'servers', state: servers.state },
          { cause: 'address', state: servers.state === 'starting' ? 'starting' : judgeAddresses(entrances) },
          { cause: 'database', state: database?.state ?? 'working' },
        );
  if (parts.rootFault !== undefined && state !== 'down')
    return { state: 'down', reason: ROOT_REASONS[parts.rootFault], cause: 'files', ...spare };
  if (state === 'working') return { ...WORKING, cause: null, ...spare };
  return { state, reason: describeProblem(cause, state), cause, ...spare };
}

/** Lists the ids of the objects and nodes behind each part of a site that fails, so that their alarms can name it. */
export function listCulpritIds(parts: SiteParts): string[] {
  const { store, database, entrances, nodes } = parts;
  const unserving = nodes.filter(({ state }) => state !== 'serving').map(({ nodeId }) => nodeId);
  // The alarm about sites that app servers cannot serve has the store as its subject.
  const servers = { ...judgeServers(parts), ids: [...unserving, parts.storeId ?? ''] };
  const failing = [store, servers, database, ...entrances].filter(
    (part) => part !== null && part.state !== 'working' && part.state !== 'starting',
  );
  return [...new Set(failing.flatMap((part) => part?.ids ?? []))];
}

/** A node that gets no visitors cannot fail them, and is no spare either. */
function judgeServers({ nodes, entrances, isJustChanged, downNodeIds }: SiteParts): SitePart {
  const usedIds = entrances.flatMap(({ nodeIds }) => nodeIds ?? []);
  const used = usedIds.length === 0 ? nodes : nodes.filter(({ nodeId }) => usedIds.some((ids) => ids.has(nodeId)));
  const count = (state: SiteNodeView['state']): number => used.filter((node) => node.state === state).length;
  const [serving, failed, behind] = [count('serving'), count('failed'), count('waiting') + count('suspended')];
  const isDirect = entrances.every((one) => one.isDirect);
  const { spare } = judgePoolSpare(serving, isDirect ? used.length : nodes.length, CAUSE_NOUNS.servers);
  if (isJustChanged && behind > 0 && failed === 0) return { state: 'starting', spare };
  if (count('paused') > 0) return { state: 'partial', spare };
  if (serving > 0) return { state: failed + behind > 0 ? 'partial' : 'working', spare };
  const mayServe = used.some(({ nodeId, state }) => state === 'unknown' && downNodeIds?.has(nodeId) !== true);
  return { state: mayServe ? 'unknown' : 'down', spare };
}

function judgeAddresses([first, ...others]: SiteParts['entrances']): AvailabilityState {
  if (first === undefined) return 'down';
  const { state } = findWorstState(first, ...others);
  const isReachable = [first, ...others].some((one) => one.state === 'working');
  return isReachable && (state === 'down' || state === 'waiting') ? 'partial' : state;
}

function describeProblem(cause: ClusterCause, state: AvailabilityState): string {
  const noun = CAUSE_NOUNS[cause];
  if (state === 'starting')
    return cause === 'database' ? 'The database of the site is starting.' : 'The site is being set up.';
  if (state === 'waiting') return `The site waits for its ${noun}.`;
  if (state === 'unknown') return `There is no recent report on the site's ${noun}.`;
  return state === 'partial' ? PARTIAL_REASONS[cause] : `The site's ${noun} is down.`;
}

function describeSpare(cause: SiteCause, spare: SpareState): Spare {
  const noun = CAUSE_NOUNS[cause];
  if (spare === 'ready') return SPARE_READY;
  if (spare === 'unknown') return { spare, spareReason: `It is not known whether the site's ${noun} has a spare.` };
  return { spare, spareReason: `The site's ${noun} has no spare${spare === 'lost' ? ' at the moment' : ''}.` };
}
