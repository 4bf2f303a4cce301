import type { FailoverGroup, FailoverSection, MachineState, ObservedFailover } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { messageOf } from '#libs/errors';
import type { OwnAddress } from '../../machine/machine-facts.js';
import { CommandFailed, CommandRefused } from '../../shared/command-errors.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import type { EventSink } from '../../shared/new-event.js';
import { WakeableLoop } from '../../shared/wakeable-loop.js';
import type { Adverts } from './adverts.js';
import type { CatchUp } from './connections/catch-up.js';
import type { ConnectionTable } from './connections/connection-table.js';
import type { PeerChannel } from './connections/peer-channel.js';
import type { FailoverPart } from './failover.part.js';
import type { PartitionCheck, PartitionState } from './partition-check.js';
import type { ReceiveCheck } from './receive-check.js';
import type { RouterCheck } from './router-check.js';
import { RETURNING, type LifeSigns } from './life-signs.js';
import { hasPreferred, isDisabled, nameOf, sharedAddresses } from './shared-addresses.js';
import type { SwitchLog } from './switch-log.js';

export interface FailoverWatchOptions {
  readonly part: Pick<FailoverPart, 'carried' | 'isRunning' | 'isLinked'>;
  readonly signs: LifeSigns;
  readonly receiveCheck: Pick<ReceiveCheck, 'isDeaf' | 'wasLeftAlone' | 'listen'>;
  readonly partitionCheck: Pick<PartitionCheck, 'run' | 'state'>;
  readonly routerCheck: Pick<RouterCheck, 'runIfDue'>;
  readonly adverts: Pick<Adverts, 'report' | 'close'>;
  readonly switches: Pick<SwitchLog, 'poll' | 'report'>;
  readonly channel: Pick<PeerChannel, 'configure'>;
  readonly table: Pick<ConnectionTable, 'syncToPeers'>;
  readonly catchUp: Pick<CatchUp, 'isInSync' | 'fallBehind' | 'runIfDue'>;
  /** Whether another host answers for the address. */
  readonly isElsewhere: (address: OwnAddress) => Promise<boolean>;
  readonly document: () => MachineState | null;
  readonly clock: Clock;
  readonly log: Log;
  readonly outbox: EventSink;
  /** Called when the report has changed. */
  readonly onChange: () => void;
  /** Called when this director has gained or lost virtual IPs. */
  readonly onMove?: () => void;
}

const CHECK_MS = 500;
const LISTEN_MS = 1000;
/**
 * The VRRP priority penalty for a director that receives no packets. It ranks such a director below a director that has
 * only lost its agent.
 */
const DEAF = 150;
/** The penalty for a director that reaches no other node, although it receives packets from the router. */
const ISOLATED = 120;
/**
 * The VRRP priority bonus for a director that kept working while the other directors were unreachable. With the bonus,
 * it outranks even a preferred director, which may not have noticed its own outage and lacks the connections opened
 * during that outage.
 */
const LEFT_ALONE = 3;
/** If both directors kept working during a partition, this larger bonus favours the one that has had the clients. */
const CLAIMED = 4;
/** After a start, a director checks its real servers for this long before it takes addresses back. */
const RETURN_MS = 20_000;
/** The longest time that a handover waits for a large connection table to be synced. */
const SYNC_MS = 5000;
const RELEASE_MS = 10_000;
/**
 * Added to the time after which VRRP considers adverts missed. A working director takes the addresses over well within
 * the total.
 */
const TAKE_MS = 2000;
const POLL_MS = 20;

interface Place {
  readonly isCarried: boolean;
  readonly since: string;
}

/**
 * Monitors conditions that keepalived cannot see, and passes them on to keepalived. Also reports to the manager which
 * shared virtual IPs this director holds.
 */
export class FailoverWatch {
  private readonly pollLoop: WakeableLoop;
  private readonly loops: readonly WakeableLoop[];
  private readonly places = new Map<number, Place>();
  private trouble: string | null = null;
  private isHandingOver = false;
  private isWithdrawn = false;
  private lastReport = '';
  private readonly startedMs: number;

  constructor(private readonly options: FailoverWatchOptions) {
    const { clock, log } = options;
    this.startedMs = clock.monotonicMs();
    this.pollLoop = new WakeableLoop({
      name: 'monitoring of shared virtual IPs',
      intervalMs: CHECK_MS,
      clock,
      log,
      work: () => this.poll(),
    });
    const probeLoop = (name: string, work: () => Promise<void>): WakeableLoop =>
      new WakeableLoop({ name, intervalMs: LISTEN_MS, clock, log, work });
    this.loops = [
      this.pollLoop,
      probeLoop('probing of the network segment', () => this.listen()),
      probeLoop('check for a network partition', () => options.partitionCheck.run(options.document())),
      probeLoop('check of the router', () => options.routerCheck.runIfDue()),
    ];
  }

  start(): void {
    for (const loop of this.loops) loop.start();
  }

  async stop(): Promise<void> {
    await Promise.all(this.loops.map((loop) => loop.stop()));
    this.reset();
  }

  /** Returns the report for the manager; undefined if the directors share no virtual IP. */
  report(): ObservedFailover | undefined {
    const section = this.section();
    if (section === undefined) return undefined;
    const { catchUp, adverts, switches } = this.options;
    const groups = section.groups.flatMap((group) => {
      const { routerId } = group;
      const place = this.places.get(routerId);
      return place === undefined ? [] : [{ routerId, ...place, isDisabled: this.staysOff(group) }];
    });
    return {
      groups,
      trouble: this.trouble,
      isInSync: catchUp.isInSync(),
      adverts: adverts.report(),
      switches: switches.report(),
    };
  }

  findSide(address: string): PartitionState {
    const side = this.options.partitionCheck.state();
    return side !== 'neutral' && this.isShared(address) ? side : 'neutral';
  }

  /** Only a director that holds virtual IPs sends adverts. */
  hearsOtherDirector(): boolean {
    return this.options.adverts.report().some(({ isHeard }) => isHeard);
  }

  /** Whether the address is one of the virtual IPs that this director shares with others. */
  isShared(address: string): boolean {
    return sharedAddresses(this.section()).has(canonicalAddress(address));
  }

  /** Hands all shared virtual IPs over to another director. Afterwards this director is ready to take over again. */
  async handOver(): Promise<{ readonly addresses: readonly string[] }> {
    const { part, signs, isElsewhere, table, log } = this.options;
    const section = this.section();
    if (section === undefined) {
      throw new CommandRefused('not-shared', 'This node has no virtual IP that fails over between directors');
    }
    const [first, ...rest] = part.carried(section);
    if (first === undefined)
      throw new CommandRefused('not-carried', 'This director currently holds none of the shared virtual IPs');
    // The kernel delays the sync of new connections by up to two seconds, so send them now.
    await table.syncToPeers(AbortSignal.timeout(SYNC_MS)).catch((error: unknown) => {
      log.warn('not all connections were synced before the handover', { error: messageOf(error) });
    });
    this.isHandingOver = true;
    try {
      await signs.hold(true);
      const isReleased = await this.within(RELEASE_MS, () => Promise.resolve(part.carried(section).length === 0));
      if (!isReleased) {
        throw new CommandFailed('not-released', 'keepalived did not release the addresses; see its log', null);
      }
      const isTaken = await this.within(section.advertMilliseconds * 4 + TAKE_MS, () => isElsewhere(first));
      if (!isTaken) {
        throw new CommandFailed(
          'not-taken-over',
          'No other director took over the addresses, so this director holds them again',
          null,
        );
      }
      await this.pollLoop.wake();
    } finally {
      this.isHandingOver = false;
      await signs.hold(section.isHeld || this.isWithdrawn);
    }
    return { addresses: [first, ...rest].map(({ address }) => address) };
  }

  /**
   * Hands the virtual IPs over because the node shuts down, and takes none from now on. If no other director takes them,
   * this rejects, and the node serves them for as long as it can.
   */
  async withdraw(): Promise<void> {
    const { part, signs } = this.options;
    const section = this.section();
    if (section === undefined) return;
    this.isWithdrawn = true;
    if (part.carried(section).length === 0) return signs.hold(true);
    await this.handOver().catch(async (error: unknown) => {
      this.isWithdrawn = false;
      await signs.hold(section.isHeld);
      throw error;
    });
  }

  private async within(limitMs: number, isTrue: () => Promise<boolean>): Promise<boolean> {
    const { clock } = this.options;
    const untilMs = clock.monotonicMs() + limitMs;
    while (!(await isTrue())) {
      if (clock.monotonicMs() > untilMs) return false;
      await clock.sleep(POLL_MS);
    }
    return true;
  }

  private section(): FailoverSection | undefined {
    return this.options.document()?.sections?.failover;
  }

  private async poll(): Promise<void> {
    const { part, signs, receiveCheck, channel, catchUp, switches, onChange } = this.options;
    const section = this.section();
    if (section === undefined) {
      this.reset();
      return;
    }
    await signs.prepare();
    await signs.live();
    if (!this.isHandingOver && !this.isWithdrawn) await signs.hold(section.isHeld);
    const carried = new Set(part.carried(section).map(({ address }) => canonicalAddress(address)));
    for (const group of section.groups) {
      this.updatePlace(group, carried);
      await signs.disable(group.routerId, this.staysOff(group));
    }
    const isCutOff = receiveCheck.isDeaf() || !part.isLinked(section);
    if (isCutOff) catchUp.fallBehind();
    const isReturning = carried.size === 0 && this.isReturning(section);
    await signs.lowerBy(this.judgeNetwork(carried.size > 0) + (isReturning ? RETURNING : 0));
    this.trouble = await this.troubleOf();
    channel.configure(section.groups);
    // keepalived starts after the IPVS table and the sync daemons, so those are ready if it is running.
    if (this.trouble === null && !isCutOff) void catchUp.runIfDue();
    await switches.poll(section, isCutOff);
    const lastReport = JSON.stringify(this.report());
    if (lastReport !== this.lastReport) onChange();
    this.lastReport = lastReport;
  }

  /** Returns the VRRP priority penalty for this director's place in the network. A bonus is negative. */
  private judgeNetwork(isHolder: boolean): number {
    const { receiveCheck, partitionCheck } = this.options;
    if (receiveCheck.isDeaf()) return DEAF;
    if (partitionCheck.state() === 'isolated') return ISOLATED;
    if (!isHolder) return 0;
    if (partitionCheck.state() === 'claiming') return -CLAIMED;
    return receiveCheck.wasLeftAlone() ? -LEFT_ALONE : 0;
  }

  private reset(): void {
    const { channel, adverts, catchUp } = this.options;
    this.places.clear();
    catchUp.fallBehind();
    channel.configure([]);
    adverts.close();
  }

  /**
   * Whether this director should lower its priority because it has only just returned. A lower priority matters only if
   * this director would otherwise take addresses back, or if a third director is the better successor.
   */
  private isReturning(section: FailoverSection): boolean {
    const { catchUp, clock } = this.options;
    const isBehind = catchUp.isInSync() === false;
    if (hasPreferred(section)) return isBehind || clock.monotonicMs() - this.startedMs < RETURN_MS;
    return isBehind && section.groups.some(({ others }) => others.length > 1);
  }

  /** Disabling failover does not make a director drop addresses that it already holds. */
  private staysOff(group: FailoverGroup): boolean {
    return isDisabled(group, this.options.clock.now()) && this.places.get(group.routerId)?.isCarried !== true;
  }

  private async troubleOf(): Promise<string | null> {
    if (!(await this.options.part.isRunning())) return 'keepalived is not running';
    return this.options.receiveCheck.isDeaf() ? 'this director receives no packets from other hosts' : null;
  }

  private updatePlace(group: FailoverGroup, carried: ReadonlySet<string>): void {
    const { routerId, addresses } = group;
    const isCarried = addresses.some(({ address }) => carried.has(canonicalAddress(address)));
    const before = this.places.get(routerId);
    if (before?.isCarried === isCarried) return;
    this.places.set(routerId, { isCarried, since: this.options.clock.now().toISOString() });
    if (before === undefined && !isCarried) return;
    this.options.onMove?.();
    // The other director may have held the addresses for a while, without its connections being synced here.
    if (!isCarried && !this.isHandingOver) this.options.catchUp.fallBehind();
    this.options.outbox.event({
      event: 'virtual-ips-moved',
      severity: 'info',
      subject: nameOf(group),
      message: isCarried ? 'this director now holds the virtual IPs' : 'another director now holds the virtual IPs',
      steps: [],
    });
  }

  private async listen(): Promise<void> {
    const [section, document] = [this.section(), this.options.document()];
    if (section === undefined || document === null) return;
    await this.options.receiveCheck.listen(section, document);
    if (this.options.receiveCheck.wasLeftAlone()) void this.pollLoop.wake();
  }
}
