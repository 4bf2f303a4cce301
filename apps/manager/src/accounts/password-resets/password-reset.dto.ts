import { ApiProperty } from '@nestjs/swagger';
import { NewPassword } from '../../access/authentication/password.js';
import { IsLine } from '../../platform/http/bodies/text.js';

export class RequestPasswordReset {
  /** The user name or the e-mail address of a customer. */
  @ApiProperty({ example: 'owner@shop.example' })
  @IsLine(254)
  user!: string;
}

export class ResetPassword {
  /** The part of the link after `#reset-password=`. */
  @ApiProperty({ writeOnly: true, example: 'Zx3…' })
  @IsLine(256)
  secret!: string;

  @NewPassword()
  newPassword!: string;
}

export class PasswordResetView {
  /** The user who can now log in with the new password. */
  @ApiProperty({ example: 'shop-owner' })
  userName!: string;
}
