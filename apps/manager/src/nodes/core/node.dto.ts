import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { IsBoolean, IsIn, IsObject, ValidateNested } from 'class-validator';
import { MACHINE_ROLES, type MachineRole, OBSERVED_STATES, type ObservedState } from '#libs/domain';
import { ListQuery } from '../../platform/http/lists/list.dto.js';
import { TaggedObjectView } from '../../platform/http/bodies/object.dto.js';
import { IsName, IsTags, Optional } from '../../platform/http/bodies/text.js';
import { HoldingView } from '../outages/holding.dto.js';
import { IsRoles } from '../joining/joining.dto.js';
import { MACHINE_STATES, type MachineState } from '../../fleet/machines/machine.js';
import { NetworkPortView } from './network-port.dto.js';
import { NodePhpView } from './node-php.dto.js';

export class NodeSpecChange {
  @ApiPropertyOptional({ enum: MACHINE_ROLES, enumName: 'MachineRole', isArray: true })
  @Optional()
  @IsRoles()
  roles?: MachineRole[];

  /** If true, the node gets no new connections in any service. */
  @ApiPropertyOptional()
  @Optional()
  @IsBoolean()
  maintenance?: boolean;
}

export class ChangeNode {
  @ApiPropertyOptional({ example: 'node-1' })
  @Optional()
  @IsName()
  name?: string;

  @IsTags()
  tags?: string[];

  @ApiPropertyOptional({ type: NodeSpecChange })
  @Optional()
  @IsObject()
  @ValidateNested()
  @Type(() => NodeSpecChange)
  spec?: NodeSpecChange;
}

export class NodesQuery extends ListQuery {
  @ApiPropertyOptional({ enum: MACHINE_ROLES, enumName: 'MachineRole' })
  @Optional()
  @IsIn(MACHINE_ROLES)
  role?: MachineRole;

  /** Only nodes that are currently in this state. */
  @ApiPropertyOptional({ enum: OBSERVED_STATES, enumName: 'ObservedState' })
  @Optional()
  @IsIn(OBSERVED_STATES)
  state?: ObservedState;
}

export class NodeAddressView {
  address!: string;

  @ApiProperty({ type: 'integer' })
  prefixLength!: number;
}

export class NodeSpecView {
  @ApiProperty({ enum: MACHINE_ROLES, enumName: 'MachineRole', isArray: true })
  roles!: MachineRole[];

  maintenance!: boolean;

  @ApiProperty({ type: [NodeAddressView] })
  addresses!: NodeAddressView[];
}

export class NodeFailureView {
  subject!: string;
  message!: string;
}

export class NodeServiceView {
  @ApiProperty({ example: 'web' })
  name!: string;

  @ApiProperty({ enum: ['running', 'stopped', 'failed'] })
  state!: string;

  detail!: string;
  since!: string;
}

/**
 * Traffic on one network interface. If the cluster has a separate private network, the interface in that network shows
 * the cluster's internal traffic.
 */
export class LinkTrafficView {
  @ApiProperty({ example: 'eth0' })
  device!: string;

  /** Bytes per second, averaged over the last ten seconds. */
  @ApiProperty({ type: 'integer', format: 'int64' })
  receivedPerSecond!: number;

  @ApiProperty({ type: 'integer', format: 'int64' })
  sentPerSecond!: number;
}

/** The node's CPU, memory and disk. "Free" means available to programs. */
export class NodeResourcesView {
  @ApiProperty({ type: 'integer' })
  processors!: number;

  /** One-minute load average divided by the number of CPUs. Above 1, tasks are waiting. */
  @ApiProperty({ type: 'number', nullable: true, example: 0.35 })
  loadPerProcessor!: number | null;

  @ApiProperty({ type: 'integer', format: 'int64' })
  memoryBytes!: number;

  @ApiProperty({ type: 'integer', format: 'int64' })
  memoryFreeBytes!: number;

  /** Size of the file system that holds the agent's own files. */
  @ApiProperty({ type: 'integer', format: 'int64' })
  diskBytes!: number;

  @ApiProperty({ type: 'integer', format: 'int64' })
  diskFreeBytes!: number;

  /** Every network interface that has an address. Empty until the node has measured its traffic. */
  @ApiProperty({ type: [LinkTrafficView] })
  links!: readonly LinkTrafficView[];

  /** Network cards, bonds, and other interfaces with an address. */
  @ApiProperty({ type: [NetworkPortView] })
  ports!: readonly NetworkPortView[];
}

export class NodeStatusView {
  @ApiProperty({ enum: OBSERVED_STATES, enumName: 'ObservedState' })
  state!: ObservedState;

  reason!: string;
  since!: string | null;

  /** When the node last reported. */
  at!: string | null;

  fresh!: boolean;

  /** The Debian packages that the node's stores, sites and databases need, and that it lacks. */
  @ApiProperty({ type: [String], example: ['php8.2-mysql'] })
  missingPackages!: string[];

  /** The PHP versions of a node that serves sites. */
  @ApiProperty({ type: [NodePhpView] })
  php!: NodePhpView[];

  /** `quarantined`: the node blocked the queue, and cannot communicate with the manager until it is readmitted. */
  @ApiProperty({ enum: MACHINE_STATES, enumName: 'MembershipState' })
  membership!: MachineState;

  /** What the node holds now. Unlike `spec.roles`, this changes with a failover. */
  @ApiProperty({ type: [HoldingView] })
  holds!: readonly HoldingView[];

  hostname!: string;
  agentVersion!: string | null;
  kernelRelease!: string | null;

  /** When the node booted. Null if it has not reported yet. */
  startedAt!: Date | null;

  /** Null if the node's agent does not report resources. */
  @ApiProperty({ type: NodeResourcesView, nullable: true })
  resources!: NodeResourcesView | null;

  /** Established and closing connections from the directors to this node. */
  @ApiProperty({ type: 'integer' })
  connections!: number;

  @ApiProperty({ type: 'integer' })
  desiredRevision!: number;

  @ApiProperty({ type: 'integer' })
  observedRevision!: number;

  @ApiProperty({ type: [NodeFailureView] })
  failures!: NodeFailureView[];

  @ApiProperty({ type: [NodeServiceView] })
  services!: NodeServiceView[];

  /** On directors, the IPVS schedulers that the kernel supports. */
  @ApiProperty({ type: [String] })
  schedulers!: string[];

  /** Virtual services in the node's kernel that the cluster did not create and does not touch. */
  @ApiProperty({ type: [String], example: ['tcp 192.0.2.99:80'] })
  foreignServices!: string[];

  joinedAt!: Date | null;
  certificateExpiresAt!: Date | null;
}

export class NodeView extends TaggedObjectView {
  spec!: NodeSpecView;
  status!: NodeStatusView;
}
