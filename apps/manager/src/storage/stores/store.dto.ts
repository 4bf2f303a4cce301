import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import {
  ArrayMaxSize,
  ArrayMinSize,
  ArrayUnique,
  IsArray,
  IsBoolean,
  IsDefined,
  IsIn,
  IsInt,
  IsObject,
  Matches,
  Max,
  Min,
  ValidateNested,
} from 'class-validator';
import { ULID } from '#libs/domain';
import { IsAddress } from '../../platform/http/bodies/is-address.js';
import { TaggedObjectView } from '../../platform/http/bodies/object.dto.js';
import { IsLine, IsTags, Nullable, Optional } from '../../platform/http/bodies/text.js';
import { ListQuery } from '../../platform/http/lists/list.dto.js';
import { DirectoryName } from './directory-name.js';
import { NFS_VERSIONS, type NfsVersion, STORE_KINDS, type StoreKind } from '../model/store.js';
import { ClientAvailabilityView } from '../../fleet/availability/availability.dto.js';

export const STORE_SIZE_MIN = 64 * 1024 ** 2;
const SIZE_MAX = 1024 ** 5;
export const DEVICE = /^\/dev\/[A-Za-z0-9/_.:+-]{1,200}$/;
export const FSID_MAX = 2_000_000_000;
export const EXPORT_PATH = /^\/[^\p{Cc}\s,]{0,1000}$/u;

export class StoreReplicaSpec {
  /**
   * The second node, which needs the role storage or manager. Neither of the two nodes may host another store or serve
   * sites.
   */
  @Matches(ULID, { message: 'must be the id of a node' })
  nodeId!: string;

  /**
   * An unused address in a network that both nodes share. Clients mount the store from this address, which fails over
   * with the store.
   */
  @ApiProperty({ example: '10.77.0.35' })
  @IsAddress()
  address!: string;

  /** For a store on a device: an empty device on the second node that is at least as large. */
  @ApiPropertyOptional({ type: 'string', nullable: true, example: '/dev/vdb' })
  @Nullable()
  @Matches(DEVICE, { message: 'must be a device such as /dev/vdb' })
  device?: string | null;

  /** The second node's address in the network used for replication. The default is the private network with `two-nic`, and otherwise the network of `address`. */
  @ApiPropertyOptional({ example: '10.78.0.31' })
  @Optional()
  @IsAddress()
  linkAddress?: string;
}

export class StoreSpecPatch {
  /** `machine`: a node of the cluster hosts the store. `external`: an external NFS server exports it. */
  @ApiPropertyOptional({ enum: STORE_KINDS, enumName: 'StoreKind', default: 'machine' })
  @Optional()
  @IsIn(STORE_KINDS)
  kind?: StoreKind;

  @ApiPropertyOptional({ default: '' })
  @Optional()
  @IsLine(200)
  description?: string;

  /** The node that hosts the store. It needs the role storage or manager. */
  @ApiPropertyOptional({ type: 'string', nullable: true })
  @Nullable()
  @Matches(ULID, { message: 'must be the id of a node' })
  nodeId?: string | null;

  /** Size of the image file that holds the store. It can grow but not shrink. */
  @ApiPropertyOptional({
    type: 'integer',
    format: 'int64',
    nullable: true,
    minimum: STORE_SIZE_MIN,
    example: 107_374_182_400,
  })
  @Nullable()
  @IsInt()
  @Min(STORE_SIZE_MIN)
  @Max(SIZE_MAX)
  sizeBytes?: number | null;

  /** An empty disk or volume of the node, to use instead of an image file. */
  @ApiPropertyOptional({ type: 'string', nullable: true, example: '/dev/vdb' })
  @Nullable()
  @Matches(DEVICE, { message: 'must be a device such as /dev/vdb' })
  device?: string | null;

  /** For an external store: the addresses of the NFS server, in order of preference. */
  @ApiPropertyOptional({ type: [String], nullable: true, maxItems: 16, example: ['10.77.0.30'] })
  @Nullable()
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(16)
  @ArrayUnique()
  @IsAddress({ each: true })
  servers?: string[] | null;

  /** For an external store: the path that the NFS server exports. */
  @ApiPropertyOptional({ type: 'string', nullable: true, example: '/export/sites' })
  @Nullable()
  @Matches(EXPORT_PATH, { message: 'must be a path that begins with / and has no spaces or commas' })
  path?: string | null;

  /**
   * For an external store: its directory on the NFS server itself. If it is set, the quotas of the store's sites are set
   * through the server's rpc.rquotad.
   */
  @ApiPropertyOptional({ type: 'string', nullable: true, example: '/export/sites' })
  @Nullable()
  @Matches(EXPORT_PATH, { message: 'must be a path that begins with / and has no spaces or commas' })
  quotaPath?: string | null;

  /** For an external store: the NFS version. The default is 4.2. */
  @ApiPropertyOptional({ enum: NFS_VERSIONS, enumName: 'NfsVersion', nullable: true })
  @Nullable()
  @IsIn(NFS_VERSIONS)
  nfsVersion?: NfsVersion | null;

  /**
   * For an external store: the export's fixed fsid, if it has one. Nodes use it to detect a different file system
   * behind the same path. For other stores, the manager assigns the fsid.
   */
  @ApiPropertyOptional({ type: 'integer', nullable: true, minimum: 1 })
  @Nullable()
  @IsInt()
  @Min(1)
  @Max(FSID_MAX)
  fsid?: number | null;

  /**
   * A second node that receives every write and takes over on failure. Null removes the replica, and the store stays on
   * the node that serves it at that moment.
   */
  @ApiPropertyOptional({ type: StoreReplicaSpec, nullable: true })
  @Nullable()
  @IsObject()
  @ValidateNested()
  @Type(() => StoreReplicaSpec)
  replica?: StoreReplicaSpec | null;

  /**
   * If true, new sites are created on this store unless they name another. The first store is the default until another
   * one is chosen.
   */
  @ApiPropertyOptional()
  @Optional()
  @IsBoolean()
  isDefault?: boolean;
}

export class CreateStore {
  /** Also the name of the store's directory, export and mount point. It cannot be changed. */
  @DirectoryName('main')
  name!: string;

  @IsTags()
  tags?: string[];

  @IsDefined()
  @IsObject()
  @ValidateNested()
  @Type(() => StoreSpecPatch)
  spec!: StoreSpecPatch;
}

/**
 * The description, size, servers, quota path, replica and default flag can be changed. Other fields may be sent only with their
 * current values.
 */
export class PatchStore {
  @IsTags()
  tags?: string[];

  @Optional()
  @IsObject()
  @ValidateNested()
  @Type(() => StoreSpecPatch)
  spec?: StoreSpecPatch;
}

export class StoreSpecView {
  @ApiProperty({ enum: STORE_KINDS, enumName: 'StoreKind' })
  kind!: StoreKind;

  description!: string;

  /** The node that hosts the store. Null for an external store, or if the node was removed. */
  @ApiProperty({ type: 'string', nullable: true })
  nodeId!: string | null;

  @ApiProperty({ type: 'integer', format: 'int64', nullable: true })
  sizeBytes!: number | null;

  @ApiProperty({ type: 'string', nullable: true })
  device!: string | null;

  @ApiProperty({ type: [String], nullable: true })
  servers!: string[] | null;

  @ApiProperty({ type: 'string', nullable: true })
  path!: string | null;

  @ApiProperty({ type: 'string', nullable: true })
  quotaPath!: string | null;

  @ApiProperty({ enum: NFS_VERSIONS, enumName: 'NfsVersion', nullable: true })
  nfsVersion!: NfsVersion | null;

  /** The number by which NFS clients recognise the file system. It never changes. */
  @ApiProperty({ type: 'integer', nullable: true })
  fsid!: number | null;

  @ApiProperty({ type: StoreReplicaSpec, nullable: true })
  replica!: StoreReplicaSpec | null;

  isDefault!: boolean;
}

export const STORE_STATES = ['ready', 'preparing', 'failed', 'unknown'] as const;
export type StoreState = (typeof STORE_STATES)[number];

/** `hung`: the server does not answer. `unknown`: the node does not report. */
export const MOUNT_STATES = ['mounted', 'waiting', 'hung', 'stale', 'failed', 'unknown'] as const;
export type MountState = (typeof MOUNT_STATES)[number];

export class StoreMountView {
  nodeId!: string;

  @ApiProperty({ example: 'node-1' })
  name!: string;

  @ApiProperty({ enum: MOUNT_STATES, enumName: 'StoreMountState' })
  state!: MountState;

  reason!: string;

  @ApiProperty({ type: 'string', format: 'date-time', nullable: true })
  since!: string | null;
}

export class StoreForecastView {
  /** The number of days until the space is used up, if usage keeps growing as in the last two weeks. */
  @ApiProperty({ type: 'integer', example: 12 })
  fullInDays!: number;

  @ApiProperty({ example: 'full in about 12 days' })
  text!: string;
}

export const STORE_BACKUP_STATES = ['waiting', 'running', 'done', 'failed'] as const;

export class StoreBackupView {
  @ApiProperty({ enum: STORE_BACKUP_STATES, enumName: 'StoreBackupState' })
  state!: (typeof STORE_BACKUP_STATES)[number];

  @ApiProperty({ example: 'Backed up 12500 files (840 MiB) to backup@nas.example:/srv/sites.' })
  detail!: string;

  /** When the last successful backup began. Null if there is none. */
  @ApiProperty({ type: 'string', format: 'date-time', nullable: true })
  lastAt!: string | null;
}

const REPLICA_STATES = ['starting', 'syncing', 'in-sync', 'degraded', 'ending'] as const;

export class StoreReplicaView {
  /** Only a store that is `in-sync` survives the loss of the node that serves it. */
  @ApiProperty({ enum: REPLICA_STATES, enumName: 'StoreReplicaState' })
  state!: (typeof REPLICA_STATES)[number];

  reason!: string;

  /** Progress of the synchronisation. Null if nothing is being copied. */
  @ApiProperty({ type: 'integer', nullable: true, minimum: 0, maximum: 100 })
  syncPercent!: number | null;

  /** The node that serves the store, or that served it last. */
  holderNodeId!: string;

  /** The id of the store's writer role, for a handover, a lock or a drill. */
  roleId!: string;
}

export class StoreQuotasView {
  @ApiProperty({ enum: STORE_STATES, enumName: 'StoreState' })
  state!: StoreState;

  reason!: string;
}

export class StoreStatusView {
  availability!: ClientAvailabilityView;

  @ApiProperty({ enum: STORE_STATES, enumName: 'StoreState' })
  state!: StoreState;

  reason!: string;

  /** Null if no node has reported it. */
  @ApiProperty({ type: 'integer', format: 'int64', nullable: true })
  totalBytes!: number | null;

  @ApiProperty({ type: 'integer', format: 'int64', nullable: true })
  usedBytes!: number | null;

  @ApiProperty({ type: 'integer', format: 'int64', nullable: true })
  freeBytes!: number | null;

  /** When the store will be full. Null if it is not growing, or there is too little history. */
  @ApiProperty({ type: StoreForecastView, nullable: true })
  forecast!: StoreForecastView | null;

  /** The status of the store's backups. Null if its node makes none. */
  @ApiProperty({ type: StoreBackupView, nullable: true })
  backup!: StoreBackupView | null;

  @ApiProperty({ type: StoreReplicaView, nullable: true })
  replica!: StoreReplicaView | null;

  /** Whether the quotas are set on the external NFS server. Null if the store has no `quotaPath`. */
  @ApiProperty({ type: StoreQuotasView, nullable: true })
  quotas!: StoreQuotasView | null;

  /** The state of the mount on each node that serves sites. */
  @ApiProperty({ type: [StoreMountView] })
  mounts!: StoreMountView[];

  /** The number of sites on the store, including archived ones. */
  @ApiProperty({ type: 'integer' })
  sites!: number;
}

export class StoreView extends TaggedObjectView {
  spec!: StoreSpecView;
  status!: StoreStatusView;
}

export class StoresQuery extends ListQuery {
  @ApiPropertyOptional({ enum: STORE_KINDS, enumName: 'StoreKind' })
  @Optional()
  @IsIn(STORE_KINDS)
  kind?: StoreKind;
}
