import { applyDecorators } from '@nestjs/common';
import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import {
  ArrayMaxSize,
  ArrayMinSize,
  IsArray,
  IsBoolean,
  IsDefined,
  IsIn,
  IsInt,
  IsObject,
  IsString,
  Matches,
  Max,
  MaxLength,
  Min,
  ValidateNested,
} from 'class-validator';
import { OBSERVED_STATES, type ObservedState } from '#libs/domain';
import { ImpactView, MachinePlanView } from '../../changes/change.dto.js';
import { IsAddress } from '../../load-balancing/addresses/is-address.js';
import { TaggedObjectView } from '../../platform/http/bodies/object.dto.js';
import { IsLine, IsTags, Nullable, Optional } from '../../platform/http/bodies/text.js';
import { ListQuery } from '../../platform/http/lists/list.dto.js';
import { OperationView } from '../../records/operations/operation.dto.js';
import { FolderName, IsFolderName } from '../folder-name.js';
import { MOVE_PHASES, type MovePhase } from '../move-record/site-move.js';
import { StoreForecastView } from '../stores/store.dto.js';
import { SITE_STATES, type SiteState } from './site.js';

const DOMAINS_MAX = 100;
const BULK_MAX = 1000;
const QUOTA_MAX = 1024 ** 5;
const FILES_MAX = 2_000_000_000;
const WANTED_STATES = ['active', 'suspended'] as const;

export class SiteCertificateSpec {
  /** PEM: the certificate of the site, then those that lead to the root. */
  @ApiProperty({ maxLength: 65_536, example: '-----BEGIN CERTIFICATE-----\n…' })
  @IsString()
  @MaxLength(65_536)
  chain!: string;

  /** PEM without a password; written, never shown. Absent or null: the one that is there is kept. */
  @ApiPropertyOptional({ type: 'string', nullable: true, maxLength: 12_000, example: null })
  @Nullable()
  @IsString()
  @MaxLength(12_000)
  key?: string | null;

  /** True: whoever comes by HTTP is sent to HTTPS. */
  @ApiPropertyOptional({ default: false })
  @Optional()
  @IsBoolean()
  redirect?: boolean;
}

/** All of a site but its domains. */
export class SiteSettings {
  @ApiPropertyOptional({ default: '' })
  @Optional()
  @IsLine(200)
  description?: string;

  /** Name of the store that its files are on; the default one when absent. It cannot be changed here. */
  @ApiPropertyOptional({ example: 'main' })
  @Optional()
  @IsFolderName()
  store?: string;

  /** 0: no limit. */
  @ApiPropertyOptional({ type: 'integer', format: 'int64', minimum: 0, default: 0, example: 10_737_418_240 })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(QUOTA_MAX)
  quotaBytes?: number;

  /** How many files and folders; 0: no limit. */
  @ApiPropertyOptional({ type: 'integer', minimum: 0, default: 0 })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(FILES_MAX)
  quotaFiles?: number;

  /** Where visitors reach it; the first virtual IP of the cluster when absent. */
  @ApiPropertyOptional({ example: '192.0.2.80' })
  @Optional()
  @IsAddress()
  virtualIp?: string;

  /** Whether PHP files are run. */
  @ApiPropertyOptional({ default: true })
  @Optional()
  @IsBoolean()
  php?: boolean;

  /** Web servers keep its files open, which is faster. For sites whose files are replaced by renaming, as rsync does. */
  @ApiPropertyOptional({ default: false })
  @Optional()
  @IsBoolean()
  keepsFilesOpen?: boolean;

  /** Null: HTTP only. */
  @ApiPropertyOptional({ type: SiteCertificateSpec, nullable: true, default: null })
  @Nullable()
  @IsObject()
  @ValidateNested()
  @Type(() => SiteCertificateSpec)
  certificate?: SiteCertificateSpec | null;

  /** `suspended`: visitors get a page that says so. */
  @ApiPropertyOptional({ enum: WANTED_STATES, default: 'active' })
  @Optional()
  @IsIn(WANTED_STATES)
  state?: (typeof WANTED_STATES)[number];
}

const AreDomains = (): PropertyDecorator =>
  applyDecorators(
    IsArray(),
    ArrayMinSize(1),
    ArrayMaxSize(DOMAINS_MAX),
    IsString({ each: true }),
    MaxLength(2000, { each: true }),
  );

export class SiteSpec extends SiteSettings {
  /** As people write them: `Bücher.example`, `https://www.shop.example/`. Each also answers with `www.`; the first one is what people call the site. */
  @ApiProperty({ type: [String], maxItems: DOMAINS_MAX, example: ['shop.example'] })
  @AreDomains()
  domains!: string[];
}

export class SiteSpecPatch extends SiteSettings {
  /** All that it has from now on. */
  @ApiPropertyOptional({ type: [String], maxItems: DOMAINS_MAX, example: ['shop.example'] })
  @Optional()
  @AreDomains()
  domains?: string[];
}

export class CreateSite {
  /** Login name of its user and name of its folder, for ever; made of the first domain when absent. */
  @Optional()
  @FolderName('shop', false)
  name?: string;

  @IsTags()
  tags?: string[];

  @IsDefined()
  @IsObject()
  @ValidateNested()
  @Type(() => SiteSpec)
  spec!: SiteSpec;
}

export class CreateSites {
  @ApiProperty({ type: [CreateSite], minItems: 1, maxItems: BULK_MAX })
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(BULK_MAX)
  @IsObject({ each: true })
  @ValidateNested({ each: true })
  @Type(() => CreateSite)
  sites!: CreateSite[];
}

export class PatchSite {
  @IsTags()
  tags?: string[];

  @Optional()
  @IsObject()
  @ValidateNested()
  @Type(() => SiteSpecPatch)
  spec?: SiteSpecPatch;
}

export class PurgeSite {
  /** The name of the site: its files are gone for good afterwards. */
  @ApiProperty({ example: 'shop' })
  @IsString()
  @MaxLength(63)
  @Matches(/\S/, { message: 'must be the name of the site' })
  confirm!: string;
}

export class SiteCertificateView {
  chain!: string;

  /** Always null: a key is never shown. */
  @ApiProperty({ type: 'string', nullable: true })
  key!: null;

  redirect!: boolean;
}

export class SiteSpecView {
  /** As DNS has them. */
  @ApiProperty({ type: [String], example: ['xn--bcher-kva.example'] })
  domains!: string[];

  description!: string;

  @ApiProperty({ example: 'main' })
  store!: string;

  @ApiProperty({ type: 'integer', format: 'int64' })
  quotaBytes!: number;

  @ApiProperty({ type: 'integer' })
  quotaFiles!: number;

  @ApiProperty({ example: '192.0.2.80' })
  virtualIp!: string;

  php!: boolean;

  keepsFilesOpen!: boolean;

  @ApiProperty({ type: SiteCertificateView, nullable: true })
  certificate!: SiteCertificateView | null;

  @ApiProperty({ enum: SITE_STATES, enumName: 'SiteState' })
  state!: SiteState;
}

/** `waiting`: the node has not taken it up yet. `unknown`: the node is silent, or its agent is too old for sites. */
export const SERVING_STATES = ['serving', 'suspended', 'paused', 'failed', 'waiting', 'unknown'] as const;
export type ServingState = (typeof SERVING_STATES)[number];

export class SiteNodeView {
  nodeId!: string;

  @ApiProperty({ example: 'node-1' })
  name!: string;

  @ApiProperty({ enum: SERVING_STATES, enumName: 'SiteServingState' })
  state!: ServingState;

  reason!: string;

  @ApiProperty({ type: 'string', format: 'date-time', nullable: true })
  since!: string | null;
}

export class CertificateStatusView {
  /** Names that it is good for. */
  @ApiProperty({ type: [String] })
  names!: string[];

  @ApiProperty({ example: 'Let’s Encrypt' })
  issuer!: string;

  notBefore!: Date;
  expiresAt!: Date;
}

export class SiteCopyView {
  /** The store that has it. */
  @ApiProperty({ example: 'main' })
  store!: string;

  /** When the site left it. */
  since!: Date;

  /** When it is deleted by itself. */
  until!: Date | null;
}

export class SiteMoveView {
  operationId!: string;

  /** The store that it goes to. */
  @ApiProperty({ example: 'fast' })
  store!: string;

  @ApiProperty({ enum: MOVE_PHASES, enumName: 'SiteMovePhase' })
  phase!: MovePhase;
}

export class SiteStatusView {
  /** `degraded`: some nodes serve it, some do not. */
  @ApiProperty({ enum: OBSERVED_STATES, enumName: 'ObservedState' })
  state!: ObservedState;

  reason!: string;

  /** As the quota counts; null: its store has not told. */
  @ApiProperty({ type: 'integer', format: 'int64', nullable: true })
  usedBytes!: number | null;

  @ApiProperty({ type: 'integer', nullable: true })
  usedFiles!: number | null;

  /** When its own growth fills its quota, or its store if that comes first. Null: not within a year, or not known yet. */
  @ApiProperty({ type: StoreForecastView, nullable: true })
  forecast!: StoreForecastView | null;

  /** Each node that serves sites. */
  @ApiProperty({ type: [SiteNodeView] })
  nodes!: SiteNodeView[];

  @ApiProperty({ type: CertificateStatusView, nullable: true })
  certificate!: CertificateStatusView | null;

  /** Since when it is deleted; null: it is not. */
  archivedAt!: Date | null;

  /** Null: it stays on its store. */
  @ApiProperty({ type: SiteMoveView, nullable: true })
  move!: SiteMoveView | null;

  /** What it left on former stores, so that moving back is quick. */
  @ApiProperty({ type: [SiteCopyView] })
  copies!: SiteCopyView[];
}

export class SiteView extends TaggedObjectView {
  /** The first domain as people read it. */
  @ApiProperty({ example: 'bücher.example' })
  title!: string;

  /** Number of its user, the same on all nodes. */
  @ApiProperty({ type: 'integer' })
  uid!: number;

  spec!: SiteSpecView;
  status!: SiteStatusView;
}

export class MadeSiteView {
  id!: string;

  @ApiProperty({ example: 'shop' })
  name!: string;

  @ApiProperty({ example: 'shop.example' })
  title!: string;
}

export class CreatedSitesView {
  /** Null in a dry run. */
  @ApiProperty({ type: OperationView, nullable: true })
  operation!: OperationView | null;

  /** Each site, in the order in which it was named. */
  @ApiProperty({ type: [MadeSiteView] })
  items!: MadeSiteView[];

  /** In a dry run: what each machine would do. */
  @ApiProperty({ type: [MachinePlanView], nullable: true })
  plan!: MachinePlanView[] | null;

  @ApiProperty({ type: ImpactView, nullable: true })
  impact!: ImpactView | null;

  /** What should be done next; null: nothing. */
  @ApiProperty({ type: 'string', nullable: true })
  hint!: string | null;
}

export class SitesQuery extends ListQuery {
  /** All but the archived ones when absent. */
  @ApiPropertyOptional({ enum: SITE_STATES, enumName: 'SiteState' })
  @Optional()
  @IsIn(SITE_STATES)
  state?: SiteState;

  /** Name of a store. */
  @Optional()
  @IsFolderName()
  store?: string;

  @Optional()
  @IsAddress()
  virtualIp?: string;

  /** The site that has this domain, however it is written. */
  @Optional()
  @IsLine(2000)
  domain?: string;
}
