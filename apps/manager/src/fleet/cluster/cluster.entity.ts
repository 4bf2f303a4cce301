import { Column, Entity } from 'typeorm';
import type { OverlayNetworks } from '#libs/net';
import { VersionedEntity } from '../../platform/database/versioned.entity.js';
import type { Topology } from './cluster.js';
import type { ManagerPair } from './manager-pair.js';

/** The table has a single row. Its id is the cluster id that appears in certificates. */
@Entity('cluster')
export class ClusterEntity extends VersionedEntity {
  @Column('text', { nullable: true })
  name!: string | null;

  @Column('text', { nullable: true })
  topology!: Topology | null;

  @Column('text', { nullable: true })
  quorumIp!: string | null;

  /** How many healthy nodes must keep serving during a rolling change of PHP pools. Null means half of them. */
  @Column('int', { nullable: true })
  minHealthyNodes!: number | null;

  @Column('jsonb', { nullable: true })
  managerPair!: ManagerPair | null;

  /** Null while the overlay network is off. */
  @Column('jsonb', { nullable: true })
  overlay!: OverlayNetworks | null;

  @Column('double precision')
  epoch!: number;

  @Column('int')
  endpointsSequence!: number;

  @Column('timestamptz', { nullable: true })
  setUpAt!: Date | null;

  /** Whether this is a test copy of a cluster that still runs. Only `recover --rehearse` sets it; nothing clears it. */
  @Column('boolean', { default: false })
  isRehearsal!: boolean;
}
