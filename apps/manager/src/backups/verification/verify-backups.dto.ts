import { ApiPropertyOptional } from '@nestjs/swagger';
import { IsBoolean, Matches } from 'class-validator';
import { ULID } from '#libs/domain';
import { Optional } from '../../platform/http/bodies/text.js';

export class VerifyBackups {
  /** Restore only this site, and read only its repositories. The default is all sites. */
  @ApiPropertyOptional({ type: String, pattern: ULID.source })
  @Optional()
  @Matches(ULID, { message: 'must be the id of a site' })
  siteId?: string;

  /** Read all data of each repository back, instead of a thirtieth. */
  @ApiPropertyOptional({ type: Boolean })
  @Optional()
  @IsBoolean()
  readAll?: boolean;

  /** Delete the snapshots that lack data, with all sites in them. This needs the scope `backups:write`. */
  @ApiPropertyOptional({ type: Boolean })
  @Optional()
  @IsBoolean()
  discardDamaged?: boolean;
}
