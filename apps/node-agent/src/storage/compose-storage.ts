import type { MachineReport, MachineState, ObservedStore, BackupStatus, KeptStore } from '#libs/contracts';
import type { Dialer } from '#libs/checks';
import { type Host, LinuxNfsClients, LinuxReplica } from '#libs/host';
import type { RoleDriver } from '#libs/redundancy';
import type { Membership } from '../identity/identity.js';
import type { MachinePart } from '../machine-state/part.js';
import type { EffectSink } from '../machine-state/pending-effects.js';
import { isNodeSilent } from '../shared/answers-ping.js';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import type { NewEvent } from '../shared/new-event.js';
import type { StateDirectory } from '../shared/state-directory.js';
import { Arrivals } from './copies/arrivals.js';
import { CopiesPart } from './copies/copies.part.js';
import { connectToReceiver } from './copies/copy-connection.js';
import { ExternalQuotaLoop } from './external-quota-loop.js';
import { MountEvents, type MountListener } from './mount-events.js';
import { MountWatch } from './mount-watch.js';
import { MountsPart } from './mounts.part.js';
import { unmountOwnExport } from './own-export.js';
import { PatientPart } from './patient-part.js';
import { DeadClients } from './replica/dead-clients.js';
import { ReplicatedStoresPart } from './replica/replicated-stores.part.js';
import { StoreDriver } from './replica/store-driver.js';
import { StoreService } from './replica/store-service.js';
import { createSilentClientsLoop } from './silent-clients.js';
import type { StoreStates } from './store-states.js';
import { StoresPart } from './stores.part.js';
import { UsedStores, type UsedStore } from './used-stores.js';
import { WriteWatch } from './write-watch.js';

const CHECK_EVERY_MS = 10_000;

export interface StorageContext {
  readonly host: Pick<Host, 'storeServer' | 'mounts' | 'copier' | 'commands' | 'modules' | 'files'>;
  readonly dialer: Pick<Dialer, 'ping' | 'connect'>;
  readonly folder: StateDirectory;
  /** Returns null if this node does not back up its stores. */
  readonly backups: () => { statusOf(storeId: string): BackupStatus } | null;
  readonly clock: Clock;
  readonly log: Log;
  readonly effects: EffectSink;
  readonly tell: (event: NewEvent) => void;
  readonly wakeReporter: () => void;
  readonly wakeReconciler: () => void;
  readonly member: () => Membership | null;
  readonly document: () => MachineState | null;
}

/** The stores that this node hosts and mounts. */
export interface Storage {
  /**
   * The parts, in an order that matters: copying stops before a site's directory is archived, and hosted stores are
   * ready before they are mounted.
   */
  readonly parts: readonly MachinePart[];
  readonly states: StoreStates;
  /** The driver for the writer role of a replicated store. */
  readonly driver: RoleDriver;
  /** Lists the stores that this node hosts and that are ready for use. */
  listReady(): readonly KeptStore[];
  /** Registers a feature that has to know when a store is unmounted or mounted. */
  addMountListener(listener: MountListener): void;
  load(): Promise<void>;
  start(): void;
  stop(): Promise<void>;
  disconnectReplica(): Promise<void>;
  /** Returns when the replicated stores that this node mounts answer again, or have been silent for too long. */
  waitForFailovers(): Promise<void>;
  unmountOwnExport(stopSites: () => Promise<void>): Promise<void>;
  /** Returns the storage fields of the node's report, leaving out empty ones. */
  report(): Pick<MachineReport, 'stores' | 'storeReplica' | 'copies' | 'mounts'>;
  /** Receives sites that are moved here from the stores of other nodes. */
  readonly arrivals: Arrivals;
  /** Returns the status of each store, for the agent's command line. */
  status(): readonly StoreStatus[];
}

export interface StoreStatus {
  readonly name: string;
  readonly use: 'kept' | 'mounted';
  readonly state: string;
  readonly detail: string;
  readonly since: string;
}

export function composeStorage(context: StorageContext): Storage {
  const { host, folder, clock, log, tell, wakeReporter, wakeReconciler } = context;
  const seen = new UsedStores(clock, (store, former) => {
    const event = eventOf(store, former);
    if (event !== null) tell(event);
    wakeReporter();
  });
  const watch: MountWatch = new MountWatch({
    mounts: host.mounts,
    seen,
    isStartingHere: () => driver.isStarting(),
    clock,
    log,
  });
  const drbd = new LinuxReplica(host.commands, host.modules, host.files);
  const stores = new StoresPart({
    storeServer: host.storeServer,
    folder,
    clock,
    checkEveryMs: CHECK_EVERY_MS,
    readReplicaBytes: () => drbd.readSizeBytes(),
    onChange: wakeReporter,
  });
  const writes = new WriteWatch({
    storeServer: host.storeServer,
    stores: () => stores.ready().filter(({ id }) => id !== context.document()?.sections?.storeReplica?.storeId),
    clock,
    log,
    onChange: wakeReporter,
  });
  const nfsClients = new LinuxNfsClients();
  const isSilent = (addresses: readonly string[]): Promise<boolean> => isNodeSilent(context.dialer, addresses);
  const deadClients = new DeadClients({ clients: nfsClients, isSilent, log });
  const service = new StoreService(stores, host, drbd, clock);
  const driver = new StoreDriver({
    drbd,
    service,
    deadClients,
    isInGracePeriod: () => nfsClients.isInGracePeriod(),
    onStarted: () => watch.checkSoon(),
    document: context.document,
    clock,
    log,
  });
  const silentClients = createSilentClientsLoop({
    storeServer: host.storeServer,
    isServing: () => stores.ready().length > 0,
    noteClients: async () => {
      const [store, holderId] = [driver.kept()?.[0], context.document()?.machineId];
      if (store?.floatingAddress !== undefined && holderId !== undefined) await deadClients.updateNote(store, holderId);
    },
    clock,
    log,
  });
  const arrivals = new Arrivals({ copier: host.copier, document: context.document, log });
  const copies = new CopiesPart({
    copier: host.copier,
    arrivals,
    clock,
    onChange: wakeReporter,
    connect: (copyId, to) => connectToReceiver(copyId, to, context.member()),
  });
  const quotas = new ExternalQuotaLoop(context);
  const events = new MountEvents(host.mounts, log);
  const mounts = new MountsPart({ mounts: host.mounts, events, folder, seen, watch, clock });
  const completeReport = (store: ObservedStore): ObservedStore => {
    const backups = context.backups();
    return {
      ...store,
      writeFault: writes.faultOf(store.id),
      ...(backups === null ? {} : { backup: backups.statusOf(store.id) }),
    };
  };
  return {
    parts: [
      new PatientPart(copies, clock, wakeReconciler),
      new PatientPart(
        new ReplicatedStoresPart(service, driver, drbd, context.effects),
        clock,
        wakeReconciler,
        'yields',
      ),
      new PatientPart(mounts, clock, wakeReconciler),
    ],
    driver,
    arrivals,
    listReady: () => stores.ready(),
    states: seen.states,
    addMountListener: (listener) => events.addListener(listener),
    load: async () => {
      await Promise.all([stores.load(), mounts.load()]);
    },
    start: () => {
      watch.start();
      writes.start();
      silentClients.start();
      quotas.start();
    },
    stop: async () => {
      await Promise.all([watch.stop(), writes.stop(), silentClients.stop(), quotas.stop(), copies.stop()]);
    },
    disconnectReplica: () => driver.disconnect(),
    waitForFailovers: () => watch.waitForFailovers(),
    unmountOwnExport: (stopSites) => unmountOwnExport(host, events, context.document()?.sections ?? {}, stopSites),
    status: () => [
      ...stores.named().map((store): StoreStatus => ({ ...store, use: 'kept' })),
      ...seen.all().map(({ name, state, detail, since }): StoreStatus => ({
        name,
        use: 'mounted',
        state,
        detail,
        since,
      })),
    ],
    report: () => {
      const kept = stores.report().map(completeReport);
      kept.push(...quotas.report());
      const [copied, used, storeReplica] = [copies.report(), seen.report(), driver.report()];
      return {
        ...(kept.length === 0 ? {} : { stores: kept }),
        ...(storeReplica === undefined
          ? {}
          : { storeReplica: { ...storeReplica, makesBackups: context.backups() !== null } }),
        ...(copied.length === 0 ? {} : { copies: copied }),
        ...(used.length === 0 ? {} : { mounts: used }),
      };
    },
  };
}

/** The first mount of a store raises no event, because its steps and failures already report it. */
function eventOf(store: UsedStore, former: UsedStore | null): NewEvent | null {
  if (former === null || former.state === 'waiting') return null;
  return {
    event: 'service-changed',
    severity: store.state === 'mounted' ? 'info' : 'error',
    subject: `store ${store.name}`,
    message: `${former.state} → ${store.state}: ${store.detail}`,
    steps: [],
  };
}
