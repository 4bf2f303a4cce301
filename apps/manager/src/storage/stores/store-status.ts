import type { ObservedStore } from '#libs/contracts';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import { hostNodeIdOf, livingReplica } from '../model/replica.js';
import { replicaStatus, readReplicaReport } from './replica-status.js';
import type { MountState, StoreMountView, StoreQuotasView, StoreReplicaView, StoreState } from './store.dto.js';
import type { StoreEntity } from '../model/store.entity.js';

export interface StoreSpace {
  readonly totalBytes: number;
  readonly freeBytes: number;
}

export interface StoreCondition {
  readonly state: StoreState;
  readonly reason: string;
  readonly observed: ObservedStore | null;
  /** Null if no node has reported the size and free space. */
  readonly room: StoreSpace | null;
  readonly mounts: readonly StoreMountView[];
  /** Absent unless the cluster sets the quotas of an external store. */
  readonly quotas?: StoreQuotasView;
  /** Absent if the store has no replica. */
  readonly replica?: StoreReplicaView;
  /** The two nodes of a replicated store. `makesBackups` is undefined if the node has not reported it. */
  readonly storeNodes?: readonly { readonly name: string; readonly makesBackups: boolean | undefined }[];
}

type Known = Pick<StoreEntity, 'id' | 'name' | 'kind' | 'nodeId' | 'replica'> & Partial<Pick<StoreEntity, 'quotaPath'>>;

/** Derives the condition of a store from the reports of its nodes. */
export function conditionOf(store: Known, machines: readonly ReportingNode[]): StoreCondition {
  const [condition, living] = [servedCondition(store, machines), livingReplica(store)];
  if (living === null) return condition;
  const replica = replicaStatus(living, machines);
  const isUnserved = condition.observed === null && condition.state === 'preparing';
  const storeNodes = living.copies
    .map(({ nodeId }) => readReplicaReport(living, nodeId, machines))
    .map(({ name, copy }) => ({ name, makesBackups: copy?.makesBackups }));
  return { ...condition, replica, storeNodes, reason: isUnserved ? replica.reason : condition.reason };
}

function servedCondition(store: Known, machines: readonly ReportingNode[]): StoreCondition {
  const mounts = machines.filter(({ roles }) => roles.includes('app-server')).map((machine) => mountOf(store, machine));
  if (store.kind === 'external') {
    const seen = machines.flatMap(({ report }) => report?.mounts ?? []).filter(({ id }) => id === store.id);
    const room = seen.find((mount) => mount.room !== undefined)?.room ?? null;
    return { ...externalState(mounts), ...quotaCondition(store, machines), room, mounts };
  }
  const storeNode = machines.find(({ id }) => id === hostNodeIdOf(store));
  if (storeNode === undefined) {
    const reason = `The node that hosted the store is no longer a member. Assign another node: directorate stores update ${store.name} --node …`;
    return { state: 'failed', reason, observed: null, room: null, mounts };
  }
  const observed = storeNode.report?.stores?.find(({ id }) => id === store.id) ?? null;
  const known = { observed, room: spaceOf(observed), mounts };
  if (storeNode.report === null) return { state: 'unknown', reason: storeNode.silence, ...known };
  if (observed?.isReadOnly === true)
    return {
      state: 'failed',
      reason: `Its file system has become read-only: see dmesg on ${storeNode.name}.`,
      ...known,
    };
  if (observed?.writeFault !== undefined)
    return { state: 'failed', reason: `${storeNode.name}: ${observed.writeFault}`, ...known };
  if (observed !== null) return { state: observed.state, reason: observed.detail, ...known };
  return { state: 'preparing', reason: `${storeNode.name} has not reported on the store yet.`, ...known };
}

function quotaCondition(
  { id, quotaPath = null }: Known,
  machines: readonly ReportingNode[],
): Pick<StoreCondition, 'observed' | 'quotas'> {
  if (quotaPath === null) return { observed: null };
  const observed = machines.flatMap(({ report }) => report?.stores ?? []).find((store) => store.id === id);
  if (observed !== undefined) return { observed, quotas: { state: observed.state, reason: observed.detail } };
  const reason = 'No app server has reported on the quotas. If one is down, put it into maintenance.';
  return { observed: null, quotas: { state: 'unknown', reason } };
}

function spaceOf(observed: ObservedStore | null): StoreSpace | null {
  const { totalBytes = null, freeBytes = null } = observed ?? {};
  return totalBytes === null || freeBytes === null ? null : { totalBytes, freeBytes };
}

function externalState(mounts: readonly StoreMountView[]): { readonly state: StoreState; readonly reason: string } {
  const told = mounts.filter(({ state }) => state !== 'unknown');
  const mounted = told.filter(({ state }) => state === 'mounted');
  if (told.length === 0) return { state: 'unknown', reason: 'No node that mounts the store has reported on it.' };
  const reason = `Mounted on ${mounted.length} of ${told.length} nodes.`;
  if (mounted.length > 0) return { state: 'ready', reason };
  const isComing = told.every(({ state }) => state === 'waiting');
  return { state: isComing ? 'preparing' : 'failed', reason: `${reason} ${told[0]?.reason ?? ''}`.trim() };
}

function mountOf({ id }: Known, machine: ReportingNode): StoreMountView {
  const toView = (state: MountState, reason: string, since: string | null = null): StoreMountView => ({
    nodeId: machine.id,
    name: machine.name,
    state,
    reason,
    since,
  });
  if (machine.report === null) return toView('unknown', machine.silence);
  const seen = machine.report.mounts?.find((mount) => mount.id === id);
  if (seen !== undefined) return toView(seen.state, seen.detail, seen.since);
  return toView('waiting', `${machine.name} has not mounted it yet.`);
}
