import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsIn, IsInt, Max, Min } from 'class-validator';
import { ChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { IsLine, IsName, Nullable, Optional } from '../../platform/http/bodies/text.js';
import { ActorView } from '../../records/operations/operation.dto.js';
import { ConsequenceView } from '../outages/consequence.dto.js';
import { AT_EXPIRY, type AtExpiry, READINESS_STAGES, type ReadinessStage } from './maintenance.js';

const DURATION = { min: 10, max: 2_592_000 } as const;
const REASON_MAX = 500;

export class ChangeMaintenance {
  /** The duration of the maintenance, counted from now. If null, the maintenance lasts until someone ends it. */
  @ApiPropertyOptional({ type: 'integer', minimum: DURATION.min, maximum: DURATION.max, nullable: true, example: 3600 })
  @Nullable()
  @IsInt()
  @Min(DURATION.min)
  @Max(DURATION.max)
  durationSeconds?: number | null;

  /** The reason for the maintenance, shown to all users. */
  @ApiPropertyOptional({ maxLength: REASON_MAX, example: 'new memory' })
  @Optional()
  @IsLine(REASON_MAX)
  reason?: string;

  /**
   * What happens when the time is up. `return`: the node returns to service as soon as it is healthy. `keep`: the node
   * stays in maintenance and an alarm is raised.
   */
  @ApiPropertyOptional({ enum: AT_EXPIRY, enumName: 'MaintenanceAtExpiry' })
  @Optional()
  @IsIn(AT_EXPIRY)
  atExpiry?: AtExpiry;
}

/** By default a maintenance has no end time and no reason, and `atExpiry` is `return`. */
export class StartMaintenance extends ChangeMaintenance {}

export class StartMaintenanceQuery extends ChangeQuery {
  /**
   * The node's name. Required if other nodes are down or in maintenance, so that the majority of the voters depends on
   * this node, or if it has the last current copy of a replicated store or of a manager pair's database.
   */
  @Optional()
  @IsName()
  confirm?: string;
}

export class ReadinessView {
  /** `safe`: the node can be rebooted now. `never`: the cluster loses something while the node is down. */
  @ApiProperty({ enum: READINESS_STAGES, enumName: 'ReadinessStage' })
  stage!: ReadinessStage;

  @ApiProperty({ example: '3 connections are established, 1 is closing, 0 persistent clients are left.' })
  reason!: string;

  @ApiProperty({ type: 'integer' })
  activeConnections!: number;

  @ApiProperty({ type: 'integer' })
  closingConnections!: number;

  @ApiProperty({ type: 'integer' })
  pinnedClients!: number;

  @ApiProperty({ type: 'number', nullable: true })
  emptyInSeconds!: number | null;

  /** What still has to move, and what a reboot would lose, worst first. Other nodes in maintenance count as off. */
  @ApiProperty({ type: [ConsequenceView] })
  consequences!: readonly ConsequenceView[];
}

/** A node in maintenance: it gets no new connections. Shows the end time and whether the node can be rebooted. */
export class MaintenanceView {
  nodeId!: string;

  @ApiProperty({ example: 'node-1' })
  nodeName!: string;

  @ApiProperty({ type: 'integer' })
  revision!: number;

  /** When the maintenance started. Null if it was started by editing the node, which sets no timer. */
  startedAt!: Date | null;

  /** When the maintenance ends. If null, the maintenance lasts until someone ends it. */
  endsAt!: Date | null;

  reason!: string;

  @ApiProperty({ enum: AT_EXPIRY, enumName: 'MaintenanceAtExpiry' })
  atExpiry!: AtExpiry;

  @ApiProperty({ nullable: true, type: ActorView })
  startedBy!: ActorView | null;

  /** When the maintenance became overdue. */
  overdueAt!: Date | null;

  readiness!: ReadinessView;
}

export class MaintenancesView {
  @ApiProperty({ type: [MaintenanceView] })
  items!: MaintenanceView[];
}
