import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { ArrayMaxSize, IsArray, IsBoolean, IsObject, ValidateNested } from 'class-validator';
import { HEARTBEAT_KINDS } from '#libs/contracts';
import { ObjectView } from '../../../platform/http/bodies/object.dto.js';
import { Nullable, Optional } from '../../../platform/http/bodies/text.js';
import { Between, IsReason } from '../../model/fields.js';
import { FenceDeviceView } from './partnership.dto.js';
import { FailoverResourceView } from './resource.dto.js';
import { RoleNodeView } from '../../model/role-records.dto.js';
import { DrillSchedule, TieBreakerSpec, RedundancySpecView, RedundancyDisabledView } from '../../model/settings.dto.js';
import { IsAddress } from '../../../platform/http/bodies/is-address.js';

const VOTER_STATES = ['starting', 'follower', 'leader', 'failed', 'unknown'] as const;
const VERDICTS = ['well', 'path-cut', 'service-down', 'peer-gone', 'cut-apart', 'isolated'] as const;
const ADDRESS_STATES = ['answering', 'blocked', 'absent', 'unknown'] as const;

export class RedundancySpecPatch {
  /**
   * The failover timeout: the longest time for which clients should be without service after a holder fails. With a
   * higher value, longer interruptions pass without causing a failover.
   */
  @Optional()
  @Between(5, 300, { required: false, unit: 'seconds' })
  outageToleranceSeconds?: number;

  /** The time of the weekly drill. If null, drills run only on request. */
  @ApiPropertyOptional({ type: DrillSchedule, nullable: true })
  @Nullable()
  @IsObject()
  @ValidateNested()
  @Type(() => DrillSchedule)
  drill?: DrillSchedule | null;

  /** Null turns the tie-breaker off. */
  @ApiPropertyOptional({ type: TieBreakerSpec, nullable: true })
  @Nullable()
  @IsObject()
  @ValidateNested()
  @Type(() => TieBreakerSpec)
  tieBreaker?: TieBreakerSpec | null;

  /** Whether each IPv4 address of a writer role moves with a MAC address of its own. */
  @Optional()
  @IsBoolean()
  usesVirtualMac?: boolean;

  /** Whether the holder of a writer role checks that its router delivers the role's packets. */
  @Optional()
  @IsBoolean()
  checksRouter?: boolean;

  /**
   * Virtual IPs and addresses of roles that you have seen move, where the router check cannot prove it. They count as
   * protected even outside their nodes' network, or on a routed one. The list replaces the present one.
   */
  @ApiPropertyOptional({ type: [String], maxItems: 4096 })
  @Optional()
  @IsArray()
  @ArrayMaxSize(4096)
  @IsAddress({ each: true })
  movableAddresses?: string[];
}

export class PatchRedundancy {
  @ApiProperty({ type: RedundancySpecPatch })
  @IsObject()
  @ValidateNested()
  @Type(() => RedundancySpecPatch)
  spec!: RedundancySpecPatch;
}

export class DisableRedundancy {
  /** Failover is enabled again automatically after this many minutes. */
  @Between(1, 1440, { unit: 'minutes' })
  minutes!: number;

  @IsReason()
  reason!: string;

  /** If true, shared virtual IPs also stay with their current director, even if it dies. */
  @Optional()
  @IsBoolean()
  includesVirtualIps?: boolean;
}

/**
 * The failover times that result from the outage tolerance. They do not include the time that a role's services need to
 * start.
 */
export class TakeoverTimeView {
  /** A holder loses its roles after this long without contact: the outage tolerance minus two seconds. */
  @ApiProperty({ type: 'integer' })
  leaseSeconds!: number;

  @ApiProperty({ type: 'integer' })
  usualSeconds!: number;

  /**
   * The failover time in the worst case: the holder's services fail and have to be killed, counted from their first
   * failed check. It also covers a holder that fails together with the leader of the voters.
   */
  @ApiProperty({ type: 'integer' })
  worstSeconds!: number;
}

export class VoterView extends RoleNodeView {
  @ApiProperty({ enum: VOTER_STATES })
  state!: (typeof VOTER_STATES)[number];

  /** Why the voter's vote does not count; null if it does. */
  @ApiProperty({ type: 'string', nullable: true })
  reason!: string | null;

  /** The version of the etcd that is installed on the node. Absent if unknown. */
  @ApiPropertyOptional({ type: 'string', example: '3.4.23' })
  etcdVersion?: string;
}

export class HeartbeatView {
  address!: string;

  @ApiProperty({ enum: HEARTBEAT_KINDS })
  kind!: (typeof HEARTBEAT_KINDS)[number];

  isHeard!: boolean;

  @ApiProperty({ type: 'string', format: 'date-time' })
  since!: string;
}

/** The heartbeats that the node `from` receives from the node `to`, for each address and kind of heartbeat. */
export class PeerHeartbeatsView {
  @ApiProperty({ type: RoleNodeView })
  from!: RoleNodeView;

  @ApiProperty({ type: RoleNodeView })
  to!: RoleNodeView;

  @ApiProperty({ type: [HeartbeatView] })
  beats!: HeartbeatView[];

  @ApiProperty({ enum: VERDICTS })
  verdict!: (typeof VERDICTS)[number];

  /** An explanation of the verdict and its consequences. */
  meaning!: string;
}

export class RoleAddressNodeView extends RoleNodeView {
  /**
   * `blocked` means that the address is assigned to the node, but does not answer because the node does not hold the
   * role.
   */
  @ApiProperty({ enum: ADDRESS_STATES })
  state!: (typeof ADDRESS_STATES)[number];
}

/** The state of a role's address on each of the role's candidates. */
export class RoleAddressView {
  address!: string;

  roleId!: string;

  roleName!: string;

  @ApiProperty({ type: [RoleAddressNodeView] })
  nodes!: RoleAddressNodeView[];
}

export class RedundancyStatusView {
  /**
   * Whether high availability is in effect: there is at least one writer role or shared virtual IP, each would fail
   * over if its node died now, and all directors in service are reporting.
   */
  isAvailable!: boolean;

  /** All reasons why `isAvailable` is false. */
  @ApiProperty({ type: [String] })
  reasons!: string[];

  @ApiProperty({ type: TakeoverTimeView })
  takeover!: TakeoverTimeView;

  /** Null while failover is enabled. */
  @ApiProperty({ type: RedundancyDisabledView, nullable: true })
  disabled!: RedundancyDisabledView | null;

  /** Whether any node reports that it reaches a majority of the voters. */
  hasQuorum!: boolean;

  @ApiProperty({ type: [VoterView] })
  voters!: VoterView[];

  /** etcd's cluster version. A node with an older etcd cannot become a voter. Absent if unknown. */
  @ApiPropertyOptional({ type: 'string', example: '3.4' })
  etcdClusterVersion?: string;

  /** Sentences that explain the consequences of having no witness. Empty if there is a witness, or no role. */
  @ApiProperty({ type: [String] })
  withoutWitness!: string[];

  @ApiProperty({ type: [FenceDeviceView] })
  fenceDevices!: FenceDeviceView[];

  @ApiProperty({ type: [PeerHeartbeatsView] })
  heartbeats!: PeerHeartbeatsView[];

  @ApiProperty({ type: [RoleAddressView] })
  addresses!: RoleAddressView[];

  /** The manager, every writer role and all virtual IPs, each with its active node and its standbys. */
  @ApiProperty({ type: [FailoverResourceView] })
  resources!: FailoverResourceView[];
}

/** The settings and status that apply to all writer roles. */
export class RedundancyView extends ObjectView {
  @ApiProperty({ type: RedundancySpecView })
  spec!: RedundancySpecView;

  @ApiProperty({ type: RedundancyStatusView })
  status!: RedundancyStatusView;
}
