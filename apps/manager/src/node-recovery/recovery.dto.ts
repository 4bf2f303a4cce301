import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ArrayMaxSize, IsArray, IsBoolean, IsISO8601, IsString, Matches, MaxLength } from 'class-validator';
import { Optional } from '../platform/http/bodies/text.js';
import { type Part, PART_KINDS } from './model/recovery.js';

const NOT_A_DAY = { message: 'must be a day, such as 2026-12-20' };

/** Without `stores`, `databaseServices` and `mail`, the node gets everything whose nodes have all been removed. */
export class RecoverNode {
  /** The last day whose backups are used. The default is the day of an unfinished recovery, or else today. */
  @ApiPropertyOptional({ type: String, maxLength: 10, example: '2026-12-20' })
  @Optional()
  @Matches(/^\d{4}-\d\d-\d\d$/, NOT_A_DAY)
  @IsISO8601({ strict: true }, NOT_A_DAY)
  day?: string;

  /** The names of the stores to recover. Name a store of this node if only its disk was lost. */
  @ApiPropertyOptional({ type: [String], maxItems: 64, example: ['main'] })
  @Optional()
  @IsArray()
  @ArrayMaxSize(64)
  @IsString({ each: true })
  stores?: string[];

  /** The names of the database services to recover. Name a service of this node if only its disk was lost. */
  @ApiPropertyOptional({ type: [String], maxItems: 64, example: ['main'] })
  @Optional()
  @IsArray()
  @ArrayMaxSize(64)
  @IsString({ each: true })
  databaseServices?: string[];

  /** Whether the node gets the mail service. The mailboxes are recovered with their stores. */
  @ApiPropertyOptional({ type: Boolean })
  @Optional()
  @IsBoolean()
  mail?: boolean;

  /** An empty disk for the store, if exactly one store is recovered. By default, stores are put into image files. */
  @ApiPropertyOptional({ type: String, maxLength: 205, example: '/dev/sdb' })
  @Optional()
  @MaxLength(205)
  @Matches(/^\/dev\/[A-Za-z0-9/_.:+-]+$/, { message: 'must be the path of a device, such as /dev/sdb' })
  device?: string;

  /** Whether the directories and databases that cannot be restored go into service empty. */
  @ApiPropertyOptional({ type: Boolean })
  @Optional()
  @IsBoolean()
  acceptDataLoss?: boolean;
}

export class RecoveryPartView {
  @ApiProperty({ enum: PART_KINDS })
  kind!: Part['kind'];

  name!: string;

  /** What happens to it. */
  detail!: string;
}

export class RecoveryPlanView {
  /** Empty if there is nothing to recover. */
  @ApiProperty({ type: [RecoveryPartView] })
  parts!: RecoveryPartView[];

  /** The roles that the node gets. */
  @ApiProperty({ type: [String], example: ['storage'] })
  addedRoles!: string[];

  /** The number of sites that are unavailable until their data is restored. */
  heldSiteCount!: number;

  @ApiProperty({ type: [String] })
  warnings!: string[];
}
