import type { MarkingPort } from '#libs/host';
import type { MarkingStep, MarkingTable } from '#libs/net';

/** Directorate's chains as they appear in a parsed listing. */
const CHAINS = ['prerouting', 'output'].map(
  (hook) =>
    `${hook} filter -150 accept: marks ipv4 packets of virtual services, marks ipv6 packets of virtual services`,
);

/** The table in memory. */
export class FakeMarking implements MarkingPort {
  table: MarkingTable | null = null;

  observe(): Promise<MarkingTable | null> {
    return Promise.resolve(this.table);
  }

  apply(step: MarkingStep): Promise<void> {
    this.table = step.kind === 'remove-marks' ? null : { chains: CHAINS, marks: step.marks };
    return Promise.resolve();
  }
}
