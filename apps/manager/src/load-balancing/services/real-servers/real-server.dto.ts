import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import {
  ArrayMaxSize,
  IsArray,
  IsDefined,
  IsIn,
  IsInt,
  IsObject,
  Matches,
  Max,
  Min,
  ValidateNested,
} from 'class-validator';
import type { Cause, ObservedCheck, ObservedDrain } from '#libs/contracts';
import { CHECK_PATHS, type CheckPath } from '#libs/contracts';
import {
  ADMIN_STATES,
  type AdminState,
  DRAIN_MODES,
  type DrainMode,
  FORWARDING_METHODS,
  type ForwardingMethod,
  OBSERVED_STATES,
  type ObservedState,
  THRESHOLD_MAX,
  TUNNEL_CHECKSUMS,
  TUNNEL_TYPES,
  type TunnelChecksum,
  type TunnelType,
  WEIGHT_MAX,
} from '#libs/domain';
import { listOf, oneOrNull } from '../../../fleet/observations/observed.schemas.js';
import { IsAddress } from '../../../platform/http/bodies/is-address.js';
import { ListQuery } from '../../../platform/http/lists/list.dto.js';
import { TaggedObjectView } from '../../../platform/http/bodies/object.dto.js';
import { IsTags, Nullable, Optional } from '../../../platform/http/bodies/text.js';

/** How packets are encapsulated for a server with the forwarding method tunneling. */
export class TunnelSpec {
  /** The tunnel type. The directors' kernels must support it. */
  @ApiProperty({ enum: TUNNEL_TYPES, enumName: 'TunnelType' })
  @IsIn(TUNNEL_TYPES)
  type!: TunnelType;

  /** The UDP port, required for a gue tunnel. It must be 0 for other types. */
  @ApiPropertyOptional({ type: 'integer', minimum: 0, maximum: 65_535, default: 0 })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(65_535)
  port?: number;

  /** `checksum` and `none` for gue and gre, `remote` (remote checksum offload) for gue only; ipip has none. */
  @ApiPropertyOptional({ enum: TUNNEL_CHECKSUMS, enumName: 'TunnelChecksum', default: 'none' })
  @Optional()
  @IsIn(TUNNEL_CHECKSUMS)
  checksum?: TunnelChecksum;
}

/** The settings of a real server that can be changed. */
export class RealServerSettings {
  /** With direct-routing and tunneling the port must be the service's; only masquerading may differ. */
  @ApiPropertyOptional({ enum: FORWARDING_METHODS, enumName: 'ForwardingMethod', default: 'direct-routing' })
  @Optional()
  @IsIn(FORWARDING_METHODS)
  forwardingMethod?: ForwardingMethod;

  /** Applies only to tunneling. Null means plain ipip. */
  @ApiPropertyOptional({ type: TunnelSpec, nullable: true, default: null })
  @Nullable()
  @IsObject()
  @ValidateNested()
  @Type(() => TunnelSpec)
  tunnel?: TunnelSpec | null;

  /** The server's relative share of traffic. With 0 it gets no new connections, but existing connections continue. */
  @ApiPropertyOptional({ type: 'integer', minimum: 0, maximum: WEIGHT_MAX, default: 1 })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(WEIGHT_MAX)
  weight?: number;

  /** Above this number of connections, the server gets no new ones. 0 means no limit. */
  @ApiPropertyOptional({ type: 'integer', minimum: 0, maximum: THRESHOLD_MAX, default: 0 })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(THRESHOLD_MAX)
  upperThreshold?: number;

  /**
   * Below this number of connections, a full server gets new ones again. 0 means three quarters of the upper threshold
   * (ipvsadm(8)).
   */
  @ApiPropertyOptional({ type: 'integer', minimum: 0, maximum: THRESHOLD_MAX, default: 0 })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(THRESHOLD_MAX)
  lowerThreshold?: number;

  /** `drain`: weight 0, and existing connections continue. `disabled`: the server is removed from the IPVS table. */
  @ApiPropertyOptional({ enum: ADMIN_STATES, enumName: 'AdminState', default: 'enabled' })
  @Optional()
  @IsIn(ADMIN_STATES)
  adminState?: AdminState;

  /**
   * `graceful`: no new clients, but persistent clients stay. `firm`: persistent clients move too. `immediate`:
   * connections end at once.
   */
  @ApiPropertyOptional({ enum: DRAIN_MODES, enumName: 'DrainMode', default: 'graceful' })
  @Optional()
  @IsIn(DRAIN_MODES)
  drainMode?: DrainMode;

  /**
   * The path that health checks use. `virtual-service` probes through the virtual IP, as clients do. `real-server`
   * probes the server's own address. Null uses the path of each check. The default is `virtual-service` for a server
   * outside the cluster that uses direct routing or tunneling.
   */
  @ApiPropertyOptional({ enum: CHECK_PATHS, enumName: 'CheckPath', nullable: true })
  @Nullable()
  @IsIn(CHECK_PATHS)
  checkPath?: CheckPath | null;
}

export class RealServerSpec extends RealServerSettings {
  /** The node that runs this server. If omitted, it is looked up by the address. */
  @ApiPropertyOptional({ type: 'string', nullable: true })
  @Nullable()
  @Matches(/^[0-9A-HJKMNP-TV-Z]{26}$/, { message: 'must be the id of a node' })
  nodeId?: string | null;

  /** Defaults to the node's private address with `two-nic`, and otherwise to its first address of the service's family. */
  @ApiPropertyOptional({ example: '10.77.0.21' })
  @Optional()
  @IsAddress()
  address?: string;

  /** Defaults to the service's port. */
  @ApiPropertyOptional({ type: 'integer', minimum: 0, maximum: 65_535, example: 80 })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(65_535)
  port?: number;
}

export class CreateRealServer {
  @IsTags()
  tags?: string[];

  @IsDefined()
  @IsObject()
  @ValidateNested()
  @Type(() => RealServerSpec)
  spec!: RealServerSpec;
}

export class ReplaceRealServers {
  /** The complete list. Servers that are not in it get no new connections and are removed. */
  @ApiProperty({ type: [CreateRealServer] })
  @IsArray()
  @ArrayMaxSize(4096)
  @IsObject({ each: true })
  @ValidateNested({ each: true })
  @Type(() => CreateRealServer)
  realServers!: CreateRealServer[];
}

export class PatchRealServer {
  @IsTags()
  tags?: string[];

  @Optional()
  @IsObject()
  @ValidateNested()
  @Type(() => RealServerSettings)
  spec?: RealServerSettings;
}

export class TunnelView {
  @ApiProperty({ enum: TUNNEL_TYPES, enumName: 'TunnelType' })
  type!: TunnelType;

  @ApiProperty({ type: 'integer', example: 0 })
  port!: number;

  @ApiProperty({ enum: TUNNEL_CHECKSUMS, enumName: 'TunnelChecksum' })
  checksum!: TunnelChecksum;
}

export class RealServerSpecView {
  nodeId!: string | null;

  @ApiProperty({ example: '10.77.0.21' })
  address!: string;

  @ApiProperty({ type: 'integer', example: 80 })
  port!: number;

  @ApiProperty({ enum: FORWARDING_METHODS, enumName: 'ForwardingMethod' })
  forwardingMethod!: ForwardingMethod;

  @ApiProperty({ type: TunnelView, nullable: true })
  tunnel!: TunnelView | null;

  @ApiProperty({ type: 'integer', example: 1 })
  weight!: number;

  @ApiProperty({ type: 'integer', example: 0 })
  upperThreshold!: number;

  @ApiProperty({ type: 'integer', example: 0 })
  lowerThreshold!: number;

  @ApiProperty({ enum: ADMIN_STATES, enumName: 'AdminState' })
  adminState!: AdminState;

  @ApiProperty({ enum: DRAIN_MODES, enumName: 'DrainMode' })
  drainMode!: DrainMode;

  @ApiProperty({ enum: CHECK_PATHS, enumName: 'CheckPath', nullable: true })
  checkPath!: CheckPath | null;
}

export class KernelServerView {
  @ApiProperty({ type: 'integer' })
  weight!: number;

  @ApiProperty({ enum: FORWARDING_METHODS, enumName: 'ForwardingMethod' })
  forwardingMethod!: ForwardingMethod;

  @ApiProperty({ type: TunnelView, nullable: true })
  tunnel!: TunnelView | null;

  @ApiProperty({ type: 'integer' })
  upperThreshold!: number;

  @ApiProperty({ type: 'integer' })
  lowerThreshold!: number;

  @ApiProperty({
    type: 'integer',
    nullable: true,
    description:
      'A full server gets new connections again below this number: the lower threshold, or else ¾ of the upper threshold. Null if there is no upper threshold.',
  })
  effectiveLowerThreshold!: number | null;
}

export class ObservedStatusView {
  @ApiProperty({ enum: OBSERVED_STATES, enumName: 'ObservedState' })
  state!: ObservedState;

  /** The reason for the state. */
  @ApiProperty({ example: 'connected in 1 ms' })
  reason!: string;

  since!: string | null;

  /** The time of the latest observation. */
  at!: string | null;

  /** False if the latest observation is too old to be trusted. The state is then `unknown`. */
  fresh!: boolean;
}

export class RealServerStatusView extends ObservedStatusView {
  /** What a healthy server answered to its only check, such as `200`. Absent if `reason` has more to say. */
  answer?: string;

  /** The settings in the kernel. Null if the server is not in the IPVS table. */
  @ApiProperty({ type: KernelServerView, nullable: true })
  kernel!: KernelServerView | null;

  @ApiProperty({ type: 'integer' })
  activeConnections!: number;

  @ApiProperty({ type: 'integer' })
  inactiveConnections!: number;

  /** The number of clients that persistence binds to this server. */
  @ApiProperty({ type: 'integer' })
  persistentConnections!: number;

  /** The chain of causes for the server's weight, from the probe to the kernel. Empty if there is no recent report. */
  @ApiProperty(listOf('Cause'))
  causes!: Cause[];

  @ApiProperty(listOf('ObservedCheck'))
  checks!: ObservedCheck[];

  /** The progress of the drain. Null if the server is not draining. */
  @ApiProperty(oneOrNull('ObservedDrain'))
  drain!: ObservedDrain | null;
}

/** The status of a service on one of its directors. */
export class DirectorStatusView {
  directorId!: string;

  @ApiProperty({ example: 'director-1' })
  name!: string;

  /** Whether this director currently receives the traffic of the service. */
  isCarrier!: boolean;

  @ApiProperty({ enum: OBSERVED_STATES, enumName: 'ObservedState' })
  state!: ObservedState;

  reason!: string;
  at!: string | null;
  fresh!: boolean;

  @ApiProperty({ type: 'integer' })
  activeConnections!: number;
}

export class RealServerView extends TaggedObjectView {
  spec!: RealServerSpecView;
  status!: RealServerStatusView;
}

export class RealServersQuery extends ListQuery {
  @ApiPropertyOptional({ enum: ADMIN_STATES, enumName: 'AdminState' })
  @Optional()
  @IsIn(ADMIN_STATES)
  adminState?: AdminState;

  @Optional()
  @Matches(/^[0-9A-HJKMNP-TV-Z]{26}$/, { message: 'must be the id of a node' })
  nodeId?: string;

  @Optional()
  @IsAddress()
  address?: string;

  /** Lists only the real servers that are currently in this state. */
  @ApiPropertyOptional({ enum: OBSERVED_STATES, enumName: 'ObservedState' })
  @Optional()
  @IsIn(OBSERVED_STATES)
  state?: ObservedState;
}
