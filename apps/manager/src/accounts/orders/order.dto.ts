import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsBoolean, IsString, Matches, MaxLength } from 'class-validator';
import { NewPassword } from '../../access/authentication/password.js';
import { IsLine, IsName, Name, Optional } from '../../platform/http/bodies/text.js';
import { EMAIL, EMAIL_MAX_LENGTH, EXTERNAL_ID_MAX_LENGTH, NOT_AN_EMAIL } from '../account.dto.js';

export class AccountOrder {
  /** The name of the account. It is independent of the site's Linux user, which is named after the domain. */
  @Name('acme')
  name!: string;

  /** The name of the plan. Without it, the account has no limits. */
  @ApiPropertyOptional({ example: 'small' })
  @Optional()
  @IsName()
  plan?: string;

  /** The domain of the first site, in any common form. */
  @ApiProperty({ example: 'acme.example', maxLength: 2000 })
  @IsString()
  @MaxLength(2000)
  domain!: string;

  /** Takes the domain and all names in it from the sites that have them. This needs the scope `sites:write`. */
  @ApiPropertyOptional()
  @Optional()
  @IsBoolean()
  takesOverDomain?: boolean;

  @ApiPropertyOptional({ example: 'ada@acme.example' })
  @Optional()
  @Matches(EMAIL, { message: NOT_AN_EMAIL })
  @IsLine(EMAIL_MAX_LENGTH)
  email?: string;

  /** The ID of the purchase in the billing system. It keeps two customers who order the same name and domain apart. */
  @ApiPropertyOptional({ example: '4711' })
  @Optional()
  @IsLine(EXTERNAL_ID_MAX_LENGTH)
  externalId?: string;

  /** The name of the first login. The default is the name of the account. */
  @ApiPropertyOptional({ example: 'ada' })
  @Optional()
  @IsName()
  login?: string;

  /** The password of the login, which need not be changed. Without it, the login can only use sign-in links. */
  @Optional()
  @ApiPropertyOptional()
  @NewPassword()
  password?: string;
}
