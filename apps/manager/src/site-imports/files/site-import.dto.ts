import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsBoolean, IsIn, IsString, Matches, MaxLength } from 'class-validator';
import { IMPORT_SOURCE, IMPORTED_PAGES, ZIP_ENCODINGS, type ZipEncoding } from '#libs/contracts';
import { Optional } from '../../platform/http/bodies/text.js';

const SOURCE = { message: 'must be the name of a directory or file in the import directory, without a path' };
const SOURCE_KINDS = ['folder', 'archive'] as const;

class ImportedPages {
  /** The web root: the directory in the source that holds the pages. Detected automatically if absent. */
  @ApiPropertyOptional({ maxLength: 1000, example: 'homedir/public_html' })
  @Optional()
  @IsString()
  @MaxLength(1000)
  @Matches(IMPORTED_PAGES, {
    message: 'must be a directory in the source, at most eight levels deep, without a leading or trailing /',
  })
  from?: string;

  /** The encoding of the names in a ZIP archive. Without it, an archive with names that are not UTF-8 is refused. */
  @ApiPropertyOptional({ enum: ZIP_ENCODINGS, enumName: 'ZipEncoding' })
  @Optional()
  @IsIn(ZIP_ENCODINGS)
  encoding?: ZipEncoding;
}

export class ImportSite extends ImportedPages {
  /** Name of a directory or tar archive in the import directory. */
  @ApiProperty({ maxLength: 255, example: 'backup-shop.tar.gz' })
  @IsString()
  @Matches(IMPORT_SOURCE, SOURCE)
  source!: string;
}

export class ExamineImport extends ImportedPages {
  /** The source to inspect. If absent, the available sources are only listed. */
  @ApiPropertyOptional({ maxLength: 255, example: 'backup-shop.tar.gz' })
  @Optional()
  @IsString()
  @Matches(IMPORT_SOURCE, SOURCE)
  source?: string;

  /**
   * If true, the request fails if an import of the source would be refused now, for example for lack of space. If the
   * source is too large to check in time, it fails with `command-timeout`.
   */
  @ApiPropertyOptional({ default: false })
  @Optional()
  @IsBoolean()
  isStrict?: boolean;
}

export class ImportSourceView {
  @ApiProperty({ example: 'backup-shop.tar.gz' })
  name!: string;

  @ApiProperty({ enum: SOURCE_KINDS })
  kind!: (typeof SOURCE_KINDS)[number];

  /** Size of the archive. Null for a directory. */
  @ApiProperty({ type: 'integer', format: 'int64', nullable: true })
  bytes!: number | null;

  @ApiProperty({ type: 'string', format: 'date-time' })
  changedAt!: string;
}

export class ImportLeftOutView {
  /** A directory in the source. `a/*` stands for the files directly in `a`. */
  @ApiProperty({ example: 'homedir/mail' })
  path!: string;

  @ApiProperty({ type: 'integer' })
  files!: number;

  @ApiProperty({ type: 'integer', format: 'int64' })
  bytes!: number;
}

export class ImportPlanView {
  /** The web root in the source; empty for the whole source. Null if you must pick one of `choices`. */
  @ApiProperty({ type: 'string', nullable: true, example: 'homedir/public_html' })
  from!: string | null;

  /** Directories that could be the web root. */
  @ApiProperty({ type: [String] })
  choices!: string[];

  @ApiProperty({ type: 'integer' })
  files!: number;

  @ApiProperty({ type: 'integer', format: 'int64' })
  bytes!: number;

  /** The parts of the source that are not imported. */
  @ApiProperty({ type: [ImportLeftOutView] })
  leftOut!: ImportLeftOutView[];
}

export class ImportExaminationView {
  /** The node that has the site's files. */
  @ApiProperty({ example: 'storage-1' })
  node!: string;

  /** The import directory on that node. Copy the files to import there. */
  @ApiProperty({ example: '/srv/imports' })
  folder!: string;

  @ApiProperty({ type: [ImportSourceView] })
  sources!: ImportSourceView[];

  /** How many more bytes the site may use. Null if unknown. */
  @ApiProperty({ type: 'integer', format: 'int64', nullable: true })
  roomBytes!: number | null;

  /** What the import would do. Null if no source was given. */
  @ApiProperty({ type: ImportPlanView, nullable: true })
  plan!: ImportPlanView | null;
}
