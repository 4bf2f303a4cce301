import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../../texts/index.js';
import type { Availability } from '../../../ui/availability.js';
import { hasGoneSilent } from '../../../ui/shown-state.js';
import { holdsData, type Resource, RESOURCE_PAGES, titleOfResource } from '../resources.js';
import type { Lane, MapNode, Place } from './lane.js';

type Status = Pick<Schemas['RedundancyStatusView'], 'resources' | 'voters'>;
type Failover = Schemas['FailoverResourceView'];
type Service = Pick<Schemas['VirtualServiceView'], 'spec' | 'realServers'>;

const t = texts.clusterMap;
const FAILOVER_STATES = {
  protected: { state: 'working', spare: 'ready' },
  unprotected: { state: 'working', spare: 'lost' },
  single: { state: 'working', spare: 'none' },
  moving: { state: 'waiting', spare: 'lost' },
  down: { state: 'down', spare: 'lost' },
  unknown: { state: 'unknown', spare: 'unknown' },
} as const satisfies Record<Failover['state'], Partial<Availability>>;

/** Returns a lane for everything that runs on nodes. A node without a recent report is never shown as active. */
export function listServiceLanes(
  nodes: readonly MapNode[],
  resources: readonly Resource[],
  services: readonly Service[],
  status: Status,
): Lane[] {
  const others = status.resources.filter(({ id }) => !resources.some(({ roleId }) => roleId === id));
  const lanes = [
    ...others.map(toFailoverLane),
    ...listRealServerLanes(services),
    ...resources.map((one) =>
      toResourceLane(
        one,
        status.resources.find(({ id }) => id === one.roleId),
      ),
    ),
    ...listVoterLanes(status),
  ];
  return lanes.map((lane) => ({
    ...lane,
    places: new Map(
      nodes.flatMap((node) => {
        const place = lane.places.get(node.id);
        return place === undefined ? [] : [[node.id, adjustToNode(place, node)]];
      }),
    ),
  }));
}

function adjustToNode(place: Place, node: MapNode): Place {
  if (node.spec.maintenance && (!node.status.fresh || place.state === 'unready')) return { state: 'resting' };
  return node.status.fresh ? place : { state: hasGoneSilent(node) ? 'failed' : 'unknown' };
}

function toFailoverLane({ id, kind, name, state, reason, active, standbys }: Failover): Lane {
  const [first = name, ...more] = name.split(', ');
  const judged = FAILOVER_STATES[state];
  const isWorking = judged.state === 'working';
  const places = new Map<string, Place>(
    standbys.map(({ nodeId, isReady }) => [nodeId, { state: isReady ? 'standby' : 'unready' }]),
  );
  if (active !== null) places.set(active.nodeId, { state: isWorking ? 'active' : 'unready' });
  return {
    id,
    section: kind === 'manager' ? 'control' : 'serving',
    title: { manager: t.manager, 'virtual-ip': t.virtualIps(first, more.length), 'writer-role': name }[kind],
    page: '/redundancy/takeover',
    availability: { ...judged, reason: isWorking ? '' : (reason ?? ''), spareReason: reason ?? '' },
    places,
  };
}

function toResourceLane(resource: Resource, role: Failover | undefined): Lane {
  const { id, kind, availability, nodeIds, activeNodeIds } = resource;
  const judge = (nodeId: string): Place['state'] => {
    if (activeNodeIds.includes(nodeId)) return 'active';
    return role?.standbys.some((one) => one.nodeId === nodeId && one.isReady) === true ? 'standby' : 'unready';
  };
  return {
    id,
    section: holdsData(resource) ? 'data' : 'serving',
    title: titleOfResource(resource),
    page: RESOURCE_PAGES[kind],
    availability,
    places: new Map(nodeIds.map((nodeId) => [nodeId, { state: judge(nodeId) }])),
  };
}

/** One lane stands for all virtual services, because there can be hundreds. */
function listRealServerLanes(services: readonly Service[]): Lane[] {
  const counts = new Map<string, { up: number; all: number }>();
  for (const { spec, status } of services.flatMap((service) => (service.spec.enabled ? service.realServers : []))) {
    if (spec.nodeId === null) continue;
    const { up, all } = counts.get(spec.nodeId) ?? { up: 0, all: 0 };
    const isUp = status.state === 'up' && spec.adminState === 'enabled';
    counts.set(spec.nodeId, { up: up + Number(isUp), all: all + 1 });
  }
  const places = new Map<string, Place>(
    [...counts].map(([nodeId, { up, all }]) => [
      nodeId,
      up === all ? { state: 'active' } : { state: 'unready', text: t.inService(up, all) },
    ]),
  );
  return places.size === 0
    ? []
    : [{ id: 'real-servers', section: 'serving', title: t.realServers, page: '/services', places }];
}

function listVoterLanes({ voters }: Status): Lane[] {
  if (voters.length === 0) return [];
  const places = new Map<string, Place>(
    voters.map(({ nodeId, reason }) => [
      nodeId,
      reason === null ? { state: 'active', text: t.voting } : { state: 'unready' },
    ]),
  );
  const note = texts.voters.count(voters.filter(({ reason }) => reason === null).length, voters.length);
  return [{ id: 'voters', section: 'control', title: t.voters, page: '/redundancy/takeover', note, places }];
}
