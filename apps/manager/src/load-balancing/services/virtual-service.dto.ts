import { applyDecorators } from '@nestjs/common';
import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Transform, Type } from 'class-transformer';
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
  ValidateIf,
  ValidateNested,
} from 'class-validator';
import {
  ADDRESS_FAMILIES,
  type AddressFamily,
  FIREWALL_MARK_MAX,
  PERSISTENCE_ENGINES,
  PERSISTENCE_MAX_SECONDS,
  PORT_RANGES_MAX,
  type PersistenceEngine,
  type Protocol,
  PROTOCOLS,
  type Scheduler,
  type SchedulerFlag,
  SCHEDULER_FLAGS,
  SCHEDULERS,
  ULID,
} from '#libs/domain';
import { IsAddress } from '../../platform/http/bodies/is-address.js';
import { IsName, IsTags, Name, Nullable, Optional } from '../../platform/http/bodies/text.js';
import { FollowsSchema } from '../../platform/schemas/follows-schema.js';
import { type WrittenHealth, writtenHealth, type WrittenPool, writtenPool } from './health/health.schemas.js';
import { CreateRealServer } from './real-servers/real-server.dto.js';
import { SERVICE_KINDS, type ServiceKind } from './service-kinds.js';
import { TEMPLATE_NAMES, type TemplateName, TEMPLATES } from './templates/service-templates.js';

/** The fields that a policy can define for a service. `scheduler` includes the scheduler flags. */
export const POLICY_FIELDS = ['scheduler', 'persistence', 'health', 'pool'] as const;
export type PolicyField = (typeof POLICY_FIELDS)[number];

const ADDRESSES_MAX = 256;
const PORTS = /^(tcp|udp|sctp)\/\d{1,5}(-\d{1,5})?$/;
export class PersistenceSpec {
  /** How many seconds a client stays on its server after its last connection. 0 disables persistence. */
  @ApiPropertyOptional({ type: 'integer', minimum: 0, maximum: PERSISTENCE_MAX_SECONDS, default: 300 })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(PERSISTENCE_MAX_SECONDS)
  timeoutSeconds?: number;

  /**
   * Groups clients by this many leading bits of their address. The default, 32 or 128, tracks each address separately.
   */
  @ApiPropertyOptional({ type: 'integer', minimum: 1, maximum: 128, nullable: true })
  @Nullable()
  @IsInt()
  @Min(1)
  @Max(128)
  prefixLength?: number | null;

  /**
   * Identifies clients by packet content. `sip` uses the Call-ID and works only with UDP. Null uses the client's
   * address.
   */
  @ApiPropertyOptional({ enum: PERSISTENCE_ENGINES, enumName: 'PersistenceEngine', nullable: true, default: null })
  @Nullable()
  @IsIn(PERSISTENCE_ENGINES)
  engine?: PersistenceEngine | null;
}

/** The settings of a virtual service that can be changed without changing its identity. */
export class VirtualServiceSettings {
  /**
   * The algorithm that picks a server. The directors' kernels must support it. With director failover, new services
   * default to mh.
   */
  @ApiPropertyOptional({ enum: SCHEDULERS, enumName: 'Scheduler', default: 'wlc' })
  @Optional()
  @IsIn(SCHEDULERS)
  scheduler?: Scheduler;

  /** The scheduler flags. Only the schedulers sh and mh accept flags. */
  @ApiPropertyOptional({ enum: SCHEDULER_FLAGS, enumName: 'SchedulerFlag', isArray: true, default: [] })
  @Optional()
  @IsArray()
  @ArrayMaxSize(SCHEDULER_FLAGS.length)
  @ArrayUnique()
  @IsIn(SCHEDULER_FLAGS, { each: true })
  schedulerFlags?: SchedulerFlag[];

  /** Keeps a client on the same server for a time. Null disables persistence. */
  @ApiPropertyOptional({ type: PersistenceSpec, nullable: true, default: null })
  @Nullable()
  @IsObject()
  @ValidateNested()
  @Type(() => PersistenceSpec)
  persistence?: PersistenceSpec | null;

  /** Schedules each packet separately. Applies only to UDP. */
  @ApiPropertyOptional({ default: false })
  @Optional()
  @IsBoolean()
  onePacket?: boolean;

  /**
   * The health checks of the servers. Defaults to the policy's checks, or else to a connect check every two seconds for
   * TCP and no check for other protocols.
   */
  @Optional()
  @FollowsSchema('ServiceHealthSpec', writtenHealth)
  health?: WrittenHealth;

  /**
   * The pool settings: quorum, sorry servers, panic threshold, slow start and load feedback. Defaults to the policy's
   * settings.
   */
  @Optional()
  @FollowsSchema('PoolPolicySpec', writtenPool)
  pool?: WrittenPool;

  /**
   * The policy from which the service inherits the settings that it does not define itself. Null means the default
   * policy. Changing the policy clears the overrides.
   */
  @ApiPropertyOptional({ type: 'string', nullable: true, default: null, example: 'web' })
  @Nullable()
  @IsName()
  policy?: string | null;

  /**
   * The settings that the service keeps as its own. All other settings are inherited from the policy again. A setting
   * that is given in the same request is always kept as the service's own.
   */
  @ApiPropertyOptional({ enum: POLICY_FIELDS, enumName: 'PolicyField', isArray: true })
  @Optional()
  @IsArray()
  @ArrayMaxSize(POLICY_FIELDS.length)
  @ArrayUnique()
  @IsIn(POLICY_FIELDS, { each: true })
  overrides?: PolicyField[];

  /** The directors that balance the service. Null means all directors. */
  @ApiPropertyOptional({ type: [String], nullable: true, default: null })
  @Nullable()
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(64)
  @ArrayUnique()
  @Matches(ULID, { each: true, message: 'must be ids of directors' })
  directorIds?: string[] | null;

  /** False removes the service from the IPVS tables of all directors. */
  @ApiPropertyOptional({ default: true })
  @Optional()
  @IsBoolean()
  enabled?: boolean;
}

/** A spec that has `ports` but no `kind` describes a `ports` service. */
export const kindOf = ({ kind, ports }: Pick<VirtualServiceSpec, 'kind' | 'ports'>): ServiceKind =>
  kind ?? (ports === undefined ? 'address' : 'ports');

const needsAddress = (spec: VirtualServiceSpec): boolean =>
  kindOf(spec) === 'address' || (kindOf(spec) === 'ports' && spec.addresses === undefined);

/** Also validates a field that is sent for another kind of service, so that the error can name the field. */
const BelongsTo = (field: keyof VirtualServiceSpec, ...kinds: readonly ServiceKind[]): PropertyDecorator =>
  ValidateIf((spec: VirtualServiceSpec) => kinds.includes(kindOf(spec)) || spec[field] !== undefined);

const IsPorts = (): PropertyDecorator =>
  applyDecorators(
    IsArray(),
    ArrayMinSize(1),
    ArrayMaxSize(PORT_RANGES_MAX),
    Matches(PORTS, { each: true, message: 'must be ports such as tcp/80 or tcp/50000-50100' }),
    ApiPropertyOptional({ type: [String], maxItems: PORT_RANGES_MAX, example: ['tcp/80', 'tcp/443'] }),
  );

const IsAddresses = (): PropertyDecorator =>
  applyDecorators(
    IsArray(),
    ArrayMinSize(1),
    ArrayMaxSize(ADDRESSES_MAX),
    IsAddress({ each: true }),
    ApiPropertyOptional({ type: [String], maxItems: ADDRESSES_MAX, example: ['192.0.2.80'] }),
  );

export class VirtualServiceSpec extends VirtualServiceSettings {
  /**
   * How the service is identified. An `address` service has a protocol, an address and a port. A `firewall-mark`
   * service has an IP family and a mark. A `ports` service combines several ports or addresses; that kind is the
   * default if the field `ports` is given.
   */
  @ApiPropertyOptional({ enum: SERVICE_KINDS, enumName: 'ServiceKind', default: 'address' })
  @Optional()
  @IsIn(SERVICE_KINDS)
  kind?: ServiceKind;

  @ApiPropertyOptional({ enum: PROTOCOLS, enumName: 'Protocol', example: 'tcp' })
  @BelongsTo('protocol', 'address')
  @IsIn(PROTOCOLS)
  protocol?: Protocol;

  /** A virtual IP of the cluster. */
  @ApiPropertyOptional({ example: '192.0.2.80' })
  @ValidateIf((spec: VirtualServiceSpec) => needsAddress(spec) || spec.address !== undefined)
  @IsAddress()
  address?: string;

  /** 0 means all ports and requires persistence. */
  @ApiPropertyOptional({ type: 'integer', minimum: 0, maximum: 65_535, example: 80 })
  @BelongsTo('port', 'address')
  @IsInt()
  @Min(0)
  @Max(65_535)
  port?: number;

  @ApiPropertyOptional({ enum: ADDRESS_FAMILIES, enumName: 'AddressFamily' })
  @BelongsTo('family', 'firewall-mark')
  @IsIn(ADDRESS_FAMILIES)
  family?: AddressFamily;

  @ApiPropertyOptional({ type: 'integer', format: 'int64', minimum: 1, maximum: FIREWALL_MARK_MAX })
  @BelongsTo('mark', 'firewall-mark')
  @IsInt()
  @Min(1)
  @Max(FIREWALL_MARK_MAX)
  mark?: number;

  /**
   * For the kind `ports`: the virtual IPs, all in one address family. A single virtual IP can be given as `address`.
   */
  @Optional()
  @IsAddresses()
  addresses?: string[];

  /**
   * For the kind `ports`: ports and port ranges, each with its protocol. Checks use the first port unless they specify
   * another.
   */
  @BelongsTo('ports', 'ports')
  @IsPorts()
  ports?: string[];
}

/** Fills omitted spec fields from the template. An unknown template is rejected by the validation of its own field. */
function withTemplate(spec: unknown, input: unknown): unknown {
  const name = typeof input === 'object' && input !== null ? (Reflect.get(input, 'template') as unknown) : undefined;
  const template = TEMPLATES.find((known) => known.name === name);
  if (template === undefined || !(spec instanceof VirtualServiceSpec)) return spec;
  const { persistence, ...others } = template.spec;
  const wanted = {
    ...others,
    ...(persistence === undefined ? {} : { persistence: Object.assign(new PersistenceSpec(), persistence) }),
  };
  for (const [field, value] of Object.entries(wanted)) {
    if (Reflect.get(spec, field) === undefined) Reflect.set(spec, field, structuredCloneOf(value));
  }
  return spec;
}

/** Templates are shared, so each service needs its own copy of their values. */
const structuredCloneOf = (value: unknown): unknown =>
  value instanceof PersistenceSpec ? Object.assign(new PersistenceSpec(), value) : structuredClone(value);

/** A service in a request: either a full spec, or a template and the fields that differ from it. */
export class DescribedService {
  /** A template from GET /service-templates. It fills in the fields that the spec omits. */
  @ApiPropertyOptional({ enum: TEMPLATE_NAMES, enumName: 'ServiceTemplateName' })
  @Optional()
  @IsIn(TEMPLATE_NAMES)
  template?: TemplateName;

  @IsDefined()
  @IsObject()
  @ValidateNested()
  @Type(() => VirtualServiceSpec)
  @Transform(({ value, obj }) => withTemplate(value, obj))
  spec!: VirtualServiceSpec;
}

export class CreateVirtualService extends DescribedService {
  @Name('shop')
  name!: string;

  @IsTags()
  tags?: string[];

  /** If true, the address is added as a virtual IP if it is not one yet. */
  @ApiPropertyOptional({ default: false })
  @Optional()
  @IsBoolean()
  createAddress?: boolean;

  @ApiPropertyOptional({ type: [CreateRealServer], default: [] })
  @Optional()
  @IsArray()
  @ArrayMaxSize(4096)
  @IsObject({ each: true })
  @ValidateNested({ each: true })
  @Type(() => CreateRealServer)
  realServers?: CreateRealServer[];
}

/**
 * The settings to change. Fields that identify the service may be repeated but not changed. Only the kind `ports` can
 * change its addresses and ports.
 */
export class VirtualServiceSpecPatch extends VirtualServiceSettings {
  @Optional()
  @IsIn(SERVICE_KINDS)
  @ApiPropertyOptional({ enum: SERVICE_KINDS, enumName: 'ServiceKind' })
  kind?: ServiceKind;

  @Optional()
  @IsIn(PROTOCOLS)
  @ApiPropertyOptional({ enum: PROTOCOLS, enumName: 'Protocol' })
  protocol?: Protocol;

  @Optional()
  @IsAddress()
  address?: string;

  @ApiPropertyOptional({ type: 'integer', minimum: 0, maximum: 65_535 })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(65_535)
  port?: number;

  @Optional()
  @IsIn(ADDRESS_FAMILIES)
  @ApiPropertyOptional({ enum: ADDRESS_FAMILIES, enumName: 'AddressFamily' })
  family?: AddressFamily;

  @ApiPropertyOptional({ type: 'integer', format: 'int64', minimum: 1, maximum: FIREWALL_MARK_MAX })
  @Optional()
  @IsInt()
  @Min(1)
  @Max(FIREWALL_MARK_MAX)
  mark?: number;

  /** For the kind `ports`: the complete new list of virtual IPs. */
  @Optional()
  @IsAddresses()
  addresses?: string[];

  /** For the kind `ports`: the complete new list of ports. */
  @Optional()
  @IsPorts()
  ports?: string[];
}

export class PatchVirtualService {
  @Optional()
  @Name('shop')
  @ApiProperty({ required: false })
  name?: string;

  @IsTags()
  tags?: string[];

  /** If true, each address is added as a virtual IP if it is not one yet. */
  @ApiPropertyOptional()
  @Optional()
  @IsBoolean()
  createAddress?: boolean;

  @Optional()
  @IsObject()
  @ValidateNested()
  @Type(() => VirtualServiceSpecPatch)
  spec?: VirtualServiceSpecPatch;
}
