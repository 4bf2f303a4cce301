import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { IsBoolean, IsIn, IsObject, ValidateNested } from 'class-validator';
import { HEARTBEAT_KINDS } from '#libs/contracts';
import { ObjectView } from '../../../platform/http/bodies/object.dto.js';
import { Nullable, Optional } from '../../../platform/http/bodies/text.js';
import { Between, IsReason } from './fields.js';
import { FenceDeviceView } from './partnership.dto.js';
import { RoleNodeView } from './writer-role.dto.js';

/** In the order of `Date.getUTCDay`. */
export const WEEKDAYS = ['sunday', 'monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday'] as const;
const VOTER_STATES = ['starting', 'follower', 'leader', 'failed', 'unknown'] as const;
const VERDICTS = ['well', 'path-cut', 'service-down', 'peer-gone', 'cut-apart', 'isolated'] as const;
const ADDRESS_STATES = ['answering', 'blocked', 'absent', 'unknown'] as const;

/** The hour of each week in which all roles and directors are drilled, one after the other. */
export class DrillSchedule {
  @ApiProperty({ enum: WEEKDAYS })
  @IsIn(WEEKDAYS)
  weekday!: (typeof WEEKDAYS)[number];

  @Between(0, 23)
  hourUtc!: number;
}

export class RedundancySpecPatch {
  /** The longest outage of a holder that clients shall have to bear. The longer it is, the more is sat out without a takeover. */
  @Optional()
  @Between(5, 300, { required: false, unit: 'seconds' })
  outageToleranceSeconds?: number;

  /** Null: drills only by hand. */
  @ApiPropertyOptional({ type: DrillSchedule, nullable: true })
  @Nullable()
  @IsObject()
  @ValidateNested()
  @Type(() => DrillSchedule)
  drill?: DrillSchedule | null;
}

export class PatchRedundancy {
  @ApiProperty({ type: RedundancySpecPatch })
  @IsObject()
  @ValidateNested()
  @Type(() => RedundancySpecPatch)
  spec!: RedundancySpecPatch;
}

export class DisableRedundancy {
  /** After so long it is armed again by itself. */
  @Between(1, 1440, { unit: 'minutes' })
  minutes!: number;

  @IsReason()
  reason!: string;

  /** True: shared virtual IPs stay with the director that has them now, even if it dies. */
  @Optional()
  @IsBoolean()
  includesVirtualIps?: boolean;
}

export class RedundancySpecView {
  @ApiProperty({ type: 'integer', example: 5 })
  outageToleranceSeconds!: number;

  @ApiProperty({ type: DrillSchedule, nullable: true })
  drill!: DrillSchedule | null;
}

/** What follows from the outage tolerance. The start of a role's services comes on top. */
export class TakeoverTimeView {
  /** A holder that is silent for so long has lost its roles: the tolerance less two seconds. */
  @ApiProperty({ type: 'integer' })
  leaseSeconds!: number;

  @ApiProperty({ type: 'integer' })
  usualSeconds!: number;

  /** When the leader of the voters dies with the holder. */
  @ApiProperty({ type: 'integer' })
  worstSeconds!: number;
}

/** Virtual IPs, and the only director that may have them. */
export class PinnedVirtualIpsView extends RoleNodeView {
  @ApiProperty({ type: [String] })
  addresses!: string[];
}

export class RedundancyDisabledView {
  @ApiProperty({ type: 'string', format: 'date-time' })
  until!: string;

  reason!: string;

  /** The user who disabled it. */
  by!: string;

  /** Absent: directors go on taking virtual IPs over. */
  @ApiPropertyOptional({ type: [PinnedVirtualIpsView] })
  virtualIps?: PinnedVirtualIpsView[];
}

export class VoterView extends RoleNodeView {
  @ApiProperty({ enum: VOTER_STATES })
  state!: (typeof VOTER_STATES)[number];

  /** Why its vote does not count; null: it does. */
  @ApiProperty({ type: 'string', nullable: true })
  reason!: string | null;
}

export class HeartbeatView {
  address!: string;

  @ApiProperty({ enum: HEARTBEAT_KINDS })
  kind!: (typeof HEARTBEAT_KINDS)[number];

  isHeard!: boolean;

  @ApiProperty({ type: 'string', format: 'date-time' })
  since!: string;
}

/** What the node `from` hears of the node `to`, by each path and in each way. */
export class PeerHeartbeatsView {
  @ApiProperty({ type: RoleNodeView })
  from!: RoleNodeView;

  @ApiProperty({ type: RoleNodeView })
  to!: RoleNodeView;

  @ApiProperty({ type: [HeartbeatView] })
  beats!: HeartbeatView[];

  @ApiProperty({ enum: VERDICTS })
  verdict!: (typeof VERDICTS)[number];

  /** What that means, and what follows from it. */
  meaning!: string;
}

export class RoleAddressNodeView extends RoleNodeView {
  /** `blocked`: the node has the address, but does not hold its role. */
  @ApiProperty({ enum: ADDRESS_STATES })
  state!: (typeof ADDRESS_STATES)[number];
}

/** An address of a role, on each of its candidates. */
export class RoleAddressView {
  address!: string;

  roleId!: string;

  roleName!: string;

  @ApiProperty({ type: [RoleAddressNodeView] })
  nodes!: RoleAddressNodeView[];
}

export class RedundancyStatusView {
  /** Whether there are roles, and each would be taken over if its holder died now. */
  isAvailable!: boolean;

  /** Every reason why not. */
  @ApiProperty({ type: [String] })
  reasons!: string[];

  @ApiProperty({ type: TakeoverTimeView })
  takeover!: TakeoverTimeView;

  /** Null: it is armed. */
  @ApiProperty({ type: RedundancyDisabledView, nullable: true })
  disabled!: RedundancyDisabledView | null;

  /** Whether any node says that a majority of the voters answers. */
  hasQuorum!: boolean;

  @ApiProperty({ type: [VoterView] })
  voters!: VoterView[];

  /** What it means that there is no witness, in sentences; empty: there is one, or no role. */
  @ApiProperty({ type: [String] })
  withoutWitness!: string[];

  @ApiProperty({ type: [FenceDeviceView] })
  fenceDevices!: FenceDeviceView[];

  @ApiProperty({ type: [PeerHeartbeatsView] })
  heartbeats!: PeerHeartbeatsView[];

  @ApiProperty({ type: [RoleAddressView] })
  addresses!: RoleAddressView[];
}

/** What holds for all writer roles. */
export class RedundancyView extends ObjectView {
  @ApiProperty({ type: RedundancySpecView })
  spec!: RedundancySpecView;

  @ApiProperty({ type: RedundancyStatusView })
  status!: RedundancyStatusView;
}
