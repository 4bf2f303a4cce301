import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsBoolean, IsEmail, IsNotEmpty, IsString, Matches, MaxLength } from 'class-validator';
import { IMPORT_SOURCE } from '#libs/contracts';
import { IsLine, Optional } from '../../platform/http/bodies/text.js';

export class InstallWordpress {
  /** The name of a tar archive or directory with WordPress, in the import directory of any app server. */
  @ApiProperty({ maxLength: 255, example: 'wordpress.tar.gz' })
  @IsString()
  @Matches(IMPORT_SOURCE, {
    message: 'must be the name of a directory or file in the import directory, without a path',
  })
  source!: string;

  /** One of the site's databases, which has no tables of WordPress. */
  @ApiProperty({ example: 'db_shop' })
  @IsLine(64)
  database!: string;

  /** By default, the user with the name of the database. */
  @Optional()
  @IsLine(80)
  databaseUser?: string;

  @ApiProperty({ writeOnly: true })
  @IsLine(200)
  @IsNotEmpty()
  databasePassword!: string;

  /** By default, the site's first domain. */
  @Optional()
  @IsLine(200)
  @IsNotEmpty()
  title?: string;

  @ApiPropertyOptional({ default: 'admin' })
  @Optional()
  @Matches(/^\w[\w.@-]{0,49}$/, { message: 'must have up to 50 letters, digits and _ . @ -' })
  adminName?: string;

  @ApiProperty({ example: 'owner@shop.example' })
  @IsEmail({ allow_utf8_local_part: false })
  @MaxLength(100)
  adminEmail!: string;

  @ApiProperty({ writeOnly: true, example: 'a long password' })
  @Matches(/^\S.{10,198}\S$/, { message: 'must have 12 to 200 characters, without a space at either end' })
  @IsLine(200)
  adminPassword!: string;

  /** Becomes the site's `usesPageCache`, and stays so even if the installation fails. */
  @ApiPropertyOptional({ default: true })
  @Optional()
  @IsBoolean()
  usesPageCache?: boolean;
}
