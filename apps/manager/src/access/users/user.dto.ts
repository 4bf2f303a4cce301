import { applyDecorators } from '@nestjs/common';
import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { IsBoolean, IsDefined, IsIn, IsObject, Matches, ValidateNested } from 'class-validator';
import { ListQuery } from '../../platform/http/lists/list.dto.js';
import { TaggedObjectView } from '../../platform/http/bodies/object.dto.js';
import { IsLine, IsName, IsTags, Name, Nullable, Optional } from '../../platform/http/bodies/text.js';
import { NewPassword } from '../authentication/password.js';
import { USER_ORIGINS, type UserOrigin } from '../authentication/user-origin.js';
import { USER_ROLES, type UserRole } from '../../platform/actor/scopes.js';

/** Refuses the characters that would make a list of recipients out of the address. */
const IsEmailOrEmpty = (): PropertyDecorator =>
  applyDecorators(
    IsLine(254),
    Matches(/^([^\s@,;:<>()"]+@[^\s@,;:<>()"]+)?$/, { message: 'must be one e-mail address, or empty' }),
  );

export class UserSpec {
  @ApiPropertyOptional({ example: 'Ada Lovelace', default: '' })
  @Optional()
  @IsLine(100)
  displayName?: string;

  /** Where a customer's password reset links go. If empty, they go to the address of the account. */
  @ApiPropertyOptional({ example: 'owner@shop.example' })
  @Optional()
  @IsEmailOrEmpty()
  email?: string;

  /** Viewers can read. Operators can also change nodes, services, storage, sites and SMS. Admins can do everything. */
  @ApiProperty({ enum: USER_ROLES, enumName: 'UserRole', example: 'operator' })
  @IsIn(USER_ROLES)
  role!: UserRole;

  /** A disabled user cannot log in, and their tokens do not work. */
  @ApiPropertyOptional({ default: true })
  @Optional()
  @IsBoolean()
  enabled?: boolean;

  /** Lets the user's tokens create tokens that outlive them, so that a program can replace its own token. */
  @Optional()
  @IsBoolean()
  mayRotateTokens?: boolean;

  /** The account that this user is a login of, or null. Such a user is a customer who manages the account's sites. */
  @ApiPropertyOptional({ type: 'string', nullable: true, example: null })
  @Nullable()
  @IsName()
  account?: string | null;
}

export class UserSpecPatch {
  @Optional()
  @IsLine(100)
  displayName?: string;

  /** Where a customer's password reset links go. If empty, they go to the address of the account. */
  @ApiPropertyOptional({ example: 'owner@shop.example' })
  @Optional()
  @IsEmailOrEmpty()
  email?: string;

  @ApiPropertyOptional({ enum: USER_ROLES, enumName: 'UserRole' })
  @Optional()
  @IsIn(USER_ROLES)
  role?: UserRole;

  /** Setting this to true also ends a lockout. */
  @Optional()
  @IsBoolean()
  enabled?: boolean;

  /** Lets the user's tokens create tokens that outlive them, so that a program can replace its own token. */
  @Optional()
  @IsBoolean()
  mayRotateTokens?: boolean;

  /** The account that this user is a login of, or null. Such a user is a customer who manages the account's sites. */
  @ApiPropertyOptional({ type: 'string', nullable: true, example: null })
  @Nullable()
  @IsName()
  account?: string | null;
}

export class CreateUser {
  @Name('ada')
  name!: string;

  @NewPassword()
  password!: string;

  @IsTags()
  tags?: string[];

  @IsDefined()
  @IsObject()
  @ValidateNested()
  @Type(() => UserSpec)
  spec!: UserSpec;
}

export class PatchUser {
  /** A new password set by an admin. It ends the user's sessions and tokens, and the user is asked to change it. */
  @Optional()
  @NewPassword()
  @ApiPropertyOptional()
  password?: string;

  @IsTags()
  tags?: string[];

  @Optional()
  @IsObject()
  @ValidateNested()
  @Type(() => UserSpecPatch)
  spec?: UserSpecPatch;
}

export class ChangePassword {
  @IsLine(256)
  currentPassword!: string;

  @NewPassword()
  newPassword!: string;
}

export class ChangeEmail {
  @IsLine(256)
  currentPassword!: string;

  /** An empty text removes the address. */
  @ApiProperty({ example: 'owner@shop.example' })
  @IsEmailOrEmpty()
  email!: string;
}

export class UserStatus {
  lastLogInAt!: Date | null;

  /** When the lockout after too many failed logins ends; null if the user is not locked. */
  lockedUntil!: Date | null;

  /**
   * The sessions and tokens of an LDAP or OpenID Connect user work until this time. It moves with each login, and each
   * time that the source confirms the user. Null for local users.
   */
  confirmedUntil!: Date | null;

  mustChangePassword!: boolean;

  /** Whether login requires a code in addition to the password. */
  hasSecondFactor!: boolean;

  /**
   * Where the name, role and password are managed: in Directorate (`own`), in the LDAP directory, or at the OpenID
   * Connect provider.
   */
  @ApiProperty({ enum: USER_ORIGINS, enumName: 'UserOrigin' })
  origin!: UserOrigin;
}

export class UserSpecView {
  displayName!: string;

  email!: string;

  @ApiProperty({ enum: USER_ROLES, enumName: 'UserRole' })
  role!: UserRole;

  enabled!: boolean;

  mayRotateTokens!: boolean;

  @ApiProperty({ type: 'string', nullable: true })
  account!: string | null;
}

export class UserView extends TaggedObjectView {
  spec!: UserSpecView;
  status!: UserStatus;
}

export class UsersQuery extends ListQuery {
  @Optional()
  @IsLine(63)
  name?: string;

  @ApiPropertyOptional({ enum: USER_ROLES, enumName: 'UserRole' })
  @Optional()
  @IsIn(USER_ROLES)
  role?: UserRole;
}
