import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import {
  ArrayMaxSize,
  ArrayMinSize,
  ArrayUnique,
  IsArray,
  IsBoolean,
  IsIn,
  IsIP,
  IsString,
  Matches,
  MaxLength,
} from 'class-validator';
import { MACHINE_ROLES, type MachineRole } from '#libs/domain';
import { IsName, IsTags, Optional } from '../../platform/http/bodies/text.js';

/** Validates a node's roles. At least one is required. */
export const IsRoles = (): PropertyDecorator => (target, property) => {
  for (const decorate of [
    IsArray(),
    ArrayMinSize(1),
    ArrayMaxSize(10),
    ArrayUnique(),
    IsIn(MACHINE_ROLES, { each: true }),
  ]) {
    decorate(target, property);
  }
};

/** Validates only the size of a pasted join key. Problems with its content have their own error codes. */
export const IsJoinKey = (): PropertyDecorator => (target, property) => {
  for (const decorate of [IsString(), MaxLength(20_000)]) decorate(target, property);
};

export class TestNode {
  /** The join key shown on the node. White space is ignored. Give either this or joinRequestId. */
  @ApiPropertyOptional({ example: 'dk1.571.1f0c2a9b.eyJ2ZXJzaW9uIjoxLCJub2RlSWQiOiIwMUo5…' })
  @Optional()
  @IsJoinKey()
  joinKey?: string;

  /** The ID of a join request. The join key that the node sent with the request is used. */
  @ApiPropertyOptional({ example: '01K5Z3V8Q2M4N6P8R0S2T4V6W8' })
  @Optional()
  @Matches(/^[0-9A-HJKMNP-TV-Z]{26}$/, { message: 'must be the id of a join request' })
  joinRequestId?: string;

  @ApiProperty({ enum: MACHINE_ROLES, enumName: 'MachineRole', isArray: true, example: ['app-server'] })
  @IsRoles()
  roles!: MachineRole[];

  /** Addresses at which to reach the node, if those in the join key are not the right ones. */
  @ApiPropertyOptional({ type: [String], example: ['192.0.2.21'] })
  @Optional()
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(16)
  @ArrayUnique()
  @IsIP(undefined, { each: true, message: 'must be IPv4 or IPv6 addresses' })
  addresses?: string[];
}

export class AddNode extends TestNode {
  /** Defaults to the node's hostname. */
  @ApiPropertyOptional({ example: 'node-1' })
  @Optional()
  @IsName()
  name?: string;

  @IsTags()
  tags?: string[];

  /** If true, the node is added even if its test has warnings. */
  @ApiPropertyOptional({ type: 'boolean', default: false })
  @Optional()
  @IsBoolean()
  acceptWarnings = false;
}
