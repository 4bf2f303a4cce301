import type { Schemas } from '#libs/api-client';
import { UsageError } from '../../exit-codes.js';

export type Check = Schemas['HealthCheckSpec'];

/** The settings of health checks on the command line. */
export interface CheckOptions {
  readonly check?: string;
  readonly checkPort?: number;
  readonly checkInterval?: number;
  readonly checkTimeout?: number;
  readonly rise?: number;
  readonly fall?: number;
  readonly checkSpec?: string[];
}

/**
 * Returns the checks after these options, or undefined if none is given. `--check` and `--check-spec` replace the
 * present checks. The other options change each of them, or else add a TCP check.
 */
export function changeChecks(options: CheckOptions, present: readonly Check[]): Check[] | undefined {
  const { check, checkPort, checkInterval, checkTimeout, rise, fall, checkSpec } = options;
  if (checkSpec !== undefined) return checkSpec.map(parseCheck);
  if (check === 'none') return [];
  const settings = { kind: check, port: checkPort, intervalMs: checkInterval, timeoutMs: checkTimeout, rise, fall };
  const given = Object.entries(settings).filter(([, value]) => value !== undefined);
  if (given.length === 0) return undefined;
  const kept = check === undefined ? present : [];
  if (checkPort !== undefined && kept.length > 1)
    throw new UsageError('There are several health checks. To change a port, give all of them with --check-spec.');
  // The cast is safe because the API validates the check.
  return (kept.length > 0 ? kept : [{ kind: 'tcp' }]).map(
    (one) => Object.assign({}, one, Object.fromEntries(given)) as Check,
  );
}

function parseCheck(text: string): Check {
  try {
    // Only the syntax is checked here. The API rejects a check with wrong or unknown fields.
    return JSON.parse(text) as Check;
  } catch {
    throw new UsageError(`--check-spec expects JSON, such as {"kind":"icmp"}, not ${JSON.stringify(text)}.`);
  }
}
