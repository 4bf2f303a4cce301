import type { PoolPolicy, ServiceHealth } from '#libs/contracts';
import type { AddressFamily, Persistence, Protocol, Scheduler, SchedulerFlag } from '#libs/domain';
import { Column, Entity } from 'typeorm';
import { TaggedEntity } from '../../platform/database/versioned.entity.js';
import type { ServiceKind } from './service-kinds.js';
import type { PolicyField } from './virtual-service.dto.js';

@Entity('virtual_service')
export class VirtualServiceEntity extends TaggedEntity {
  @Column('text')
  name!: string;

  @Column('text')
  kind!: ServiceKind;

  @Column('text')
  family!: AddressFamily;

  @Column('text', { nullable: true })
  protocol!: Protocol | null;

  @Column('text', { nullable: true })
  address!: string | null;

  @Column('int', { nullable: true })
  port!: number | null;

  /** For the kind `ports`: all virtual IPs, of which `address` is the first. */
  @Column('text', { array: true, nullable: true })
  addresses!: string[] | null;

  /** For the kind `ports`: entries such as `tcp/80` and `tcp/50000-50100`. */
  @Column('text', { array: true, nullable: true })
  ports!: string[] | null;

  /** The PostgreSQL driver returns a bigint as a string. */
  @Column('bigint', { nullable: true })
  firewallMark!: string | null;

  @Column('text')
  scheduler!: Scheduler;

  @Column('text', { array: true })
  schedulerFlags!: SchedulerFlag[];

  @Column('jsonb', { nullable: true })
  persistence!: Persistence | null;

  @Column('boolean')
  onePacket!: boolean;

  /** The secrets in the checks are encrypted. */
  @Column('jsonb')
  health!: ServiceHealth;

  @Column('jsonb')
  pool!: PoolPolicy;

  /** Null means all directors. */
  @Column('text', { array: true, nullable: true })
  directorIds!: string[] | null;

  /** Null means the cluster's default policy. */
  @Column('char', { length: 26, nullable: true })
  policyId!: string | null;

  /** The settings that the service defines itself instead of inheriting them from its policy. */
  @Column('text', { array: true })
  overrides!: PolicyField[];

  @Column('boolean')
  isEnabled!: boolean;
}
