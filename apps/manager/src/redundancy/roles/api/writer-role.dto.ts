import { ApiProperty } from '@nestjs/swagger';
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
  /** The candidate that shall get it; absent: the best one that is ready. */
  @Optional()
  @IsId()
  nodeId?: string;
}

export class LockRole {
  /** The only candidate that may hold it; absent: its holder. */
  @Optional()
  @IsId()
  nodeId?: string;

  /** After so long the lock ends by itself. */
  @Between(1, 10_080, { unit: 'minutes' })
  minutes!: number;

  @IsReason()
  reason!: string;
}

export class RoleSwitchesQuery extends PageQuery {
  /** Only those of this role. */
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

  /** Whether it serves the role, or could take it now. */
  isReady!: boolean;

  /** Why it is not ready; null: it is. */
  @ApiProperty({ type: 'string', nullable: true })
  reason!: string | null;
}

export class RoleLockView extends RoleNodeView {
  @ApiProperty({ type: 'string', format: 'date-time' })
  until!: string;

  reason!: string;

  /** The user who locked it. */
  by!: string;
}

/** A handover or a drill that is under way, and the node to which it leads now. */
export class RoleMoveView extends RoleNodeView {
  isDrill!: boolean;

  /** Null in a dry run. */
  @ApiProperty({ type: 'string', nullable: true })
  operationId!: string | null;
}

export class RoleDrillView {
  @ApiProperty({ type: 'string', format: 'date-time' })
  at!: string;

  /** Null: the role went there and back. */
  @ApiProperty({ type: 'string', nullable: true })
  failure!: string | null;
}

/** What only one node may do at a time. */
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

  /** `failing`: its holder does not serve it. `vacant`: nobody holds it. */
  @ApiProperty({ enum: ROLE_STATES })
  state!: (typeof ROLE_STATES)[number];

  /** Why it is in this state. */
  reason!: string;

  @ApiProperty({ type: RoleNodeView, nullable: true })
  holder!: RoleNodeView | null;

  /** Since when its holder has been in its state. */
  @ApiProperty({ type: 'string', format: 'date-time', nullable: true })
  since!: string | null;

  /** Grows with each new holder; 0: none is known. */
  @ApiProperty({ type: 'integer' })
  epoch!: number;

  /** Whether another node would take it over if its holder died now. */
  isProtected!: boolean;

  /** Every reason why none would. */
  @ApiProperty({ type: [String] })
  unprotectedReasons!: string[];

  /** Best first. */
  @ApiProperty({ type: [RoleCandidateView] })
  candidates!: RoleCandidateView[];

  @ApiProperty({ type: RoleLockView, nullable: true })
  lock!: RoleLockView | null;

  @ApiProperty({ type: RoleMoveView, nullable: true })
  move!: RoleMoveView | null;

  /** It moved too often: until then it does not return by itself. */
  @ApiProperty({ type: 'string', format: 'date-time', nullable: true })
  dampedUntil!: string | null;

  /** How long a handover interrupts it: the median of the last five; null: none was measured yet. */
  @ApiProperty({ type: 'integer', nullable: true })
  expectedGapMs!: number | null;

  @ApiProperty({ type: RoleDrillView, nullable: true })
  lastDrill!: RoleDrillView | null;
}

/** The certificate of a switch: how a role, or virtual IPs that directors share, came to a node. */
export class RoleSwitchView {
  id!: string;

  /** Virtual IPs have the epoch 0, their addresses as `roleName`, and a `roleId` that only serves as a filter. */
  @ApiProperty({ enum: ['writer-role', 'virtual-ips'] })
  kind!: 'writer-role' | 'virtual-ips';

  roleId!: string;

  roleName!: string;

  @ApiProperty({ type: 'integer' })
  epoch!: number;

  /** By the clock of the new holder. */
  @ApiProperty({ type: 'string', format: 'date-time' })
  at!: string;

  @ApiProperty({ type: RoleNodeView, nullable: true })
  from!: RoleNodeView | null;

  @ApiProperty({ type: RoleNodeView })
  to!: RoleNodeView;

  @ApiProperty({ enum: SWITCH_CAUSES })
  cause!: RoleSwitch['cause'];

  isDrill!: boolean;

  /** The user who ordered it; null: nobody did. */
  @ApiProperty({ type: 'string', nullable: true })
  orderedBy!: string | null;

  /** A majority of the `voters`, the `directors` by VRRP, or one voter alone: by its `casting-vote`, after a `fence`, or after an admin's `confirmation`. `unknown`: it was not recorded. */
  @ApiProperty({ enum: ['voters', 'directors', ...LONE_GROUNDS, 'unknown'] })
  decidedBy!: 'voters' | 'directors' | LoneGround | 'unknown';

  /** The user who had just confirmed that the other voters were off; null: none, or root on the voter itself. */
  @ApiProperty({ type: 'string', nullable: true })
  confirmedBy!: string | null;

  /** From the last answer of its address on the former holder to the open gate on the new one; of virtual IPs, from the last advert to their announcement. Null: not measured. */
  @ApiProperty({ type: 'integer', nullable: true })
  gapMs!: number | null;

  /** Established connections that the new director knew; null: not known. */
  @ApiProperty({ type: 'integer', nullable: true })
  connectionsKept!: number | null;

  /** Those that only the former director knew; null: not known, as after its death. */
  @ApiProperty({ type: 'integer', nullable: true })
  connectionsLost!: number | null;
}
