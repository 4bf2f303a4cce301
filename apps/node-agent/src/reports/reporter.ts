import { VERSION } from '#libs/config';
import {
  isDeviceName,
  KNOWN_SECTIONS,
  REPORT_INTERVAL_SECONDS,
  type InstalledPackage,
  type MachineReport,
  type MachineResources,
  type NodeAbility,
} from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { ProgramUpdates } from '../daemons/program-updates.js';
import { type Feature, type ReportContext, isClusterAddress } from '../feature.js';
import type { CopyCheck } from '../identity/copy-check.js';
import type { IdentityStore } from '../identity/identity.store.js';
import type { DocumentStore } from '../machine-state/document.store.js';
import type { Reconciler } from '../machine-state/reconciler.js';
import { ownAddresses, uptimeSeconds, type MachineFacts } from '../machine/machine-facts.js';
import type { PresentModules } from '../machine/present-modules.js';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import { oneLine } from '../shared/one-line.js';
import { WakeableLoop } from '../shared/wakeable-loop.js';
import { reportedProgress } from './machine-report.js';
import type { ReportOutbox } from './report-outbox.js';
import { UsagePace } from './usage-pace.js';

/** The fields that describe the node as a whole. */
type NodeField =
  | 'kind'
  | 'at'
  | 'agentVersion'
  | 'bootId'
  | 'hostname'
  | 'kernelRelease'
  | 'uptimeSeconds'
  | 'roles'
  | 'appliedRevision'
  | 'applied'
  | 'failures'
  | 'addresses'
  | 'leaveRequest'
  | 'certificate'
  | 'held'
  | 'missingPackages'
  | 'restartsNeeded'
  | 'abilities'
  | 'installedPackages'
  | 'sections'
  | 'resources'
  | 'tunnelModules'
  | 'hasIpvs';

/** The fields that the features must provide. */
export type FeatureReport = Omit<MachineReport, NodeField>;

export interface ReporterOptions {
  readonly machine: MachineFacts;
  readonly identity: IdentityStore;
  readonly copyCheck: Pick<CopyCheck, 'reason' | 'failures'>;
  readonly certificate: () => Promise<NonNullable<MachineReport['certificate']> | null>;
  readonly documents: DocumentStore;
  readonly reconciler: Reconciler;
  readonly features: readonly Feature[];
  readonly reportFeatures: (context: ReportContext) => Promise<FeatureReport>;
  readonly programUpdates: Pick<ProgramUpdates, 'report'>;
  readonly resources: () => Promise<MachineResources>;
  readonly tunnels: Pick<PresentModules, 'names'>;
  /** Lists `ip_vs` if the node could be a director. */
  readonly ipvs: Pick<PresentModules, 'names'>;
  readonly abilities: readonly NodeAbility[];
  readonly listInstalledPackages: () => Promise<readonly InstalledPackage[]>;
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
    outbox.machineReport(this.usage.thin(await this.report(), beganMs));
    this.endedMs = clock.monotonicMs();
    this.costMs = this.endedMs - beganMs;
  }

  async report(): Promise<MachineReport> {
    const { machine, identity, copyCheck, documents, reconciler, features, tunnels, clock } = this.options;
    const document = documents.current();
    const state = reconciler.state();
    const faults: { subject: string; message: string }[] = [];
    const orFault = async <T>(subject: string, work: Promise<T>, otherwise: T): Promise<T> =>
      work.catch((error: unknown) => {
        faults.push({ subject, message: messageOf(error) });
        return otherwise;
      });
    const tunnelModules = await orFault('tunnel modules', tunnels.names(), null);
    const ipvsModule = await orFault('the module ip_vs', this.options.ipvs.names(), null);
    const resources = await orFault('memory and disk', this.options.resources(), null);
    const certificate = await orFault('certificate', this.options.certificate(), null);
    const held = copyCheck.reason();
    const leaveRequest = this.options.leaveRequest();
    const restartsNeeded = this.options.programUpdates.report();
    const missingPackages = await orFault('packages', this.options.findMissingPackages(), []);
    // dpkg's database can be unreadable for a moment while dpkg writes it, which is no fault of the node.
    const installed = this.options.abilities.includes('upgrade')
      ? await this.options.listInstalledPackages().catch(() => null)
      : null;
    const featureFields = await this.options.reportFeatures({ document, orFault });
    return {
      kind: 'machine',
      at: clock.now().toISOString(),
      agentVersion: VERSION,
      bootId: machine.bootId,
      hostname: machine.hostname,
      kernelRelease: machine.kernelRelease,
      uptimeSeconds: uptimeSeconds(),
      roles: [...(document?.roles ?? identity.member()?.roles ?? [])],
      appliedRevision: state.appliedRevision,
      ...reportedProgress(state, [
        ...copyCheck.failures(),
        ...features.flatMap((feature) => feature.failures?.() ?? []),
        ...faults,
      ]),
      addresses: ownAddresses()
        .filter(({ device }) => isDeviceName(device))
        .slice(0, 4096)
        .map((one) => ({ ...one, managed: isClusterAddress(features, one.device, one.address) })),
      ...(leaveRequest === null ? {} : { leaveRequest }),
      ...(certificate === null ? {} : { certificate }),
      ...(held === null ? {} : { held: oneLine(held, 1000) }),
      ...(missingPackages.length === 0 ? {} : { missingPackages }),
      ...(installed === null ? {} : { installedPackages: [...installed] }),
      ...(restartsNeeded.length === 0 ? {} : { restartsNeeded }),
      abilities: [...this.options.abilities],
      sections: [...KNOWN_SECTIONS],
      ...(resources === null ? {} : { resources }),
      ...(tunnelModules === null ? {} : { tunnelModules: [...tunnelModules] }),
      ...(ipvsModule === null ? {} : { hasIpvs: ipvsModule.length > 0 }),
      ...featureFields,
    };
  }
}
