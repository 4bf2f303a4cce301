import { CheckEngine, type Dialer, type ProbeResult, type ProbeTarget } from '#libs/checks';
import type { DirectorVirtualService, HealthCheckSpec } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { Host } from '#libs/host';
import { familyOfKey } from '#libs/ipvs';
import type { Membership } from '../../identity/identity.js';
import { NodeLoads } from '../load/node-loads.js';
import type { DocumentStore } from '../../machine-state/document.store.js';
import { type OwnAddress, trackPrivateDevice } from '../../machine/machine-facts.js';
import type { NewEvent } from '../../shared/new-event.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import type { StateDirectory } from '../../shared/state-directory.js';
import { ChecksPart } from './checks.part.js';
import { DecisionLoop } from './decision-loop.js';
import {
  drainedEvent,
  foreignEvent,
  healthEvents,
  poolEvent,
  quarantineEvent,
  settingsConflictEvent,
  unknownSettingsEvent,
} from './director-events.js';
import { ConnectionResets } from './table/connection-resets.js';
import { IpvsTablePart } from './table/ipvs-table.part.js';
import { Director } from './director.js';
import { DrainLoop } from './drains/drain-loop.js';
import { DrainWatch } from './drains/drain-watch.js';
import { HealthWatch, type HealthChange } from './health/health-watch.js';
import { KernelCapabilities } from './settings/kernel-capabilities.js';
import { KernelView } from './table/kernel-view.js';
import { expiresTemplates, desiredKernelSettings } from './settings/desired-kernel-settings.js';
import { probingAddress } from './table/own-address.js';
import { LocalDelivery } from './table/local-delivery.js';
import { MarkingPart } from './table/marking.part.js';
import { Ownership } from './table/ownership.js';
import { PassiveWatch } from './health/passive-watch.js';
import { PathMarks } from './health/path-marks.js';
import { pathName } from './health/path-probes.js';
import { PoolController } from './table/pool-controller.js';
import { ServiceQuarantine } from './table/quarantine.js';
import { SettingsPart } from './settings/settings.part.js';
import { WatchesPart } from './watches.part.js';
import type { EffectSink } from '../../machine-state/pending-effects.js';

const SETTINGS_CHECK_MS = 3500;

/** The director's dependencies on the rest of the agent. */
export interface DirectorContext {
  readonly host: Host;
  readonly folder: StateDirectory;
  readonly bootId: string;
  readonly documents: Pick<DocumentStore, 'current'>;
  readonly member: () => Membership | null;
  readonly clock: Clock;
  readonly effects?: EffectSink;
  readonly log: Log;
  readonly random: () => number;
  readonly probe: (check: HealthCheckSpec, target: ProbeTarget) => Promise<ProbeResult>;
  readonly dialer: Pick<Dialer, 'ping'>;
  /** Returns the network device on the cluster's segment. */
  readonly device: () => string;
  readonly ownAddresses: () => readonly OwnAddress[];
  /** Whether the node's addresses and network settings have been applied. */
  readonly isNetworkReady: () => boolean;
  readonly emitEvent: (event: NewEvent) => void;
  readonly wakeReconciler: () => void;
  readonly wakeReporter: () => void;
}

/** Creates the director's components and wires them together. */
export function composeDirector(context: DirectorContext): Director {
  const { host, folder, bootId, documents, clock, log, random, emitEvent } = context;
  const onFault = (error: unknown): void =>
    log.error('could not read or write a director state file', { error: messageOf(error) });
  const ownership = new Ownership(folder, bootId);
  const marks = new PathMarks(folder);
  const view = new KernelView();
  const changes: HealthChange[] = [];

  const markOf = (serviceId: string, serverId: string): number | null => {
    const service = documents.current()?.director?.virtualServices.find(({ id }) => id === serviceId);
    const mark = marks.markOf(pathName(serviceId, serverId));
    if (service === undefined || mark === undefined || !context.isNetworkReady()) return null;
    const key = { kind: 'firewall-mark', family: familyOfKey(service.key), mark } as const;
    return view.service(key) === undefined ? null : mark;
  };
  const ownAddress = (target: string): string | null =>
    probingAddress(target, context.ownAddresses(), context.device(), documents.current());
  const health = new HealthWatch({
    effects: context.effects,
    engine: (onChange) =>
      new CheckEngine({
        probe: context.probe,
        dialer: context.dialer,
        isOwnAddress: (address) => context.ownAddresses().some((own) => own.address === address),
        monotonicMs: () => clock.monotonicMs(),
        now: () => clock.now(),
        random,
        onChange,
      }),
    markOf,
    ownAddress,
    onChange: (change) => {
      changes.push(change);
      void decisions.touch(change.service.id);
    },
    onFailureChange: (service) => void decisions.touch(service.id),
  });
  const pools = new PoolController({
    folder,
    clock,
    sources: {
      health: (service) => health.healthOfService(service, 'pool'),
      sorryHealth: (service) => health.healthOfService(service, 'sorry'),
      load: ({ pool, realServers }) =>
        new Map(pool.feedback === null ? [] : realServers.map((server) => [server.id, loads.getLoad(server)])),
      ejected: ({ id }) => passive.ejected(id),
    },
    onPoolChange: (service: DirectorVirtualService, decision, from) => emitEvent(poolEvent(service, decision, from)),
    onFault,
  });
  const loads = new NodeLoads({
    fetchLoad: async (target) => {
      const { LoadClient } = await import('../load/load-client.js');
      return new LoadClient(context.member).fetchLoad(target);
    },
    clock,
    log,
  });
  const passive: PassiveWatch = new PassiveWatch({
    ipvs: host.ipvs,
    statistics: () => table.statistics(),
    health: (serviceId, serverId) => health.health(serviceId, serverId),
    folder,
    clock,
    log,
    onChange: (serviceId) => void decisions.touch(serviceId),
  });
  const drains = new DrainWatch({
    folder,
    clock,
    onEmpty: (service, server) => emitEvent(drainedEvent(service.name, server)),
    onFault,
  });
  const syncDevice = trackPrivateDevice(() => context.documents.current()?.sections?.failover?.syncNetworkIp);
  const settings = new SettingsPart({
    ipvs: host.ipvs,
    modules: host.modules,
    folder,
    bootId,
    clock,
    device: () => syncDevice() ?? context.device(),
    kernelFor: desiredKernelSettings,
    onUnknown: (names) => emitEvent(unknownSettingsEvent(names)),
    onConflict: (message) => emitEvent(settingsConflictEvent(message)),
    checkIntervalMs: SETTINGS_CHECK_MS,
  });
  const capabilities = new KernelCapabilities(host.ipvs, settings);
  const localDelivery = new LocalDelivery({
    document: () => documents.current(),
    ownAddresses: context.ownAddresses,
    marks,
    clock,
  });
  const table: IpvsTablePart = new IpvsTablePart({
    localDelivery,
    resets: new ConnectionResets({ ipvs: host.ipvs, network: host.network, clock, log }),
    ipvs: host.ipvs,
    ownership,
    pools,
    marks,
    view,
    clock,
    quarantine: new ServiceQuarantine({
      clock,
      onHeld: (service, message) => emitEvent(quarantineEvent(service, message)),
    }),
    localAddresses: () => new Set(context.ownAddresses().map(({ address }) => address)),
    abilities: () => capabilities.abilities(),
    expiresTemplates,
    onForeign: (service) => emitEvent(foreignEvent(service)),
    onUnexpectedTable: context.wakeReconciler,
    onDecided: () => decisions.reconsider(),
  });
  const decisions: DecisionLoop = new DecisionLoop({
    part: table,
    pools,
    clock,
    log,
    onDecided: () => {
      for (const event of healthEvents(changes.splice(0))) emitEvent(event);
      context.wakeReporter();
    },
  });
  const checks = new ChecksPart({ health, markOf, ownAddress });
  const marking = new MarkingPart({ marking: host.marking, clock, adjust: (usual) => localDelivery.applyTo(usual) });
  const drainLoop = new DrainLoop({ drains, statistics: () => table.statistics(), clock, log });
  return new Director({
    ipvs: host.ipvs,
    probe: context.probe,
    loads,
    passive,
    watches: new WatchesPart([loads, passive, drains]),
    settings,
    table,
    marking,
    checks,
    health,
    pools,
    drains,
    ownership,
    marks,
    decisions,
    drainLoop,
    capabilities,
  });
}
