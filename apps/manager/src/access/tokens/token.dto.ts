import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import {
  ArrayMaxSize,
  ArrayMinSize,
  ArrayUnique,
  IsArray,
  IsBoolean,
  IsDefined,
  IsIn,
  IsISO8601,
  IsObject,
  ValidateIf,
  ValidateNested,
} from 'class-validator';
import { ListQuery } from '../../platform/http/lists/list.dto.js';
import { TaggedObjectView } from '../../platform/http/bodies/object.dto.js';
import { IsTags, Name, Optional } from '../../platform/http/bodies/text.js';
import { IsNetworks } from '../authentication/networks.js';
import { SCOPES, type Scope } from '../../platform/actor/scopes.js';

export class TokenSpec {
  /**
   * The scopes of the token. Scopes that a later release introduces are not added to this list. Required unless
   * `allScopes` is true.
   */
  @ApiPropertyOptional({ enum: SCOPES, enumName: 'Scope', isArray: true, example: ['services:read', 'services:write'] })
  @ValidateIf((spec: TokenSpec) => spec.allScopes !== true || spec.scopes !== undefined)
  @IsArray()
  @ArrayMinSize(1)
  @ArrayUnique()
  @IsIn(SCOPES, { each: true })
  scopes?: Scope[];

  /** Gives the token every scope that its user has at the time of a request, including scopes that later releases add. */
  @ApiPropertyOptional({ type: Boolean, default: false })
  @Optional()
  @IsBoolean()
  allScopes?: boolean;

  /**
   * When the token expires, in the form `YYYY-MM-DDThh:mm:ssZ`: at most one year from now. If another token creates this
   * one, or has issued the caller's sign-in link, a later time than that token's is shortened to it. That does not apply
   * if that token's user has `mayRotateTokens`, or if that token comes from `directorate-manager token`.
   */
  @ApiProperty({ format: 'date-time' })
  @IsISO8601({ strict: true, strictSeparator: true })
  expiresAt!: string;

  /** The networks or addresses from which the token may be used. Empty allows any address, or, if another token creates this one, the same networks as that token. */
  @ApiPropertyOptional({ type: [String], default: [], example: ['10.0.0.0/8', '2001:db8::/32'] })
  @Optional()
  @IsArray()
  @ArrayMaxSize(50)
  @ArrayUnique()
  @IsNetworks()
  allowedNetworks?: string[];
}

export class CreateToken {
  @Name('ci-deploy')
  name!: string;

  @IsTags()
  tags?: string[];

  @IsDefined()
  @IsObject()
  @ValidateNested()
  @Type(() => TokenSpec)
  spec!: TokenSpec;
}

export class TokenSpecView {
  /**
   * The scopes that the token allows at most. A token never has more permissions than its user. If `allScopes` is true,
   * the list contains every scope of this release.
   */
  @ApiProperty({ enum: SCOPES, enumName: 'Scope', isArray: true })
  scopes!: Scope[];

  /** The token has every scope of its user, including scopes that later releases add. */
  allScopes!: boolean;

  expiresAt!: Date;
  allowedNetworks!: string[];
}

export class TokenStatus {
  @ApiProperty({ enum: ['active', 'expired'] })
  state!: 'active' | 'expired';

  /** When the token was last used, accurate to 30 seconds. */
  lastUsedAt!: Date | null;

  @ApiProperty({ description: 'Id of the owner.' })
  userId!: string;

  /** The token that has created this one, or has issued its sign-in link. Revoking that token also revokes this one. */
  @ApiProperty({ type: 'string', nullable: true })
  parentId!: string | null;
}

export class TokenView extends TaggedObjectView {
  spec!: TokenSpecView;
  status!: TokenStatus;
}

export class NewTokenView extends TokenView {
  /** The bearer token. Shown only once; null when the request is repeated with the same Idempotency-Key. */
  @ApiProperty({ type: 'string', nullable: true, example: 'dt_q9G…' })
  secret!: string | null;
}

export class TokensQuery extends ListQuery {
  /** If `true`, lists the tokens of all users. This requires the scope users:read. */
  @ApiPropertyOptional({ enum: ['true', 'false'], default: 'false' })
  @IsIn(['true', 'false'])
  all: 'true' | 'false' = 'false';
}
