import { isDeepStrictEqual } from 'node:util';
import type { EntityManager } from 'typeorm';
import { kindOf } from '#libs/kinds';
import type { RestoreCorrection } from '../changes/model/configuration-tables.js';
import { type BackupScheduleEntity, type BackupScheduleSpec, readBackupSchedule } from './backup-schedule.entity.js';

const { fields } = kindOf('backup-schedule');

/** The defaults apply without a schedule, and to the fields that a schedule of release 0.3 lacks. */
const withDefaults = (schedule: BackupScheduleEntity | undefined): BackupScheduleSpec => ({
  time: fields.time.default,
  keptDays: fields.keptDays.default,
  keptWeeks: fields.keptWeeks.default,
  keptMonths: fields.keptMonths.default,
  ...schedule?.spec,
});

/** Keeps an undo from shortening the retention, because the next backup would delete the older ones for good. */
export async function guardRetention(tx: EntityManager): Promise<RestoreCorrection> {
  const former = await readBackupSchedule(tx);
  return async () => {
    const restored = await readBackupSchedule(tx);
    const [before, after] = [withDefaults(former), withDefaults(restored)];
    const spec = {
      ...after,
      keptDays: Math.max(before.keptDays, after.keptDays),
      keptWeeks: Math.max(before.keptWeeks, after.keptWeeks),
      keptMonths: Math.max(before.keptMonths, after.keptMonths),
    };
    const schedule = restored ?? former;
    if (schedule === undefined || isDeepStrictEqual(spec, after)) return null;
    const { id, revision, createdAt, name, tags } = schedule;
    await tx.query(
      `INSERT INTO backup_schedule (id, revision, created_at, name, tags, spec) VALUES ($1, $2, $3, $4, $5, $6)
       ON CONFLICT (id) DO UPDATE SET spec = excluded.spec`,
      [id, revision + 1, createdAt, name, tags, spec],
    );
    const kept = `${spec.keptDays} daily, ${spec.keptWeeks} weekly and ${spec.keptMonths} monthly backups`;
    return `The backup schedule ${name} keeps ${kept}, so that none is deleted. To keep fewer, change the schedule.`;
  };
}
