import type { MachineState, RealServerPreparation } from '#libs/contracts';
import { activeDirectorOfAddress, directorsOf } from '../active-director.js';
import type { ClusterView, ViewedMachine } from '../cluster-view.js';
import { buildMachineState, isSameDesire } from '../machine-document.js';
import type { ChangedDocument } from '../machine-state-publisher.js';
import { Preparations, PreparationSet } from '../real-server-preparations.js';
import { changeKey, type PreparationChange } from './preparation-change.js';
import { type Documents, Readiness } from './readiness.js';
import { ServedServices } from './served-services.js';

/** The current state from which the next configuration documents are computed. */
export interface Standing {
  readonly documents: Documents;
  /** The highest revision used per node, including those outside `documents`. */
  readonly used: ReadonlyMap<string, number>;
  readonly changes: readonly PreparationChange[];
}

export interface RollOut {
  /** Only the documents that changed. */
  readonly documents: readonly ChangedDocument[];
  /** The changes to nodes' network setup that are still unfinished after these configuration documents. */
  readonly changes: readonly PreparationChange[];
}

/**
 * Computes the next configuration documents on the way to the desired state, in an order that drops no traffic. When a
 * server is added, its node sets up its network first, and the directors start sending traffic once the node has
 * confirmed that. When a server is removed, the directors stop sending traffic first, and the node undoes its setup
 * once they have confirmed that. The steps that are still pending are returned in `changes`.
 */
export function rollOut(view: ClusterView, standing: Standing, operationId: string): RollOut {
  const preparations = new Preparations(view);
  const readiness = new Readiness(view, standing.documents, standing.changes);
  const served = new ServedServices(preparations, readiness);
  const services = view.virtualServices.map((service) => served.limitToReady(service));
  const needed = preparations.byMachine([...view.virtualServices, ...services]);
  const departing = new Departures({ ...view, virtualServices: services }, standing, needed);
  const documents = view.machines.flatMap((machine): ChangedDocument[] => {
    const before = standing.documents.get(machine.id) ?? null;
    const elsewhere = standing.used.get(machine.id) ?? 0;
    const revision = Math.max(before?.revision ?? 0, elsewhere) + 1;
    const all = new PreparationSet([...(needed.get(machine.id)?.list() ?? []), ...departing.listKept(machine)]);
    const after = buildMachineState(machine, { ...view, virtualServices: services }, revision, all.list());
    // After a database restore, a node may have a newer configuration document than the database knows. Such a node
    // needs a new document even if nothing changed in the database.
    return before !== null && elsewhere <= before.revision && isSameDesire(before, after) ? [] : [{ before, after }];
  });
  const takenOver = view.virtualServices.filter((service) => readiness.isTakenOver(service));
  const changes = [
    ...standing.changes.filter((change) => isOpen(change, needed)),
    ...arriving(documents, readiness, preparations.ofServers(takenOver), operationId),
    ...departing.begun(documents, operationId),
  ];
  return { documents, changes };
}

/** True if a previously recorded change is still in progress. */
function isOpen(
  { machineId, preparation, phase }: PreparationChange,
  needed: ReadonlyMap<string, PreparationSet>,
): boolean {
  const isNeeded = needed.get(machineId)?.has(preparation);
  if (isNeeded === undefined || phase === 'departed') return false;
  return phase === 'departing' ? !isNeeded : isNeeded;
}

/**
 * Lists the preparations (network setup for a real server) that these configuration documents require for the first
 * time.
 */
function arriving(
  documents: readonly ChangedDocument[],
  readiness: Readiness,
  takenOver: ReadonlyMap<string, PreparationSet>,
  operationId: string,
): PreparationChange[] {
  return documents.flatMap(({ before, after: { machineId, realServer, revision } }) => {
    const known = new PreparationSet(before?.realServer);
    return realServer
      .filter((one) => !known.has(one) && !readiness.isInPlace(machineId, one))
      .filter((one) => takenOver.get(machineId)?.has(one) !== true)
      .map(
        (preparation) => ({ machineId, preparation, phase: 'arriving', revision, directors: {}, operationId }) as const,
      );
  });
}

/**
 * Tracks the preparations (network setup for a real server) that are no longer configured. A node keeps such a setup as
 * long as a director may still send it traffic.
 */
class Departures {
  private readonly kept = new Map<string, readonly RealServerPreparation[]>();
  private readonly known: ReadonlyMap<string, PreparationChange>;

  constructor(
    private readonly view: ClusterView,
    private readonly standing: Standing,
    private readonly needed: ReadonlyMap<string, PreparationSet>,
  ) {
    this.known = new Map(standing.changes.map((change) => [changeKey(change), change]));
    for (const machine of view.machines) {
      const before = standing.documents.get(machine.id)?.realServer ?? [];
      const left = before.filter((preparation) => needed.get(machine.id)?.has(preparation) !== true);
      if (left.length > 0)
        this.kept.set(
          machine.id,
          left.filter((one) => this.isKept(machine, one)),
        );
    }
  }

  listKept({ id }: ViewedMachine): readonly RealServerPreparation[] {
    return this.kept.get(id) ?? [];
  }

  /**
   * Lists the network setups whose removal starts with these configuration documents. Each entry names the revisions
   * that the directors must apply before the node may remove the setup.
   */
  begun(documents: readonly ChangedDocument[], operationId: string): PreparationChange[] {
    const newest = new Map(documents.map(({ after }) => [after.machineId, after.revision]));
    return this.view.machines.flatMap((machine) =>
      this.listKept(machine)
        .filter((preparation) => !this.known.has(changeKey({ machineId: machine.id, preparation })))
        .map((preparation) => ({
          machineId: machine.id,
          preparation,
          phase: 'departing',
          revision: 0,
          operationId,
          directors: Object.fromEntries(
            this.directorsTo(machine).map(({ machineId, revision }) => [machineId, newest.get(machineId) ?? revision]),
          ),
        })),
    );
  }

  private isKept(machine: ViewedMachine, preparation: RealServerPreparation): boolean {
    const known = this.known.get(changeKey({ machineId: machine.id, preparation }));
    if (!this.isHarmless(machine, preparation)) return false;
    if (known !== undefined) return known.phase === 'departing';
    return this.directorsTo(machine).length > 0;
  }

  /**
   * True if a node can safely keep a network setup that is being removed, until the directors have stopped using it.
   *
   * Keeping the setup is harmful if the node now holds the virtual IP itself, because the node must then announce the
   * address. It is also harmful if the setup routes replies through a director that stops forwarding, because the node
   * would be cut off. For that reason, node and director change at the same time when the last masqueraded service is
   * removed, and when the routing rule covers all of the node's traffic.
   */
  private isHarmless(machine: ViewedMachine, preparation: RealServerPreparation): boolean {
    const { view } = this;
    if (preparation.method !== 'masquerading')
      return activeDirectorOfAddress(preparation.virtualIp, view)?.id !== machine.id;
    if (preparation.port === 0) return false;
    const director = view.machines.find(({ addresses }) =>
      addresses.some(({ address }) => address === preparation.directorIp),
    );
    const isOther = (one: RealServerPreparation): boolean =>
      one.method !== 'masquerading' || one.address !== preparation.address || one.port !== preparation.port;
    return (
      (this.needed.get(machine.id)?.list() ?? []).every(isOther) &&
      view.virtualServices.some(
        (service) =>
          service.isEnabled &&
          directorsOf(service, view).some(({ id }) => id === director?.id) &&
          service.realServers.some(({ config }) => config.forwardingMethod === 'masquerading'),
      )
    );
  }

  /** Returns the current configuration documents of other directors that send traffic to this node. */
  private directorsTo({ id, addresses }: ViewedMachine): MachineState[] {
    const own = new Set(addresses.map(({ address }) => address));
    return this.view.machines.flatMap((director) => {
      const document = this.standing.documents.get(director.id);
      const leadsThere = document?.director?.virtualServices.some(
        ({ realServers, pool }) =>
          realServers.some(({ nodeId }) => nodeId === id) || pool.sorryServers.some(({ address }) => own.has(address)),
      );
      return director.id !== id && document !== undefined && leadsThere === true ? [document] : [];
    });
  }
}
