import type { Command } from 'commander';
import type { Schemas } from '#libs/api-client';
import { UsageError } from '../../exit-codes.js';
import { wholeNumber } from '../../options.js';
import { checkSpecOf, type ServiceOptions } from '../load-balancing/service-options.js';

type Health = Schemas['IdentityHealthSpec'];

export interface IdentityCheckOptions extends Pick<
  ServiceOptions,
  'check' | 'checkPort' | 'checkInterval' | 'checkTimeout' | 'rise' | 'fall' | 'checkSpec'
> {
  readonly warmUp?: number;
}

export const withCheckOptions = (command: Command): Command =>
  command
    .option('--check <kind>', 'health check: none tcp udp http https smtp imap pop3 ftp dns ldap mysql sip …')
    .option('--check-port <port>', 'port to check at the first alias address', wholeNumber)
    .option('--check-interval <ms>', 'interval between probes', wholeNumber)
    .option('--check-timeout <ms>', 'timeout of a probe', wholeNumber)
    .option('--rise <count>', 'consecutive successful probes before the holder is healthy again', wholeNumber)
    .option('--fall <count>', 'consecutive failed probes before the holder is unhealthy', wholeNumber)
    .option(
      '--check-spec <json>',
      'a complete check as JSON, such as {"kind":"http","port":80,"target":"/healthz"}; may be repeated',
      (text: string, earlier: string[] | undefined) => [...(earlier ?? []), text],
    )
    .option('--warm-up <seconds>', 'how long failed probes are ignored after a start', wholeNumber);

/** Applies the options to an identity's health checks. Without `--check`, they change its only check. */
export function identityHealthOf(options: IdentityCheckOptions, present: Health | undefined): Health | undefined {
  const checks = checksOf(options, present?.checks ?? []);
  if (options.warmUp === undefined)
    return checks.length === 0 && present === undefined ? undefined : { ...present, checks };
  if (checks.length === 0) throw new UsageError('--warm-up needs a health check, such as --check tcp --check-port 25.');
  return { ...present, checks, warmUpMs: options.warmUp * 1000 };
}

function checksOf(options: IdentityCheckOptions, present: Health['checks']): Health['checks'] {
  const { check, checkPort, checkInterval, checkTimeout, rise, fall, checkSpec } = options;
  if (checkSpec !== undefined) return checkSpec.map(checkSpecOf);
  if (check === 'none') return [];
  const given = Object.entries({
    kind: check,
    port: checkPort,
    intervalMs: checkInterval,
    timeoutMs: checkTimeout,
    rise,
    fall,
  }).filter(([, value]) => value !== undefined);
  if (given.length === 0) return present;
  if (check === undefined && present.length > 1) {
    throw new UsageError('This identity has several health checks. Give all of them with --check-spec.');
  }
  const base = check === undefined ? (present[0] ?? { kind: 'tcp' }) : {};
  // The cast is safe because the API validates the check.
  return [{ ...base, ...Object.fromEntries(given) } as Schemas['HealthCheckSpec']];
}
