import { ulid } from 'ulid';
import type { ProbeTarget } from '#libs/checks';
import {
  directorSettings,
  poolPolicy,
  serviceHealth,
  type DirectorRealServer,
  type DirectorVirtualService,
  type EventReport,
  type HealthCheckSpec,
  type MachineState,
} from '#libs/contracts';
import type { IpvsService } from '#libs/domain';
import type { FakeHost } from '#libs/testing';
import { formatKey } from '#libs/ipvs';
import { CommandJournal } from '../commands/command-journal.js';
import { composeDirector } from '../load-balancing/director/compose-director.js';
import type { Director } from '../load-balancing/director/director.js';
import { DocumentStore } from '../machine-state/document.store.js';
import { Reconciler } from '../machine-state/reconciler.js';
import type { OwnAddress } from '../machine/machine-facts.js';
import { NetworkPart } from '../network/network.part.js';
import { EventBuffer } from '../reports/event-buffer.js';
import { ReportOutbox } from '../reports/report-outbox.js';
import { systemClock } from '../shared/clock.js';
import { Log } from '../shared/log.js';
import { StateDirectory } from '../shared/state-directory.js';

export const MACHINE = ulid();
const CLUSTER = ulid();
const silent = new Log('error', () => undefined, () => new Date()); // prettier-ignore

export const realServer = (address: string, part: Partial<DirectorRealServer> = {}): DirectorRealServer => ({
  id: ulid(),
  nodeId: null,
  address,
  port: 80,
  config: { forwardingMethod: 'direct-routing', tunnel: null, weight: 1, upperThreshold: 0, lowerThreshold: 0 },
  adminState: 'enabled',
  drainMode: 'graceful',
  agent: null,
  ...part,
});
export const web: DirectorVirtualService = {
  id: ulid(),
  name: 'web',
  key: { kind: 'address', protocol: 'tcp', address: '10.0.0.100', port: 80 },
  config: { scheduler: 'wlc', schedulerFlags: [], persistence: null, onePacket: false },
  health: serviceHealth.parse({}),
  pool: poolPolicy.parse({}),
  realServers: [realServer('10.0.0.11'), realServer('10.0.0.12')],
};
export const stranger: IpvsService = {
  key: { kind: 'address', protocol: 'udp', address: '10.0.0.100', port: 53 },
  config: web.config,
  realServers: [],
};
export const documentOf = (revision: number, part: Partial<MachineState> = {}): MachineState => ({
  version: 1,
  clusterId: CLUSTER,
  machineId: MACHINE,
  name: 'dir-1',
  revision,
  epoch: 1,
  roles: ['director'],
  addresses: [{ address: '10.0.0.100', prefixLength: 24, purpose: 'virtual-ip', announce: true }],
  director: { virtualServices: [web], adopted: [], settings: directorSettings.parse({}) },
  realServer: [],
  services: [],
  ...part,
});

/** The parts of an agent that apply a document, running on one state directory and a fake host. */
export class Rig {
  readonly directory: StateDirectory;
  readonly documents: DocumentStore;
  readonly director: Director;
  readonly network: NetworkPart;
  readonly reconciler: Reconciler;
  readonly events: EventReport[] = [];
  readonly probed: { readonly check: HealthCheckSpec; readonly target: ProbeTarget }[] = [];
  /** The names of the checks that fail on every server. */
  readonly failing = new Set<string>();
  alive = new Set(['10.0.0.11', '10.0.0.12']);
  /** The failing servers that do not even accept a connection. */
  readonly unreachable = new Set<string>();
  /** The hosts that do not answer pings. */
  readonly silentHosts = new Set<string>();
  readonly shuttingDown = new Set<string>();
  /** The failing servers that say that they serve only cached pages. */
  readonly cachedOnly = new Set<string>();
  isLeaving = false;
  readonly addresses: OwnAddress[] = [{ device: 'eth0', address: '10.0.0.2', prefixLength: 24, mac: null }];

  constructor(
    path: string,
    readonly host: FakeHost,
  ) {
    this.directory = new StateDirectory(path);
    this.documents = new DocumentStore(this.directory, silent);
    this.network = new NetworkPart({
      network: host.network,
      folder: this.directory,
      device: () => 'eth0',
      clock: systemClock,
      checkIntervalMs: 30,
    });
    const outbox = new ReportOutbox({
      journal: new CommandJournal(this.directory),
      events: new EventBuffer(this.directory, () => undefined),
      clock: systemClock,
      log: silent,
    });
    outbox.event = (event) => this.events.push({ ...event, kind: 'event', at: '', steps: [...event.steps] });
    this.director = composeDirector({
      host,
      folder: this.directory,
      bootId: 'boot-1',
      documents: this.documents,
      clock: systemClock,
      log: silent,
      probe: (check, target) => {
        const ok = this.alive.has(target.address) && !this.failing.has(check.name);
        this.probed.push({ check, target });
        const isShuttingDown = this.shuttingDown.has(target.address);
        const isUnreachable = this.unreachable.has(target.address);
        return Promise.resolve({
          ok,
          reason: ok ? 'up' : 'no',
          latencyMs: 1,
          raw: null,
          isUnreachable,
          isShuttingDown,
          servesCachedPages: !ok && !isUnreachable && this.cachedOnly.has(target.address),
        });
      },
      dialer: {
        ping: ({ address }) =>
          this.silentHosts.has(address)
            ? Promise.reject(Object.assign(new Error('no answer in time'), { code: 'ETIMEDOUT' }))
            : Promise.resolve(1),
      },
      random: () => 0.5,
      device: () => 'eth0',
      member: () => null,
      ownAddresses: () => this.addresses,
      isNetworkReady: () => this.network.isSettled(),
      emitEvent: (event) => outbox.event(event),
      wakeReconciler: () => void this.reconciler.wake(),
      wakeReporter: () => undefined,
    });
    this.reconciler = new Reconciler({
      documents: this.documents,
      member: () => ({ machineId: MACHINE, isLeaving: this.isLeaving }),
      parts: [...this.director.before, this.network, ...this.director.after],
      services: () => Promise.resolve([]),
      outbox,
      clock: systemClock,
      log: silent,
      intervalMs: 20,
      onRun: () => undefined,
    });
  }

  async start(): Promise<this> {
    await Promise.all([this.documents.load(), this.director.load(), this.network.load()]);
    this.reconciler.start();
    this.director.start();
    await this.reconciler.wake();
    return this;
  }

  async stop(): Promise<void> {
    await this.director.stop();
    await this.reconciler.stop();
  }

  async weights(key = web.key): Promise<Record<string, number>> {
    const service = (await this.host.ipvs.table()).find((one) => formatKey(one.key) === formatKey(key));
    return Object.fromEntries((service?.realServers ?? []).map((server) => [server.address, server.config.weight]));
  }

  has(event: EventReport['event']): EventReport | undefined {
    return this.events.find((one) => one.event === event);
  }
}
