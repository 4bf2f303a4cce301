import { type DnsSection, FAILED_ZONES_REPORTED, type ObservedNameServer, type ServedZone } from '#libs/contracts';
import { renderKnot } from '#libs/dns';
import type { Clock } from '../shared/clock.js';
import { oneLine } from '../shared/one-line.js';
import type { KnotTools } from './knot-tools.js';
import { SerialRaises } from './serial-raises.js';
import { ZoneFiles } from './zone-files.js';

export interface ServedZonesOptions {
  readonly directory: string;
  /** Each as `ADDRESS@PORT`. */
  readonly listen: () => readonly string[];
  readonly clock: Clock;
}

interface FailedZone {
  readonly zone: ServedZone;
  readonly message: string;
}

const RETRY_MS = 60_000;
const NOT_LOADED = "Knot has not loaded or signed it. The reason is in Knot's log on the node";

/** Gives Knot its zones, and finds out which of them it really serves. A zone that fails does not affect the others. */
export class ServedZones {
  private readonly files: ZoneFiles;
  private readonly raises: SerialRaises;
  private last: { readonly section: DnsSection; readonly isReady: boolean; readonly listen: readonly string[] } | null =
    null;
  /** An earlier agent can have ended between writing the files and reloading. */
  private isReloadDue = true;
  /** The zones whose files are newer than what Knot has loaded, and those that have not been checked, by domain. */
  private readonly unloaded = new Set<string>();
  private readonly unchecked = new Set<string>();
  private readonly failed = new Map<string, FailedZone>();
  private retryAtMs = 0;

  constructor(
    private readonly options: ServedZonesOptions,
    private readonly tools: KnotTools,
  ) {
    this.files = new ZoneFiles(options.directory, tools);
    this.raises = new SerialRaises(options.clock);
  }

  listFailed(): ObservedNameServer['failedZones'] {
    const reported = [...this.failed.values()].slice(0, FAILED_ZONES_REPORTED);
    return reported.map(({ zone, message }) => ({ id: zone.id, message: oneLine(message, 300) }));
  }

  /** Writes what has changed since the last call. Returns true if anything has. */
  async write(section: DnsSection, isReady: boolean): Promise<boolean> {
    const { directory, clock } = this.options;
    const listen = this.options.listen();
    const isRetry = this.failed.size > 0 && clock.monotonicMs() >= this.retryAtMs;
    const isSame =
      this.last?.section === section && this.last.isReady === isReady && this.last.listen.join() === listen.join();
    if (isSame && !isRetry) return false;
    if (this.last === null) this.checkAgain(section);
    if (isRetry) for (const { zone } of this.failed.values()) await this.files.distrust(zone);
    if (isRetry || this.failed.size === 0) this.retryAtMs = clock.monotonicMs() + RETRY_MS;
    const { changed, faults } = await this.files.writeZones(section.zones);
    for (const { domain } of changed) this.unloaded.add(domain);
    for (const domain of this.failed.keys()) this.unchecked.add(domain);
    this.failed.clear();
    for (const zone of section.zones) {
      const message = faults.get(zone.domain);
      if (message !== undefined) this.failed.set(zone.domain, { zone, message });
    }
    const isConfigurationNew = await this.files.writeConfiguration(renderKnot(section, { directory, listen, isReady }));
    this.isReloadDue ||= isConfigurationNew;
    this.last = { section, isReady, listen };
    return !isRetry && (isConfigurationNew || changed.length > 0);
  }

  /** A Knot that has just started has read all files. */
  noteStart(section: DnsSection): void {
    this.isReloadDue = false;
    this.unloaded.clear();
    this.checkAgain(section);
  }

  /** Makes the running Knot load what was written, and checks the result. */
  async load({ zones }: DnsSection): Promise<void> {
    const due = zones.filter(({ domain }) => this.unloaded.has(domain) || this.unchecked.has(domain));
    const signed = due.filter(({ signingKeyPem }) => signingKeyPem !== null).map(({ domain }) => domain);
    const formerSerials = await this.tools.readSerials(signed);
    if (this.isReloadDue) await this.tools.reload();
    this.isReloadDue = false;
    await this.files.removeExcept(zones);
    const domains = due.map(({ domain }) => domain);
    const refused = await this.tools.reloadZones(domains.filter((domain) => this.unloaded.has(domain)));
    const serials = await this.tools.readSerials(domains);
    for (const zone of due) {
      // The serial alone proves nothing after a restore of the manager, when the previous contents have a higher one.
      const isLoaded = !refused.has(zone.domain) && (serials.get(zone.domain) ?? -1) >= zone.serial;
      if (!this.failed.has(zone.domain) && !isLoaded) await this.noteFailure(zone);
    }
    for (const domain of signed) {
      // After a start of Knot or of the agent, it is unknown which serial the secondaries have seen.
      const hasRisen = !this.unchecked.has(domain) && (serials.get(domain) ?? -1) > (formerSerials.get(domain) ?? -1);
      this.raises.noteLoad(domain, hasRisen);
    }
    this.unloaded.clear();
    this.unchecked.clear();
    await this.raises.raiseDue(zones, (behind) => this.signAgain(behind));
  }

  async removeAll(): Promise<void> {
    await this.files.removeAll();
    this.last = null;
    this.failed.clear();
  }

  /**
   * Returns the domains whose serials have not risen, also if knotc has timed out or could not connect.
   * A zone that has failed keeps its serial, so that secondaries do not prefer its previous records.
   */
  private async signAgain(zones: readonly ServedZone[]): Promise<string[]> {
    const loaded = zones.filter(({ domain }) => !this.failed.has(domain));
    const domains = loaded.map(({ domain }) => domain);
    const formerSerials = await this.tools.readSerials(domains);
    const refused = await this.tools.signZones(domains).catch(() => new Set<string>());
    const serials = await this.tools.readSerials(domains);
    for (const zone of loaded) if (refused.has(zone.domain)) await this.noteFailure(zone);
    return domains.filter((domain) => (serials.get(domain) ?? -1) <= (formerSerials.get(domain) ?? Infinity));
  }

  private async noteFailure(zone: ServedZone): Promise<void> {
    const fault = this.failed.size < FAILED_ZONES_REPORTED ? await this.tools.checkZone(zone.domain) : null;
    this.failed.set(zone.domain, { zone, message: fault ?? NOT_LOADED });
    // Without its file, the zone is loaded again by the next write, also by another agent.
    await this.files.distrust(zone);
  }

  private checkAgain({ zones }: DnsSection): void {
    for (const { domain } of zones) this.unchecked.add(domain);
  }
}
