import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { IsDefined, IsIn, IsInt, IsObject, Matches, Max, Min, ValidateNested } from 'class-validator';
import { ADDRESS_FAMILIES, type AddressFamily } from '#libs/domain';
import { ListQuery } from '../../platform/http/lists/list.dto.js';
import { TaggedObjectView } from '../../platform/http/bodies/object.dto.js';
import { IsLine, IsTags, Nullable, Optional } from '../../platform/http/bodies/text.js';
import { ADDRESS_PURPOSES, ADDRESS_STATES, type AddressPurpose, type AddressState } from './address.js';
import { IsAddress, IsAddressOfNetwork } from '../../platform/http/bodies/is-address.js';

/** The fields that decide which addresses are published. */
export class AddressPublication {
  /** Behind 1:1 NAT: the IPv4 address at which the internet reaches this one. Zones and clients get it instead. */
  @ApiPropertyOptional({ type: 'string', nullable: true, default: null })
  @Nullable()
  @IsAddress()
  publicAddress?: string | null;

  /** For an IPv6 address: one of the cluster's IPv4 addresses. A site at either address is served at both. */
  @ApiPropertyOptional({ type: 'string', nullable: true, default: null })
  @Nullable()
  @IsAddress()
  pairedWith?: string | null;
}

export class AddressSpec extends AddressPublication {
  /** An IPv4 or IPv6 address. It may include the prefix length, as in `192.0.2.80/24`. */
  @ApiProperty({ example: '192.0.2.80' })
  @IsAddressOfNetwork()
  address!: string;

  /** The prefix length with which the director configures the address. Defaults to 32 for IPv4 and 128 for IPv6. */
  @ApiPropertyOptional({ type: 'integer', minimum: 1, maximum: 128, example: 24 })
  @Optional()
  @IsInt()
  @Min(1)
  @Max(128)
  prefixLength?: number;

  @ApiPropertyOptional({ example: 'Shop', default: '' })
  @Optional()
  @IsLine(200)
  description?: string;

  /** The director that holds the address while that director is healthy. Null means the first eligible director. */
  @ApiPropertyOptional({ type: 'string', nullable: true, default: null })
  @Nullable()
  @Matches(/^[0-9A-HJKMNP-TV-Z]{26}$/, { message: 'must be the id of a director' })
  preferredDirectorId?: string | null;

  /** The node that already has this address as its own. Such a node address never moves to another node. */
  @ApiPropertyOptional({ type: 'string', nullable: true })
  @Nullable()
  @Matches(/^[0-9A-HJKMNP-TV-Z]{26}$/, { message: 'must be the id of a node' })
  nodeId?: string | null;
}

export class CreateAddress {
  @IsTags()
  tags?: string[];

  @IsDefined()
  @IsObject()
  @ValidateNested()
  @Type(() => AddressSpec)
  spec!: AddressSpec;
}

export class AddressSpecPatch extends AddressPublication {
  @ApiPropertyOptional({ type: 'integer', minimum: 1, maximum: 128 })
  @Optional()
  @IsInt()
  @Min(1)
  @Max(128)
  prefixLength?: number;

  @Optional()
  @IsLine(200)
  description?: string;

  /** The director that holds the address while that director is healthy. Null means the first eligible director. */
  @ApiPropertyOptional({ type: 'string', nullable: true, default: null })
  @Nullable()
  @Matches(/^[0-9A-HJKMNP-TV-Z]{26}$/, { message: 'must be the id of a director' })
  preferredDirectorId?: string | null;

  /** For a node address: the node that has it now, such as the replacement of a removed node. */
  @ApiPropertyOptional({ type: 'string', nullable: true })
  @Nullable()
  @Matches(/^[0-9A-HJKMNP-TV-Z]{26}$/, { message: 'must be the id of a node' })
  nodeId?: string | null;
}

export class PatchAddress {
  @IsTags()
  tags?: string[];

  @Optional()
  @IsObject()
  @ValidateNested()
  @Type(() => AddressSpecPatch)
  spec?: AddressSpecPatch;
}

export class AddressSpecView {
  @ApiProperty({ example: '192.0.2.80' })
  address!: string;

  @ApiProperty({ enum: ADDRESS_FAMILIES, enumName: 'AddressFamily' })
  family!: AddressFamily;

  @ApiProperty({ type: 'integer' })
  prefixLength!: number;

  /** `virtual-ip`: used for hosted services. `quorum-ip`: reserved for the cluster's own traffic. */
  @ApiProperty({ enum: ADDRESS_PURPOSES, enumName: 'AddressPurpose' })
  purpose!: AddressPurpose;

  description!: string;

  /** The director that holds the address while that director is healthy. Null means the first eligible director. */
  @ApiProperty({ type: 'string', nullable: true })
  preferredDirectorId!: string | null;

  /** The node whose own address this is. Null for a virtual IP, which directors hold. */
  @ApiProperty({ type: 'string', nullable: true })
  nodeId!: string | null;

  /** Behind 1:1 NAT: the IPv4 address at which the internet reaches this one. Zones and clients get it instead. */
  @ApiProperty({ type: 'string', nullable: true })
  publicAddress!: string | null;

  /** For an IPv6 address: one of the cluster's IPv4 addresses. A site at either address is served at both. */
  @ApiProperty({ type: 'string', nullable: true })
  pairedWith!: string | null;
}

export class AddressUse {
  id!: string;

  @ApiProperty({ example: 'shop' })
  name!: string;
}

export class AddressCarrier {
  id!: string;

  @ApiProperty({ example: 'director-1' })
  name!: string;
}

export class AddressStatus {
  @ApiProperty({ enum: ADDRESS_STATES, enumName: 'AddressState' })
  state!: AddressState;

  /** The virtual services at this address. */
  @ApiProperty({ type: [AddressUse] })
  virtualServices!: AddressUse[];

  /**
   * The nodes that currently answer for this address. More than one means that it is moving, or that there is a
   * conflict.
   */
  @ApiProperty({ type: [AddressCarrier] })
  carriers!: AddressCarrier[];

  /** Describes an address conflict, with the MAC address of the other host. Null if no node reports a conflict. */
  @ApiProperty({ type: 'string', nullable: true })
  conflict!: string | null;
}

export class AddressView extends TaggedObjectView {
  spec!: AddressSpecView;
  status!: AddressStatus;
}

export class AddressesQuery extends ListQuery {
  @ApiPropertyOptional({ enum: ADDRESS_PURPOSES, enumName: 'AddressPurpose' })
  @Optional()
  @IsIn(ADDRESS_PURPOSES)
  purpose?: AddressPurpose;

  @ApiPropertyOptional({ enum: ADDRESS_FAMILIES, enumName: 'AddressFamily' })
  @Optional()
  @IsIn(ADDRESS_FAMILIES)
  family?: AddressFamily;

  @Optional()
  @IsAddress()
  address?: string;

  @ApiPropertyOptional({ enum: ADDRESS_STATES, enumName: 'AddressState' })
  @Optional()
  @IsIn(ADDRESS_STATES)
  state?: AddressState;
}
