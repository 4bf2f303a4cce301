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
import { FALLBACKS } from '#libs/contracts';
import { ULID } from '#libs/domain';
import { IsAddressOfNetwork } from '../../load-balancing/addresses/is-address.js';
import { TaggedObjectView } from '../../platform/http/bodies/object.dto.js';
import { IsLine, IsName, IsTags, Name, Optional } from '../../platform/http/bodies/text.js';
import { DEFAULT_PRIORITY, DEFAULT_SPEC } from './group.js';

type Fallback = (typeof FALLBACKS)[number];
const DAY_SECONDS = 86_400;

export class IdentityInput {
  /** Its writer role has this name, too. */
  @Name('mail')
  name!: string;

  /** Its regular: the node that has it while all is well. */
  @Matches(ULID, { message: 'must be the id of a node' })
  nodeId!: string;

  /** Its alias addresses, which move with it. Without a prefix they get that of the regular's network. */
  @ApiProperty({ type: [String], minItems: 1, maxItems: 64, example: ['192.0.2.25'] })
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(64)
  @IsAddressOfNetwork({ each: true })
  addresses!: string[];

  /** Services of the nodes' own catalogues that run where it is. */
  @ApiPropertyOptional({ type: [String], maxItems: 64, example: ['postfix'] })
  @Optional()
  @IsArray()
  @ArrayMaxSize(64)
  @ArrayUnique()
  @IsName({ each: true })
  services?: string[];

  /** When standbys are scarce, the lower number wins. */
  @ApiPropertyOptional({ type: 'integer', default: DEFAULT_PRIORITY })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(1000)
  priority?: number;
}

export class RedundancyGroupSpecPatch {
  @ApiPropertyOptional({ default: '' })
  @Optional()
  @IsLine(200)
  description?: string;

  /** All of them; a new group needs one. An identity that keeps its name or its regular stays the same writer role. */
  @ApiPropertyOptional({ type: [IdentityInput], maxItems: 48 })
  @Optional()
  @IsArray()
  @ArrayMaxSize(48)
  @IsObject({ each: true })
  @ValidateNested({ each: true })
  @Type(() => IdentityInput)
  identities?: IdentityInput[];

  /** Nodes that stand by, best first; each takes one identity at a time. */
  @ApiPropertyOptional({ type: [String], maxItems: 16 })
  @Optional()
  @IsArray()
  @ArrayMaxSize(16)
  @Matches(ULID, { each: true, message: 'must be ids of nodes' })
  standbyIds?: string[];

  /** Whether an identity returns to its regular by itself. */
  @ApiPropertyOptional({ enum: FALLBACKS, default: DEFAULT_SPEC.fallback })
  @Optional()
  @IsIn(FALLBACKS)
  fallback?: Fallback;

  /** How long the regular has to be ready before an automatic fallback. */
  @ApiPropertyOptional({ type: 'integer', default: DEFAULT_SPEC.stableSeconds })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(DAY_SECONDS)
  stableSeconds?: number;

  /** How long an identity keeps a standby before a more important one may take it. */
  @ApiPropertyOptional({ type: 'integer', default: DEFAULT_SPEC.minimumHoldSeconds })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(DAY_SECONDS)
  minimumHoldSeconds?: number;

  /** True: standbys run the services all the time, with the alias addresses blocked in the kernel. */
  @ApiPropertyOptional({ default: false })
  @Optional()
  @IsBoolean()
  isPreloaded?: boolean;

  /** True: when no standby is free, another regular takes the identity beside its own. */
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

export class IdentityView {
  name!: string;

  /** Its regular. */
  nodeId!: string;

  @ApiProperty({ type: [String], example: ['192.0.2.25/24'] })
  addresses!: string[];

  services!: string[];

  @ApiProperty({ type: 'integer' })
  priority!: number;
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

export class IdentityStatusView {
  name!: string;

  /** Its writer role, which says where it is now. */
  roleId!: string;
}

const CHECKS = ['nodes', 'network', 'services', 'processors', 'memory', 'disk'] as const;
const CHECK_STATES = ['good', 'warning', 'unknown'] as const;

export class GroupCheckView {
  @ApiProperty({ enum: CHECKS })
  name!: (typeof CHECKS)[number];

  /** `unknown`: a node has not told what it takes to know. */
  @ApiProperty({ enum: CHECK_STATES })
  state!: (typeof CHECK_STATES)[number];

  @ApiProperty({ example: 'mail-1 has 8 processors, spare-1 only 2.' })
  text!: string;
}

export class RedundancyGroupStatusView {
  @ApiProperty({ type: [IdentityStatusView] })
  identities!: IdentityStatusView[];

  /** Whether the nodes could stand in for each other, by their newest reports; a dry run has it, too. */
  @ApiProperty({ type: [GroupCheckView] })
  checks!: GroupCheckView[];
}

export class RedundancyGroupView extends TaggedObjectView {
  spec!: RedundancyGroupSpecView;
  status!: RedundancyGroupStatusView;
}
