import { ApiProperty } from '@nestjs/swagger';
import { RoleNodeView } from '../../model/role-records.dto.js';

const KINDS = ['manager', 'writer-role', 'virtual-ip'] as const;
const STATES = ['protected', 'unprotected', 'single', 'moving', 'down', 'unknown'] as const;

export class StandbyView extends RoleNodeView {
  /** Whether the node could take over now. */
  isReady!: boolean;
}

export class LastFailoverView {
  /** The name of the node that failed; null if it is unknown. */
  @ApiProperty({ type: 'string', nullable: true })
  from!: string | null;

  @ApiProperty({ type: 'string', format: 'date-time' })
  at!: string;
}

/** Something that is active on one node at a time: the manager, a writer role, or virtual IPs that move together. */
export class FailoverResourceView {
  /** The id of the writer role. Other resources have their name here. */
  id!: string;

  @ApiProperty({ enum: KINDS })
  kind!: (typeof KINDS)[number];

  name!: string;

  /**
   * `protected`: a standby would take over now. `unprotected`: it is served, but no standby would take over now.
   * `single`: it is not set up to fail over. `down`: no node serves it.
   */
  @ApiProperty({ enum: STATES })
  state!: (typeof STATES)[number];

  /** Why the resource is not protected; null if it is. */
  @ApiProperty({ type: 'string', nullable: true })
  reason!: string | null;

  /** Null if no node has the resource, or if the manager runs on a host that is not a node. */
  @ApiProperty({ type: RoleNodeView, nullable: true })
  active!: RoleNodeView | null;

  @ApiProperty({ type: [StandbyView] })
  standbys!: StandbyView[];

  /** Set if the active node got the resource because another node failed. */
  @ApiProperty({ type: LastFailoverView, nullable: true })
  lastFailover!: LastFailoverView | null;
}
