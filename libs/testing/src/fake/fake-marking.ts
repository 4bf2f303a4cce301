import type { MarkingPort } from '#libs/host';
import { listMarkingChains, type MarkingStep, type MarkingTable } from '#libs/net';

/** The table in memory. */
export class FakeMarking implements MarkingPort {
  table: MarkingTable | null = null;

  observe(): Promise<MarkingTable | null> {
    return Promise.resolve(this.table);
  }

  apply(step: MarkingStep): Promise<void> {
    this.table =
      step.kind === 'remove-marks' ? null : { chains: listMarkingChains(step.marks, step.guard), marks: step.marks };
    return Promise.resolve();
  }
}
