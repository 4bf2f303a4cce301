import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { ArrayMaxSize, ArrayMinSize, IsArray, IsBase64, IsInt, IsString, Max, MaxLength, Min } from 'class-validator';
import { RUN_ENDINGS, RUN_STREAMS, type RunEnding, type RunStream, SITE_RUN_LIMITS } from '#libs/contracts';
import { IsLine, Optional } from '../../platform/http/bodies/text.js';

const { commandBytes, stdinBytes, timeoutSeconds } = SITE_RUN_LIMITS;
const STDIN_MAX_LENGTH = Math.ceil(stdinBytes / 3) * 4;

export class StartSiteRun {
  /** The program and its arguments. No shell reads them, so use `sh`, `-c` and a script for pipes or patterns. */
  @ApiProperty({ type: [String], minItems: 1, maxItems: SITE_RUN_LIMITS.arguments, example: ['php', '--version'] })
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(SITE_RUN_LIMITS.arguments)
  @IsString({ each: true })
  @MaxLength(commandBytes, { each: true })
  command!: string[];

  /** The working directory: absolute, or relative to the site's directory, which is the default. */
  @ApiPropertyOptional({ example: 'html' })
  @Optional()
  @IsLine(1000)
  directory?: string;

  /** The command's standard input in base64, up to 256 KiB. It is not recorded, so it is the place for secrets. */
  @ApiPropertyOptional({ default: '', maxLength: STDIN_MAX_LENGTH })
  @Optional()
  @IsString()
  @MaxLength(STDIN_MAX_LENGTH)
  @IsBase64()
  stdin?: string;

  /** The command is killed after this time. */
  @ApiPropertyOptional({ type: 'integer', minimum: 1, maximum: timeoutSeconds.max, default: timeoutSeconds.default })
  @Optional()
  @IsInt()
  @Min(1)
  @Max(timeoutSeconds.max)
  timeoutSeconds?: number;
}

export class SiteRunView {
  id!: string;

  /** The app server that runs the command. */
  @ApiProperty({ example: 'node-1' })
  node!: string;
}

export class SiteRunQuery {
  /** `next` of the previous response. The output before this position is discarded. */
  @ApiPropertyOptional({ type: 'integer', minimum: 0, default: 0 })
  @Type(() => Number)
  @IsInt()
  @Min(0)
  @Max(SITE_RUN_LIMITS.outputBytes)
  after: number = 0;
}

export class SiteRunOutputView {
  @ApiProperty({ enum: RUN_STREAMS, enumName: 'SiteRunStream' })
  stream!: RunStream;

  /** The bytes in base64. */
  data!: string;
}

export class SiteRunEndingView {
  /** `revoked` means that the site was suspended, moved or deleted, or that its shell was switched off. */
  @ApiProperty({ enum: RUN_ENDINGS, enumName: 'SiteRunEndingReason' })
  reason!: RunEnding['reason'];

  /** As a shell reports it, so 128 plus the number of a signal that ended the command. Null unless it has `exited`. */
  @ApiProperty({ type: 'integer', nullable: true })
  exitStatus!: number | null;
}

export class SiteRunProgressView {
  @ApiProperty({ type: [SiteRunOutputView] })
  output!: SiteRunOutputView[];

  /** The value of `after` for the next request. */
  @ApiProperty({ type: 'integer' })
  next!: number;

  /** Null until the command has ended and all of its output is returned. */
  @ApiProperty({ type: SiteRunEndingView, nullable: true })
  ending!: SiteRunEndingView | null;
}
