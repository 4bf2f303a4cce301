import { Column, Entity } from 'typeorm';
import { VersionedEntity } from '../../platform/database/versioned.entity.js';
import type { Topology } from './cluster.js';
import type { ManagerPair } from './manager-pair.js';

/** The one row of the cluster; its id is the cluster id of the certificates. */
@Entity('cluster')
export class ClusterEntity extends VersionedEntity {
  @Column('text', { nullable: true })
  name!: string | null;

  @Column('text', { nullable: true })
  topology!: Topology | null;

  @Column('text', { nullable: true })
  quorumIp!: string | null;

  /** How many healthy nodes a change of PHP pools leaves undisturbed; null: half of them. */
  @Column('int', { nullable: true })
  minHealthyNodes!: number | null;

  @Column('jsonb', { nullable: true })
  managerPair!: ManagerPair | null;

  @Column('double precision')
  epoch!: number;

  @Column('int')
  endpointsSequence!: number;

  @Column('timestamptz', { nullable: true })
  setUpAt!: Date | null;
}
