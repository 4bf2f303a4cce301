import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ArrayMaxSize, IsArray, IsBoolean, IsString, Matches, MaxLength } from 'class-validator';
import { BACKUP_NAME } from '#libs/contracts';
import { Optional } from '../../platform/http/bodies/text.js';

export class SitePartsChoice {
  /** Whether to include the site's files. The default is true. */
  @ApiPropertyOptional({ type: Boolean })
  @Optional()
  @IsBoolean()
  files?: boolean;

  /** The names of the databases to include. The default is all databases of the site. */
  @ApiPropertyOptional({ type: [String], maxItems: 100, example: ['shop_wp'] })
  @Optional()
  @IsArray()
  @ArrayMaxSize(100)
  @IsString({ each: true })
  databases?: string[];
}

export class RestoreSiteBackup extends SitePartsChoice {
  /** The name of a backup from the site's list. */
  @ApiProperty({ maxLength: 20, example: '2026-12-20' })
  @IsString()
  @MaxLength(20)
  @Matches(BACKUP_NAME, { message: 'must be the name of a backup, such as 2026-12-20 or 2026-12-20T14:05:00Z' })
  backup!: string;

  /** Whether to bring back deleted messages, mailboxes and forwarders. The default is false. */
  @ApiPropertyOptional({ type: Boolean })
  @Optional()
  @IsBoolean()
  mail?: boolean;

  /** Whether the site's DNS zones get the records that they had at the backup. The default is false. */
  @ApiPropertyOptional({ type: Boolean })
  @Optional()
  @IsBoolean()
  zones?: boolean;

  /** Whether to replace a database even if its present contents cannot be dumped first. They are then lost. */
  @ApiPropertyOptional({ type: Boolean })
  @Optional()
  @IsBoolean()
  discardDamaged?: boolean;
}

export class SiteBackupView {
  /** The day of a nightly backup, or the time of any other backup in UTC. */
  @ApiProperty({ example: '2026-12-20' })
  name!: string;

  /** Whether the backup has the site's files. */
  hasFiles!: boolean;

  /** Those of the site's current databases that the backup has. Databases without tables are not backed up. */
  @ApiProperty({ type: [String], example: ['shop_wp'] })
  databases!: string[];
}

export class SiteBackupsView {
  /** Newest first. */
  @ApiProperty({ type: [SiteBackupView] })
  backups!: SiteBackupView[];

  /** Why the backups of the files or of the databases are missing from the list. */
  @ApiProperty({ type: [String] })
  warnings!: string[];
}
