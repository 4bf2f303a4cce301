import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { IsDefined, IsIn, IsInt, IsObject, Max, Min, ValidateNested } from 'class-validator';
import { ADDRESS_FAMILIES, type AddressFamily } from '#libs/domain';
import { IsAddress } from '../../platform/http/bodies/is-address.js';
import { ObjectView } from '../../platform/http/bodies/object.dto.js';
import { Name, Nullable } from '../../platform/http/bodies/text.js';
import { TOPOLOGIES, type Topology } from '../../fleet/cluster/cluster.js';

export class ClusterSpec {
  /** `one-nic`: one public network for everything. `two-nic`: a second, private network on which nodes reach the manager. */
  @ApiProperty({ enum: TOPOLOGIES, enumName: 'Topology', example: 'two-nic' })
  @IsIn(TOPOLOGIES)
  topology!: Topology;

  /** The address that the nodes use to reach the manager. Must be one of GET /cluster/quorum-ip-candidates. */
  @ApiProperty({ example: '10.77.0.1' })
  @IsAddress()
  quorumIp!: string;

  /**
   * How many healthy nodes keep serving while PHP is reloaded on the other nodes. Null means half of the nodes, and 0
   * reloads PHP on all nodes at once. If omitted, the value is unchanged.
   */
  @ApiPropertyOptional({ type: 'integer', nullable: true, minimum: 0, maximum: 1000 })
  @Nullable()
  @IsInt()
  @Min(0)
  @Max(1000)
  minHealthyNodes?: number | null;
}

export class SetUpCluster {
  @Name('main')
  name!: string;

  @IsDefined()
  @IsObject()
  @ValidateNested()
  @Type(() => ClusterSpec)
  spec!: ClusterSpec;
}

export class ClusterSpecView {
  @ApiProperty({ enum: TOPOLOGIES, enumName: 'Topology', nullable: true })
  topology!: Topology | null;

  @ApiProperty({ type: 'string', nullable: true, example: '10.77.0.1' })
  quorumIp!: string | null;

  /** How many healthy nodes keep serving while PHP is reloaded on the others. Null means half of them. */
  @ApiProperty({ type: 'integer', nullable: true })
  minHealthyNodes!: number | null;
}

export class StorageSpaceView {
  @ApiProperty({ example: '/var/lib/directorate' })
  path!: string;

  @ApiProperty({ type: 'integer', format: 'int64' })
  freeBytes!: number;

  @ApiProperty({ type: 'integer', format: 'int64' })
  totalBytes!: number;
}

export class BackupCopyView {
  at!: Date;

  @ApiProperty({ example: 'backup@10.77.0.9:/srv/backups' })
  to!: string;
}

export class BackupFreshness {
  /** When the last backup was made, on the manager's host or at the cluster's destination. Null if never. */
  @ApiProperty({ type: 'string', format: 'date-time', nullable: true })
  lastAt!: Date | null;

  /** The size of the last backup on the manager's host. */
  @ApiProperty({ type: 'integer', format: 'int64', nullable: true })
  bytes!: number | null;

  /** The last backup at the cluster's destination or at another location. Null if there has been none. */
  @ApiProperty({ type: BackupCopyView, nullable: true })
  copy!: BackupCopyView | null;
}

export class EndpointsView {
  @ApiProperty({ type: [String], example: ['10.77.0.1', '192.0.2.10'] })
  addresses!: string[];

  @ApiProperty({ type: 'integer', example: 7379 })
  redisPort!: number;

  @ApiProperty({ type: 'integer', example: 7443 })
  apiPort!: number;

  /** A number that increases each time the manager's endpoints change. */
  @ApiProperty({ type: 'integer', example: 1 })
  sequence!: number;
}

export class ClusterStatus {
  isSetUp!: boolean;
  setUpAt!: Date | null;

  /**
   * A number that increases whenever a manager becomes active. Every command carries this number, and agents refuse
   * commands with a lower number than they have already seen.
   */
  @ApiProperty({ type: 'integer' })
  epoch!: number;

  endpoints!: EndpointsView;

  /** Disk space of the manager's state directory. Null if it cannot be read. */
  @ApiProperty({ type: StorageSpaceView, nullable: true })
  storage!: StorageSpaceView | null;

  /** The state of the manager's backups. Null if none are made. */
  @ApiProperty({ type: BackupFreshness, nullable: true })
  backup!: BackupFreshness | null;

  /** Notes and recommended next steps. */
  @ApiProperty({ type: [String] })
  advice!: string[];
}

export class ClusterView extends ObjectView {
  @ApiProperty({ type: 'string', nullable: true, example: 'main' })
  name!: string | null;

  spec!: ClusterSpecView;
  status!: ClusterStatus;
}

export class QuorumIpCandidateView {
  @ApiProperty({ example: '10.77.0.1' })
  address!: string;

  @ApiProperty({ enum: ADDRESS_FAMILIES, enumName: 'AddressFamily' })
  family!: AddressFamily;

  @ApiProperty({ type: 'integer', example: 24 })
  prefixLength!: number;

  @ApiProperty({ type: 'string', nullable: true, example: 'eth1' })
  device!: string | null;

  isPrivate!: boolean;

  /** The topologies in which this address can be the quorum IP. */
  @ApiProperty({ enum: TOPOLOGIES, enumName: 'Topology', isArray: true })
  topologies!: Topology[];

  /** Why this address cannot be the quorum IP. Null if the address can be chosen. */
  @ApiProperty({ type: 'string', nullable: true })
  refusal!: string | null;
}

export class QuorumIpCandidates {
  @ApiProperty({ type: [QuorumIpCandidateView] })
  items!: QuorumIpCandidateView[];
}
