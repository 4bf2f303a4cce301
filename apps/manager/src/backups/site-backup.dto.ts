import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import {
  ArrayMaxSize,
  ArrayNotEmpty,
  IsArray,
  IsBoolean,
  IsInt,
  IsString,
  Matches,
  Max,
  MaxLength,
  Min,
} from 'class-validator';
import { BACKUP_ENTRY_TYPES, BACKUP_NAME, RESTORED_ITEMS_MAX } from '#libs/contracts';
import { Optional } from '../platform/http/bodies/text.js';
import { OPERATION_STATES, type OperationState } from '../records/operations/operation.js';

const NAME_RULE = { message: 'must be the name of a backup, such as 2026-12-20 or 2026-12-20T14:05:00Z' };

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
  @Matches(BACKUP_NAME, NAME_RULE)
  backup!: string;

  /**
   * Restore only these files and directories, given from the site's directory. Databases are then restored only if
   * `databases` names them.
   */
  @ApiPropertyOptional({ type: [String], minItems: 1, maxItems: RESTORED_ITEMS_MAX, example: ['html/wp-config.php'] })
  @Optional()
  @IsArray()
  @ArrayNotEmpty()
  @ArrayMaxSize(RESTORED_ITEMS_MAX)
  @IsString({ each: true })
  @MaxLength(2000, { each: true })
  paths?: string[];

  /**
   * Bring back only these mailboxes and their deleted messages. Files and databases are then restored only if the
   * request asks for them.
   */
  @ApiPropertyOptional({ type: [String], minItems: 1, maxItems: RESTORED_ITEMS_MAX, example: ['info@shop.example'] })
  @Optional()
  @IsArray()
  @ArrayNotEmpty()
  @ArrayMaxSize(RESTORED_ITEMS_MAX)
  @IsString({ each: true })
  mailboxes?: string[];

  /** Whether to bring back deleted messages, mailboxes and forwarders. The default is false. */
  @ApiPropertyOptional({ type: Boolean })
  @Optional()
  @IsBoolean()
  mail?: boolean;

  /**
   * Whether a restore of all files also brings back the settings, cron jobs, redirects and protected directories that
   * the site had at the backup. The default is true.
   */
  @ApiPropertyOptional({ type: Boolean })
  @Optional()
  @IsBoolean()
  settings?: boolean;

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

  /** Those of the site's current databases that the backup has. A database that was empty counts. */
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

export class BrowseSiteBackup {
  /** The name of a backup from the site's list. */
  @ApiProperty({ maxLength: 20, example: '2026-12-20' })
  @IsString()
  @MaxLength(20)
  @Matches(BACKUP_NAME, NAME_RULE)
  backup!: string;

  /** The directory to list. The default is the site's directory. */
  @ApiPropertyOptional({ type: String, maxLength: 2000, example: 'html/wp-content' })
  @Optional()
  @IsString()
  @MaxLength(2000)
  path?: string;

  /** The `nextOffset` of the previous page. */
  @ApiPropertyOptional({ type: 'integer', minimum: 0 })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(1_000_000_000)
  offset?: number;
}

export class BackupEntryView {
  name!: string;

  @ApiProperty({ enum: BACKUP_ENTRY_TYPES })
  type!: (typeof BACKUP_ENTRY_TYPES)[number];

  /** 0 for a directory or a link. */
  sizeBytes!: number;

  @ApiProperty({ type: String, format: 'date-time', nullable: true })
  modifiedAt!: string | null;
}

export class BackupDirectoryView {
  /** The directory, given from the site's directory. */
  path!: string;

  /** At most 200, sorted by name. */
  @ApiProperty({ type: [BackupEntryView] })
  entries!: BackupEntryView[];

  /** The number of entries on all pages. */
  total!: number;

  /** Null on the last page. */
  @ApiProperty({ type: Number, nullable: true })
  nextOffset!: number | null;
}

export class BackupRunView {
  operationId!: string;

  title!: string;

  @ApiProperty({ enum: OPERATION_STATES })
  state!: OperationState;

  createdAt!: Date;

  /** What was done, where the replaced data is kept, and what has failed. */
  @ApiProperty({ type: [String] })
  messages!: string[];
}

export class BackupRunsView {
  /** Newest first. */
  @ApiProperty({ type: [BackupRunView] })
  runs!: BackupRunView[];

  /** Whether the site's last restore can be undone. */
  canUndo!: boolean;
}
