import { ApiProperty } from '@nestjs/swagger';
import { IsNotEmpty } from 'class-validator';
import { dumpFileName, sqlName } from '#libs/contracts';
import { IsLine } from '../../platform/http/bodies/text.js';
import { IsText } from '../../platform/schemas/is-text.js';

export class CreateSiteDump {
  /** A database user of the site that may write to the database. */
  @IsText(sqlName, 'shop_wp')
  user!: string;

  @ApiProperty({ writeOnly: true })
  @IsLine(200)
  @IsNotEmpty()
  password!: string;
}

export class ImportSiteDump extends CreateSiteDump {
  /** The name of a `.sql` or `.sql.gz` file in the site's directory `dumps`. */
  @IsText(dumpFileName, 'shop.sql.gz')
  file!: string;
}
