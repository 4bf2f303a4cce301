import { ApiProperty } from '@nestjs/swagger';
import { LONE_GROUNDS, type LoneGround, type RoleSwitch, SWITCH_CAUSES } from '#libs/contracts';
import { Optional } from '../../platform/http/bodies/text.js';
import { PageQuery } from '../../platform/http/lists/list.dto.js';
import { IsId } from './fields.js';

export class RoleNodeView {
  nodeId!: string;

  name!: string;
}

export class RoleLockView extends RoleNodeView {
  @ApiProperty({ type: 'string', format: 'date-time' })
  until!: string;

  reason!: string;

  /** The user who locked the role. */
  by!: string;
}

export class RoleDrillView {
  @ApiProperty({ type: 'string', format: 'date-time' })
  at!: string;

  /** Why the drill failed; null if the role moved to the other node and back. */
  @ApiProperty({ type: 'string', nullable: true })
  failure!: string | null;

  /** The pause that clients saw during the move or the move back, whichever was longer. Absent if not measured. */
  @ApiProperty({ type: 'integer', required: false })
  gapMs?: number;
}

export class SwitchStepView {
  title!: string;

  @ApiProperty({ type: 'integer' })
  ms!: number;
}

export class RoleSwitchesQuery extends PageQuery {
  /** Lists only the entries of this role. */
  @Optional()
  @IsId()
  roleId?: string;
}

/** A failover report: how a writer role, or a group of shared virtual IPs, moved to a node. */
export class RoleSwitchView {
  id!: string;

  /** For `virtual-ips`, the epoch is 0, `roleName` names the addresses, and `roleId` is only useful as a filter. */
  @ApiProperty({ enum: ['writer-role', 'virtual-ips'] })
  kind!: 'writer-role' | 'virtual-ips';

  roleId!: string;

  roleName!: string;

  @ApiProperty({ type: 'integer' })
  epoch!: number;

  /** The time of the move, by the new holder's clock. */
  @ApiProperty({ type: 'string', format: 'date-time' })
  at!: string;

  @ApiProperty({ type: RoleNodeView, nullable: true })
  from!: RoleNodeView | null;

  @ApiProperty({ type: RoleNodeView })
  to!: RoleNodeView;

  @ApiProperty({ enum: SWITCH_CAUSES })
  cause!: RoleSwitch['cause'];

  isDrill!: boolean;

  /** The user who ordered the move. Null if the move was automatic. */
  @ApiProperty({ type: 'string', nullable: true })
  orderedBy!: string | null;

  /**
   * Who decided the move. `voters` means a majority of the voters, and `directors` means the directors, by VRRP. Four
   * values mean that one voter decided alone: by its `casting-vote`, after powering the other voter off (`fence`), by
   * the `tie-breaker`, or after an admin's `confirmation`. `unknown` means that the decision was not recorded.
   */
  @ApiProperty({ enum: ['voters', 'directors', ...LONE_GROUNDS, 'unknown'] })
  decidedBy!: 'voters' | 'directors' | LoneGround | 'unknown';

  /**
   * The user who confirmed, shortly before the move, that the other voters were powered off. Null if nobody confirmed
   * that, or if root gave the confirmation directly on the voter.
   */
  @ApiProperty({ type: 'string', nullable: true })
  confirmedBy!: string | null;

  /**
   * The length of the outage. For a writer role, it is measured from the last time that the role's address answered on
   * the previous holder until the new holder served clients. For virtual IPs, it is measured from the previous
   * director's last VRRP advert until the new director announced the addresses. Null if the outage was not measured.
   */
  @ApiProperty({ type: 'integer', nullable: true })
  gapMs!: number | null;

  /** What a writer role's move spent its time on, in order. Absent for virtual IPs, and for moves before release 0.5. */
  @ApiProperty({ type: [SwitchStepView], required: false })
  steps?: SwitchStepView[];

  /** How long an address provider took to agree. Absent if no address is routed, or if the time is unknown. */
  providerMs?: number;

  /** The number of established connections that the new director knew; null if unknown. */
  @ApiProperty({ type: 'integer', nullable: true })
  connectionsKept!: number | null;

  /**
   * The number of connections that only the previous director knew. Null if the number is unknown, for example because
   * that director died.
   */
  @ApiProperty({ type: 'integer', nullable: true })
  connectionsLost!: number | null;
}
