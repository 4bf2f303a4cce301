import type { MachineReport } from '#libs/contracts';
import type { ReconcilerState } from '../machine-state/reconciler.js';
import type { Failure, PartFailure } from '../machine-state/part.js';
import { oneLine } from '../shared/one-line.js';

const MOST_FAILURES = 100;
const MOST_CONCERNS = 200;

/** Reports how much of its document the node has applied. */
export function reportedProgress(
  { applied, failures, serviceFailures }: Pick<ReconcilerState, 'applied' | 'failures' | 'serviceFailures'>,
  faults: readonly Failure[],
): Pick<MachineReport, 'applied' | 'failures'> {
  const all: readonly PartFailure[] = [...failures, ...serviceFailures, ...faults];
  const reported = all.slice(0, MOST_FAILURES);
  // A part whose failures were cut from the report must not be reported as applied.
  const unsaid = new Set(all.slice(MOST_FAILURES).map(({ part }) => part));
  return {
    applied: Object.fromEntries(Object.entries(applied).filter(([part]) => !unsaid.has(part as PartFailure['part']))),
    failures: reported.map((failure) => ({ ...inWords(failure), ...scopeOf(failure) })),
  };
}

const inWords = ({ subject, message }: Failure): MachineReport['failures'][number] => ({
  subject: oneLine(subject, 200),
  message: oneLine(message, 1000),
});

function scopeOf({ part, concerns }: PartFailure): Partial<MachineReport['failures'][number]> {
  return {
    ...(part === undefined ? {} : { part }),
    // Omit a list that is too long instead of truncating it, which would imply that the rest is healthy.
    ...(concerns === undefined || concerns.length > MOST_CONCERNS ? {} : { concerns: [...concerns] }),
  };
}
