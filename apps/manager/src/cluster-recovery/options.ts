import { isIP } from 'node:net';
import { parseArgs } from 'node:util';
import { canonicalAddress } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { parseEndOfLocalDay } from '#libs/storage';

export const RECOVER_USAGE = `directorate-manager recover KIT
  Rebuilds a cluster whose servers are all lost, on this empty host. KIT is the file from "directorate backups kit".
  After an interruption, run the same command again.

  --address OLD=NEW      replace a virtual IP or the mail address, also in the DNS zones; may be repeated
  --quorum-ip ADDRESS    the address of this host at which nodes reach the manager
  --topology KIND        one-nic (the default) or two-nic
  --day DAY              use the last backups up to the end of this day, such as 2026-12-20
  --manager-backup ID    use this backup of the manager instead of the last one
  --rehearse             build a copy that sends nothing, takes no address and never writes to the backups
  --dry-run              show the plan, and recover nothing
  --yes                  ask no questions
`;

export interface RecoverOptions {
  readonly kitFile: string;
  /** The new address for each old one. */
  readonly addresses: ReadonlyMap<string, string>;
  readonly quorumIp: string | undefined;
  readonly topology: string;
  readonly day: string | undefined;
  readonly managerBackupId: string | undefined;
  readonly isRehearsal: boolean;
  readonly isDryRun: boolean;
  readonly isConfirmed: boolean;
}

/** Returns null unless exactly one kit is named. Throws a TypeError for an unknown option. */
export function parseRecoverOptions(args: readonly string[]): RecoverOptions | null {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      address: { type: 'string', multiple: true },
      'quorum-ip': { type: 'string' },
      topology: { type: 'string' },
      day: { type: 'string' },
      'manager-backup': { type: 'string' },
      rehearse: { type: 'boolean' },
      'dry-run': { type: 'boolean' },
      yes: { type: 'boolean', short: 'y' },
    },
  });
  const [kitFile, ...more] = positionals;
  if (kitFile === undefined || more.length > 0) return null;
  // Refuse a mistyped day before anything is set up.
  if (values.day !== undefined) parseEndOfLocalDay(values.day);
  return {
    kitFile,
    addresses: parseAddresses(values.address ?? []),
    quorumIp: values['quorum-ip'],
    topology: values.topology ?? 'one-nic',
    day: values.day,
    managerBackupId: values['manager-backup']?.toLowerCase(),
    isRehearsal: values.rehearse === true,
    isDryRun: values['dry-run'] === true,
    isConfirmed: values.yes === true,
  };
}

function parseAddresses(values: readonly string[]): Map<string, string> {
  const addresses = new Map<string, string>();
  for (const pair of values.flatMap((value) => value.split(',')).filter((text) => text.trim() !== '')) {
    const [from = '', to = '', ...more] = pair.split('=').map((text) => text.trim());
    if (isIP(from) === 0 || isIP(to) !== isIP(from) || more.length > 0) {
      const example = 'such as 192.0.2.80=198.51.100.80';
      throw new DomainError(
        'invalid-input',
        `--address needs two IPv4 or two IPv6 addresses, ${example}, not ${pair}.`,
      );
    }
    if (addresses.has(canonicalAddress(from))) throw new DomainError('invalid-input', `--address names ${from} twice.`);
    addresses.set(canonicalAddress(from), canonicalAddress(to));
  }
  return addresses;
}
