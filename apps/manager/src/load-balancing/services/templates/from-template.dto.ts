import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { ArrayMaxSize, IsArray, IsBoolean, IsIn, IsInt, IsObject, Max, Min, ValidateNested } from 'class-validator';
import { type Protocol, PROTOCOLS } from '#libs/domain';
import { IsAddress } from '../../../platform/http/bodies/is-address.js';
import { IsTags, Name, Optional } from '../../../platform/http/bodies/text.js';
import { CreateRealServer } from '../real-servers/real-server.dto.js';
import { VirtualServiceSettings } from '../virtual-service.dto.js';
import { TEMPLATE_NAMES, type TemplateName } from './service-templates.js';

export class CreateFromTemplate {
  /**
   * The name of the service. If the template creates several services, the protocol or port is appended to each name.
   */
  @Name('dns')
  name!: string;

  @IsTags()
  tags?: string[];

  @ApiProperty({ enum: TEMPLATE_NAMES, enumName: 'ServiceTemplateName' })
  @IsIn(TEMPLATE_NAMES)
  template!: TemplateName;

  @ApiProperty({ example: '192.0.2.80' })
  @IsAddress()
  address!: string;

  /** The protocol of a port range. Defaults to tcp. */
  @ApiPropertyOptional({ enum: PROTOCOLS, enumName: 'Protocol' })
  @Optional()
  @IsIn(PROTOCOLS)
  protocol?: Protocol;

  /** The first port of a range. */
  @ApiPropertyOptional({ type: 'integer', minimum: 1, maximum: 65_535 })
  @Optional()
  @IsInt()
  @Min(1)
  @Max(65_535)
  fromPort?: number;

  /** The last port of a range. A range can have at most 64 ports. */
  @ApiPropertyOptional({ type: 'integer', minimum: 1, maximum: 65_535 })
  @Optional()
  @IsInt()
  @Min(1)
  @Max(65_535)
  toPort?: number;

  /** If true, the address is added as a virtual IP if it is not one yet. */
  @ApiPropertyOptional({ default: false })
  @Optional()
  @IsBoolean()
  createAddress?: boolean;

  /** Settings for all created services, in addition to those of the template. */
  @Optional()
  @IsObject()
  @ValidateNested()
  @Type(() => VirtualServiceSettings)
  spec?: VirtualServiceSettings;

  @ApiPropertyOptional({ type: [CreateRealServer], default: [] })
  @Optional()
  @IsArray()
  @ArrayMaxSize(4096)
  @IsObject({ each: true })
  @ValidateNested({ each: true })
  @Type(() => CreateRealServer)
  realServers?: CreateRealServer[];
}
