import type { PoolPolicy, ServiceHealth } from '#libs/contracts';
import type { ForwardingMethod, PersistenceEngine, Scheduler, SchedulerFlag } from '#libs/domain';
import { Column, Entity } from 'typeorm';
import { TaggedEntity } from '../../platform/database/versioned.entity.js';

/** Persistence for both address families. Without a prefix length, each client address is tracked separately. */
export interface PolicyPersistence {
  readonly timeoutSeconds: number;
  readonly prefixLength: number | null;
  readonly engine: PersistenceEngine | null;
}

/** A named set of load-balancing settings. A null field is not defined by the policy, except where noted. */
@Entity('policy')
export class PolicyEntity extends TaggedEntity {
  @Column('text')
  name!: string;

  @Column('text')
  description!: string;

  /** Exactly one policy is the cluster's default. */
  @Column('boolean')
  isDefault!: boolean;

  @Column('text')
  scheduler!: Scheduler;

  @Column('text', { array: true })
  schedulerFlags!: SchedulerFlag[];

  /** Null disables persistence. */
  @Column('jsonb', { nullable: true })
  persistence!: PolicyPersistence | null;

  /** The secrets in the checks are encrypted. */
  @Column('jsonb', { nullable: true })
  health!: ServiceHealth | null;

  @Column('jsonb', { nullable: true })
  pool!: PoolPolicy | null;

  /** The default for servers that are added later. */
  @Column('text', { nullable: true })
  forwardingMethod!: ForwardingMethod | null;
}
