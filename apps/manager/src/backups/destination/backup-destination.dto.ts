import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsBoolean } from 'class-validator';
import { IsLine, Optional } from '../../platform/http/bodies/text.js';

const PLACE = 'sftp://backup@nas.example/srv/backups';
const KINDS = ['manager', 'store', 'database-service'] as const;
const STATES = ['off', 'unknown', 'waiting', 'running', 'done', 'failed'] as const;

export class SetBackupDestination {
  /** A directory, `sftp://user@host/directory` or `s3:https://host/bucket/prefix`. The default is the saved place. */
  @ApiPropertyOptional({ maxLength: 500, example: PLACE })
  @Optional()
  @IsLine(500)
  place?: string;

  /** For S3. The saved credentials and region are the defaults as long as the host stays the same. */
  @ApiPropertyOptional({ maxLength: 256, example: '' })
  @Optional()
  @IsLine(256)
  accessKeyId?: string;

  /** For S3. It is stored encrypted, and only the recovery kit shows it. */
  @ApiPropertyOptional({ maxLength: 200, writeOnly: true, example: '' })
  @Optional()
  @IsLine(200)
  secretAccessKey?: string;

  /** For S3, if the provider needs it. An empty text removes the saved region. */
  @ApiPropertyOptional({ maxLength: 64, example: '' })
  @Optional()
  @IsLine(64)
  region?: string;

  /** For SFTP: accept the host's present key, although another one is saved. */
  @ApiPropertyOptional({ type: Boolean })
  @Optional()
  @IsBoolean()
  acceptNewHostKey?: boolean;
}

export class RunBackups {
  /** Whether to back up the manager too. The default is true. */
  @ApiPropertyOptional({ type: Boolean })
  @Optional()
  @IsBoolean()
  manager?: boolean;
}

export class BackupCoverageView {
  /** What is backed up. A store includes the mail of its sites. */
  @ApiProperty({ enum: KINDS })
  kind!: (typeof KINDS)[number];

  /** The name of the store or the database service. */
  name!: string;

  /** The node that makes the backups. */
  @ApiProperty({ type: String, nullable: true })
  nodeName!: string | null;

  /** Where the backups go. Null if none are made, or if the place is unknown. */
  @ApiProperty({ type: String, nullable: true, example: PLACE })
  place!: string | null;

  /** The state of the last backup. */
  @ApiProperty({ enum: STATES })
  state!: (typeof STATES)[number];

  /** The result of the last backup, or why there is none. */
  detail!: string;

  /** When the last successful backup began. */
  @ApiProperty({ type: String, format: 'date-time', nullable: true })
  backedUpAt!: string | null;
}

export class BackupDestinationView {
  /** Increases with each change. */
  revision!: number;

  /** Whether backups are made to the place. */
  isEnabled!: boolean;

  /** Null if no destination was ever set. */
  @ApiProperty({ type: String, nullable: true, example: PLACE })
  place!: string | null;

  /** For S3. */
  @ApiProperty({ type: String, nullable: true })
  accessKeyId!: string | null;

  /** For S3. */
  @ApiProperty({ type: String, nullable: true })
  region!: string | null;

  /** For SFTP: the only key that the host may present, as in a `known_hosts` file. */
  @ApiProperty({ type: String, nullable: true })
  hostKey!: string | null;

  /** When the current recovery kit was last downloaded. A change of the place or its credentials resets it to null. */
  @ApiProperty({ type: String, format: 'date-time', nullable: true })
  kitDownloadedAt!: Date | null;

  /** The backups of the manager, and of each store and database service. */
  @ApiProperty({ type: [BackupCoverageView] })
  coverage!: BackupCoverageView[];

  /** Weaknesses of the destination, and nodes that do not use it. */
  @ApiProperty({ type: [String] })
  warnings!: string[];
}

export class DestinationTestView {
  /** The nodes that wrote to the destination, read the data back and deleted it. */
  @ApiProperty({ type: [String] })
  nodeNames!: string[];

  /** Weaknesses of the destination, and nodes that could not test it. */
  @ApiProperty({ type: [String] })
  warnings!: string[];
}

export class BackupSshKeyView {
  /** A line for the file `authorized_keys` on the SFTP host. */
  publicKey!: string;
}

export class RecoveryKitView {
  /** A suggested name for the file. */
  fileName!: string;

  /** The content of the file. It contains secrets, so it is null in a replayed response. */
  @ApiProperty({ type: String, nullable: true })
  text!: string | null;
}
