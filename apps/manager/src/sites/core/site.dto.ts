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
import { kindOf } from '#libs/kinds';
import type { AccountSpec } from '../../accounts/model/account.js';
import { ImpactView, MachinePlanView } from '../../changes/change.dto.js';
import { IsAddress } from '../../platform/http/bodies/is-address.js';
import { IsTruth } from '../../platform/http/bodies/change.dto.js';
import { TaggedObjectView } from '../../platform/http/bodies/object.dto.js';
import { IsLine, IsName, IsTags, Nullable, Optional } from '../../platform/http/bodies/text.js';
import { ListQuery } from '../../platform/http/lists/list.dto.js';
import { OperationView } from '../../records/operations/operation.dto.js';
import { DirectoryName, IsDirectoryName } from '../../storage/stores/directory-name.js';
import { SITE_STATES, type SiteState } from '../model/site.js';
import { HttpsStatusView } from '../../https/model/https-status.dto.js';
import { MOVE_PHASES, type MovePhase } from '../../storage/model/site-move.js';
import { SiteLimitsSpec, SitePhpSettings, SitePhpStatusView } from '../php/site-php.dto.js';
import { SiteRequestSettings } from '../request-rules/request-settings.dto.js';
import { StoreForecastView } from '../../storage/stores/store.dto.js';
import { PageCacheStatusView } from './page-cache.dto.js';
import { SiteBackupStatusView } from './backup-times.dto.js';
import { ShownSettings, WrittenSettings } from './setting-bodies.js';
import { SiteAvailabilityView } from './site-availability.dto.js';

const DOMAINS_MAX = 100;
const BULK_MAX = 1000;
const QUOTA_MAX = 1024 ** 5;
const WANTED_STATES = ['active', 'suspended'] as const;

export class SiteCertificateSpec {
  /** The certificate chain in PEM format: the site's certificate first, then the intermediate certificates. */
  @ApiProperty({ maxLength: 65_536, example: '-----BEGIN CERTIFICATE-----\n…' })
  @IsString()
  @MaxLength(65_536)
  chain!: string;

  /**
   * The private key in PEM format, without a password. It is never returned. If absent or null, the stored key is kept.
   */
  @ApiPropertyOptional({ type: 'string', nullable: true, maxLength: 12_000, example: null })
  @Nullable()
  @IsString()
  @MaxLength(12_000)
  key?: string | null;

  /** If true, HTTP requests are redirected to HTTPS. */
  @ApiPropertyOptional({ default: false })
  @Optional()
  @IsBoolean()
  redirect?: boolean;
}

/** All settings of a site except its domains. */
export class SiteSettings extends WrittenSettings {
  /** The name of the account that owns the site, or null for none. A customer's new site joins the customer's account. */
  @ApiPropertyOptional({ type: 'string', nullable: true, default: null, example: null })
  @Nullable()
  @IsName()
  account?: string | null;

  /** Name of the store that holds the site's files; the default store if absent. To change it later, move the site. */
  @ApiPropertyOptional({ example: 'main' })
  @Optional()
  @IsDirectoryName()
  store?: string;

  /** The disk quota. 0 means no limit. In an account with a disk limit, the default is a share of the free space. */
  @ApiPropertyOptional({ type: 'integer', format: 'int64', minimum: 0, default: 0, example: 10_737_418_240 })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(QUOTA_MAX)
  quotaBytes?: number;

  /** The address at which visitors reach the site; the cluster's first virtual IP if absent. */
  @ApiPropertyOptional({ example: '192.0.2.80' })
  @Optional()
  @IsAddress()
  virtualIp?: string;

  @Optional()
  @IsObject()
  @ValidateNested()
  @Type(() => SitePhpSettings)
  phpSettings?: SitePhpSettings;

  @Optional()
  @IsObject()
  @ValidateNested()
  @Type(() => SiteLimitsSpec)
  limits?: SiteLimitsSpec;

  @Optional()
  @IsObject()
  @ValidateNested()
  @Type(() => SiteRequestSettings)
  requestSettings?: SiteRequestSettings;

  /** An uploaded TLS certificate, which takes precedence over `automaticHttps`. */
  @ApiPropertyOptional({ type: SiteCertificateSpec, nullable: true, default: null })
  @Nullable()
  @IsObject()
  @ValidateNested()
  @Type(() => SiteCertificateSpec)
  certificate?: SiteCertificateSpec | null;

  /** Visitors of a `suspended` site get a page that says it is suspended. */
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
  /**
   * The site's domains, in any common form, such as `Bücher.example` or `https://www.shop.example/`. Each is also
   * served with `www.`. The first is the site's display name.
   */
  @ApiProperty({ type: [String], maxItems: DOMAINS_MAX, example: ['shop.example'] })
  @AreDomains()
  domains!: string[];
}

export class SiteSpecPatch extends SiteSettings {
  /** The complete new list of domains. */
  @ApiPropertyOptional({ type: [String], maxItems: DOMAINS_MAX, example: ['shop.example'] })
  @Optional()
  @AreDomains()
  domains?: string[];
}

export class CreateSite {
  /** The name of the site's Linux user and directory. It cannot be changed. Derived from the first domain if absent. */
  @Optional()
  @DirectoryName('shop', false)
  name?: string;

  @IsTags()
  tags?: string[];

  /** If true, `spec.virtualIp` is added as a virtual IP if it is not one yet. This needs the scope addresses:write. */
  @ApiPropertyOptional()
  @Optional()
  @IsBoolean()
  createAddress?: boolean;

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

  /** If true, `spec.virtualIp` is added as a virtual IP if it is not one yet. This needs the scope addresses:write. */
  @ApiPropertyOptional()
  @Optional()
  @IsBoolean()
  createAddress?: boolean;

  @Optional()
  @IsObject()
  @ValidateNested()
  @Type(() => SiteSpecPatch)
  spec?: SiteSpecPatch;
}

export class NamedDomain {
  /** A domain, in any common form. */
  @ApiProperty({ example: 'shop.example', maxLength: 2000 })
  @IsString()
  @MaxLength(2000)
  domain!: string;
}

export class PurgeSite {
  /** The name of the site, as confirmation that its files are to be deleted permanently. */
  @ApiProperty({ example: 'shop' })
  @IsString()
  @MaxLength(63)
  @Matches(/\S/, { message: 'must be the name of the site' })
  confirm!: string;
}

export class SiteCertificateView {
  chain!: string;

  /** Always null, because the key is never returned. */
  @ApiProperty({ type: 'string', nullable: true })
  key!: null;

  redirect!: boolean;
}

export class SiteSpecView extends ShownSettings {
  /** The domains in ASCII (Punycode) form. */
  @ApiProperty({ type: [String], example: ['xn--bcher-kva.example'] })
  domains!: string[];

  @ApiProperty({ type: 'string', nullable: true })
  account!: string | null;

  @ApiProperty({ example: 'main' })
  store!: string;

  @ApiProperty({ type: 'integer', format: 'int64' })
  quotaBytes!: number;

  @ApiProperty({ example: '192.0.2.80' })
  virtualIp!: string;

  /** Only the settings that the site has chosen. */
  phpSettings!: SitePhpSettings;

  /** All limits, including those that have their default. */
  limits!: SiteLimitsSpec;

  requestSettings!: SiteRequestSettings;

  @ApiProperty({ type: SiteCertificateView, nullable: true })
  certificate!: SiteCertificateView | null;

  @ApiProperty({ enum: SITE_STATES, enumName: 'SiteState' })
  state!: SiteState;
}

/** `waiting`: the node has not set up the site yet. `unknown`: the node does not report. */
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
  /** The names for which the certificate is valid. */
  @ApiProperty({ type: [String] })
  names!: string[];

  @ApiProperty({ example: 'Let’s Encrypt' })
  issuer!: string;

  notBefore!: Date;
  expiresAt!: Date;
}

export class SiteCopyView {
  /** The store that holds the copy. */
  @ApiProperty({ example: 'main' })
  store!: string;

  /** When the site left that store. */
  since!: Date;

  /** When the copy is deleted automatically. */
  until!: Date | null;
}

export class SiteMoveView {
  operationId!: string;

  /** The target store. */
  @ApiProperty({ example: 'fast' })
  store!: string;

  @ApiProperty({ enum: MOVE_PHASES, enumName: 'SiteMovePhase' })
  phase!: MovePhase;
}

export class SiteStatusView {
  /** What visitors get. Unlike `state`, this includes the site's address, store and database. */
  availability!: SiteAvailabilityView;

  /** `degraded` means that only some nodes or addresses serve the site, or that its directory has a problem. */
  @ApiProperty({ enum: OBSERVED_STATES, enumName: 'ObservedState' })
  state!: ObservedState;

  reason!: string;

  /** The domains that neither a TXT record nor an operator has confirmed. They are served like the others. */
  unprovenDomains!: string[];

  /** The value of the TXT record at `_directorate.DOMAIN` that proves a domain. */
  domainProof!: string;

  /** The site's virtual IP, and the address that is paired with it. */
  @ApiProperty({ type: [String], example: ['10.0.0.80', '2001:db8::80'] })
  addresses!: string[];

  /** Why the site is not served at one address of its IPv4 and IPv6 pair. Null if it is, or if there is no pair. */
  addressFault?: string | null;

  /** The same addresses as the internet sees them. They belong in the DNS records of the site's domains. */
  @ApiProperty({ type: [String], example: ['203.0.113.80', '2001:db8::80'] })
  publicAddresses!: string[];

  /** Disk usage as counted by the quota. Null if the store has not reported it. */
  @ApiProperty({ type: 'integer', format: 'int64', nullable: true })
  usedBytes!: number | null;

  @ApiProperty({ type: 'integer', nullable: true })
  usedFiles!: number | null;

  /**
   * When the site will fill its quota, or its store if that comes first, at its current growth. Null if not within a
   * year, or not known yet.
   */
  @ApiProperty({ type: StoreForecastView, nullable: true })
  forecast!: StoreForecastView | null;

  /** The site's state on each node that serves sites. */
  @ApiProperty({ type: [SiteNodeView] })
  nodes!: SiteNodeView[];

  php!: SitePhpStatusView;

  pageCache!: PageCacheStatusView;

  /** The certificate in use, whether uploaded or automatic. */
  @ApiProperty({ type: CertificateStatusView, nullable: true })
  certificate!: CertificateStatusView | null;

  automaticHttps!: HttpsStatusView;

  backup!: SiteBackupStatusView;

  /** True if `spec.state` is `suspended` only because the site's account is suspended. */
  isSuspendedWithAccount!: boolean;

  /** True if an operator has suspended or deleted the site. Its owner then cannot change it or bring it back. */
  isStoppedByOperator!: boolean;

  /** The state of the site's account. Null if it has none. Unless it is `active`, the site's owner can only read. */
  @ApiProperty({ type: String, enum: kindOf('account').fields.state.choices, nullable: true })
  accountState!: AccountSpec['state'] | null;

  /** When the site was deleted. Null unless it is archived. */
  archivedAt!: Date | null;

  /** The move in progress. Null if there is none. */
  @ApiProperty({ type: SiteMoveView, nullable: true })
  move!: SiteMoveView | null;

  /** Copies on previous stores, which are kept so that moving back is quick. */
  @ApiProperty({ type: [SiteCopyView] })
  copies!: SiteCopyView[];
}

export class SiteView extends TaggedObjectView {
  /** The first domain, in Unicode form. */
  @ApiProperty({ example: 'bücher.example' })
  title!: string;

  /** The uid of the site's user, which is the same on all nodes. */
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

  /** The sites, in the order of the request. */
  @ApiProperty({ type: [MadeSiteView] })
  items!: MadeSiteView[];

  /** In a dry run, what each node would do. */
  @ApiProperty({ type: [MachinePlanView], nullable: true })
  plan!: MachinePlanView[] | null;

  @ApiProperty({ type: ImpactView, nullable: true })
  impact!: ImpactView | null;

  /** Advice on what to do next. Null if there is none. */
  @ApiProperty({ type: 'string', nullable: true })
  hint!: string | null;
}

const SITE_SELECTIONS = ['unhealthy', 'moved', 'unavailable'] as const;

export class SitesQuery extends ListQuery {
  /** Lists only sites in this state. If absent, all sites except archived ones are listed. */
  @ApiPropertyOptional({ enum: SITE_STATES, enumName: 'SiteState' })
  @Optional()
  @IsIn(SITE_STATES)
  state?: SiteState;

  /** Lists only the sites of the account with this name. */
  @Optional()
  @IsName()
  account?: string;

  /** Lists only the sites on the store with this name. */
  @Optional()
  @IsDirectoryName()
  store?: string;

  @Optional()
  @IsAddress()
  virtualIp?: string;

  /** Lists only the site that has this domain, which may be given in any common form. */
  @Optional()
  @IsLine(2000)
  domain?: string;

  /** Lists only sites that have each of these words in their name, domains, tags, store or virtual IP. */
  @Optional()
  @IsLine(200)
  search?: string;

  /**
   * `unhealthy` lists active sites that are not up, and `unavailable` those whose availability is not `working`. `moved`
   * lists sites that are moving or have a copy from a move.
   */
  @ApiPropertyOptional({ enum: SITE_SELECTIONS, enumName: 'SiteSelection' })
  @Optional()
  @IsIn(SITE_SELECTIONS)
  only?: (typeof SITE_SELECTIONS)[number];

  /** Leaves `spec.certificate.chain` empty, which makes the list much shorter. */
  @ApiPropertyOptional({ default: false, type: 'boolean' })
  @Optional()
  @IsTruth()
  brief?: boolean;
}
