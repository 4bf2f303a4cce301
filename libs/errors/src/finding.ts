import { DomainError, messageOf } from './domain-error.js';

/** The result of checking one part of the installation. */
export interface Finding {
  /** The part, such as `PostgreSQL`. */
  readonly what: string;
  /** `fault`: the program cannot work in this state. `warning`: it still works for now. */
  readonly state: 'good' | 'warning' | 'fault';
  /** What the check found. */
  readonly found: string;
  /** The consequence of the problem. Null if there is no problem. */
  readonly effect: string | null;
  /** How to fix the problem. The name is part of the released JSON output. */
  readonly mend: string | null;
}

interface Trouble {
  readonly found: string;
  readonly effect: string;
  readonly mend: string;
}

export const good = (what: string, found: string): Finding => ({
  what,
  state: 'good',
  found,
  effect: null,
  mend: null,
});
export const warning = (what: string, trouble: Trouble): Finding => ({ what, state: 'warning', ...trouble });
export const fault = (what: string, trouble: Trouble): Finding => ({ what, state: 'fault', ...trouble });

const WIDTH = 9;

/** Formats a finding for the terminal: one line, plus the effect and the fix if there is a problem. */
export function findingText({ what, state, found, effect, mend }: Finding): string {
  const margin = ' '.repeat(WIDTH);
  return [
    `${state.padEnd(WIDTH)}${what}: ${found}`,
    ...(effect === null ? [] : [`${margin}Effect: ${effect}`]),
    ...(mend === null ? [] : [`${margin}Fix:    ${mend}`]),
  ].join('\n');
}

/** Runs a check. If it throws, the error becomes a fault of the checked part, so that the other checks still run. */
export async function runGuardedCheck(what: string, run: () => Promise<Finding[]>): Promise<Finding[]> {
  try {
    return await run();
  } catch (error) {
    const hint = error instanceof DomainError ? error.hint : undefined;
    const mend = hint ?? 'Fix the problem in the message, then run the check again.';
    return [
      fault(what, { found: messageOf(error), effect: 'This part could not be checked, and may not work.', mend }),
    ];
  }
}
