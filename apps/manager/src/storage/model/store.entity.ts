import { Column, Entity } from 'typeorm';
import { TaggedEntity } from '../../platform/database/versioned.entity.js';
import type { Replica } from './replica.js';
import type { NfsVersion, StoreKind } from './store.js';

@Entity('store')
export class StoreEntity extends TaggedEntity {
  /** Also the name of the directory, export and mount point, so it never changes. */
  @Column('text')
  name!: string;

  @Column('text')
  description!: string;

  @Column('text')
  kind!: StoreKind;

  /** The node that hosts the store. Null for an external store, or if the node was removed. */
  @Column('char', { length: 26, nullable: true })
  nodeId!: string | null;

  /** Size of the image file. Null if the store is on a device or is external. */
  @Column('float8', { nullable: true })
  sizeBytes!: number | null;

  @Column('text', { nullable: true })
  device!: string | null;

  /** For an external store: the addresses of the NFS server, in order of preference. */
  @Column('text', { array: true, nullable: true })
  servers!: string[] | null;

  @Column('text', { nullable: true })
  path!: string | null;

  @Column('text', { nullable: true })
  nfsVersion!: NfsVersion | null;

  /** For an external store whose quotas the cluster sets: its directory on the NFS server itself. */
  @Column('text', { nullable: true })
  quotaPath!: string | null;

  /** The number by which NFS clients recognise the file system. Null accepts whatever an external server reports. */
  @Column('int', { nullable: true })
  fsid!: number | null;

  @Column('jsonb', { nullable: true })
  replica!: Replica | null;

  /** If this is false for all stores, the oldest one is the default. */
  @Column('boolean')
  isDefault!: boolean;
}
