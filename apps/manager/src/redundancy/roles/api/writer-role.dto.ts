import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import {
  FALLBACKS,
  LONE_GROUNDS,
  type LoneGround,
  type RoleCandidate,
  type RoleSwitch,
  SWITCH_CAUSES,
  WRITER_ROLE_KINDS,
  type WriterRole,
} from '#libs/contracts';
import { Optional } from '../../../platform/http/bodies/text.js';
import { PageQuery } from '../../../platform/http/lists/list.dto.js';
import { Between, IsId, IsReason } from './fields.js';

const ROLE_STATES = ['active', 'moving', 'failing', 'vacant', 'unknown'] as const;
const CANDIDATE_STATES = ['standby', 'starting', 'active', 'stopping', 'unknown'] as const;

export class HandOverRole {
  /** The candidate that should get the role. Defaults to the best candidate that is ready. */
  @Optional()
  @IsId()
  nodeId?: string;
}

export class LockRole {
  /** The only candidate that may hold the role. Defaults to the current holder. */
  @Optional()
  @IsId()
  nodeId?: string;

  /** The lock expires automatically after this many minutes. */
  @Between(1, 10_080, { unit: 'minutes' })
  minutes!: number;

  @IsReason()
  reason!: string;
}

export class TieRole {
  /** The role to stay with, such as that of a replicated store. */
  @IsId()
  staysWithId!: string;
}

export class RoleSwitchesQuery extends PageQuery {
  /** Lists only the entries of this role. */
  @Optional()
  @IsId()
  roleId?: string;
}

export class RoleNodeView {
  nodeId!: string;

  name!: string;
}

/** A node that may hold a role. */
export class RoleCandidateView extends RoleNodeView {
  @ApiProperty({ enum: ['regular', 'standby', 'survivor'] })
  rank!: RoleCandidate['rank'];

  @ApiProperty({ enum: CANDIDATE_STATES })
  state!: (typeof CANDIDATE_STATES)[number];

  /** Whether the node serves the role, or could take over now. */
  isReady!: boolean;

  /** Why the node is not ready; null if it is. */
  @ApiProperty({ type: 'string', nullable: true })
  reason!: string | null;
}

export class RoleLockView extends RoleNodeView {
  @ApiProperty({ type: 'string', format: 'date-time' })
  until!: string;

  reason!: string;

  /** The user who locked the role. */
  by!: string;
}

/** A handover or drill in progress, and the node that the role is moving to. */
export class RoleMoveView extends RoleNodeView {
  isDrill!: boolean;

  /** Null in a dry run. */
  @ApiProperty({ type: 'string', nullable: true })
  operationId!: string | null;
}

export class RoleTieView {
  roleId!: string;

  name!: string;
}

export class RoleDrillView {
  @ApiProperty({ type: 'string', format: 'date-time' })
  at!: string;

  /** Why the drill failed; null if the role moved to the other node and back. */
  @ApiProperty({ type: 'string', nullable: true })
  failure!: string | null;
}

/** A writer role (HA resource): work that only one node may do at a time. */
export class WriterRoleView {
  id!: string;

  name!: string;

  @ApiProperty({ enum: WRITER_ROLE_KINDS })
  kind!: WriterRole['kind'];

  groupId!: string;

  @ApiProperty({ type: [String] })
  addresses!: string[];

  @ApiProperty({ enum: FALLBACKS })
  fallback!: WriterRole['fallback'];

  /** `failing` means that the holder cannot serve the role. `vacant` means that no node holds it. */
  @ApiProperty({ enum: ROLE_STATES })
  state!: (typeof ROLE_STATES)[number];

  /** Why the role is in this state. */
  reason!: string;

  @ApiProperty({ type: RoleNodeView, nullable: true })
  holder!: RoleNodeView | null;

  /** When the holder entered its current state. */
  @ApiProperty({ type: 'string', format: 'date-time', nullable: true })
  since!: string | null;

  /** Increases with each new holder; 0 if no holder is known. */
  @ApiProperty({ type: 'integer' })
  epoch!: number;

  /** Whether another node would take over if the holder died now. */
  isProtected!: boolean;

  /** All reasons why the role is not protected. */
  @ApiProperty({ type: [String] })
  unprotectedReasons!: string[];

  /** The nodes that may hold the role, in order of preference. */
  @ApiProperty({ type: [RoleCandidateView] })
  candidates!: RoleCandidateView[];

  @ApiProperty({ type: RoleLockView, nullable: true })
  lock!: RoleLockView | null;

  @ApiProperty({ type: RoleMoveView, nullable: true })
  move!: RoleMoveView | null;

  /** Automatic fallback is suspended until this time, because the role has moved too often. */
  @ApiProperty({ type: 'string', format: 'date-time', nullable: true })
  dampedUntil!: string | null;

  /** How long a handover interrupts the role: the median of the last five. Null if none has been measured yet. */
  @ApiProperty({ type: 'integer', nullable: true })
  expectedGapMs!: number | null;

  @ApiProperty({ type: RoleDrillView, nullable: true })
  lastDrill!: RoleDrillView | null;

  /** The role that this one follows from node to node. Absent unless the role is tied. */
  @ApiPropertyOptional({ type: RoleTieView })
  staysWith?: RoleTieView;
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
   * the previous holder until the address was unblocked on the new holder. For virtual IPs, it is measured from the
   * previous director's last VRRP advert until the new director announced the addresses. Null if the outage was not
   * measured.
   */
  @ApiProperty({ type: 'integer', nullable: true })
  gapMs!: number | null;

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
