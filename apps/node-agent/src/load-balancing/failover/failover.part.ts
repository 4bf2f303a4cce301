import { canonicalAddress, isInNetwork } from '#libs/domain';
import type { FailoverSection, MachineState } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { BackgroundProcess, CommandRunner, NetworkPort } from '#libs/host';
import { findAheadOfOwn, isTunnelDevice, isVirtualMacDevice, NOTHING_MANAGED, placeOn } from '#libs/net';
import { RESTART_SECONDS } from '#libs/redundancy';
import type { OwnAddress } from '../../machine/machine-facts.js';
import { RecreatedDevices } from '../../machine/recreated-devices.js';
import type { Failure, MachinePart, PartResult } from '../../machine-state/part.js';
import type { RestartOutcome, RunningProgram } from '../../daemons/running-program.js';
import { createDaemonHome, Daemon, type DaemonContext, type DaemonDefinition } from '../../daemons/daemon.js';
import { COSTLY_RESTART, type ProbeResult } from '../../daemons/probe.js';
import type { ProcessPort } from '../../daemons/supervised-program.js';
import type { StateDirectory } from '../../shared/state-directory.js';
import type { Adverts } from './adverts.js';
import { keepalivedText, type DeviceOf } from './keepalived-text.js';
import { LIFE_PROGRAM, RETURNING, SILENT_SECONDS, TAKEN_PROGRAM, type LifeSigns } from './life-signs.js';
import { needsRestart } from './needs-restart.js';
import {
  addressesOf,
  hasPreferred,
  isDisabled,
  isHeldInPart,
  mapUplinkIps,
  sharedAddresses,
} from './shared-addresses.js';
import { type VirtualMacPlaces, VirtualMacs } from './virtual-macs.js';

export interface FailoverProcesses extends ProcessPort {
  signalLeader(target: BackgroundProcess, signal: 'SIGHUP'): Promise<void>;
}

export interface FailoverPartOptions extends DaemonContext {
  /** A directory of its own for keepalived's configuration, process records and log. */
  readonly folder: StateDirectory;
  readonly signs: LifeSigns;
  /** Absolute path of keepalived(8). */
  readonly program: string;
  readonly commands: CommandRunner;
  readonly network: Pick<NetworkPort, 'observe' | 'probeNeighbour' | 'apply'>;
  readonly processes: FailoverProcesses;
  readonly adverts?: Pick<Adverts, 'isAdvertised'>;
  readonly ownAddresses: () => readonly OwnAddress[];
  /** The network device on the cluster's segment. */
  readonly device: () => string;
  /** Called after keepalived has been given a changed configuration. */
  readonly onReconfigured: () => void;
  /** Defaults to the kernel's index. */
  readonly deviceIndexOf?: (device: string) => number;
}

const NAME = 'keepalived';
const FILE = 'keepalived.conf';
const TRIAL = 'trial.conf';
const [LIFE, TAKEN] = ['life.sh', 'taken.sh'];
const [PID, VRRP_PID] = ['keepalived.pid', 'vrrp.pid'];
/**
 * The timeout for validating a configuration. A busy node can take many seconds to load keepalived's libraries for the
 * first time.
 */
const TRIAL_MS = 30_000;
const STOP_SECONDS = 5;
/**
 * How long keepalived may send no heartbeat, which it sends every two seconds. The short limit applies once another
 * director has taken its addresses. Until then the node may only be busy, and a kill would cause a needless failover.
 */
const HEARTBEAT_SECONDS = { afterFailover: 5, otherwise: 2 * SILENT_SECONDS };
/** After a pause of the whole machine, a healthy keepalived needs this long to send its next heartbeat. */
const WAKE_UP_SECONDS = 3;
const NOTHING: PartResult = { aim: '', steps: [], failures: [] };

/**
 * Runs a private keepalived instance, separate from the distribution's service. It holds the shared virtual IPs, and
 * keeps doing so while the agent is not running.
 */
export class FailoverPart implements MachinePart {
  readonly id = 'failover';
  readonly name = 'failover between directors';
  private readonly daemon: Daemon;
  private readonly recreated: RecreatedDevices;
  private readonly virtualMacs: VirtualMacs;
  /** The virtual MACs in the configuration; null if unknown after a start of the agent. */
  private macPlaces: VirtualMacPlaces | null = null;
  private text: string | null = null;
  /** The configuration that the running keepalived last loaded; null if unknown after a start of the agent. */
  private loadedText: string | null = null;
  private section: FailoverSection | undefined;
  private isRestartWanted = false;

  constructor(private readonly options: FailoverPartOptions) {
    this.recreated = new RecreatedDevices(options.deviceIndexOf);
    this.virtualMacs = new VirtualMacs(options.commands, options.network);
    this.daemon = new Daemon(createDaemonHome(options.folder.path, options), this.defineDaemon());
  }

  async load(): Promise<void> {
    await this.daemon.load();
    this.text = await this.options.folder.read(FILE);
  }

  async reconcile(document: MachineState | null): Promise<PartResult> {
    const section = document?.sections?.failover;
    this.section = section;
    if (section === undefined) return NOTHING;
    const steps: string[] = [];
    // A planned restart changes the aim, so that it is not reported as drift.
    const aim = `${JSON.stringify(section)}${this.isRestartWanted ? ' restart' : ''}`;
    try {
      return { aim, steps, failures: await this.carry(section, steps) };
    } catch (error) {
      return { aim, steps, failures: [{ subject: NAME, message: messageOf(error) }] };
    }
  }

  /**
   * Returns the part that stops keepalived. That part runs first, so that the other parts can assign the formerly
   * shared addresses as soon as keepalived has released them.
   */
  ending(): MachinePart {
    return {
      id: this.id,
      name: 'shutdown of failover between directors',
      reconcile: (document) =>
        document?.sections?.failover === undefined && this.text !== null ? this.leave() : Promise.resolve(NOTHING),
    };
  }

  /** Keeps keepalived from lowering its priority while the agent restarts. If that fails, the virtual IPs may move. */
  async awaitNextAgent(): Promise<void> {
    if (this.text !== null) await this.options.signs.live(RESTART_SECONDS).catch(() => undefined);
  }

  isRunning(): Promise<boolean> {
    return this.daemon.isRunning();
  }

  programs(): Promise<RunningProgram[]> {
    return this.daemon.programs();
  }

  private requestRestart(): RestartOutcome {
    this.isRestartWanted = this.section !== undefined && this.carried(this.section).length === 0;
    const remedy =
      'This director holds virtual IPs. Move them with "directorate directors handover NODE"; keepalived is then restarted automatically.';
    return this.isRestartWanted ? 'restarted' : { remedy };
  }

  private async carry(section: FailoverSection, steps: string[]): Promise<readonly Failure[]> {
    const { folder, signs, processes, clock } = this.options;
    await signs.prepare();
    await signs.live();
    const formerText = this.text;
    const macFailures = await this.configure(section, steps);
    if (await this.daemon.killIfHung()) steps.push('kill keepalived because it has stopped responding');
    await this.stopOnRecreatedDevice(section, steps);
    await this.stopIfRestartWanted(section);
    const isRunning = await this.isRunning();
    if (!isRunning) {
      await this.dropTaken(section, steps);
      // Remove the PID files of a killed keepalived; the new one would conclude that it is already running.
      for (const name of [PID, VRRP_PID]) await folder.remove(name);
      if (hasPreferred(section)) await signs.lowerBy(RETURNING);
      for (const group of section.groups) await signs.disable(group.routerId, isDisabled(group, clock.now()));
      this.loadedText = this.text;
    }
    const failures = await this.daemon.run();
    const process = this.daemon.recordedProcess();
    if (isRunning && process !== null && this.loadedText !== this.text) {
      steps.push('reload keepalived with the shared virtual IPs');
      await processes.signalLeader(process, 'SIGHUP');
      this.loadedText = this.text;
      this.options.effects?.expect('keepalived has not assigned all virtual IPs yet.', () => {
        const held = this.carried(section);
        return !section.groups.some((group) => isHeldInPart(group, held));
      });
    } else if (!isRunning && process !== null) steps.push('start keepalived for the shared virtual IPs');
    else if (isRunning) {
      await this.removeAheadOfOwn(section, steps);
      if (this.macPlaces !== null && macFailures.length === 0)
        await this.virtualMacs.removeLeftovers(this.macPlaces, steps);
    }
    if (formerText !== null && formerText !== this.text) this.options.onReconfigured();
    return [...failures, ...macFailures];
  }

  /** Returns the failure of a virtual MAC. Its addresses then go on the port, which is better than not serving them. */
  private async configure(section: FailoverSection, steps: string[]): Promise<Failure[]> {
    const own = new Set(this.options.ownAddresses().map(({ address }) => canonicalAddress(address)));
    const missing = section.groups.find(({ ownAddress }) => !own.has(canonicalAddress(ownAddress)));
    if (missing !== undefined) {
      // The addresses of a device without a link are not listed, so the address may only seem to be missing. Keep the
      // existing configuration, which will be correct when the link returns.
      if (this.text !== null) return [];
      throw new Error(
        `no interface has ${missing.ownAddress}, the address that this director uses to reach the other directors`,
      );
    }
    const portOf = this.places(section);
    const failures: Failure[] = [];
    const macPlaces = await this.virtualMacs.provide(section, portOf, steps).catch((error: unknown) => {
      failures.push({ subject: 'virtual MAC', message: messageOf(error) });
      return new Map<string, string>();
    });
    await this.install(section, (address) => macPlaces.get(address) ?? portOf(address), steps);
    this.macPlaces = macPlaces;
    return failures;
  }

  /** Installs a new configuration, but only after keepalived has validated it. */
  private async install(section: FailoverSection, deviceOf: DeviceOf, steps: string[]): Promise<void> {
    const { folder, signs, commands, program } = this.options;
    const files = {
      hold: signs.pathOf('hold'),
      lower: signs.pathOf('lower'),
      lifeProgram: folder.pathOf(LIFE),
      takenProgram: folder.pathOf(TAKEN),
      signs: signs.path,
    };
    const text = keepalivedText(section, files, deviceOf);
    if (text === this.text) return;
    const formerText = (await folder.read(FILE)) ?? '';
    await folder.prepare();
    await folder.write(LIFE, LIFE_PROGRAM);
    await folder.write(TAKEN, TAKEN_PROGRAM);
    await folder.write(TRIAL, text);
    await commands.run({ program, args: ['--config-test', '--use-file', folder.pathOf(TRIAL)], timeoutMs: TRIAL_MS });
    await folder.replace(FILE, TRIAL);
    this.text = text;
    steps.push('write the configuration of keepalived');
    if (needsRestart(formerText, text, this.options.ownAddresses()) && (await this.isRunning())) {
      steps.push('restart keepalived to move virtual IPs to another interface or group');
      await this.daemon.stop();
    }
  }

  /** Returns the port of a held address. A probe from a virtual MAC would draw the address's traffic to this director. */
  portOf({ device, address }: Pick<OwnAddress, 'device' | 'address'>): string {
    return isVirtualMacDevice(device) && this.section !== undefined ? this.places(this.section)(address) : device;
  }

  private places(section: FailoverSection): DeviceOf {
    const shared = sharedAddresses(section);
    const all = this.options
      .ownAddresses()
      .filter(({ device }) => !isTunnelDevice(device) && !isVirtualMacDevice(device))
      .map(({ device, address, prefixLength }) => ({
        device,
        prefixLength,
        address: canonicalAddress(address),
      }));
    const own = all.filter(({ device, address }) => device !== 'lo' && !shared.has(address));
    // A virtual IP must not keep its device after its network has moved to another, such as a new bridge.
    const addresses = all.filter(({ device, address }) => {
      const near = shared.has(address) ? own.filter((one) => isInNetwork(address, one.address, one.prefixLength)) : [];
      return near.length === 0 || near.some((one) => one.device === device);
    });
    const nothing = { links: [], rules: [], routes: [], decapsulations: [], sysctls: {} };
    const placement = placeOn({ device: this.options.device() }, { ...nothing, addresses }, NOTHING_MANAGED);
    const uplinkIps = mapUplinkIps(section);
    return (address) => placement(canonicalAddress(uplinkIps.get(canonicalAddress(address)) ?? address));
  }

  private async checkHeartbeat(): Promise<ProbeResult> {
    const { signs, clock } = this.options;
    const [section, status, age] = [this.section, this.daemon.status(), await signs.keepalivedAge()];
    if (section === undefined || status === null || age === null) return 'excused';
    // The last heartbeat may be that of an earlier keepalived.
    const silentSeconds = Math.min(age, (clock.now().getTime() - Date.parse(status.since)) / 1000);
    if (silentSeconds < HEARTBEAT_SECONDS.afterFailover) return 'answered';
    const isOverdue = silentSeconds >= HEARTBEAT_SECONDS.otherwise || (await this.findTaken(section)).length > 0;
    return isOverdue ? 'silent' : 'excused';
  }

  /** ARP says nothing about a routed address, because a provider's router answers either always or never. */
  async isHeldElsewhere(held: OwnAddress): Promise<boolean> {
    const { section, options } = this;
    if (section !== undefined && mapUplinkIps(section).has(canonicalAddress(held.address)))
      return options.adverts?.isAdvertised(section, held.address) === true;
    return (await options.network.probeNeighbour(held.address, this.portOf(held))) !== null;
  }

  /** Returns the addresses that both this director and another hold. */
  private async findTaken(section: FailoverSection): Promise<OwnAddress[]> {
    const carried = this.carried(section);
    const answers = await Promise.all(carried.map((one) => this.isHeldElsewhere(one)));
    return carried.filter((_, index) => answers[index]);
  }

  /** Removes addresses that were left here without a running keepalived and that another director also holds. */
  private async dropTaken(section: FailoverSection, steps: string[]): Promise<void> {
    const taken = await this.findTaken(section);
    await Promise.all(
      taken.map(async ({ device, address, prefixLength }) => {
        const step = { kind: 'remove-address', address: { device, address, prefixLength } } as const;
        steps.push(`ip addr del ${address}/${prefixLength} dev ${device}`);
        await this.options.network.apply({ ...step, reason: 'another director holds the address' });
      }),
    );
  }

  /** Whether at least one device that connects this director to the others is up. */
  isLinked({ groups }: FailoverSection): boolean {
    const own = new Set(this.options.ownAddresses().map(({ address }) => canonicalAddress(address)));
    return groups.some(({ ownAddress }) => own.has(canonicalAddress(ownAddress)));
  }

  /** Returns the shared virtual IPs that this node holds as a director, not those that it has as a real server. */
  carried(section: FailoverSection): readonly OwnAddress[] {
    const shared = sharedAddresses(section);
    const placed = this.places(section);
    return this.options
      .ownAddresses()
      .filter(
        ({ address, device }) =>
          shared.has(canonicalAddress(address)) && (isVirtualMacDevice(device) || placed(address) === device),
      );
  }

  private async stopIfRestartWanted(section: FailoverSection): Promise<void> {
    const isDue = this.isRestartWanted && this.carried(section).length === 0;
    this.isRestartWanted = false;
    if (isDue) await this.daemon.stop();
  }

  /** keepalived 2.2.7 stays a backup for ever on a device that was created again, even if no other director is left. */
  private async stopOnRecreatedDevice(section: FailoverSection, steps: string[]): Promise<void> {
    const addresses = [...section.groups.map(({ ownAddress }) => ownAddress), ...sharedAddresses(section)];
    const devices = [...addresses.map(this.places(section)), ...(this.macPlaces?.values() ?? [])];
    const [device] = this.recreated.check(new Set(devices));
    if (device === undefined || !(await this.isRunning())) return;
    steps.push(`restart keepalived because ${device} was created again`);
    await this.daemon.stop();
  }

  /**
   * During a restart of networking, keepalived can add a virtual IP before the node's own address is back. The virtual
   * IP is then the source of the health checks, which real servers never answer. keepalived reacts to its removal with
   * a new election.
   */
  private async removeAheadOfOwn(section: FailoverSection, steps: string[]): Promise<void> {
    const { network, clock } = this.options;
    // While failover is disabled, a director that has lost its addresses does not take them again.
    const shared = addressesOf(section.groups.filter((group) => !isDisabled(group, clock.now())));
    // `ownAddresses` is sorted by label, so it does not show the kernel's order.
    const { addresses } = await network.observe([]);
    const own = new Set([...section.groups.map(({ ownAddress }) => ownAddress), ...mapUplinkIps(section).values()]);
    // One is enough, because keepalived removes the rest of its group.
    const [first] = findAheadOfOwn(
      addresses,
      ({ address }) => shared.has(address),
      ({ address }) => own.has(address),
    );
    if (first === undefined) return;
    const reason = "the node's own address must be the first in its subnet";
    const name = `net.ipv4.conf.${first.device}.promote_secondaries`;
    await network.apply({ kind: 'set-sysctl', name, value: '1', previous: '0', reason });
    steps.push(`ip addr del ${first.address}/${first.prefixLength} dev ${first.device}`);
    await network.apply({ kind: 'remove-address', address: first, reason });
  }

  private async leave(): Promise<PartResult> {
    const { folder } = this.options;
    const failures = await this.daemon.stop();
    const steps = ['stop keepalived because no virtual IPs are shared any more'];
    if (failures.length > 0) return { aim: '', steps, failures };
    await this.virtualMacs.removeLeftovers(new Map(), steps);
    for (const name of [FILE, LIFE, TAKEN, PID, VRRP_PID]) await folder.remove(name);
    [this.text, this.loadedText] = [null, null];
    return { aim: '', steps, failures };
  }

  private defineDaemon(): DaemonDefinition {
    const { folder, program } = this.options;
    const argv: [string, ...string[]] = [
      program,
      '--dont-fork',
      '--vrrp',
      '--log-console',
      '--no-syslog',
      '--use-file',
      folder.pathOf(FILE),
      '--pid',
      folder.pathOf(PID),
      '--vrrp_pid',
      folder.pathOf(VRRP_PID),
    ];
    return {
      name: NAME,
      command: () => ({ argv, isUrgent: true }),
      stopTimeoutSeconds: STOP_SECONDS,
      // Whatever holds keepalived up, it keeps the addresses after another director has taken them over.
      probe: { ...COSTLY_RESTART, silentSeconds: WAKE_UP_SECONDS, excusedBy: 'none', ask: () => this.checkHeartbeat() },
      restartAfterUpdate: () => Promise.resolve(this.requestRestart()),
    };
  }
}
