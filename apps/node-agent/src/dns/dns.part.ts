import { existsSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import {
  type DnsSection,
  type MachineReport,
  type MachineState,
  type ObservedNameServer,
  SERVED_ZONES_PATH,
} from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { type CommandRunner, missingPackagesOf } from '#libs/host';
import type { MachinePart, PartResult, PartWarning } from '../machine-state/part.js';
import type { Daemon } from '../daemons/daemon.js';
import type { RunningProgram } from '../daemons/running-program.js';
import { oneLine } from '../shared/one-line.js';
import { until } from '../shared/until.js';
import { createKnotDaemon, type KnotServerOptions } from './knot-server.js';
import { KnotTools } from './knot-tools.js';
import { ServedZones } from './served-zones.js';
import { ListenAddresses } from './listen-addresses.js';
import { PortConflict } from '../daemons/port-conflict.js';

export interface DnsPartOptions extends KnotServerOptions {
  /** The addresses on which Knot listens. One of them must include 127.0.0.1. */
  readonly addresses: readonly string[];
  readonly runner: CommandRunner;
}

const START_SECONDS = 5;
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
  private readonly server: Daemon;
  private readonly tools: KnotTools;
  private readonly zones: ServedZones;
  private readonly listen: ListenAddresses;
  private observed: MachineReport['nameServer'];
  private zonesHash: string | undefined;
  private isDraining = false;

  constructor(private readonly options: DnsPartOptions) {
    const { directory, host, port, runner, clock } = options;
    this.listen = new ListenAddresses(options, new PortConflict(port, host, clock));
    this.server = createKnotDaemon(options, () => this.listen.probeAddress);
    this.tools = new KnotTools(runner, directory);
    this.zones = new ServedZones({ directory, listen: () => this.listen.list(), clock }, this.tools);
  }

  async load(): Promise<void> {
    await Promise.all([this.server.load(), this.listen.load()]);
  }

  report(): Pick<MachineReport, 'nameServer'> {
    return this.observed === undefined ? {} : { nameServer: this.observed };
  }

  programs(): Promise<RunningProgram[]> {
    return this.server.programs();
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
    return { aim, steps, failures: [], warnings: listWarnings(this.observed) };
  }

  private async serve(section: DnsSection, steps: string[]): Promise<{ isServing: boolean; fault: string | null }> {
    const { server, zones } = this;
    const { clock } = this.options;
    if (this.listen.needsRestart(section)) await server.stop();
    const isRunning = await server.isRunning();
    if (!isRunning && (await missingPackagesOf({ knotd: 'knot' })).length > 0)
      return { isServing: false, fault: NOT_INSTALLED };
    // This directory shows a later agent that there is something to remove.
    if (!isRunning) await mkdir(this.options.state, { recursive: true, mode: 0o700 });
    const conflict = isRunning ? null : await this.listen.choose(section);
    if (conflict !== null) return { isServing: false, fault: conflict };
    if (await zones.write(section, !this.isDraining)) steps.push('update the DNS zones');
    const [failure] = await server.run();
    if (failure !== undefined) return { isServing: false, fault: failure.message };
    if (!isRunning) zones.noteStart(section);
    // A Knot that has just started answers queries a moment before it opens its control socket.
    const isReady = async (): Promise<boolean> =>
      (await server.isAnswering()) && (isRunning || this.tools.isListening());
    if (await until(isReady, isRunning ? 0 : START_SECONDS, clock)) {
      await zones.load(section);
      return { isServing: true, fault: null };
    }
    return { isServing: false, fault: server.health().isSilent ? 'Knot runs, but does not answer' : null };
  }

  private async remove(): Promise<string[]> {
    this.observed = undefined;
    if (!existsSync(this.options.state)) return [];
    await this.server.stop();
    await this.zones.removeAll();
    await rm(this.options.state, { recursive: true });
    await this.listen.load();
    return ['stop the name server'];
  }
}

function listWarnings({ isServing, fault, failedZones }: ObservedNameServer): PartWarning[] {
  if (!isServing) {
    const message = fault === null ? 'The name server is still starting.' : `name server: ${fault}`;
    return [{ message, selectSettings: ({ dns }) => dns, isPending: fault === null }];
  }
  // Overlapping operations of several customers can share one answer, so it does not quote the zone's error.
  return failedZones.map(({ id }) => ({
    message: "The name server has refused a changed zone. The zone's status says why.",
    selectSettings: ({ dns }) => dns?.zones.find((zone) => zone.id === id),
    isRefusal: true,
  }));
}
