import { Column, Entity } from 'typeorm';
import { TaggedEntity } from '../../platform/database/versioned.entity.js';
import type { Replica } from './replica.js';
import type { NfsVersion, StoreKind } from './store.js';

@Entity('store')
export class StoreEntity extends TaggedEntity {
  /** Folder, export and mount have it: it never changes. */
  @Column('text')
  name!: string;

  @Column('text')
  description!: string;

  @Column('text')
  kind!: StoreKind;

  /** The machine that keeps it; null: somebody else does, or the machine has been removed. */
  @Column('char', { length: 26, nullable: true })
  nodeId!: string | null;

  /** Size of its image; null: it has a device, or is external. */
  @Column('float8', { nullable: true })
  sizeBytes!: number | null;

  @Column('text', { nullable: true })
  device!: string | null;

  /** Of an external one: where its server is, best first. */
  @Column('text', { array: true, nullable: true })
  servers!: string[] | null;

  @Column('text', { nullable: true })
  path!: string | null;

  @Column('text', { nullable: true })
  nfsVersion!: NfsVersion | null;

  /** By which clients know the file system again. Null: whatever an external server says. */
  @Column('int', { nullable: true })
  fsid!: number | null;

  @Column('jsonb', { nullable: true })
  replica!: Replica | null;

  /** False for all: the oldest is. */
  @Column('boolean')
  isDefault!: boolean;
}
