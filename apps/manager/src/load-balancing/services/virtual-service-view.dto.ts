import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { IsIn, IsInt, Max, Min } from 'class-validator';
import type { ObservedPool, PoolPolicy, ServiceHealth } from '#libs/contracts';
import {
  ADDRESS_FAMILIES,
  type AddressFamily,
  OBSERVED_STATES,
  type ObservedState,
  PERSISTENCE_ENGINES,
  type PersistenceEngine,
  type Protocol,
  PROTOCOLS,
  type Scheduler,
  type SchedulerFlag,
  SCHEDULER_FLAGS,
  SCHEDULERS,
} from '#libs/domain';
import { IsAddress } from '../../platform/http/bodies/is-address.js';
import { ListQuery } from '../../platform/http/lists/list.dto.js';
import { TaggedObjectView } from '../../platform/http/bodies/object.dto.js';
import { Name, Optional } from '../../platform/http/bodies/text.js';
import { oneOrNull } from '../../fleet/observations/observed.schemas.js';
import { ShowsSchema } from '../../platform/schemas/follows-schema.js';
import { TrafficView } from '../../fleet/statistics/statistics.dto.js';
import { DirectorStatusView, ObservedStatusView, RealServerView } from './real-servers/real-server.dto.js';
import { SERVICE_KINDS, type ServiceKind } from './service-kinds.js';
import { POLICY_FIELDS, type PolicyField } from './virtual-service.dto.js';
import { ClientAvailabilityView } from '../../fleet/availability/availability.dto.js';

export class PersistenceView {
  @ApiProperty({ type: 'integer', example: 300 })
  timeoutSeconds!: number;

  @ApiProperty({ type: 'integer', example: 32 })
  prefixLength!: number;

  @ApiProperty({ enum: PERSISTENCE_ENGINES, enumName: 'PersistenceEngine', nullable: true })
  engine!: PersistenceEngine | null;
}

/** The effective settings of a service, including defaults. */
export class VirtualServiceSpecView {
  @ApiProperty({ enum: SERVICE_KINDS, enumName: 'ServiceKind' })
  kind!: ServiceKind;

  @ApiProperty({ enum: ADDRESS_FAMILIES, enumName: 'AddressFamily' })
  family!: AddressFamily;

  @ApiProperty({ enum: PROTOCOLS, enumName: 'Protocol', nullable: true })
  protocol!: Protocol | null;

  @ApiProperty({ type: 'string', nullable: true, example: '192.0.2.80' })
  address!: string | null;

  @ApiProperty({ type: 'integer', nullable: true, example: 80 })
  port!: number | null;

  @ApiProperty({ type: 'integer', format: 'int64', nullable: true })
  mark!: number | null;

  /** For the kind `ports`: all virtual IPs, of which `address` is the first. Null for other kinds. */
  @ApiProperty({ type: [String], nullable: true, example: null })
  addresses!: string[] | null;

  /** For the kind `ports`: entries such as `tcp/80` and `tcp/50000-50100`. Null for other kinds. */
  @ApiProperty({ type: [String], nullable: true, example: null })
  ports!: string[] | null;

  @ApiProperty({ enum: SCHEDULERS, enumName: 'Scheduler' })
  scheduler!: Scheduler;

  @ApiProperty({ enum: SCHEDULER_FLAGS, enumName: 'SchedulerFlag', isArray: true })
  schedulerFlags!: SchedulerFlag[];

  @ApiProperty({ type: PersistenceView, nullable: true })
  persistence!: PersistenceView | null;

  onePacket!: boolean;

  /** Secrets are shown as null. */
  @ShowsSchema('ServiceHealth')
  health!: ServiceHealth;

  @ShowsSchema('PoolPolicy')
  pool!: PoolPolicy;

  /** The name of the policy. Null means the cluster's default policy. */
  @ApiProperty({ type: 'string', nullable: true, example: 'web' })
  policy!: string | null;

  /** The settings that the service defines itself instead of inheriting them from its policy. */
  @ApiProperty({ enum: POLICY_FIELDS, enumName: 'PolicyField', isArray: true })
  overrides!: PolicyField[];

  /** The directors that balance the service. Null means all directors. */
  @ApiProperty({ type: [String], nullable: true })
  directorIds!: string[] | null;

  enabled!: boolean;
}

export class ServerCounts {
  @ApiProperty({ type: 'integer' })
  total!: number;

  @ApiProperty({ type: 'integer' })
  up!: number;
}

export class ApplyingView {
  operationId!: string;
  since!: string;
}

export class VirtualServiceStatusView extends ObservedStatusView {
  availability!: ClientAvailabilityView;

  /**
   * The change that is being applied. Parts that are missing because of it raise no alarm. Null if there is none, or if
   * it has taken more than a minute.
   */
  @ApiProperty({ type: ApplyingView, nullable: true })
  applying!: ApplyingView | null;

  /** While a change is being applied: what is still missing. `reason` says the same after an introduction. */
  pending?: string;

  /** The director whose report this status is based on. Null if the cluster has no director. */
  directorId!: string | null;

  @ApiProperty({ type: 'integer' })
  activeConnections!: number;

  servers!: ServerCounts;

  /** The state of the pool and the reason for it. Null if there is no recent report. */
  @ApiProperty(oneOrNull('ObservedPool'))
  pool!: ObservedPool | null;

  /** The status of the service on each of its directors. */
  @ApiProperty({ type: [DirectorStatusView] })
  directors!: DirectorStatusView[];

  /** The current traffic, summed over all directors. Null if no director reports it. */
  @ApiProperty({ type: TrafficView, nullable: true })
  traffic!: TrafficView | null;
}

export class VirtualServiceView extends TaggedObjectView {
  /** `tcp 192.0.2.80:80`, `fwmark 7 ipv4` or `192.0.2.80 tcp/80,443`. */
  @ApiProperty({ example: 'tcp 192.0.2.80:80' })
  key!: string;

  /** The key of the service in the directors' IPVS tables. For the kind `ports` this is a firewall mark. */
  @ApiProperty({ example: 'tcp 192.0.2.80:80' })
  kernelKey!: string;

  spec!: VirtualServiceSpecView;
  status!: VirtualServiceStatusView;

  @ApiProperty({ type: [RealServerView] })
  realServers!: RealServerView[];
}

export class VirtualServicesQuery extends ListQuery {
  @Optional()
  @Name('shop')
  @ApiProperty({ required: false })
  name?: string;

  @ApiPropertyOptional({ enum: SERVICE_KINDS, enumName: 'ServiceKind' })
  @Optional()
  @IsIn(SERVICE_KINDS)
  kind?: ServiceKind;

  @ApiPropertyOptional({ enum: PROTOCOLS, enumName: 'Protocol' })
  @Optional()
  @IsIn(PROTOCOLS)
  protocol?: Protocol;

  @Optional()
  @IsAddress()
  address?: string;

  @ApiPropertyOptional({ type: 'integer', minimum: 0, maximum: 65_535 })
  @Optional()
  @Type(() => Number)
  @IsInt()
  @Min(0)
  @Max(65_535)
  port?: number;

  @ApiPropertyOptional({ enum: SCHEDULERS, enumName: 'Scheduler' })
  @Optional()
  @IsIn(SCHEDULERS)
  scheduler?: Scheduler;

  @ApiPropertyOptional({ enum: ADDRESS_FAMILIES, enumName: 'AddressFamily' })
  @Optional()
  @IsIn(ADDRESS_FAMILIES)
  family?: AddressFamily;

  /** Lists only the services that are currently in this state. */
  @ApiPropertyOptional({ enum: OBSERVED_STATES, enumName: 'ObservedState' })
  @Optional()
  @IsIn(OBSERVED_STATES)
  state?: ObservedState;
}
