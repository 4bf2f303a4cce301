import { messageOf } from '#libs/errors';
import type { MachineState } from '#libs/contracts';
import type { MachinePart, PartResult } from '../machine-state/part.js';
import type { Clock } from '../shared/clock.js';

interface Run {
  readonly document: MachineState | null;
  readonly beganMs: number;
  readonly ended: Promise<PartResult>;
  result: PartResult | null;
  /** True once the run has exceeded its wait time and continues in the background. */
  isLate: boolean;
}

/**
 * How long the agent's other parts wait for this one. A node that leaves the cluster waits longer, so that it can clean
 * up.
 */
const PATIENCE_MS = 3000;
const LEAVING_MS = 90_000;
/** How long the repeated check of an applied document may take before it is reported as unfinished. */
const CHECK_MS = 30_000;
const HURRY_MS = 200;
const GLANCE_MS = 10;

/**
 * Lets a slow part finish in the background, so that an unresponsive server or the creation of a large file system does
 * not hold up the rest of the node's document. A later run reports the outcome.
 */
export class PatientPart implements MachinePart {
  readonly id: MachinePart['id'];
  readonly name: string;
  private run: Run | null = null;
  private lastRun: Run | null = null;
  private wasPaused = false;

  constructor(
    private readonly part: MachinePart,
    private readonly clock: Clock,
    /** Called when work that continued in the background has finished. */
    private readonly onEnd: () => void,
    /**
     * With `yields`, a paused site does not depend on this part, so the agent does not wait for the part while a site
     * is paused.
     */
    private readonly inPause: 'yields' | 'holds' = 'holds',
  ) {
    this.id = part.id;
    this.name = part.name;
  }

  async reconcile(document: MachineState | null): Promise<PartResult> {
    // Visitors are waiting while a site is paused, and until the document that resumes it has been applied.
    const isPaused = document?.sections?.sites?.served.some(({ state }) => state === 'paused') === true;
    const patienceMs = this.inPause === 'yields' && (isPaused || this.wasPaused) ? HURRY_MS : PATIENCE_MS;
    this.wasPaused = isPaused;
    const untilMs = this.clock.monotonicMs() + (document === null ? LEAVING_MS : patienceMs);
    const steps: string[] = [];
    for (;;) {
      const run = (this.run ??= this.begin(document));
      // Do not wait again for a run that is already late. Otherwise every later document would be delayed by the same
      // work.
      const isAwaited = !run.isLate || document === null;
      const result = run.result ?? (await this.endOf(run, isAwaited ? untilMs : this.clock.monotonicMs() + GLANCE_MS));
      if (result === null) {
        run.isLate = true;
        const last = this.lastRun?.document === document ? this.lastRun.result : null;
        if (last !== null && this.clock.monotonicMs() - run.beganMs < CHECK_MS) return { ...last, steps };
        const message = `Work on the ${this.name} is still in progress.`;
        return { aim: '', steps, failures: [{ subject: this.name, message, isPending: true }] };
      }
      [this.lastRun, this.run] = [run, null];
      steps.push(...result.steps);
      // The run may have been started for an earlier document.
      if (run.document === document) return { ...result, steps };
    }
  }

  private begin(document: MachineState | null): Run {
    const ended = this.part.reconcile(document).catch((error: unknown): PartResult => ({
      aim: '',
      steps: [],
      failures: [{ subject: this.name, message: messageOf(error) }],
    }));
    const run: Run = { document, beganMs: this.clock.monotonicMs(), ended, result: null, isLate: false };
    void ended.then((result) => {
      run.result = result;
      if (run.isLate) this.onEnd();
    });
    return run;
  }

  private async endOf(run: Run, untilMs: number): Promise<PartResult | null> {
    const patience = new AbortController();
    const late = this.clock.sleep(Math.max(0, untilMs - this.clock.monotonicMs()), patience.signal).then(() => null);
    const result = await Promise.race([run.ended, late]);
    patience.abort();
    return result;
  }
}
