import { trustedMs } from '../decisions/lease-times.js';
import type { FailsafeRule } from '../state/cluster-state.js';

/** The confirmations that a holder has collected for one term, under the rule that its reservation states. */
export class Confirmations {
  private readonly askedMs = new Map<string, number>();

  constructor(readonly rule: FailsafeRule) {}

  /** A confirmation counts from before its request was sent, so a delay can only shorten it. */
  add(confirmerId: string, askedMs: number): void {
    this.askedMs.set(confirmerId, Math.max(askedMs, this.askedMs.get(confirmerId) ?? -Infinity));
  }

  trustedUntilMs(confirmerIds: readonly string[] = this.rule.confirmerIds): number {
    return Math.min(...confirmerIds.map((id) => this.askedMs.get(id) ?? -Infinity)) + trustedMs(this.rule.seconds);
  }

  /** Lists the nodes whose confirmation is not valid now. Empty if no node has ever confirmed the term. */
  listMissing(nowMs: number): string[] {
    return this.askedMs.size === 0 ? [] : this.rule.confirmerIds.filter((id) => this.trustedUntilMs([id]) <= nowMs);
  }

  follows(rule: FailsafeRule | undefined): boolean {
    return rule?.seconds === this.rule.seconds && rule.confirmerIds.join() === this.rule.confirmerIds.join();
  }
}
