import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { NewPassword } from '../../access/authentication/password.js';
import { IsName, Name, Optional } from '../../platform/http/bodies/text.js';

export class SaveLogin {
  @Name('ada')
  name!: string;

  /** The user need not change it. A new login without a password needs a sign-in link or a password reset. */
  @Optional()
  @ApiPropertyOptional()
  @NewPassword()
  password?: string;
}

export class LoginView {
  id!: string;

  @ApiProperty({ example: 'ada' })
  name!: string;
}

export class CreateSignInLink {
  /** The name of a login of the account. The default is its oldest enabled login. */
  @ApiPropertyOptional({ example: 'ada' })
  @Optional()
  @IsName()
  login?: string;
}

export class SignInLinkView {
  /** Opens the panel as the login, once. Null in a repeated response. */
  @ApiProperty({ type: 'string', nullable: true, example: 'https://panel.hosting.example:7443/panel/#sign-in=Zx3…' })
  url!: string | null;

  @ApiProperty({ example: 'ada' })
  login!: string;

  expiresAt!: Date;
}
