import { describeDamage } from '#libs/contracts';
import { joinNames } from '#libs/domain';
import type { NewAlarm } from '../../records/alarms/alarm.js';
import type { BackupSubject } from '../destination/backup-coverage.js';
import type { RepositoryRow, UnverifiedPart } from './verification-rows.js';

export const DAY_MS = 86_400_000;
/** Each site is due once a week, but a night has time for only so many. */
export const UNVERIFIED_DAYS = 30;
const UNCHECKED_DAYS = 3;
const NAMES_SHOWN = 5;

export const titleOf = ({ kind, name }: BackupSubject): string => `${kind.replace('-', ' ')} ${name}`;

export function findAlarms(
  subject: BackupSubject,
  row: RepositoryRow | undefined,
  unverified: readonly UnverifiedPart[],
  now: Date,
): NewAlarm[] {
  const { kind, id, name, backup } = subject;
  if (backup?.verification === undefined) return [];
  const { damage, failure } = backup.verification;
  const alarms: NewAlarm[] = [];
  const add = (code: NewAlarm['code'], severity: NewAlarm['severity'], text: string, hint: string): void => {
    alarms.push({
      code,
      severity,
      subject: { type: kind, id, name },
      message: `Backups of the ${titleOf(subject)}: ${text}`,
      hint,
    });
  };
  if (damage !== null) {
    const { message, hint } = describeDamage(damage);
    add('backup-damage', damage.state === 'repaired' ? 'warning' : 'error', message, hint);
  }
  if (backup.warning !== undefined)
    add('backup-warning', 'warning', backup.warning, 'Fix the cause, then run "directorate backups run --wait".');
  const gap =
    failure === null
      ? (describeUnchecked(row, now) ?? describeParts(unverified))
      : `The verification failed. ${failure}`;
  if (gap !== null)
    add(
      'backup-unverified',
      'warning',
      gap,
      'Run "directorate backups verify --wait". It verifies them or shows why it cannot.',
    );
  return alarms;
}

function describeUnchecked(row: RepositoryRow | undefined, now: Date): string | null {
  const days = Math.floor((now.getTime() - (row?.checkedAt ?? row?.firstSeenAt ?? now).getTime()) / DAY_MS);
  return days < UNCHECKED_DAYS ? null : `Nothing has been read back for ${days} days.`;
}

function describeParts(parts: readonly UnverifiedPart[]): string | null {
  const [first] = parts;
  if (first === undefined) return null;
  const names = parts.map(({ name }) => name);
  const listed = joinNames(names, NAMES_SHOWN);
  if (first.failure === null) return `Not verified for ${UNVERIFIED_DAYS} days: ${listed}.`;
  return `Not verified: ${listed}. ${parts.length > 1 ? `For ${first.name}: ` : ''}${first.failure}`;
}
