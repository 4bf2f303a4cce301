import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { FALLBACKS, type RoleCandidate, WRITER_ROLE_KINDS, type WriterRole } from '#libs/contracts';
import { Optional } from '../../../platform/http/bodies/text.js';
import { Between, IsId, IsReason } from '../../model/fields.js';
import { RoleNodeView, RoleLockView, RoleDrillView } from '../../model/role-records.dto.js';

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

  /** On the holder: why a planned move waits. On another node: how far it is behind. Absent if there is no delay. */
  @ApiPropertyOptional()
  delay?: string;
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

  /** Why clients may not follow the addresses to another node, and what to do. It does not prevent a handover or a drill. */
  @ApiPropertyOptional({ type: 'string' })
  addressFault?: string;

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
