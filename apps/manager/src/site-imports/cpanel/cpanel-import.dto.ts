import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ArrayMaxSize, IsArray, IsString, Matches } from 'class-validator';
import { IMPORT_SOURCE } from '#libs/contracts';
import { Optional } from '../../platform/http/bodies/text.js';

export class ImportCpanelAccount {
  /** The name of the backup in the import directory of the node that serves the databases. */
  @ApiProperty({ maxLength: 255, example: 'cpmove-shop.tar.gz' })
  @IsString()
  @Matches(IMPORT_SOURCE, { message: 'must be the name of a backup in the import directory, without a path' })
  source!: string;

  /** The databases to import, if the account is split into several sites. The default is all. */
  @ApiPropertyOptional({ type: [String], maxItems: 100, example: ['shop_wp'] })
  @Optional()
  @IsArray()
  @ArrayMaxSize(100)
  @IsString({ each: true })
  databases?: string[];

  /** The name of the database service. Needed only if there are several, and the site has no database yet. */
  @ApiPropertyOptional({ example: 'main' })
  @Optional()
  @IsString()
  service?: string;
}
