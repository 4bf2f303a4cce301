import { applyDecorators } from '@nestjs/common';
import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import {
  ArrayMaxSize,
  ArrayMinSize,
  IsArray,
  IsBoolean,
  IsIn,
  IsInt,
  IsString,
  Matches,
  Max,
  MaxLength,
  Min,
} from 'class-validator';
import { FILE_KINDS, FILE_LIMITS, fileMode, ZIP_ENCODINGS, type ZipEncoding } from '#libs/contracts';
import { Optional } from '../../platform/http/bodies/text.js';
import { IsText } from '../../platform/schemas/is-text.js';

const IsPath = (each = false): PropertyDecorator =>
  applyDecorators(
    IsString({ each }),
    MaxLength(FILE_LIMITS.pathLength, { each }),
    Matches(/^[^\p{Cc}\p{Cs}]*$/u, { each, message: 'must write control characters as \\xNN' }),
  );

const IsCount = (min: number, max = Number.MAX_SAFE_INTEGER): PropertyDecorator =>
  applyDecorators(
    Type(() => Number),
    IsInt(),
    Min(min),
    Max(max),
  );

export class FilePath {
  /** Relative to the top directory. `\xNN` stands for one byte, as it does in listed names. */
  @ApiProperty({ example: 'html/index.php' })
  @IsPath()
  path!: string;
}

export class UploadQuery extends FilePath {
  /** Stores nothing, and only checks whether a file of this size would be accepted. Send no body with it. */
  @ApiPropertyOptional({ type: 'integer', minimum: 0 })
  @Optional()
  @IsCount(0)
  checkBytes?: number;
}

export class DirectoryQuery {
  /** The directory, relative to the top directory. */
  @ApiPropertyOptional({ type: 'string', default: '', example: 'html' })
  @IsPath()
  path: string = '';

  /** Lists only names that contain this text, in any letter case. */
  @ApiPropertyOptional({ type: 'string', default: '' })
  @IsPath()
  search: string = '';

  @ApiPropertyOptional({ type: 'integer', minimum: 0, default: 0 })
  @IsCount(0)
  offset: number = 0;

  @ApiPropertyOptional({ type: 'integer', minimum: 1, maximum: FILE_LIMITS.entries, default: 100 })
  @IsCount(1, FILE_LIMITS.entries)
  limit: number = 100;
}

export class FileSelection {
  @ApiProperty({ type: [String], minItems: 1, maxItems: FILE_LIMITS.entries, example: ['html/old'] })
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(FILE_LIMITS.entries)
  @IsPath(true)
  paths!: string[];
}

export class PlaceFiles extends FileSelection {
  /** The new path. With a slash at its end, or for several paths, it is the directory to put them into. */
  @ApiProperty({ example: 'html/new' })
  @IsPath()
  to!: string;
}

export class PackFiles extends FileSelection {
  /** The path of the new archive, which must end in `.zip` or `.tar.gz`. */
  @ApiProperty({ example: 'pages.zip' })
  @IsPath()
  to!: string;
}

export class SetFileMode extends FileSelection {
  @IsText(fileMode, '644')
  mode!: string;

  /** Also changes the contents of directories. Directories then get `x` wherever the mode has `r`. */
  @ApiPropertyOptional({ default: false })
  @Optional()
  @IsBoolean()
  isRecursive?: boolean;
}

export class UnpackArchive extends FilePath {
  /** The directory that gets the archive's entries. It is created if it does not exist. */
  @ApiProperty({ example: 'html' })
  @IsPath()
  to!: string;

  /** Without this, nothing is unpacked if one of the files exists. */
  @ApiPropertyOptional({ default: false })
  @Optional()
  @IsBoolean()
  replacesFiles?: boolean;

  /** The encoding of the names in a ZIP archive. Without it, an archive with names that are not UTF-8 is refused. */
  @ApiPropertyOptional({ enum: ZIP_ENCODINGS, enumName: 'ZipEncoding' })
  @Optional()
  @IsIn(ZIP_ENCODINGS)
  encoding?: ZipEncoding;
}

export class UnpackWarningsView {
  /** For example, that some names are not UTF-8. */
  @ApiProperty({ type: [String] })
  warnings!: string[];
}

export class FileEntryView {
  /** Control characters, and bytes that are not UTF-8, are written as `\xNN`. Paths accept the name as it is here. */
  name!: string;

  /** A link has the kind, size and mode of its target. */
  @ApiProperty({ enum: FILE_KINDS, enumName: 'FileKind' })
  kind!: (typeof FILE_KINDS)[number];

  @ApiProperty({ type: 'integer' })
  bytes!: number;

  @ApiProperty({ example: '644' })
  mode!: string;

  @ApiProperty({ format: 'date-time' })
  modifiedAt!: string;

  @ApiProperty({ type: String, nullable: true })
  linkTarget!: string | null;
}

export class DirectoryView {
  /** The number of matching entries on all pages. */
  @ApiProperty({ type: 'integer' })
  total!: number;

  /** Directories come first, and each kind is sorted by name. */
  @ApiProperty({ type: [FileEntryView] })
  entries!: FileEntryView[];
}
