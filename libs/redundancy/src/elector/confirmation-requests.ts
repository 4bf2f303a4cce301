import type { RoleCandidate, TermToConfirm } from '#libs/contracts';
import { LONGEST_FAILSAFE_MS, trustedMs } from '../decisions/lease-times.js';
import type { Confirmations } from '../failsafe/confirmations.js';
import type { Confirmer } from '../failsafe/confirmer.js';
import type { HeldTerm } from './held-term.js';
import type { ElectorOptions } from './options.js';
import type { RoleRunner } from './role-runner.js';

interface Need {
  readonly candidate: RoleCandidate;
  readonly heldTerm: HeldTerm;
  readonly confirmations: Confirmations;
  readonly term: TermToConfirm;
}

const ROUND_MS = 250;
/** Requests begin when only this share of the trusted time is left, so none are sent while renewals work. */
const DUE_SHARE = 2 / 3;
const REQUESTS_PER_LEASE = 15;

/** A holder's side of the failsafe mode (ADR 0045): asks the other candidates whenever the lease runs low. */
export class ConfirmationRequests {
  private readonly askedMs = new Map<string, number>();
  private isRunning = false;

  constructor(
    private readonly options: ElectorOptions,
    private readonly confirmer: Confirmer,
    private readonly runners: () => RoleRunner[],
    private readonly enforce: () => void,
  ) {}

  /** Runs for as long as a term could be confirmed. It has its own loop, because calls to the arbiter can hang. */
  async run(): Promise<void> {
    if (this.isRunning) return;
    this.isRunning = true;
    for (let needs = this.listNeeds(); needs.length > 0; needs = this.listNeeds()) {
      for (const need of needs) {
        if (this.isDue(need))
          void this.ask(
            need,
            needs.filter((one) => one.candidate.machineId === need.candidate.machineId),
          );
      }
      await this.options.clock.sleep(ROUND_MS);
    }
    this.isRunning = false;
  }

  private listNeeds(): Need[] {
    return this.runners().flatMap(({ role, heldTerm }) => {
      const confirmations = heldTerm?.confirmations ?? null;
      if (heldTerm === null || confirmations === null || heldTerm.term.signal.aborted) return [];
      const { roleId, epoch, session } = heldTerm.won;
      if (this.options.clock.monotonicMs() > session.trustedUntilMs() + LONGEST_FAILSAFE_MS) return [];
      const term = { roleId, epoch, claimId: session.claimId, seconds: confirmations.rule.seconds };
      return role.candidates
        .filter(({ machineId }) => confirmations.rule.confirmerIds.includes(machineId))
        .map((candidate) => ({ candidate, heldTerm, confirmations, term }));
    });
  }

  private isDue({ candidate: { machineId }, heldTerm, confirmations, term: { seconds } }: Need): boolean {
    const nowMs = this.options.clock.monotonicMs();
    const untilMs = Math.max(heldTerm.won.session.trustedUntilMs(), confirmations.trustedUntilMs([machineId]));
    const pausedMs = nowMs - (this.askedMs.get(machineId) ?? -Infinity);
    return untilMs - nowMs < trustedMs(seconds) * DUE_SHARE && pausedMs >= (seconds * 1000) / REQUESTS_PER_LEASE;
  }

  private async ask({ candidate, term: { seconds } }: Need, needs: readonly Need[]): Promise<void> {
    const { clock, machineId, askCandidate } = this.options;
    const askedMs = clock.monotonicMs();
    const terms = needs.map(({ term }) => term);
    this.askedMs.set(candidate.machineId, askedMs);
    for (const term of terms) this.confirmer.promise(machineId, term);
    const answers = await askCandidate?.(candidate, terms, Math.round(trustedMs(seconds) * DUE_SHARE)).catch(
      () => undefined,
    );
    for (const [index, { heldTerm, confirmations }] of needs.entries()) {
      // A term that has run out stays over, because a candidate may have freed the role in the meantime.
      if (answers?.[index] === true && clock.monotonicMs() < heldTerm.trustedUntilMs())
        confirmations.add(candidate.machineId, askedMs);
    }
    this.enforce();
  }
}
