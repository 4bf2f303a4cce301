import { isDeepStrictEqual } from 'node:util';
import type { DirectorVirtualService, MachineState } from '#libs/contracts';
import type { IpvsService, IpvsTable, VirtualServiceKey } from '#libs/domain';
import type { IpvsPort, IpvsStatistics } from '#libs/host';
import { formatKey, planTable, renderStep, type IpvsStep } from '#libs/ipvs';
import type { KernelAbilities, PoolDecision } from '#libs/pool';
import type { Failure, MachinePart, PartResult } from '../../../machine-state/part.js';
import type { Clock } from '../../../shared/clock.js';
import { Mutex } from '../../../shared/mutex.js';
import type { ConnectionResets, LeavingServer } from './connection-resets.js';
import type { KernelView } from './kernel-view.js';
import type { LocalDelivery } from './local-delivery.js';
import type { Ownership } from './ownership.js';
import { isPathProbe, type PathMarks } from '../health/path-marks.js';
import { pathName, pathServers, pathServices, type ProbedServer } from '../health/path-probes.js';
import type { PoolController } from './pool-controller.js';
import type { ServiceQuarantine } from './quarantine.js';
import { SteadyTable } from './steady-table.js';
import { TableWriter, type RefusedStep } from './table-writer.js';

export interface IpvsTablePartOptions {
  readonly ipvs: IpvsPort;
  readonly ownership: Ownership;
  readonly pools: PoolController;
  readonly marks: PathMarks;
  readonly localDelivery: Pick<LocalDelivery, 'ownServers'>;
  readonly resets: ConnectionResets;
  readonly quarantine: ServiceQuarantine;
  readonly view: KernelView;
  readonly clock: Clock;
  /** Returns this node's own addresses. The kernel delivers to them locally, whatever the forwarding method. */
  readonly localAddresses: () => ReadonlySet<string>;
  /** Returns the features of the running kernel, as far as they have been detected. */
  readonly abilities: () => KernelAbilities;
  /** Returns the desired value of `expire_quiescent_template` for these services. */
  readonly expiresTemplates: (director: DirectorDocument) => boolean;
  readonly onForeign: (service: string) => void;
  /** Called when the kernel's table differs from the cached view, so that a full pass is needed. */
  readonly onUnexpectedTable: () => void;
  /** Called after a full pass has made new pool decisions. */
  readonly onDecided: () => void;
}

export type DirectorDocument = NonNullable<MachineState['director']>;

/** The current kernel table and the pool decisions behind it. */
export interface DirectorView {
  /** The table without the internal probe services. */
  readonly table: IpvsTable;
  readonly isOwned: (key: VirtualServiceKey) => boolean;
  readonly decision: (serviceId: string) => PoolDecision | undefined;
  readonly kernel: KernelView;
}

const NOTHING: PartResult = { aim: '', steps: [], failures: [] };
/**
 * Full passes over the kernel's table use at most 1/20 of the time, but run at least every `MAX_CHECK_INTERVAL_MS` to
 * detect drift.
 */
const CHECK_TIME_SHARE = 20;
const MAX_CHECK_INTERVAL_MS = 3000;
const COUNTS_FRESH_MS = 300;

/**
 * Keeps the kernel's IPVS table in line with the document and the pool decisions. It changes only services that the
 * agent owns. A full pass reads and plans the whole table. Between full passes, a changed decision is written to the
 * kernel on its own.
 */
export class IpvsTablePart implements MachinePart {
  readonly id = 'ipvs-table';
  readonly name = 'IPVS table';
  private readonly writer: TableWriter;
  private readonly table: SteadyTable;
  private readonly foreignKnown = new Set<string>();
  private director: DirectorDocument | null = null;
  private services = new Map<string, DirectorVirtualService>();
  private desired = new Map<string, IpvsService>();
  private conflicts = new Set<string>();
  private expires = true;
  private abilities: KernelAbilities | null = null;
  /** Incremented whenever the desired table changes. */
  private generation = 0;
  private nextFullPassMs = 0;
  private last: PartResult = NOTHING;
  private hasRunFullPass = false;
  private counted: { readonly atMs: number; readonly reading: Promise<IpvsStatistics> } | null = null;
  private readonly mutex = new Mutex();

  constructor(private readonly options: IpvsTablePartOptions) {
    this.writer = new TableWriter(options);
    this.table = new SteadyTable(options.ipvs);
  }

  view(): DirectorView {
    const { view, ownership, pools } = this.options;
    return {
      table: view.table().filter(({ key }) => !isPathProbe(key)),
      isOwned: (key) => ownership.has(key),
      decision: (serviceId) => pools.decision(serviceId),
      kernel: view,
    };
  }

  isDirector(): boolean {
    return this.director !== null;
  }

  /**
   * Returns counters and connections, reusing a reading that is at most `freshMs` old. Null on a node that is not a
   * director.
   */
  async statistics(freshMs = COUNTS_FRESH_MS): Promise<IpvsStatistics | null> {
    const { clock, ipvs, view } = this.options;
    if (!this.isDirector() || view.isEmpty()) return null;
    const nowMs = clock.monotonicMs();
    if (this.counted === null || nowMs - this.counted.atMs > freshMs) {
      this.counted = { atMs: nowMs, reading: ipvs.statistics() };
    }
    return this.counted.reading;
  }

  reconcile(document: MachineState | null): Promise<PartResult> {
    return this.mutex.run(() => this.reconcileTable(document?.director ?? null));
  }

  /**
   * Recomputes the given services and writes their differences to the kernel, without reading the rest of the table.
   */
  refresh(serviceIds: readonly string[]): Promise<void> {
    return this.mutex.run(() => this.reconcileServices(serviceIds));
  }

  private async reconcileTable(director: DirectorDocument | null): Promise<PartResult> {
    const isNew = director !== this.director;
    if (isNew) this.setDirector(director);
    if (director === null && this.options.ownership.isEmpty()) return (this.last = NOTHING);
    if (!isNew && this.options.clock.monotonicMs() < this.nextFullPassMs) return { ...this.last, steps: [] };
    try {
      return (this.last = await this.runFullPass());
    } catch (error) {
      this.nextFullPassMs = 0;
      throw error;
    }
  }

  private setDirector(director: DirectorDocument | null): void {
    const { pools, expiresTemplates } = this.options;
    this.director = director;
    this.services = new Map(director?.virtualServices.map((service) => [service.id, service]));
    this.expires = director === null || expiresTemplates(director);
    for (const id of this.desired.keys()) if (!this.services.has(id)) this.desired.delete(id);
    pools.keepOnly(new Set(this.services.keys()));
    this.generation += 1;
    this.hasRunFullPass = false;
  }

  /** Runs a full pass: reads the whole table, plans, applies the steps and reads the result back. */
  private async runFullPass(): Promise<PartResult> {
    const { ownership, view, clock, marks, quarantine } = this.options;
    const begunMs = clock.monotonicMs();
    const observed = await this.table.read();
    view.replace(observed, clock.now());
    const tookMs = clock.monotonicMs() - begunMs;
    await this.settleOwnership(observed);
    const services = [...this.services.values()];
    const serversOf = this.internalServers();
    await marks.allotMarks(services.flatMap((one) => serversOf(one).map(({ id }) => pathName(one.id, id))));
    const abilities = this.options.abilities();
    if (!this.hasRunFullPass || abilities !== this.abilities) quarantine.inspect(services, abilities);
    this.abilities = abilities;
    if (!this.hasRunFullPass) {
      for (const service of services) this.decide(service);
      this.options.onDecided();
    }
    const wanted = services.flatMap(({ id, key }) => this.wantedOf(id, key));
    const probes = pathServices(services, marks, serversOf);
    const owns = (key: VirtualServiceKey): boolean =>
      isPathProbe(key) || (ownership.has(key) && !quarantine.holds(key));
    const local = this.options.localAddresses();
    const isLocal = (address: string): boolean => local.has(address);
    const steps = planTable([...wanted, ...probes], observed, { owns, isLocal });
    const refused = await this.writer.applyGently(steps);
    this.discardCounters(steps);
    if (steps.length > 0) view.replace(await this.table.read(), clock.now());
    this.noteRefused(refused);
    this.hasRunFullPass = true;
    this.nextFullPassMs = clock.monotonicMs() + Math.min(MAX_CHECK_INTERVAL_MS, tookMs * CHECK_TIME_SHARE);
    return {
      aim: String(this.generation),
      steps: steps
        .filter(({ service }) => !isPathProbe(service))
        .map((step) => `ipvsadm ${renderStep(step).join(' ')}`),
      failures: [...this.conflictFailures(), ...quarantine.failures(), ...refused.flatMap(failureOf)].map(
        (failure) => ({
          ...failure,
          concerns: this.concernsOf(failure),
        }),
      ),
    };
  }

  /** Returns a function that lists the servers that need an internal service: for probes, or for local delivery. */
  private internalServers(): (service: DirectorVirtualService) => readonly ProbedServer[] {
    const ownServers = this.options.localDelivery.ownServers();
    return (service) => {
      const [probed, own] = [pathServers(service), ownServers.get(service.id)];
      return own === undefined || probed.some(({ id }) => id === own.id) ? probed : [...probed, own];
    };
  }

  private async reconcileServices(serviceIds: readonly string[]): Promise<void> {
    // Do nothing before the first full pass: the kernel's state is still unknown, and that pass will handle all
    // services.
    if (!this.hasRunFullPass) return;
    const { view, ownership, quarantine } = this.options;
    const local = this.options.localAddresses();
    const isLocal = (address: string): boolean => local.has(address);
    const steps: IpvsStep[] = [];
    const leaving: LeavingServer[] = [];
    let isUnexpected = false;
    for (const id of serviceIds) {
      const service = this.services.get(id);
      if (service === undefined) continue;
      const wanted = this.decide(service);
      if (quarantine.holds(service.key) || this.conflicts.has(formatKey(service.key))) continue;
      const present = view.service(service.key);
      if (present === undefined || !ownership.has(service.key)) {
        isUnexpected = true;
        continue;
      }
      for (const step of planTable([wanted], [present], { owns: () => true, isLocal })) {
        steps.push(step);
        if (step.kind === 'delete-server') leaving.push({ service, address: step.server.address });
      }
    }
    const refused = await this.applyAndReset(steps, leaving).catch((error: unknown) => {
      this.requestFullPass();
      throw error;
    });
    this.discardCounters(steps);
    if (isUnexpected || refused.length > 0) this.requestFullPass();
  }

  /** Changes the weights first, so that no new connection waits for the listing of the deleted servers' connections. */
  private async applyAndReset(steps: readonly IpvsStep[], leaving: readonly LeavingServer[]): Promise<RefusedStep[]> {
    const refused = await this.writer.apply(steps.filter(({ kind }) => kind !== 'delete-server'));
    const deletions = steps.filter(({ kind }) => kind === 'delete-server');
    return [...refused, ...(await this.options.resets.resetAround(leaving, () => this.writer.apply(deletions)))];
  }

  /**
   * Discards the cached counters after a change. They could miss a client that connected just before its server was
   * quiesced, and the server would then be reported as empty.
   */
  private discardCounters(steps: readonly IpvsStep[]): void {
    if (steps.length > 0) this.counted = null;
  }

  private requestFullPass(): void {
    this.nextFullPassMs = 0;
    this.options.onUnexpectedTable();
  }

  private decide(service: DirectorVirtualService): IpvsService {
    const { pools, view, ownership } = this.options;
    const kernel = ownership.has(service.key) ? (view.service(service.key) ?? null) : null;
    const { service: wanted } = pools.decide(service, kernel, this.expires);
    const before = this.desired.get(service.id);
    if (before !== undefined && isDeepStrictEqual(before, wanted)) return before;
    this.generation += 1;
    this.desired.set(service.id, wanted);
    return wanted;
  }

  private wantedOf(id: string, key: VirtualServiceKey): IpvsService[] {
    const wanted = this.desired.get(id);
    if (wanted === undefined || this.options.quarantine.holds(key) || this.conflicts.has(formatKey(key))) return [];
    return [wanted];
  }

  private async settleOwnership(observed: IpvsTable): Promise<void> {
    const { ownership } = this.options;
    const adopted = new Set(this.director?.adopted ?? []);
    const present = observed.map(({ key }) => key);
    await ownership.claim(present.filter((key) => adopted.has(formatKey(key))));
    await ownership.keepOnly(present);
    const foreign = present.filter((key) => !ownership.has(key) && !isPathProbe(key)).map(formatKey);
    const desired = new Set([...this.services.values()].map(({ key }) => formatKey(key)));
    this.conflicts = new Set(foreign.filter((name) => desired.has(name)));
    this.reportForeign(foreign);
  }

  private reportForeign(names: readonly string[]): void {
    for (const name of names) {
      if (this.foreignKnown.has(name)) continue;
      this.foreignKnown.add(name);
      this.options.onForeign(name);
    }
    for (const name of this.foreignKnown) if (!names.includes(name)) this.foreignKnown.delete(name);
  }

  private noteRefused(refused: readonly RefusedStep[]): void {
    const { quarantine, view } = this.options;
    const unmade = new Map(
      refused
        .filter(({ step }) => step.kind === 'add-service')
        .map(({ step, message }) => [formatKey(step.service), message]),
    );
    for (const service of this.services.values()) {
      const message = unmade.get(formatKey(service.key));
      if (message !== undefined) quarantine.refuse(service, message);
      else if (view.service(service.key) !== undefined) quarantine.clearRefusal(service.key);
    }
  }

  /** The subject of a failure is a service key, so the failure concerns only that service. */
  private concernsOf({ subject }: Failure): string[] {
    const ids = [...this.services.values()].filter(({ key }) => formatKey(key) === subject).map(({ id }) => id);
    return [subject, ...ids];
  }

  private conflictFailures(): Failure[] {
    return [...this.conflicts].map((subject) => ({
      subject,
      message:
        'this service already exists in the kernel but was not created by Directorate; adopt it, or remove it with ipvsadm -D',
    }));
  }
}

/** Skips services that could not be created, because the quarantine reports them. */
function failureOf({ step, message }: RefusedStep): Failure[] {
  if (step.kind === 'add-service' && !isPathProbe(step.service)) return [];
  const what = isPathProbe(step.service) ? `probe by ${formatKey(step.service)}` : formatKey(step.service);
  return [{ subject: what, message }];
}
