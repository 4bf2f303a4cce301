import type { Command } from 'commander';
import type { Schemas } from '#libs/api-client';
import { UsageError } from '../../exit-codes.js';
import { wholeNumber } from '../../options.js';
import { changeChecks, type CheckOptions } from '../load-balancing/check-options.js';

type Health = Schemas['IdentityHealthSpec'];

export interface IdentityCheckOptions extends CheckOptions {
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

/** Applies the options to an identity's health checks. Without `--check`, they change its present checks. */
export function identityHealthOf(options: IdentityCheckOptions, present: Health | undefined): Health | undefined {
  const former = present?.checks ?? [];
  const checks = changeChecks(options, former) ?? former;
  if (options.warmUp === undefined)
    return checks.length === 0 && present === undefined ? undefined : { ...present, checks };
  if (checks.length === 0) throw new UsageError('--warm-up needs a health check, such as --check tcp --check-port 25.');
  return { ...present, checks, warmUpMs: options.warmUp * 1000 };
}
