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
import { IsAddress } from '../../load-balancing/addresses/is-address.js';
import { TaggedObjectView } from '../../platform/http/bodies/object.dto.js';
import { IsLine, IsTags, Nullable, Optional } from '../../platform/http/bodies/text.js';
import { ListQuery } from '../../platform/http/lists/list.dto.js';
import { FolderName } from '../folder-name.js';
import { NFS_VERSIONS, type NfsVersion, STORE_KINDS, type StoreKind } from './store.js';

const SIZE_MIN = 64 * 1024 ** 2;
const SIZE_MAX = 1024 ** 5;
const DEVICE = /^\/dev\/[A-Za-z0-9/_.:+-]{1,200}$/;
export const FSID_MAX = 2_000_000_000;
export const EXPORT_PATH = /^\/[^\p{Cc}\s,]{0,1000}$/u;

export class StoreReplicaSpec {
  /** The second node: one with the role storage or manager. Neither of the two may keep another store or serve sites. */
  @Matches(ULID, { message: 'must be the id of a node' })
  nodeId!: string;

  /** A free address in a network of both nodes. The store is mounted from there, and it moves with the store. */
  @ApiProperty({ example: '10.77.0.35' })
  @IsAddress()
  address!: string;

  /** For a store on a device: an empty one of the second node that is at least as large. */
  @ApiPropertyOptional({ type: 'string', nullable: true, example: '/dev/vdb' })
  @Nullable()
  @Matches(DEVICE, { message: 'must be a device such as /dev/vdb' })
  device?: string | null;

  /** The second node's address in the network that carries the replication; absent: that of `address` does. */
  @ApiPropertyOptional({ example: '10.78.0.31' })
  @Optional()
  @IsAddress()
  linkAddress?: string;
}

export class StoreSpecPatch {
  /** `machine`: a machine of the cluster keeps it. `external`: a filer that exports it by NFS. */
  @ApiPropertyOptional({ enum: STORE_KINDS, enumName: 'StoreKind', default: 'machine' })
  @Optional()
  @IsIn(STORE_KINDS)
  kind?: StoreKind;

  @ApiPropertyOptional({ default: '' })
  @Optional()
  @IsLine(200)
  description?: string;

  /** The node that keeps it: one with the role storage or manager. */
  @ApiPropertyOptional({ type: 'string', nullable: true })
  @Nullable()
  @Matches(ULID, { message: 'must be the id of a node' })
  nodeId?: string | null;

  /** Size of the image file that it is in; it can grow, never shrink. */
  @ApiPropertyOptional({
    type: 'integer',
    format: 'int64',
    nullable: true,
    minimum: SIZE_MIN,
    example: 107_374_182_400,
  })
  @Nullable()
  @IsInt()
  @Min(SIZE_MIN)
  @Max(SIZE_MAX)
  sizeBytes?: number | null;

  /** Instead of an image: an empty disk or volume of the node. */
  @ApiPropertyOptional({ type: 'string', nullable: true, example: '/dev/vdb' })
  @Nullable()
  @Matches(DEVICE, { message: 'must be a device such as /dev/vdb' })
  device?: string | null;

  /** Of an external one: addresses of its server, best first. */
  @ApiPropertyOptional({ type: [String], nullable: true, maxItems: 16, example: ['10.77.0.30'] })
  @Nullable()
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(16)
  @ArrayUnique()
  @IsAddress({ each: true })
  servers?: string[] | null;

  /** Of an external one: what its server exports. */
  @ApiPropertyOptional({ type: 'string', nullable: true, example: '/export/sites' })
  @Nullable()
  @Matches(EXPORT_PATH, { message: 'must be a path that begins with / and has no spaces or commas' })
  path?: string | null;

  /** Of an external one; 4.2 when absent. */
  @ApiPropertyOptional({ enum: NFS_VERSIONS, enumName: 'NfsVersion', nullable: true })
  @Nullable()
  @IsIn(NFS_VERSIONS)
  nfsVersion?: NfsVersion | null;

  /** Of an external one, if its server has a fixed one: another file system behind the same path is noticed then. The manager gives it to all others. */
  @ApiPropertyOptional({ type: 'integer', nullable: true, minimum: 1 })
  @Nullable()
  @IsInt()
  @Min(1)
  @Max(FSID_MAX)
  fsid?: number | null;

  /** A second node that has every write and takes over. Null takes it away: the store stays on the node that serves it then. */
  @ApiPropertyOptional({ type: StoreReplicaSpec, nullable: true })
  @Nullable()
  @IsObject()
  @ValidateNested()
  @Type(() => StoreReplicaSpec)
  replica?: StoreReplicaSpec | null;

  /** True: new sites come here unless they name another store. The first store is it until another one is. */
  @ApiPropertyOptional()
  @Optional()
  @IsBoolean()
  isDefault?: boolean;
}

export class CreateStore {
  /** Folder, export and mount have this name; it cannot be changed. */
  @FolderName('main')
  name!: string;

  @IsTags()
  tags?: string[];

  @IsDefined()
  @IsObject()
  @ValidateNested()
  @Type(() => StoreSpecPatch)
  spec!: StoreSpecPatch;
}

/** Descriptions, size, servers, replica and what is the default can change; the rest may be repeated. */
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

  /** The node that keeps it; null for an external one, and for one whose node was removed. */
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

  @ApiProperty({ enum: NFS_VERSIONS, enumName: 'NfsVersion', nullable: true })
  nfsVersion!: NfsVersion | null;

  /** By which clients know the file system again; it never changes. */
  @ApiProperty({ type: 'integer', nullable: true })
  fsid!: number | null;

  @ApiProperty({ type: StoreReplicaSpec, nullable: true })
  replica!: StoreReplicaSpec | null;

  isDefault!: boolean;
}

export const STORE_STATES = ['ready', 'preparing', 'failed', 'unknown'] as const;
export type StoreState = (typeof STORE_STATES)[number];

/** `hung`: the server does not answer. `unknown`: the node is silent, or its agent is too old for stores. */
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
  /** Days until it is full, if it goes on as in the last two weeks. */
  @ApiProperty({ type: 'integer', example: 12 })
  fullInDays!: number;

  @ApiProperty({ example: 'full in about 12 days' })
  text!: string;
}

export const STORE_BACKUP_STATES = ['waiting', 'running', 'done', 'failed'] as const;

export class StoreBackupView {
  @ApiProperty({ enum: STORE_BACKUP_STATES, enumName: 'StoreBackupState' })
  state!: (typeof STORE_BACKUP_STATES)[number];

  @ApiProperty({ example: '12500 files, 840 MiB, are in backup@nas.example:/srv/sites.' })
  detail!: string;

  /** When the last good one began; null: there is none. */
  @ApiProperty({ type: 'string', format: 'date-time', nullable: true })
  lastAt!: string | null;
}

const REPLICA_STATES = ['starting', 'syncing', 'in-sync', 'degraded', 'ending'] as const;

export class StoreReplicaView {
  /** Only `in-sync` outlasts the loss of the node that serves it. */
  @ApiProperty({ enum: REPLICA_STATES, enumName: 'StoreReplicaState' })
  state!: (typeof REPLICA_STATES)[number];

  reason!: string;

  /** Null: nothing is being copied. */
  @ApiProperty({ type: 'integer', nullable: true, minimum: 0, maximum: 100 })
  syncPercent!: number | null;

  /** The node that serves it, or did last. */
  holderNodeId!: string;

  /** Its writer role, for a handover, a lock or a drill. */
  roleId!: string;
}

export class StoreStatusView {
  @ApiProperty({ enum: STORE_STATES, enumName: 'StoreState' })
  state!: StoreState;

  reason!: string;

  /** Null: nobody has told. */
  @ApiProperty({ type: 'integer', format: 'int64', nullable: true })
  totalBytes!: number | null;

  @ApiProperty({ type: 'integer', format: 'int64', nullable: true })
  usedBytes!: number | null;

  @ApiProperty({ type: 'integer', format: 'int64', nullable: true })
  freeBytes!: number | null;

  /** Null: it does not grow, or is not known for long enough. */
  @ApiProperty({ type: StoreForecastView, nullable: true })
  forecast!: StoreForecastView | null;

  /** How the machine that keeps it backs it up; null: it does not. */
  @ApiProperty({ type: StoreBackupView, nullable: true })
  backup!: StoreBackupView | null;

  @ApiProperty({ type: StoreReplicaView, nullable: true })
  replica!: StoreReplicaView | null;

  /** Each node that serves sites. */
  @ApiProperty({ type: [StoreMountView] })
  mounts!: StoreMountView[];

  /** Sites on it, archived ones included. */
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
