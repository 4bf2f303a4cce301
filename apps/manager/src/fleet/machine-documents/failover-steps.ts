import type { FailoverSection } from '#libs/contracts';
import type { PlannedStep } from './section-steps.js';

const linesOf = (section: FailoverSection | undefined): string[] =>
  (section?.groups ?? []).flatMap(({ addresses, others }) =>
    addresses.map(({ address }) => `${address} with ${others.map(({ name }) => name).join(', ')}`),
  );

/** What a director will do about virtual IPs that directors take over from each other. */
export function failoverSteps(before: FailoverSection | undefined, after: FailoverSection | undefined): PlannedStep[] {
  const [former, present] = [linesOf(before), linesOf(after)];
  const held = (section: FailoverSection | undefined): boolean => section?.isHeld === true;
  const [wasOff, off] = [before, after].map((section) => section?.groups.flatMap((one) => one.disabledUntil ?? [])[0]);
  return [
    ...present
      .filter((line) => !former.includes(line))
      .map((line) => ({ command: `share ${line}`, reason: 'whoever works of them carries it' })),
    ...former
      .filter((line) => !present.includes(line))
      .map((line) => ({ command: `no longer share ${line}`, reason: 'it moves by itself no more, or between others' })),
    ...(off !== undefined && off !== wasOff
      ? [{ command: `take no virtual IPs over until ${off}`, reason: 'takeovers are disabled' }]
      : []),
    ...(wasOff !== undefined && off === undefined && after !== undefined
      ? [{ command: 'take virtual IPs over again', reason: 'takeovers are armed' }]
      : []),
    ...(held(after) && !held(before)
      ? [{ command: 'hand shared virtual IPs over', reason: 'this director is in maintenance' }]
      : []),
    ...(held(before) && after !== undefined && !held(after)
      ? [{ command: 'be ready for shared virtual IPs', reason: 'its maintenance has ended' }]
      : []),
  ];
}
