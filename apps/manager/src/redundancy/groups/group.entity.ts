import { Column, Entity } from 'typeorm';
import { TaggedEntity } from '../../platform/database/versioned.entity.js';
import type { GroupSpec } from './group.js';

@Entity('redundancy_group')
export class RedundancyGroupEntity extends TaggedEntity {
  @Column('text')
  name!: string;

  @Column('jsonb')
  spec!: GroupSpec;
}
