import type { BackupStatus } from '#libs/contracts';
import { RECORD_HEARTBEAT_MS, type StoredRecord } from '../model/destination-record.js';

const HOUR_MS = 3_600_000;
/** A backup that gives no sign of life for this long was killed, or was never started. */
const SILENCE_MS = 12 * RECORD_HEARTBEAT_MS;
/** The timer varies by half an hour, and a day can have 25 hours. */
const MISSED_NIGHT_MS = 26 * HOUR_MS;
const NOT_STARTED =
  'The backup did not start. On the manager, run: systemctl status "directorate-backup-destination.*"';

export interface BackupFacts {
  readonly now: Date;
  readonly destinationHash: string;
  /** It can be about a former destination. */
  readonly record: StoredRecord | null;
  readonly requestedAt: Date | null;
}

const currentRecordOf = ({ record, destinationHash }: BackupFacts): StoredRecord | null =>
  record?.destinationHash === destinationHash ? record : null;

export function judgeManagerBackup(facts: BackupFacts): BackupStatus {
  const { now, requestedAt } = facts;
  const record = currentRecordOf(facts);
  const at = record?.savedAt?.toISOString() ?? null;
  const isRecent = (time?: Date | null): boolean => now.getTime() - (time?.getTime() ?? 0) < SILENCE_MS;
  if (record?.state === 'running' && isRecent(record.touchedAt)) return { state: 'running', detail: record.detail, at };
  if (record === null || (requestedAt !== null && record.begunAt < requestedAt)) {
    // A request waits for a backup that was already running.
    return requestedAt === null || isRecent(requestedAt) || isRecent(facts.record?.touchedAt)
      ? { state: 'waiting', detail: 'The backup is about to start.', at }
      : { state: 'failed', detail: NOT_STARTED, at };
  }
  if (record.state === 'running') return { state: 'failed', detail: 'The backup was interrupted.', at };
  return { state: record.state, detail: record.detail.replaceAll(/\s+/g, ' '), at };
}

/** `sitesSavedAt` is when a node last finished a backup. The manager's backup must know every site in it. */
export function isManagerBackupDue(facts: BackupFacts, sitesSavedAt: Date | null): boolean {
  const { now, requestedAt } = facts;
  const record = currentRecordOf(facts);
  if (record === null && requestedAt === null) return true;
  const { state } = judgeManagerBackup(facts);
  if (state === 'running' || state === 'waiting') return false;
  const triedAtMs = Math.max(record?.begunAt.getTime() ?? 0, requestedAt?.getTime() ?? 0);
  const ageMs = Math.abs(now.getTime() - triedAtMs);
  return (sitesSavedAt?.getTime() ?? 0) > triedAtMs || ageMs >= (state === 'failed' ? HOUR_MS : MISSED_NIGHT_MS);
}
