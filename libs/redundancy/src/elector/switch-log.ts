import type { RoleSwitch, SwitchStep, WriterRole } from '#libs/contracts';
import type { RoleSnapshot } from '../decisions/role-snapshot.js';
import type { Win } from '../state/cluster-state.js';
import type { HeldTerm } from './held-term.js';
import type { ElectorOptions } from './options.js';

const SWITCHES_KEPT = 8;
const POLL_MS = 100;
/** A move is reported after this time even if clients still wait. The holder's own checks then judge the services. */
const LONGEST_CLIENT_WAIT_MS = 180_000;

function nameFirstStep({ cause, isAfterExpiry, isAfterStop }: Win): string {
  if (isAfterExpiry === true) return 'Wait for the lease to expire';
  return cause === 'failure' && isAfterStop !== true ? 'Detect the fault, and stop' : 'Stop on the former holder';
}

/**
 * Keeps the latest moves of a role to this node, each with the pause that clients saw and its steps. The role's address
 * alone understates that pause: it keeps answering on a holder whose services have failed, and it answers here before a
 * slow service has started.
 */
export class SwitchLog {
  /** Newest first. */
  switches: RoleSwitch[] = [];
  private failedAtMs: number | null = null;

  constructor(private readonly options: ElectorOptions) {}

  observe({ holderId, offer }: RoleSnapshot): void {
    if (holderId === null || holderId === this.options.machineId) return;
    if (offer?.troubledMs === undefined) this.failedAtMs = null;
    else this.failedAtMs ??= this.nowMs() - offer.troubledMs;
  }

  /** Continues with the moves of the previous agent process, which cannot finish a measurement any more. */
  inherit(switches: readonly RoleSwitch[]): void {
    this.switches = switches.map(({ isMeasuring: _interrupted, ...move }) => move);
  }

  /** Call this when the gate has opened. It adds the move at once, and resolves when its measurement is complete. */
  async record(role: WriterRole, heldTerm: HeldTerm, aloneBy: RoleSwitch['aloneBy']): Promise<void> {
    const { epoch, win, beganMs: wonMs } = heldTerm.won;
    const { fromMachineId, cause, isAfterStop } = win;
    const move = { epoch, fromMachineId, cause, isAfterStop, aloneBy, at: this.options.clock.now().toISOString() };
    heldTerm.steps.finish(heldTerm.steps.list().length === 0 ? 'Start the services' : 'Open the addresses');
    const pausedMs = this.findPauseBegin(role, fromMachineId, heldTerm.steps.finishedMs);
    const firstSteps: SwitchStep[] =
      pausedMs === null ? [] : [{ title: nameFirstStep(win), ms: Math.max(0, Math.round(wonMs - pausedMs)) }];
    const describe = (): RoleSwitch => ({
      ...move,
      gapMs: pausedMs === null ? null : Math.round(heldTerm.steps.finishedMs - pausedMs),
      steps: [...firstSteps, ...heldTerm.steps.list()],
    });
    const isMeasured = this.options.drivers[role.kind]?.findClientWait === undefined;
    const first = isMeasured ? describe() : { ...describe(), isMeasuring: true };
    this.switches = [first, ...this.switches].slice(0, SWITCHES_KEPT);
    if (isMeasured) return;
    await this.timeClientWait(role, heldTerm);
    this.switches = this.switches.map((one) => (one === first ? describe() : one));
    this.options.onMeasured?.();
  }

  /** Returns the monotonic time at which the former holder stopped serving, or null if that is unknown. */
  private findPauseBegin(role: WriterRole, fromMachineId: string | null, nowMs: number): number | null {
    const addressGapMs = this.options.gapMs?.(role, fromMachineId) ?? -Infinity;
    const beganMs = Math.min(this.failedAtMs ?? Infinity, nowMs - addressGapMs);
    this.failedAtMs = null;
    return beganMs === Infinity ? null : beganMs;
  }

  private async timeClientWait(role: WriterRole, { steps, term }: HeldTerm): Promise<void> {
    const { drivers, clock } = this.options;
    const untilMs = this.nowMs() + LONGEST_CLIENT_WAIT_MS;
    let step: string | null = null;
    while (!term.signal.aborted && this.nowMs() < untilMs) {
      const wait = (await drivers[role.kind]?.findClientWait?.(role).catch(() => null)) ?? null;
      if (wait === null) break;
      step = wait;
      await clock.sleep(POLL_MS, term.signal);
    }
    if (step !== null) steps.finish(step);
  }

  private nowMs(): number {
    return this.options.clock.monotonicMs();
  }
}
