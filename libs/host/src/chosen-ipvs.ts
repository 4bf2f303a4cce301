import type { SyncDaemon } from '#libs/contracts';
import type { IpvsDriver, IpvsTable, VirtualServiceKey } from '#libs/domain';
import { messageOf } from '#libs/errors';
import type { ConnectionFilter, IpvsConnection, IpvsStep, IpvsTimeouts } from '#libs/ipvs';
import type { CommandRunner } from './command/command-runner.js';
import { openNetlinkDriver } from './netlink/netlink-driver.js';
import { IpvsModules } from './ipvs/ipvs-modules.js';
import type { IpvsApplyResult, IpvsCapabilities, IpvsInfo, IpvsPort, IpvsStatistics } from './ipvs/ipvs-port.js';
import { IpvsadmDriver } from './ipvs/ipvsadm-driver.js';
import { SchedulerChanges } from './ipvs/scheduler-changes.js';

/** How long to wait before trying netlink again after it was unavailable. */
const AGAIN_MS = 10_000;

/**
 * Uses the configured driver, and falls back to `ipvsadm` while netlink is unavailable. The driver is opened on first
 * use, so that nodes that are not directors load no modules.
 */
export class ChosenIpvs implements IpvsPort {
  private readonly ipvsadm: IpvsadmDriver;
  private readonly schedulerChanges: SchedulerChanges;
  private opened: Promise<IpvsPort | null> | null = null;
  private triedMs = Number.NEGATIVE_INFINITY;
  private loggedReason = '';

  constructor(
    private readonly runner: CommandRunner,
    private readonly configured: IpvsDriver,
    private readonly warn: (line: string) => void,
  ) {
    this.ipvsadm = new IpvsadmDriver(runner);
    this.schedulerChanges = new SchedulerChanges(runner, warn);
  }

  async table(): Promise<IpvsTable> {
    return (await this.driver()).table();
  }

  async statistics(): Promise<IpvsStatistics> {
    return (await this.driver()).statistics();
  }

  async apply(steps: readonly IpvsStep[]): Promise<IpvsApplyResult> {
    return this.schedulerChanges.apply(await this.driver(), steps);
  }

  async schedulers(): Promise<readonly string[]> {
    return (await this.driver()).schedulers();
  }

  async zero(service: VirtualServiceKey | null): Promise<void> {
    return (await this.driver()).zero(service);
  }

  async timeouts(): Promise<IpvsTimeouts> {
    return (await this.driver()).timeouts();
  }

  async setTimeouts(timeouts: IpvsTimeouts): Promise<void> {
    return (await this.driver()).setTimeouts(timeouts);
  }

  async daemons(): Promise<readonly SyncDaemon[]> {
    return (await this.driver()).daemons();
  }

  async startDaemon(daemon: SyncDaemon): Promise<void> {
    return (await this.driver()).startDaemon(daemon);
  }

  async stopDaemon(state: SyncDaemon['state']): Promise<void> {
    return (await this.driver()).stopDaemon(state);
  }

  async connections(filter: ConnectionFilter, limit: number): Promise<readonly IpvsConnection[]> {
    return (await this.driver()).connections(filter, limit);
  }

  async info(): Promise<IpvsInfo> {
    return (await this.driver()).info();
  }

  async settings(): Promise<Readonly<Record<string, string>>> {
    return (await this.driver()).settings();
  }

  async setSetting(name: string, value: string): Promise<void> {
    return (await this.driver()).setSetting(name, value);
  }

  async capabilities(): Promise<IpvsCapabilities> {
    return (await this.driver()).capabilities();
  }

  private async driver(): Promise<IpvsPort> {
    const now = performance.now();
    if (this.opened === null || ((await this.opened) === null && now - this.triedMs > AGAIN_MS)) {
      this.triedMs = now;
      this.opened = this.open();
    }
    return (await this.opened) ?? this.ipvsadm;
  }

  private async open(): Promise<IpvsPort | null> {
    await this.schedulerChanges.begin();
    return this.configured === 'ipvsadm' ? this.openIpvsadm() : this.openNetlink();
  }

  private async openIpvsadm(): Promise<IpvsPort> {
    // The kernel's settings are read from /proc, where they exist only once the module is loaded. If loading fails, the
    // first call of ipvsadm reports why.
    await new IpvsModules(this.runner).load('ip_vs').catch(() => false);
    return this.ipvsadm;
  }

  private async openNetlink(): Promise<IpvsPort | null> {
    try {
      const driver = await openNetlinkDriver(this.runner);
      if (driver === null) this.warnOfFallback('the kernel has no IPVS');
      return driver;
    } catch (error) {
      this.warnOfFallback(messageOf(error));
      return null;
    }
  }

  private warnOfFallback(reason: string): void {
    if (reason === this.loggedReason) return;
    this.loggedReason = reason;
    this.warn(`Using ipvsadm for IPVS because netlink is unavailable: ${reason}`);
  }
}
