// Agents up to release 0.3 report these facts only within sentences, and so do the stored reports of such agents. The
// wording of those releases cannot change any more, so it is safe to read it where the field is missing.
import type { ObservedRealServer, ObservedReplica, ObservedWriterRole } from '#libs/contracts';

/** Whether the kernel has the weight that the director decided on. */
export const hasDecidedWeight = ({
  isAsDecided,
  causes,
}: Pick<ObservedRealServer, 'isAsDecided' | 'causes'>): boolean =>
  isAsDecided ?? causes.some(({ stage, text }) => stage === 'kernel' && text.endsWith(', as decided.'));

/** Why a server is down, without the counts of failures. */
export const lastingReasonOf = ({ lastingReason, health }: ObservedRealServer): string =>
  lastingReason ?? health?.reason.replaceAll(/ \(\d+ in a row\)/g, '') ?? '';

/** Whether the only trouble of a store's holder is a failed disk that DRBD works around. */
export function hasOnlyBypassedFault(copy: ObservedReplica, role: ObservedWriterRole): boolean {
  if (copy.isDiskOnlyFault === undefined) return copy.bypassedDiskFault === role.trouble;
  return copy.isDiskOnlyFault && role.isServiceTrouble === true;
}
