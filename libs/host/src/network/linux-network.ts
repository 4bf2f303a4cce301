import { DomainError } from '#libs/errors';
import type { IpvsConnection } from '#libs/ipvs';
import {
  announcementFrames,
  parseAddresses,
  parseDecapsulations,
  parseRoutes,
  parseRules,
  renderNetworkStep,
  type Decapsulation,
  type DeviceAddress,
  type MachineNetwork,
  type NetworkStep,
} from '#libs/net';
import { z } from 'zod';
import type { CommandRunner } from '../command/command-runner.js';
import { type Libc, loadLibc } from '../sockets/libc.js';
import { sendTickles } from '../sockets/tickle.js';
import { Announcer } from './announcer.js';
import { ChosenSender, type FrameSender } from './frame-sender.js';
import { hasKernelIpv6, readSetting, readSettings, writeSetting } from './kernel-settings.js';
import { trackNetworkChanges } from './network-news.js';
import type { NetworkPort, PathProbeChannel, ProbedPath, RouteAnswer } from './network-port.js';
import { isHeld, macOf } from './own-devices.js';
import { PathProbeSocket } from './path-probe-socket.js';
import { SegmentQuestions } from './segment-question.js';

const routeGetJson = z.array(
  z.object({ dev: z.string(), gateway: z.string().optional(), prefsrc: z.string().optional() }),
);
const IP_HEADERS = { ipv4: 28, ipv6: 48 } as const;

/** Null where the C library cannot be called. */
function libcOrNull(): Libc | null {
  try {
    return loadLibc();
  } catch {
    return null;
  }
}

/** The longest that a cached read is used, in case the kernel does not report some change. */
const READING_MS = 30_000;

type Reading = Pick<MachineNetwork, 'links' | 'addresses' | 'rules' | 'routes'>;

/** The real network, accessed through `ip -j`, `/proc/sys`, a packet socket, `arping` and `ping`. */
export class LinuxNetwork implements NetworkPort {
  private readonly announcer: Announcer;
  private readonly hasChanged = trackNetworkChanges();
  private routes = new Map<string, { readonly route: RouteAnswer; readonly atMs: number }>();
  private questions: SegmentQuestions | null | undefined;
  private reading: { readonly atMs: number; readonly found: Promise<Reading> } | null = null;

  constructor(
    private readonly runner: CommandRunner,
    private readonly frames: FrameSender = new ChosenSender(runner),
  ) {
    this.announcer = new Announcer({ send: (address) => this.sendAnnouncement(address), isHeld });
  }

  async observe(settings: readonly string[], also = { decapsulations: false }): Promise<MachineNetwork> {
    return {
      ...(await this.read()),
      decapsulations: also.decapsulations ? await this.decapsulations() : [],
      sysctls: readSettings(settings),
    };
  }

  /**
   * Reads the network configuration, and caches it until the kernel reports a change. Starting two processes every two
   * seconds would make up half of an idle agent's work.
   */
  private read(): Promise<Reading> {
    this.forgetAfterChange();
    const nowMs = performance.now();
    if (this.reading === null || nowMs - this.reading.atMs > READING_MS) {
      const reading = { atMs: nowMs, found: this.readFromKernel() };
      reading.found.catch(() => {
        if (this.reading === reading) this.reading = null;
      });
      this.reading = reading;
    }
    return this.reading.found;
  }

  private forgetAfterChange(): void {
    if (!this.hasChanged()) return;
    this.reading = null;
    this.routes = new Map();
  }

  private async readFromKernel(): Promise<Reading> {
    // One process covers both families, except for rules, which ip(8) lists per family. Directorate only creates
    // default routes.
    const batch = ['addr show', 'rule show', 'route show table all exact default'];
    const { stdout } = await this.runner.run({
      program: 'ip',
      args: ['-j', '-batch', '-'],
      stdin: batch.map((line) => `${line}\n`).join(''),
    });
    const [addresses = '', rules4 = '', routes = ''] = stdout.split('\n');
    const rules6 = hasKernelIpv6() ? await this.ip('-6', '-j', 'rule', 'show') : '[]';
    return {
      ...parseAddresses(addresses),
      rules: [...parseRules(rules4, 'ipv4'), ...parseRules(rules6, 'ipv6')],
      routes: parseRoutes(routes),
    };
  }

  async apply(step: NetworkStep): Promise<void> {
    if (step.kind === 'set-sysctl' || step.kind === 'restore-sysctl') {
      await writeSetting(step.name, step.value);
      return;
    }
    // Without this check, ip(8) would fail with "Operation not supported", which does not name the cause.
    if (step.kind === 'add-address' && step.address.address.includes(':') && !hasKernelIpv6())
      throw new DomainError(
        'unsupported-by-kernel',
        'the kernel has no IPv6; boot the node without the argument ipv6.disable=1, or remove the address',
      );
    const [program = '', ...args] = renderNetworkStep(step);
    await this.runner.run({ program, args });
    if (step.kind === 'add-address' && step.announce) await this.announce(step.address);
  }

  announce(address: DeviceAddress): Promise<void> {
    return this.announcer.announce(address);
  }

  async probeNeighbour(address: string, device: string): Promise<string | null> {
    const mac = macOf(device);
    if (mac === null) return null;
    if (this.questions === undefined) {
      const libc = libcOrNull();
      this.questions = libc === null ? null : new SegmentQuestions(libc);
    }
    return this.questions?.probe(device, mac, address) ?? this.probeByProgram(address, device);
  }

  private async probeByProgram(address: string, device: string): Promise<string | null> {
    if (address.includes(':')) return this.probeNeighbour6(address, device);
    const { stdout } = await this.runner.run({
      program: 'arping',
      args: ['-D', '-c', '2', '-w', '2', '-I', device, address],
      expectedExitCodes: [0, 1],
    });
    return /\[([0-9A-Fa-f:]{17})\]/.exec(stdout)?.[1]?.toLowerCase() ?? null;
  }

  async tickle(connections: readonly IpvsConnection[]): Promise<void> {
    await sendTickles(loadLibc(), connections);
  }

  /** Caches the route until the network changes, because a director asks for its gateway every few seconds. */
  async routeTo(address: string): Promise<RouteAnswer | null> {
    this.forgetAfterChange();
    // If the network changes while ip(8) runs, its outdated answer goes into the discarded map and not the new one.
    const [routes, atMs] = [this.routes, performance.now()];
    const known = routes.get(address);
    if (known !== undefined && atMs - known.atMs < READING_MS) return known.route;
    const route = await this.askForRoute(address);
    if (route !== null) routes.set(address, { route, atMs });
    return route;
  }

  private async askForRoute(address: string): Promise<RouteAnswer | null> {
    try {
      const [route] = routeGetJson.parse(JSON.parse(await this.ip('-j', 'route', 'get', address)));
      return route === undefined
        ? null
        : { device: route.dev, via: route.gateway ?? null, source: route.prefsrc ?? null };
    } catch (error) {
      if (error instanceof DomainError && error.code === 'command-failed') return null;
      throw error;
    }
  }

  async passesUnfragmented(address: string, bytes: number): Promise<boolean> {
    const headers = address.includes(':') ? IP_HEADERS.ipv6 : IP_HEADERS.ipv4;
    const { exitCode } = await this.runner.run({
      program: 'ping',
      args: ['-n', '-M', 'do', '-c', '1', '-W', '1', '-s', String(bytes - headers), address],
      expectedExitCodes: [0, 1, 2],
    });
    return exitCode === 0;
  }

  openPathProbe(path: ProbedPath, token: Buffer): PathProbeChannel | null {
    const mac = macOf(path.device);
    return mac === null ? null : new PathProbeSocket(path, mac, token);
  }

  readSetting(name: string): Promise<string | null> {
    return new Promise((resolve) => resolve(readSetting(name)));
  }

  async canWriteSetting(name: string): Promise<boolean> {
    const value = await this.readSetting(name);
    if (value === null) return false;
    return writeSetting(name, value).then(
      () => true,
      () => false,
    );
  }

  private async ip(...args: string[]): Promise<string> {
    return (await this.runner.run({ program: 'ip', args })).stdout;
  }

  /** Lists the GUE receive ports. A kernel without the fou module has none. */
  private async decapsulations(): Promise<Decapsulation[]> {
    const { stdout, exitCode } = await this.runner.run({
      program: 'ip',
      args: ['-j', 'fou', 'show'],
      expectedExitCodes: [0, 1, 2, 255],
    });
    return exitCode === 0 ? parseDecapsulations(stdout) : [];
  }

  private async sendAnnouncement({ device, address }: DeviceAddress): Promise<void> {
    const mac = macOf(device);
    // A device without a hardware address has no neighbours to notify.
    if (mac !== null) await this.frames.send(device, announcementFrames(address, mac));
  }

  /**
   * After a ping on the link, the neighbour table shows who has the address, even if the ping itself was not answered.
   */
  private async probeNeighbour6(address: string, device: string): Promise<string | null> {
    await this.runner.run({
      program: 'ping',
      args: ['-n', '-c', '1', '-W', '1', '-I', device, address],
      expectedExitCodes: [0, 1, 2],
    });
    const text = await this.ip('-6', 'neigh', 'show', address, 'dev', device);
    return /lladdr ([0-9a-f:]{17})/.exec(text)?.[1] ?? null;
  }
}
