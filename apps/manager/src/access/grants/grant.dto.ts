import { ApiProperty } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import {
  ArrayMaxSize,
  ArrayMinSize,
  ArrayUnique,
  IsArray,
  IsIn,
  IsObject,
  Matches,
  ValidateNested,
} from 'class-validator';
import { SCOPES, type Scope, GRANTED_RESOURCES, type GrantedResource } from '../../platform/actor/scopes.js';

/** The scopes that can be granted on a single object. A grant on a site includes reading that site. */
export const GRANTABLE: Readonly<Record<GrantedResource, readonly Scope[]>> = {
  'virtual-service': ['services:write', 'services:drain'],
  node: ['nodes:write', 'services:drain'],
  site: ['sites:write'],
};

export class Grant {
  @ApiProperty({ enum: GRANTED_RESOURCES, enumName: 'GrantedResource' })
  @IsIn(GRANTED_RESOURCES)
  resource!: GrantedResource;

  @ApiProperty({ example: '01K5Z3V8Q2M4N6P8R0S2T4V6W8' })
  @Matches(/^[0-9A-HJKMNP-TV-Z]{26}$/, { message: 'must be the id of an object' })
  id!: string;

  /**
   * The scopes to grant. A virtual service accepts services:write and services:drain. A node accepts nodes:write and
   * services:drain. A site accepts sites:write.
   */
  @ApiProperty({ enum: SCOPES, enumName: 'Scope', isArray: true, example: ['services:write'] })
  @IsArray()
  @ArrayMinSize(1)
  @ArrayUnique()
  @IsIn(SCOPES, { each: true })
  scopes!: Scope[];
}

export class Grants {
  @ApiProperty({ type: [Grant] })
  @IsArray()
  @ArrayMaxSize(500)
  @IsObject({ each: true })
  @ValidateNested({ each: true })
  @Type(() => Grant)
  items!: Grant[];
}
