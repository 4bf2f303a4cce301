import { ApiPropertyOptional } from '@nestjs/swagger';
import { IsNotEmpty, ValidateIf } from 'class-validator';
import { dumpFileName, sqlName } from '#libs/contracts';
import { IsLine, Optional } from '../../platform/http/bodies/text.js';
import { IsText } from '../../platform/schemas/is-text.js';

export class CreateSiteDump {
  /** A database user of the site that may write to the database. The default is an internal user of the site. */
  @ApiPropertyOptional()
  @Optional()
  @IsText(sqlName, 'shop_wp')
  user?: string;

  /** The password of `user`. */
  @ApiPropertyOptional({ writeOnly: true })
  @ValidateIf(({ user }: CreateSiteDump) => user !== undefined)
  @IsLine(200)
  @IsNotEmpty()
  password?: string;
}

export class ImportSiteDump extends CreateSiteDump {
  /** The name of a `.sql`, `.sql.gz` or `.zip` file in the site's directory `dumps`. */
  @IsText(dumpFileName, 'shop.sql.gz')
  file!: string;
}
