import { Injectable } from '@nestjs/common';
import type { DocumentSections, ServedSite } from '#libs/contracts';
import type { EntityManager } from 'typeorm';
import type { ClusterView } from '../../fleet/machine-documents/cluster-view.js';
import type { DocumentGate, Passage, Round } from '../../fleet/machine-documents/document-gate.js';
import type { Documents } from '../../fleet/machine-documents/order/readiness.js';
import { hashList } from '../../fleet/stored-documents/shared-list.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { nextWave, type RollingNode, type Turn } from './next-wave.js';
import { changedPools, hasPool, markOf, withFormerPools } from './pools.js';
import { readMinimum, readTurns, ROLL_STEP, rollingOperations, writeTurns } from './roll-record.js';
import { RollingNodes } from './rolling-nodes.js';

/** A change to the PHP pools of a node that is already running PHP. */
interface Disturbance {
  readonly machineId: string;
  readonly mark: string;
  readonly sites: readonly string[];
  /** The sites that the node serves until its turn comes. */
  readonly meanwhile: readonly ServedSite[];
}

/** Releases changes of PHP pools to a few nodes at a time, and all other changes to all nodes at once. */
@Injectable()
export class PoolGate implements DocumentGate {
  /** False if no rolling change is in progress, which saves the database queries. */
  mayRoll = true;

  constructor(
    private readonly nodes: RollingNodes,
    private readonly operations: OperationsService,
  ) {}

  async pass(
    tx: EntityManager,
    view: ClusterView,
    told: Documents,
    { operationId, round }: { operationId: string; round: Round },
  ): Promise<Passage> {
    const disturbances = disturbancesOf(view, told);
    if (disturbances.length === 0 && !this.mayRoll) return { view, record: () => Promise.resolve() };
    this.mayRoll = true;
    const findDisturbance = (node: Turn): Disturbance | undefined =>
      disturbances.find(({ machineId }) => machineId === node.machineId);
    const known = await this.nodes.readStates(tx, await readTurns(tx));
    const nodes = known.map((node) => ({ ...node, waiting: waitingOf(node, findDisturbance(node), operationId) }));
    const isNews = nodes.some(({ waiting }, index) => waiting !== null && waiting !== known[index]?.waiting);
    // Release the next nodes only for a new change of the pools or when the next wave is due. If an unrelated change,
    // such as the pause of a site move, released nodes, it would have to wait for their PHP reload.
    const admitted = isNews || round === 'wave' ? nextWave(nodes, await readMinimum(tx)).admitted : [];
    const held = disturbances.filter(({ machineId }) => !admitted.includes(machineId));
    return {
      view: holdingBack(view, held),
      record: async (revisions) => {
        const turns = nodes.map((node) =>
          admitted.includes(node.machineId)
            ? begun(node, revisions.get(node.machineId) ?? 0, findDisturbance(node)?.sites ?? [])
            : node,
        );
        await writeTurns(tx, turns);
        if (!isNews || held.length === 0) return;
        await tx.query('INSERT INTO site_roll_operation VALUES ($1) ON CONFLICT DO NOTHING', [operationId]);
        await this.operations.addStep(tx, operationId, ROLL_STEP);
        await this.operations.begin(operationId, ROLL_STEP.name, tx);
      },
    };
  }

  async foresee(tx: EntityManager, view: ClusterView, told: Documents): Promise<ClusterView> {
    if (!this.mayRoll) return view;
    const marks = new Map((await readTurns(tx)).map(({ machineId, waiting }) => [machineId, waiting?.mark]));
    return holdingBack(
      view,
      disturbancesOf(view, told).filter(({ machineId, mark }) => marks.get(machineId) === mark),
    );
  }

  async holds(tx: EntityManager, operationId: string): Promise<boolean> {
    return this.mayRoll && (await rollingOperations(tx)).includes(operationId);
  }
}

/** Most nodes have the same lists of sites, so each combination is examined only once. */
function disturbancesOf(view: ClusterView, told: Documents): Disturbance[] {
  const known = new Map<string, Omit<Disturbance, 'machineId'> | null>();
  return view.machines.flatMap(({ id: machineId }) => {
    const { sites: wanted, mounts = [] } = (view.sections?.get(machineId) ?? {}) as DocumentSections;
    const former = told.get(machineId)?.sections?.sites?.served;
    if (wanted === undefined || former === undefined) return [];
    const [formerHash, wantedHash] = [hashList(former).hash, hashList(wanted.served).hash];
    if (formerHash === wantedHash) return [];
    const stores = mounts.map(({ name }) => name);
    const key = [formerHash, wantedHash, ...stores].join();
    if (!known.has(key)) known.set(key, comparePools(former, wanted.served, stores));
    const disturbance = known.get(key);
    return disturbance ? [{ machineId, ...disturbance }] : [];
  });
}

function comparePools(
  former: readonly ServedSite[],
  wanted: readonly ServedSite[],
  stores: readonly string[],
): Omit<Disturbance, 'machineId'> | null {
  const sites = former.some(hasPool) ? changedPools(former, wanted) : [];
  if (sites.length === 0) return null;
  const meanwhile = withFormerPools(former, wanted, stores);
  return changedPools(meanwhile, wanted).length === 0 ? null : { mark: markOf(wanted), sites, meanwhile };
}

function holdingBack(view: ClusterView, held: readonly Disturbance[]): ClusterView {
  const sections = new Map(view.sections);
  for (const { machineId, meanwhile } of held) {
    const own = (sections.get(machineId) ?? {}) as DocumentSections;
    sections.set(machineId, { ...own, sites: { ...own.sites, served: meanwhile } });
  }
  return { ...view, sections };
}

function waitingOf({ waiting }: Turn, disturbance: Disturbance | undefined, operationId: string): Turn['waiting'] {
  if (disturbance === undefined) return null;
  const { mark } = disturbance;
  return waiting?.mark === mark ? waiting : { mark, operations: [...(waiting?.operations ?? []), operationId] };
}

/**
 * Records that a node has been sent the change. The rolling apply does not wait for a node that gets no visitors. A
 * node that failed to apply an earlier change keeps counting as failed because of that change.
 */
function begun(node: RollingNode, revision: number, sites: readonly string[]): Turn {
  const { machineId, waiting, taking, health } = node;
  const next = health === 'out' ? null : { revision, sites, operations: waiting?.operations ?? [] };
  return { machineId, waiting: null, taking: taking ?? next };
}
