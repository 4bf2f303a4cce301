import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { z } from 'zod';
import { DomainError } from '#libs/errors';
import { kindOf } from '#libs/kinds';
import { fieldSchemas } from '../changes/kinds/field-schemas.js';
import type { KindApi } from '../changes/kinds/kind-api.js';
import { kindBodies } from '../changes/kinds/kind-bodies.js';
import { KindObjects } from '../changes/kinds/kind-objects.js';
import { KindServices } from '../changes/kinds/kind-services.js';
import { BackupScheduleEntity, type BackupScheduleSpec, readBackupSchedule } from './backup-schedule.entity.js';
import { guardRetention } from './guard-retention.js';

const kind = kindOf('backup-schedule');
const time = z
  .string()
  .max(20)
  .regex(/^([01]?\d|2[0-3]):[0-5]\d$/, 'must be a time of day from 00:00 to 23:59');

export const backupScheduleApi: KindApi = {
  kind,
  bodies: kindBodies(kind, fieldSchemas(kind, { time })),
  refusals: ['conflict'],
};

/** Manages the schedule of the backups of sites. A cluster has at most one. */
@Injectable()
export class BackupSchedules extends KindObjects<BackupScheduleEntity, Partial<BackupScheduleSpec>> {
  constructor(services: KindServices) {
    super(services, backupScheduleApi, {
      entity: BackupScheduleEntity,
      lock: 'hosting',
      table: { guardRestore: guardRetention },
    });
  }

  override hint(): string {
    return 'Backups also need a destination. "directorate backups status" shows whether there is one.';
  }

  protected override assertUnused(_tx: EntityManager, { name, spec }: BackupScheduleEntity): Promise<void> {
    if (spec.keptWeeks > 0 || spec.keptMonths > 0)
      throw new DomainError(
        'conflict',
        `Without the schedule ${name}, its weekly and monthly backups would be deleted.`,
        {
          hint: 'If you no longer need them, first set its weeks and months to 0.',
        },
      );
    return Promise.resolve();
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<BackupScheduleSpec>,
    present: BackupScheduleEntity | null,
    row: BackupScheduleEntity,
  ): Promise<BackupScheduleSpec> {
    const other = present === null ? await readBackupSchedule(tx) : undefined;
    if (other === undefined) return super.completeSpec(tx, written, present, row);
    const hint = 'Change that schedule instead.';
    throw new DomainError('conflict', `The cluster already has the backup schedule ${other.name}.`, { hint });
  }
}
