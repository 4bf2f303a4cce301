import type { AlarmWays, LookoutSection, LookoutWord, MachineState } from '#libs/contracts';
import { type Notice, UnwrittenAlarm } from '#libs/notify';
import type { AgentTarget } from '../identity/ask-agent.js';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import { WakeableLoop } from '../shared/wakeable-loop.js';

type Document = Pick<MachineState, 'machineId' | 'name' | 'sections'>;

export interface LookoutOptions {
  readonly document: () => Document | null;
  /** The last report of this machine that a manager took; null: not known. */
  readonly lastTaken: (machineId: string) => Promise<string | null>;
  readonly ask: (target: AgentTarget) => Promise<LookoutWord>;
  readonly deliver: (notice: Notice, ways: AlarmWays) => Promise<string | null>;
  readonly clock: Clock;
  readonly log: Log;
}

const LOOK_MS = 3000;
/** The time that each lookout has to reach people before the next one steps in. */
const TURN_MS = 30_000;
const RETRY_MS = 20_000;

/**
 * Tells people when no manager serves. It needs no majority: lookouts that hear each other leave it to the first, and those that do
 * not would rather tell twice than never. Every agent listens for the manager, since a lookout with an outdated list may ask it.
 */
export class Lookout {
  private readonly loop: WakeableLoop;
  private alarm = new UnwrittenAlarm();
  private taken: string | null = null;
  private heardMs: number | null = null;
  /** When it last knew that a manager served, or did not care. */
  private calmMs: number;
  /** Since when somebody should have told people. */
  private dueMs: number | null = null;
  private retryMs = 0;
  private isLeftToOther = false;

  constructor(private readonly options: LookoutOptions) {
    const { clock, log } = options;
    this.calmMs = clock.monotonicMs();
    this.loop = new WakeableLoop({ name: 'the lookout', intervalMs: LOOK_MS, clock, log, work: () => this.look() });
  }

  start(): void {
    this.loop.start();
  }

  stop(): Promise<void> {
    return this.loop.stop();
  }

  word(): LookoutWord {
    const heardAgoMs = this.heardMs === null ? null : this.options.clock.monotonicMs() - this.heardMs;
    return { heardAgoMs, hasTold: this.alarm.hasReachedAll() };
  }

  async look(): Promise<void> {
    const document = this.options.document();
    if (document !== null) await this.listen(document.machineId);
    const section = document?.sections?.lookout;
    if (document === null || section === undefined) {
      [this.alarm, this.calmMs] = [new UnwrittenAlarm(), this.options.clock.monotonicMs()];
      return;
    }
    const words = this.isSilent(section) ? await this.askOthers(document, section) : [];
    if (this.isSilent(section)) this.raiseInTurn(document, section, words);
    else this.calm();
    await this.tell(section);
  }

  /** Redis outlives its manager, so only a change is a sign of life. */
  private async listen(machineId: string): Promise<void> {
    const taken = await this.options.lastTaken(machineId);
    if (taken === null) return;
    if (this.taken !== null && taken !== this.taken) this.calmMs = this.heardMs = this.options.clock.monotonicMs();
    this.taken = taken;
  }

  private isSilent({ patienceSeconds }: LookoutSection): boolean {
    return this.options.clock.monotonicMs() - this.calmMs >= patienceSeconds * 1000;
  }

  private async askOthers(own: Document, { lookouts }: LookoutSection): Promise<LookoutWord[]> {
    const { ask, clock } = this.options;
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

  private raiseInTurn({ machineId, name }: Document, section: LookoutSection, words: readonly LookoutWord[]): void {
    const { clock, log } = this.options;
    if (this.alarm.isRaised()) return;
    const isLeft = words.some(({ hasTold }) => hasTold);
    if (isLeft && !this.isLeftToOther) log.warn('no manager serves; another lookout has told people');
    this.isLeftToOther = isLeft;
    const [now, nowMs] = [clock.now(), clock.monotonicMs()];
    const isMuted = section.isInMaintenance || (section.mutedUntil !== null && new Date(section.mutedUntil) > now);
    this.dueMs = isLeft || isMuted ? null : (this.dueMs ?? nowMs);
    const place = section.lookouts.findIndex((one) => one.machineId === machineId);
    if (this.dueMs === null || nowMs - this.dueMs < place * TURN_MS) return;
    log.warn('no manager serves; this lookout tells people');
    this.alarm.raise({
      code: 'manager-silent',
      subject: 'manager',
      message: `${name} hears no manager, so no other alarm can be told. Run "directorate-manager doctor" on its machine. A pair may be waiting for "directorate-agent vote-alone".`,
      raisedAt: new Date(now.getTime() - (nowMs - this.calmMs)),
    });
  }

  private calm(): void {
    [this.dueMs, this.isLeftToOther] = [null, false];
    if (!this.alarm.isRaised()) return;
    // It may have been this machine that was cut off: nobody is woken afterwards.
    this.alarm.dropWaiting();
    this.alarm.clear(this.options.clock.now());
    this.retryMs = 0;
  }

  private async tell({ audience, ways, repeatMinutes, cluster }: LookoutSection): Promise<void> {
    const { deliver, clock, log } = this.options;
    if (clock.monotonicMs() < this.retryMs) return;
    await this.alarm.tell({
      settings: { ...audience, ...ways, repeatMinutes, leastSeverity: 'error', mutedUntil: null },
      cluster,
      now: clock.now(),
      deliver: async (notice) => {
        const error = await deliver(notice, ways);
        if (error === null) return null;
        log.warn('an alarm was not taken', { way: notice.way, to: notice.to, error });
        this.retryMs = clock.monotonicMs() + RETRY_MS;
        return error;
      },
    });
  }
}
