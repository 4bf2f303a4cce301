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
import { COPY_STATES, FALLBACKS, IDENTITY_DIRECTORIES_MAX, type IdentityHealth, SYNC_MINUTES } from '#libs/contracts';
import { ULID } from '#libs/domain';
import { kindOf } from '#libs/kinds';
import type { KindApi } from '../../changes/kinds/kind-api.js';
import { IsAddress, IsAddressOfNetwork } from '../../platform/http/bodies/is-address.js';
import {
  type WrittenIdentityHealth,
  writtenIdentityHealth,
} from '../../load-balancing/services/health/health.schemas.js';
import { ChangeQuery, IsTruth } from '../../platform/http/bodies/change.dto.js';
import { TaggedObjectView } from '../../platform/http/bodies/object.dto.js';
import { IsLine, IsName, IsTags, Name, Optional } from '../../platform/http/bodies/text.js';
import { FollowsSchema } from '../../platform/schemas/follows-schema.js';
import { refTo } from '../../platform/schemas/named-schemas.js';
import { DEFAULT_PRIORITY, DEFAULT_SPEC } from './group.js';

type Fallback = (typeof FALLBACKS)[number];
const DAY_SECONDS = 86_400;

export class IdentityInput {
  /** The name of the identity, which is also the name of its writer role. */
  @Name('mail')
  name!: string;

  /** The identity's regular (primary) node, which holds it in normal operation. */
  @Matches(ULID, { message: 'must be the id of a node' })
  nodeId!: string;

  /**
   * The alias addresses that move with the identity. An address without a prefix length gets the prefix length of the
   * regular node's network.
   */
  @ApiProperty({ type: [String], minItems: 1, maxItems: 64, example: ['192.0.2.25'] })
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(64)
  @IsAddressOfNetwork({ each: true })
  addresses!: string[];

  /**
   * The services to run on the node that holds the identity. Each name refers to an entry in that node's service
   * catalogue.
   */
  @ApiPropertyOptional({ type: [String], maxItems: 64, example: ['postfix'] })
  @Optional()
  @IsArray()
  @ArrayMaxSize(64)
  @ArrayUnique()
  @IsName({ each: true })
  services?: string[];

  /** The directories that are copied from the holder to the other nodes. Each name refers to an entry in the nodes' catalogues. */
  @ApiPropertyOptional({ type: [String], maxItems: IDENTITY_DIRECTORIES_MAX, example: ['mail-spool'] })
  @Optional()
  @IsArray()
  @ArrayMaxSize(IDENTITY_DIRECTORIES_MAX)
  @ArrayUnique()
  @IsName({ each: true })
  directories?: string[];

  /** The time between two scheduled copies of the directories. The default is 15. */
  @ApiPropertyOptional({ type: 'integer' })
  @Optional()
  @IsInt()
  @Min(SYNC_MINUTES.min)
  @Max(SYNC_MINUTES.max)
  syncMinutes?: number;

  /** The name of a store for the services' data. Every node that may hold the identity mounts it at /srv/stores/NAME. */
  @Optional()
  @IsName()
  store?: string;

  /** The priority of the identity. If there are too few standbys, identities with lower numbers get a standby first. */
  @ApiPropertyOptional({ type: 'integer', default: DEFAULT_PRIORITY })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(1000)
  priority?: number;

  /**
   * The health checks that the holder runs against the first alias address. If they keep failing, a standby takes over.
   * Without checks, only the services' processes are monitored.
   */
  @Optional()
  @FollowsSchema('IdentityHealthSpec', writtenIdentityHealth)
  health?: WrittenIdentityHealth;
}

export class RedundancyGroupSpecPatch {
  @ApiPropertyOptional({ default: '' })
  @Optional()
  @IsLine(200)
  description?: string;

  /**
   * The complete list of identities. A new group needs at least one identity. An identity keeps its writer role as long
   * as its name or its regular node stays the same.
   */
  @ApiPropertyOptional({ type: [IdentityInput], maxItems: 48 })
  @Optional()
  @IsArray()
  @ArrayMaxSize(48)
  @IsObject({ each: true })
  @ValidateNested({ each: true })
  @Type(() => IdentityInput)
  identities?: IdentityInput[];

  /** The standby nodes, in order of preference. Each holds one identity at a time. */
  @ApiPropertyOptional({ type: [String], maxItems: 16 })
  @Optional()
  @IsArray()
  @ArrayMaxSize(16)
  @Matches(ULID, { each: true, message: 'must be ids of nodes' })
  standbyIds?: string[];

  /** Whether an identity returns to its regular automatically (failback). */
  @ApiPropertyOptional({ enum: FALLBACKS, default: DEFAULT_SPEC.fallback })
  @Optional()
  @IsIn(FALLBACKS)
  fallback?: Fallback;

  /** How long the regular must be ready before an automatic fallback. */
  @ApiPropertyOptional({ type: 'integer', default: DEFAULT_SPEC.stableSeconds })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(DAY_SECONDS)
  stableSeconds?: number;

  /** How long an identity keeps a standby before a more important identity may preempt it. */
  @ApiPropertyOptional({ type: 'integer', default: DEFAULT_SPEC.minimumHoldSeconds })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(DAY_SECONDS)
  minimumHoldSeconds?: number;

  /** If true, standbys run the services all the time, with the alias addresses blocked in the kernel. */
  @ApiPropertyOptional({ default: false })
  @Optional()
  @IsBoolean()
  isPreloaded?: boolean;

  /** If true and no standby is free, another regular takes over the identity in addition to its own. */
  @ApiPropertyOptional({ default: false })
  @Optional()
  @IsBoolean()
  spreadsOverSurvivors?: boolean;
}

export class CreateRedundancyGroup {
  @Name('office')
  name!: string;

  @IsTags()
  tags?: string[];

  @IsDefined()
  @IsObject()
  @ValidateNested()
  @Type(() => RedundancyGroupSpecPatch)
  spec!: RedundancyGroupSpecPatch;
}

export class PatchRedundancyGroup {
  @Optional()
  @IsName()
  name?: string;

  @IsTags()
  tags?: string[];

  @Optional()
  @IsObject()
  @ValidateNested()
  @Type(() => RedundancyGroupSpecPatch)
  spec?: RedundancyGroupSpecPatch;
}

export class AddressSwapQuery extends ChangeQuery {
  /** The unused address that the regular node takes when its current address becomes an alias. */
  @IsAddress()
  newNodeAddress!: string;

  /** If true, the aliases are used without checking whether another host already has them. */
  @ApiPropertyOptional({ default: false, type: 'boolean' })
  @Optional()
  @IsTruth()
  insistOnAddresses = false;
}

export class IdentityView {
  name!: string;

  /** The identity's regular (primary) node. */
  nodeId!: string;

  @ApiProperty({ type: [String], example: ['192.0.2.25/24'] })
  addresses!: string[];

  services!: string[];

  /** Absent if the identity uses no store. */
  store?: string;

  /** Absent if no data is copied. */
  directories?: string[];

  @ApiPropertyOptional({ type: 'integer' })
  syncMinutes?: number;

  @ApiProperty({ type: 'integer' })
  priority!: number;

  /** Absent if the identity has no health checks. Secrets are shown as null. */
  @ApiPropertyOptional({ allOf: [refTo('IdentityHealth')] })
  health?: IdentityHealth;
}

export class RedundancyGroupSpecView {
  description!: string;

  @ApiProperty({ type: [IdentityView] })
  identities!: IdentityView[];

  standbyIds!: string[];

  @ApiProperty({ enum: FALLBACKS })
  fallback!: Fallback;

  @ApiProperty({ type: 'integer' })
  stableSeconds!: number;

  @ApiProperty({ type: 'integer' })
  minimumHoldSeconds!: number;

  isPreloaded!: boolean;
  spreadsOverSurvivors!: boolean;
}

export class SyncIdentityData {
  /** The name of the identity. */
  @Name('mail')
  identity!: string;
}

export class AcceptIdentityData extends SyncIdentityData {
  /** The node that may take over with the data that it has. */
  @Matches(ULID, { message: 'must be the id of a node' })
  nodeId!: string;
}

export class IdentityCopyView {
  nodeId!: string;
  name!: string;

  /**
   * `source`: the services last ran on this node. `current`: a complete copy from the source. `outdated`: data from before
   * the source took over. `conflicting`: data from a later epoch than the source's. `missing`: no complete copy.
   * `unknown`: the node is not reporting, or has not reached the voters.
   */
  @ApiProperty({ enum: COPY_STATES })
  state!: (typeof COPY_STATES)[number];

  /** The time since the last complete copy began. */
  @ApiProperty({ type: 'integer', nullable: true })
  ageSeconds!: number | null;

  isCopying!: boolean;

  /** Why the last copy failed. */
  @ApiProperty({ type: String, nullable: true })
  failure!: string | null;
}

export class IdentityStatusView {
  name!: string;

  /** The identity's writer role, which shows the node that holds it now. */
  roleId!: string;

  /** The data on each node. Absent if the identity names no directories. */
  @ApiPropertyOptional({ type: [IdentityCopyView] })
  copies?: IdentityCopyView[];
}

const CHECKS = ['nodes', 'network', 'services', 'processors', 'memory', 'disk'] as const;
const CHECK_STATES = ['good', 'warning', 'unknown'] as const;

export class GroupCheckView {
  @ApiProperty({ enum: CHECKS })
  name!: (typeof CHECKS)[number];

  /** `unknown` means that a node has not reported the data that the check needs. */
  @ApiProperty({ enum: CHECK_STATES })
  state!: (typeof CHECK_STATES)[number];

  @ApiProperty({ example: 'mail-1 has 8 processors, spare-1 only 2.' })
  text!: string;
}

export class RedundancyGroupStatusView {
  @ApiProperty({ type: [IdentityStatusView] })
  identities!: IdentityStatusView[];

  /**
   * The results of checking whether the group's nodes could replace each other, based on their latest reports. A dry
   * run also returns these checks.
   */
  @ApiProperty({ type: [GroupCheckView] })
  checks!: GroupCheckView[];
}

export class RedundancyGroupView extends TaggedObjectView {
  spec!: RedundancyGroupSpecView;
  status!: RedundancyGroupStatusView;
}

export const groupApi: KindApi = {
  kind: kindOf('redundancy-group'),
  bodies: {
    create: CreateRedundancyGroup,
    patch: PatchRedundancyGroup,
    view: RedundancyGroupView,
    item: RedundancyGroupView,
  },
  tag: 'redundancy',
  refusals: ['address-in-use'],
  summaries: {
    list: 'Lists the redundancy groups.',
    get: 'Shows a redundancy group with its preflight checks.',
    create: 'Adds a redundancy group. Each identity becomes a writer role and starts on its regular node.',
    patch: 'Changes a redundancy group while it is in service.',
    remove: 'Removes a redundancy group, and removes its alias addresses from all nodes.',
  },
};
