import type { AlarmWays, ManagerWatchdogSection, ManagerWatchdogStatus, MachineState } from '#libs/contracts';
import { type Notice, UnwrittenAlarm } from '#libs/notify';
import type { AgentTarget } from '../../identity/ask-agent.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { WakeableLoop } from '../../shared/wakeable-loop.js';

type Document = Pick<MachineState, 'machineId' | 'name' | 'sections'>;

export interface ManagerWatchdogOptions {
  readonly document: () => Document | null;
  /** Returns the ID of this node's last report that a manager processed. Null if unknown. */
  readonly lastTaken: (machineId: string) => Promise<string | null>;
  readonly queryPeer: (target: AgentTarget) => Promise<ManagerWatchdogStatus>;
  readonly deliver: (notice: Notice, ways: AlarmWays) => Promise<string | null>;
  /** Names the missing voters and the way out. Null if this node knows of no lost majority. */
  readonly lostMajority: () => string | null;
  readonly clock: Clock;
  readonly log: Log;
}

const POLL_MS = 3000;
/** How long each watchdog has to send the alarm before the next one in the list steps in. */
const TURN_MS = 30_000;
const RETRY_MS = 20_000;
const USUAL_ADVICE = `Run "directorate-manager doctor" on the manager's host. In a manager pair, "directorate-agent status" there names any missing voters.`;

/**
 * Sends an alarm when no manager is working. The watchdogs need no majority. Watchdogs that can reach each other leave
 * the alarm to the first in the list. Watchdogs that cannot reach each other each send it, because a duplicate alarm is
 * better than none. Every agent tracks the manager's activity, because a watchdog with an outdated list may query any
 * agent.
 */
export class ManagerWatchdog {
  private readonly loop: WakeableLoop;
  private alarm = new UnwrittenAlarm();
  private taken: string | null = null;
  private heardMs: number | null = null;
  /** When a manager was last known to be working, or the watchdog was last disabled. */
  private calmMs: number;
  /** The time at which an alarm became due. Null while none is due. */
  private dueMs: number | null = null;
  private retryMs = 0;
  private isLeftToOther = false;

  constructor(private readonly options: ManagerWatchdogOptions) {
    const { clock, log } = options;
    this.calmMs = clock.monotonicMs();
    this.loop = new WakeableLoop({
      name: 'the manager watchdog',
      intervalMs: POLL_MS,
      clock,
      log,
      work: () => this.check(),
    });
  }

  start(): void {
    this.loop.start();
  }

  stop(): Promise<void> {
    return this.loop.stop();
  }

  status(): ManagerWatchdogStatus {
    const heardAgoMs = this.heardMs === null ? null : this.options.clock.monotonicMs() - this.heardMs;
    return { heardAgoMs, hasTold: this.alarm.hasReachedAll() };
  }

  async check(): Promise<void> {
    const document = this.options.document();
    if (document !== null) await this.pollManager(document.machineId);
    const section = document?.sections?.lookout;
    if (document === null || section === undefined) {
      [this.alarm, this.calmMs] = [new UnwrittenAlarm(), this.options.clock.monotonicMs()];
      return;
    }
    const words = this.isSilent(section) ? await this.askOthers(document, section) : [];
    if (this.isSilent(section)) this.raiseInTurn(document, section, words);
    else this.calm();
    await this.sendAlarm(section);
  }

  /**
   * Reads the ID of the last report that a manager processed. Redis keeps running without the manager, so only a change
   * of that ID shows that a manager is alive.
   */
  private async pollManager(machineId: string): Promise<void> {
    const taken = await this.options.lastTaken(machineId);
    if (taken === null) return;
    if (this.taken !== null && taken !== this.taken) this.calmMs = this.heardMs = this.options.clock.monotonicMs();
    this.taken = taken;
  }

  private isSilent({ patienceSeconds }: ManagerWatchdogSection): boolean {
    return this.options.clock.monotonicMs() - this.calmMs >= patienceSeconds * 1000;
  }

  private async askOthers(own: Document, { lookouts }: ManagerWatchdogSection): Promise<ManagerWatchdogStatus[]> {
    const { queryPeer: ask, clock } = this.options;
    const askedMs = clock.monotonicMs();
    const answers = await Promise.allSettled(
      lookouts
        .filter(({ machineId }) => machineId !== own.machineId)
        .map(({ machineId, addresses, agentPort: port }) =>
          Promise.any(addresses.map((address) => ask({ machineId, address, port }))),
        ),
    );
    const words = answers.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : []));
    this.calmMs = Math.max(this.calmMs, ...words.map(({ heardAgoMs }) => askedMs - (heardAgoMs ?? Infinity)));
    return words;
  }

  private raiseInTurn(
    { machineId, name }: Document,
    section: ManagerWatchdogSection,
    words: readonly ManagerWatchdogStatus[],
  ): void {
    const { clock, log } = this.options;
    if (this.alarm.isRaised()) return;
    const isLeft = words.some(({ hasTold }) => hasTold);
    if (isLeft && !this.isLeftToOther)
      log.warn('no manager is working; the watchdog on another node has sent the alarm');
    this.isLeftToOther = isLeft;
    const [now, nowMs] = [clock.now(), clock.monotonicMs()];
    const isMuted = section.isInMaintenance || (section.mutedUntil !== null && new Date(section.mutedUntil) > now);
    this.dueMs = isLeft || isMuted ? null : (this.dueMs ?? nowMs);
    const place = section.lookouts.findIndex((one) => one.machineId === machineId);
    if (this.dueMs === null || nowMs - this.dueMs < place * TURN_MS) return;
    log.warn('no manager is working; the watchdog on this node is sending the alarm');
    this.alarm.raise({
      code: 'manager-silent',
      subject: 'manager',
      message: `${name} gets no response from any manager, so no other alarms can be sent. ${this.options.lostMajority() ?? USUAL_ADVICE}`,
      raisedAt: new Date(now.getTime() - (nowMs - this.calmMs)),
    });
  }

  private calm(): void {
    [this.dueMs, this.isLeftToOther] = [null, false];
    if (!this.alarm.isRaised()) return;
    // Drop an alarm that has not been sent yet. The manager may have been fine while this node was cut off, and a late
    // alarm would wake someone for nothing.
    this.alarm.dropWaiting();
    this.alarm.clear(this.options.clock.now());
    this.retryMs = 0;
  }

  private async sendAlarm({ audience, ways, repeatMinutes, cluster }: ManagerWatchdogSection): Promise<void> {
    const { deliver, clock, log } = this.options;
    if (clock.monotonicMs() < this.retryMs) return;
    await this.alarm.sendDue({
      settings: { ...audience, ...ways, repeatMinutes, leastSeverity: 'error', mutedUntil: null },
      cluster,
      now: clock.now(),
      hasGateway: ways.gateway !== undefined,
      deliver: async (notice) => {
        const error = await deliver(notice, ways);
        if (error === null) return null;
        log.warn('an alarm could not be delivered', { way: notice.way, to: notice.to, error });
        this.retryMs = clock.monotonicMs() + RETRY_MS;
        return error;
      },
    });
  }
}
