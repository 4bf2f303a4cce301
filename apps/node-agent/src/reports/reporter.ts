import {
  COUNTING,
  isDeviceName,
  KNOWN_SECTIONS,
  REPORT_INTERVAL_SECONDS,
  type MachineReport,
  type MachineResources,
  type NodeAbility,
} from '#libs/contracts';
import { hasDrbd } from '#libs/host';
import { messageOf } from '#libs/errors';
import type { Databases } from '../databases/compose-databases.js';
import type { Director } from '../load-balancing/director/director.js';
import type { AddressWatch } from '../network/address-watch.js';
import type { FailoverWatch } from '../load-balancing/failover/failover-watch.js';
import type { CopyCheck } from '../identity/copy-check.js';
import type { IdentityStore } from '../identity/identity.store.js';
import type { LoadReader } from '../load-balancing/load/load-reader.js';
import type { DocumentStore } from '../machine-state/document.store.js';
import type { Reconciler } from '../machine-state/reconciler.js';
import type { PresentModules } from '../machine/present-modules.js';
import { ownAddresses, uptimeSeconds, type MachineFacts } from '../machine/machine-facts.js';
import type { NetworkChanges } from '../network/settings/network-changes.js';
import type { NetworkPart } from '../network/network.part.js';
import type { ProgramUpdates } from '../daemons/program-updates.js';
import { hasEtcd } from '../redundancy/arbiter/installed-etcd.js';
import type { Redundancy } from '../redundancy/compose-redundancy.js';
import type { ServiceSupervisor } from '../daemons/service-supervisor.js';
import type { SitesPart } from '../sites/sites.part.js';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import { WakeableLoop } from '../shared/wakeable-loop.js';
import { oneLine } from '../shared/one-line.js';
import type { HostMonitorsPart } from '../sms/host-monitors.part.js';
import type { Storage } from '../storage/compose-storage.js';
import type { DnsPart } from '../dns/dns.part.js';
import type { MailPart } from '../mail/mail.part.js';
import type { UploadsPart } from '../sites/uploads/uploads.part.js';
import { AGENT_VERSION } from '../version.js';
import { reportedProgress } from './machine-report.js';
import { observedServices } from './observed-services.js';
import type { ReportOutbox } from './report-outbox.js';
import { UsagePace } from './usage-pace.js';

export interface ReporterOptions {
  readonly machine: MachineFacts;
  readonly identity: IdentityStore;
  readonly copyCheck: Pick<CopyCheck, 'reason' | 'failures'>;
  readonly networkChanges: Pick<NetworkChanges, 'report' | 'failures'>;
  readonly addressWatch: Pick<AddressWatch, 'failures'>;
  readonly certificate: () => Promise<NonNullable<MachineReport['certificate']> | null>;
  readonly documents: DocumentStore;
  readonly reconciler: Reconciler;
  readonly director: Director;
  readonly failover: Pick<FailoverWatch, 'report' | 'isShared'>;
  readonly redundancy: Pick<Redundancy, 'report' | 'gate' | 'readEtcdVersion'>;
  readonly network: NetworkPart;
  readonly storage: Pick<Storage, 'report'>;
  readonly databases: Pick<Databases, 'report'>;
  readonly services: ServiceSupervisor;
  readonly sites: Pick<SitesPart, 'report'>;
  readonly programUpdates: Pick<ProgramUpdates, 'report'>;
  readonly uploads: Pick<UploadsPart, 'report'>;
  readonly dns: Pick<DnsPart, 'report'>;
  readonly mail: Pick<MailPart, 'report'>;
  readonly hostMonitors: Pick<HostMonitorsPart, 'report'>;
  readonly load: LoadReader;
  readonly resources: () => Promise<MachineResources>;
  readonly tunnels: Pick<PresentModules, 'names'>;
  /** Lists `ip_vs` if the node could be a director. */
  readonly ipvs: Pick<PresentModules, 'names'>;
  readonly abilities: readonly NodeAbility[];
  readonly findMissingPackages: () => Promise<string[]>;
  readonly outbox: ReportOutbox;
  /** The ID of the admin's request to leave the cluster. Null if there is none. */
  readonly leaveRequest: () => string | null;
  readonly isConnected: () => boolean;
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * Building reports may use at most 1/COST_SHARE of the time. The pause between two reports is still limited to
 * `LONGEST_PAUSE_MS`, so that observations do not become stale.
 */
const COST_SHARE = 10;
const LONGEST_PAUSE_MS = 5000;
const SHORTEST_PAUSE_MS = 100;
/** The counters that are read every second for statistics are fresh enough to reuse. */
const COUNTS_FRESH_MS = 1100;

/** Reports the node's state to the manager every two seconds, and immediately after a change. */
export class Reporter {
  private readonly loop: WakeableLoop;
  private readonly usage = new UsagePace();
  private endedMs = -Infinity;
  private costMs = 0;

  constructor(private readonly options: ReporterOptions) {
    const { clock, log } = options;
    this.loop = new WakeableLoop({
      name: 'reporting',
      intervalMs: () => Math.min(LONGEST_PAUSE_MS, Math.max(REPORT_INTERVAL_SECONDS * 1000, this.costMs * COST_SHARE)),
      clock,
      log,
      work: () => this.sendReport(),
    });
  }

  start(): void {
    this.loop.start();
  }

  stop(): Promise<void> {
    return this.loop.stop();
  }

  /** Sends a report soon, without waiting for the interval. */
  wake(): void {
    void this.loop.wake();
  }

  private async sendReport(): Promise<void> {
    const { clock, isConnected, outbox } = this.options;
    // Building a report starts processes, which is wasted work without a connection.
    if (!isConnected()) return;
    // The pause merges changes that happen close together into one report.
    const pauseMs = Math.min(LONGEST_PAUSE_MS, Math.max(SHORTEST_PAUSE_MS, this.costMs));
    const earlyMs = this.endedMs + pauseMs - clock.monotonicMs();
    if (earlyMs > 0) await clock.sleep(earlyMs);
    const beganMs = clock.monotonicMs();
    const messages = this.options.documents.current()?.messages ?? 1;
    outbox.machineReport(this.usage.thin(await this.report(), messages, beganMs));
    this.endedMs = clock.monotonicMs();
    this.costMs = this.endedMs - beganMs;
  }

  async report(): Promise<MachineReport> {
    const { machine, identity, copyCheck, documents, reconciler, director, network, services, load, tunnels, clock } =
      this.options;
    const { failover, redundancy } = this.options;
    const document = documents.current();
    const state = reconciler.state();
    const faults: { subject: string; message: string }[] = [];
    const orFault = async <T>(subject: string, work: Promise<T>, otherwise: T): Promise<T> =>
      work.catch((error: unknown) => {
        faults.push({ subject, message: messageOf(error) });
        return otherwise;
      });
    const statistics = await orFault(COUNTING, director.table.statistics(COUNTS_FRESH_MS), null);
    // A manager of release 0.1 refuses a report with a field that it does not know.
    const isKnown = (document?.messages ?? 1) >= 2;
    const tunnelModules = isKnown ? await orFault('tunnel modules', tunnels.names(), null) : null;
    const ipvsModule = isKnown ? await orFault('the module ip_vs', this.options.ipvs.names(), null) : null;
    const ownLoad = await orFault('load', load.read(), null);
    const resources = isKnown ? await orFault('memory and disk', this.options.resources(), null) : null;
    const certificate = isKnown ? await orFault('certificate', this.options.certificate(), null) : null;
    const etcdVersion = isKnown ? await orFault('etcd version', redundancy.readEtcdVersion(), undefined) : undefined;
    const held = isKnown ? copyCheck.reason() : null;
    const leaveRequest = isKnown ? this.options.leaveRequest() : null;
    const restartsNeeded = isKnown ? this.options.programUpdates.report() : [];
    const shared = failover.report();
    const isDirector = director.table.isDirector();
    const schedulers = isDirector ? await orFault('IPVS schedulers', director.capabilities.schedulerNames(), []) : [];
    const missingPackages = isKnown ? await orFault('packages', this.options.findMissingPackages(), []) : [];
    const ipvs = isDirector ? await orFault('IPVS', director.capabilities.report(), null) : null;
    return {
      kind: 'machine',
      at: clock.now().toISOString(),
      agentVersion: AGENT_VERSION,
      bootId: machine.bootId,
      hostname: machine.hostname,
      kernelRelease: machine.kernelRelease,
      uptimeSeconds: uptimeSeconds(),
      roles: [...(document?.roles ?? identity.member()?.roles ?? [])],
      appliedRevision: state.appliedRevision,
      ...reportedProgress(
        state,
        [
          ...copyCheck.failures(),
          ...this.options.addressWatch.failures(),
          ...this.options.networkChanges.failures(),
          ...faults,
        ],
        document?.messages ?? 1,
      ),
      addresses: ownAddresses()
        .filter(({ device }) => isDeviceName(device))
        .slice(0, 4096)
        .map((one) => ({
          ...one,
          managed:
            network.isManaged(one.device, one.address) ||
            failover.isShared(one.address) ||
            redundancy.gate.isGuarded(one.address),
        })),
      virtualServices: observedServices({
        document,
        director: director.table.view(),
        statistics,
        health: (serviceId, serverId) => director.health(serviceId, serverId),
        drain: (serviceId, serverId) => director.drain(serviceId, serverId),
      }),
      ...(leaveRequest === null ? {} : { leaveRequest }),
      ...(certificate === null ? {} : { certificate }),
      ...(held === null ? {} : { held: oneLine(held, 1000) }),
      ...(etcdVersion === undefined ? {} : { etcdVersion }),
      ...(missingPackages.length === 0 ? {} : { missingPackages }),
      ...(restartsNeeded.length === 0 ? {} : { restartsNeeded }),
      ...(isKnown ? { abilities: [...this.options.abilities] } : {}),
      ...(isKnown ? { networkSettings: this.options.networkChanges.report() } : {}),
      ...(resources === null ? {} : { resources }),
      ...(tunnelModules === null ? {} : { tunnelModules: [...tunnelModules] }),
      ...(ipvsModule === null ? {} : { hasIpvs: ipvsModule.length > 0 }),
      ...(isKnown
        ? { sections: [...KNOWN_SECTIONS], hasEtcd: hasEtcd(), hasDrbd: hasDrbd(), ...this.options.storage.report() }
        : {}),
      ...(document?.sections?.sites === undefined ? {} : this.options.sites.report()),
      ...(document?.sections?.databaseServers === undefined ? {} : this.options.databases.report()),
      ...(shared === undefined ? {} : { failover: shared }),
      ...redundancy.report(),
      ...this.options.hostMonitors.report(),
      ...this.options.uploads.report(),
      ...this.options.dns.report(),
      ...this.options.mail.report(),
      load: ownLoad,
      schedulers: [...schedulers],
      ipvs,
      services: services.status(),
    };
  }
}
