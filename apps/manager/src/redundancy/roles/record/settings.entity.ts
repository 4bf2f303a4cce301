import { Column, Entity, type EntityManager } from 'typeorm';
import { readEntities } from '../../../platform/database/prepared.js';
import { VersionedEntity } from '../../../platform/database/versioned.entity.js';
import type { FenceDevices } from '../../arbiter/partnerships.js';
import type { RedundancyDisabledView, RedundancySpecView } from '../api/redundancy.dto.js';

/** What events, alarms and operations are about that concern all roles. */
export const REDUNDANCY = { type: 'redundancy', id: '000000000000000000000000HA', name: 'Redundancy' } as const;

export const DEFAULT_SPEC: RedundancySpecView = { outageToleranceSeconds: 5, drill: null };

/** There is one of it, from its first change on. */
@Entity('redundancy_settings')
export class RedundancySettingsEntity extends VersionedEntity {
  @Column('jsonb')
  spec!: RedundancySpecView;

  @Column('jsonb', { nullable: true })
  disabled!: RedundancyDisabledView | null;

  @Column('jsonb', { name: 'fence_devices' })
  fenceDevices!: FenceDevices;
}

/** Revision 0: nobody has changed them yet. */
export async function readSettings(tx: EntityManager, now: Date): Promise<RedundancySettingsEntity> {
  const [row] = await readEntities(tx, RedundancySettingsEntity, '');
  if (row !== undefined) return row;
  const first = {
    id: REDUNDANCY.id,
    revision: 0,
    createdAt: now,
    updatedAt: now,
    spec: DEFAULT_SPEC,
    disabled: null,
    fenceDevices: {},
  };
  return Object.assign(new RedundancySettingsEntity(), first);
}
