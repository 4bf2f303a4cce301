import { ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { ArrayMaxSize, IsArray, IsBoolean, IsDivisibleBy, IsObject, Matches, ValidateNested } from 'class-validator';
import { DEVICE } from '../../storage/stores/store.dto.js';
import { IsAddress, IsNetworkWithPrefix } from '../../platform/http/bodies/is-address.js';
import { IsJoinKey } from '../../nodes/joining/joining.dto.js';
import { IsName, Nullable, Optional } from '../../platform/http/bodies/text.js';
import { Between, IsId } from '../../redundancy/model/fields.js';
import { TieBreakerSpec } from '../../redundancy/model/settings.dto.js';

/** One each for the manager and the store, and for as many database services as a cluster can have. */
const MOST_ADDRESSES = 66;

export class ResumeHaRun {
  /** If true, the run does not end with a drill, in which every role moves to the other server and back. */
  @Optional()
  @IsBoolean()
  skipDrill?: boolean;

  /** How long a step may make no progress before the run stops. A new run has 1800. */
  @Optional()
  @Between(1, 86_400, { required: false, unit: 'seconds' })
  timeoutSeconds?: number;
}

export class StartHaRun extends ResumeHaRun {
  /** The join key of the second server, or of the replacement. It can be left out if the managers are already paired. */
  @Optional()
  @IsJoinKey()
  joinKey?: string;

  /** The name of that node. Defaults to its hostname. */
  @Optional()
  @IsName()
  name?: string;

  /** The join key of a third host, which only votes. */
  @Optional()
  @IsJoinKey()
  witnessKey?: string;

  /** Defaults to the hostname of the witness. */
  @Optional()
  @IsName()
  witnessName?: string;

  /** Lets a router decide between the two servers, in place of a witness. */
  @ApiPropertyOptional({ type: TieBreakerSpec })
  @Optional()
  @IsObject()
  @ValidateNested()
  @Type(() => TieBreakerSpec)
  tieBreaker?: TieBreakerSpec;

  /** The dead server or witness that the new host replaces. */
  @Optional()
  @IsId()
  replacesNodeId?: string;

  /** Free addresses in a network of both servers, in the order of `addressesNeeded`. The overlay needs none. */
  @ApiPropertyOptional({ type: [String], maxItems: MOST_ADDRESSES, example: ['10.0.0.5', '10.0.0.6', '10.0.0.7'] })
  @Optional()
  @IsArray()
  @ArrayMaxSize(MOST_ADDRESSES)
  @IsAddress({ each: true })
  addresses?: string[];

  /** The virtual IPs to which the sites move from the first server's own address: one for each address family. */
  @ApiPropertyOptional({ type: [String], maxItems: 2, example: ['198.51.100.7'] })
  @Optional()
  @IsArray()
  @ArrayMaxSize(2)
  @IsAddress({ each: true })
  siteAddresses?: string[];

  /** The IPv4 address to which the mail service moves from the first server's own address. */
  @Optional()
  @IsAddress()
  mailAddress?: string;

  /** Whether to turn the overlay network on. By default, it is turned on in a routed network, unless `addresses` are given. */
  @Optional()
  @IsBoolean()
  overlay?: boolean;

  /** An empty device on the new server. Only for a store that is on a device. */
  @Optional()
  @Matches(DEVICE, { message: 'must be a device such as /dev/vdb' })
  storeDevice?: string;

  /**
   * The network of a direct cable, or another network that carries only the store's replication. Each server needs an
   * address in it. Defaults to that of the latest run; null uses none.
   */
  @ApiPropertyOptional({ type: 'string', nullable: true, example: '10.9.0.0/30' })
  @Nullable()
  @IsNetworkWithPrefix()
  replicationNetwork?: string | null;

  /** Sets the outage tolerance before the first pair is created. */
  @Optional()
  @Between(5, 300, { required: false, unit: 'seconds' })
  outageToleranceSeconds?: number;

  /** Sets the interval between the directors' VRRP adverts. */
  @Optional()
  @Between(100, 40_950, { required: false, unit: 'milliseconds' })
  @IsDivisibleBy(10)
  advertMilliseconds?: number;

  /** If true, the run starts although the test of a new host has warnings. */
  @Optional()
  @IsBoolean()
  acceptWarnings?: boolean;
}
