import { Entity, type EntityManager } from 'typeorm';
import type { DocumentSections } from '#libs/contracts';
import type { KindOf, SpecOf } from '#libs/kinds';
import type { BackupRetention } from '#libs/storage';
import { SpecEntity } from '../changes/kinds/spec.entity.js';
import type { SectionContext } from '../fleet/machine-documents/cluster-view.js';
import { readEntities } from '../platform/database/prepared.js';

export type BackupScheduleSpec = SpecOf<KindOf<'backup-schedule'>>;

@Entity('backup_schedule')
export class BackupScheduleEntity extends SpecEntity {
  declare spec: BackupScheduleSpec;
}

/** An undo can bring back a second schedule; the newest one then counts. */
export async function readBackupSchedule(tx: EntityManager): Promise<BackupScheduleEntity | undefined> {
  const [schedule] = await readEntities(tx, BackupScheduleEntity, 'ORDER BY id DESC LIMIT 1');
  return schedule;
}

/** Every node gets the schedule, because a database service can be on a node with any role. */
export async function readScheduleSections(
  tx: EntityManager,
  { machines }: SectionContext,
): Promise<Map<string, DocumentSections>> {
  const schedule = await readBackupSchedule(tx);
  if (schedule === undefined) return new Map();
  const [hours = 0, minutes = 0] = schedule.spec.time.split(':').map(Number);
  const atMinute = hours * 60 + minutes;
  // A schedule of release 0.3 has no weeks and months.
  const retention: BackupRetention = schedule.spec;
  const { keptDays, keptWeeks = 0, keptMonths = 0 } = retention;
  const backupSchedule = { atMinute, keptDays, ...(keptWeeks + keptMonths > 0 && { keptWeeks, keptMonths }) };
  return new Map(machines.map(({ id }) => [id, { backupSchedule }]));
}
