import { existsSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { type DnsSection, type MachineReport, type MachineState, SERVED_ZONES_PATH } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { type CommandRunner, missingPackagesOf } from '#libs/host';
import type { MachinePart, PartResult } from '../machine-state/part.js';
import type { RunningProgram } from '../daemons/running-program.js';
import { oneLine } from '../shared/one-line.js';
import { until } from '../sites/until.js';
import { KnotServer, type KnotServerOptions } from './knot-server.js';
import { KnotTools } from './knot-tools.js';
import { ServedZones } from './served-zones.js';

export interface DnsPartOptions extends KnotServerOptions {
  /** The addresses on which Knot listens. One of them must include 127.0.0.1. */
  readonly addresses: readonly string[];
  readonly runner: CommandRunner;
}

const START_SECONDS = 5;
/** A Knot that has not answered for this long is reported, and after the second time it is restarted. */
const SILENCE_MS = { reported: 10_000, restarted: 120_000 };
/** Longer than the default health check needs to take a server out (three failures, two seconds apart). */
const DRAIN_MS = 10_000;
/** Debian starts its own Knot on port 53 when the package is installed. */
const NOT_INSTALLED = 'Knot is not installed: apt install knot && systemctl disable --now knot';

/**
 * Serves the cluster's zones with Knot DNS. A name server that cannot run is reported, but is no failure of the
 * document, so that it does not hold up the node's other changes.
 */
export class DnsPart implements MachinePart {
  readonly id = 'dns';
  readonly name = 'name server';
  private readonly server: KnotServer;
  private readonly zones: ServedZones;
  private observed: MachineReport['nameServer'];
  private zonesHash: string | undefined;
  private isDraining = false;
  private silentSinceMs: number | null = null;

  constructor(private readonly options: DnsPartOptions) {
    const { directory, addresses, port, runner, clock } = options;
    const listen = addresses.map((address) => `${address}@${port}`);
    this.server = new KnotServer(options);
    this.zones = new ServedZones({ directory, listen, clock }, new KnotTools(runner, directory));
  }

  load(): Promise<void> {
    return this.server.load();
  }

  report(): Pick<MachineReport, 'nameServer'> {
    return this.observed === undefined ? {} : { nameServer: this.observed };
  }

  /** Resolvers repeat a question that is lost during the restart, which the next reconciliation completes. */
  async programs(): Promise<RunningProgram[]> {
    const pid = await this.server.findPid();
    const restartIfHarmless = (): Promise<'restarted'> => this.server.stop().then(() => 'restarted');
    return pid === null ? [] : [{ name: 'Knot DNS', pid, restartIfHarmless }];
  }

  /** Fails the health checks from the next reconciliation on, and waits until the directors have noticed. */
  async drain(): Promise<void> {
    this.isDraining = true;
    if (this.observed?.isServing === true) await this.options.clock.sleep(DRAIN_MS);
  }

  async reconcile(document: MachineState | null): Promise<PartResult> {
    const section = document?.sections?.dns;
    const aim = `${document?.epoch ?? 0} ${document?.revision ?? 0} ${String(this.isDraining)}`;
    if (section === undefined) return { aim, steps: await this.remove(), failures: [] };
    const steps: string[] = [];
    const { isServing, fault } = await this.serve(section, steps).catch((error: unknown) => ({
      isServing: false,
      fault: messageOf(error),
    }));
    if (isServing) this.zonesHash = document?.listHashes?.[SERVED_ZONES_PATH];
    const { zonesHash } = this;
    this.observed = { isServing, fault: fault && oneLine(fault, 500), zonesHash, failedZones: this.zones.listFailed() };
    return { aim, steps, failures: [] };
  }

  private async serve(section: DnsSection, steps: string[]): Promise<{ isServing: boolean; fault: string | null }> {
    const { server, zones } = this;
    const { clock } = this.options;
    const isRunning = (await server.findPid()) !== null;
    if (!isRunning && (await missingPackagesOf({ knotd: 'knot' })).length > 0)
      return { isServing: false, fault: NOT_INSTALLED };
    // This directory shows a later agent that there is something to remove.
    if (!isRunning) await mkdir(this.options.state, { recursive: true, mode: 0o700 });
    if (await zones.write(section, !this.isDraining)) steps.push('update the DNS zones');
    if (!isRunning) {
      const fault = await server.start();
      if (fault !== null) return { isServing: false, fault };
      zones.noteStart(section);
      this.silentSinceMs = null;
    }
    if (await until(() => server.isAnswering(), isRunning ? 0 : START_SECONDS, clock)) {
      this.silentSinceMs = null;
      await zones.load(section);
      return { isServing: true, fault: null };
    }
    const silentMs = clock.monotonicMs() - (this.silentSinceMs ??= clock.monotonicMs());
    if (silentMs >= SILENCE_MS.restarted) await server.stop();
    return { isServing: false, fault: silentMs >= SILENCE_MS.reported ? 'Knot runs, but does not answer' : null };
  }

  private async remove(): Promise<string[]> {
    this.observed = undefined;
    if (!existsSync(this.options.state)) return [];
    await this.server.stop();
    await this.zones.removeAll();
    await rm(this.options.state, { recursive: true });
    return ['stop the name server'];
  }
}
