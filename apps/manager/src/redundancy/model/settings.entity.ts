import { Column, Entity, type EntityManager } from 'typeorm';
import type { FenceDevice } from '#libs/contracts';
import { readEntities } from '../../platform/database/prepared.js';
import { VersionedEntity } from '../../platform/database/versioned.entity.js';
import type { RedundancyDisabledView, RedundancySpecView } from './settings.dto.js';

/** Fence devices, by the id of the node that each one powers off. */
export type FenceDevices = Readonly<Record<string, FenceDevice>>;

/** The subject of events, alarms and operations that concern all roles. */
export const REDUNDANCY = { type: 'redundancy', id: '000000000000000000000000HA', name: 'Redundancy' } as const;

export const DEFAULT_SPEC: RedundancySpecView = { outageToleranceSeconds: 5, drill: null };

/** A single row, which is created by the first change of the settings. */
@Entity('redundancy_settings')
export class RedundancySettingsEntity extends VersionedEntity {
  @Column('jsonb')
  spec!: RedundancySpecView;

  @Column('jsonb', { nullable: true })
  disabled!: RedundancyDisabledView | null;

  @Column('jsonb', { name: 'fence_devices' })
  fenceDevices!: FenceDevices;
}

/** Returns the defaults, with revision 0, if the settings have never been changed. */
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
