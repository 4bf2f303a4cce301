import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import {
  ArrayMaxSize,
  IsArray,
  IsBoolean,
  IsIn,
  IsObject,
  IsString,
  Matches,
  MaxLength,
  ValidateNested,
} from 'class-validator';
import { ULID } from '#libs/domain';
import { ListQuery } from '../../platform/http/lists/list.dto.js';
import { ObjectView } from '../../platform/http/bodies/object.dto.js';
import { IsLine, Name, Optional } from '../../platform/http/bodies/text.js';
import { IMPORT_SOURCES, type ImportSource } from './import.entity.js';
import { SHADOW_PRESENCES, type ShadowPresence } from './director-comparison.js';

const TEXT_MAX = 1_000_000;

/** A file that the configuration includes. */
export class IncludedFile {
  /** The path as it appears in the `include` directive. */
  @ApiProperty({ example: 'conf.d/web.conf', maxLength: 500 })
  @IsLine(500)
  path!: string;

  @ApiProperty({ maxLength: TEXT_MAX })
  @IsString()
  @MaxLength(TEXT_MAX)
  text!: string;
}

export class CreateImport {
  /** `director` imports the live IPVS table that a director reports. The other sources import the text of a file. */
  @ApiProperty({ enum: IMPORT_SOURCES, enumName: 'ImportSource' })
  @IsIn(IMPORT_SOURCES)
  source!: ImportSource;

  /** The full text of keepalived.conf or ldirectord.cf, or the output of `ipvsadm -Sn`. */
  @ApiPropertyOptional({ maxLength: TEXT_MAX })
  @Optional()
  @IsString()
  @MaxLength(TEXT_MAX)
  text?: string;

  /** The files that keepalived.conf includes. */
  @ApiPropertyOptional({ type: [IncludedFile] })
  @Optional()
  @IsArray()
  @ArrayMaxSize(100)
  @IsObject({ each: true })
  @ValidateNested({ each: true })
  @Type(() => IncludedFile)
  files?: IncludedFile[];

  /** The value of `keepalived -i`. Lines that begin with `@name` apply only if the name matches. */
  @ApiPropertyOptional({ example: 'lb1' })
  @Optional()
  @Name('lb1')
  configId?: string;

  /** The director whose table is imported or compared. Defaults to all directors. */
  @ApiPropertyOptional({ example: '01J9Z3N8Q4W7Y2T5R6V0X1B3C5' })
  @Optional()
  @Matches(ULID, { message: 'must be the id of a node' })
  directorId?: string;
}

export class AdoptService {
  /** A name to use instead of the proposed name. */
  @Optional()
  @Name('shop')
  @ApiProperty({ required: false })
  name?: string;

  /**
   * If true, real servers that are in the kernel but not in the import may be removed, which ends their connections.
   */
  @ApiPropertyOptional({ default: false })
  @Optional()
  @IsBoolean()
  acceptRemovals?: boolean;
}

export class ImportsQuery extends ListQuery {
  @ApiPropertyOptional({ enum: IMPORT_SOURCES, enumName: 'ImportSource' })
  @Optional()
  @IsIn(IMPORT_SOURCES)
  source?: ImportSource;
}

export class SourceView {
  @ApiProperty({ example: 'keepalived.conf' })
  file!: string;

  @ApiProperty({ type: 'integer', example: 43 })
  line!: number;
}

export class FoundAddressView {
  @ApiProperty({ example: '192.0.2.80' })
  address!: string;

  @ApiProperty({ type: 'integer', example: 24 })
  prefixLength!: number;

  @ApiProperty({ type: 'string', nullable: true, example: 'eth0' })
  device!: string | null;

  source!: SourceView;
}

/** A directive that was not imported, with the reason. */
export class NotTakenView extends SourceView {
  @ApiProperty({ type: 'integer' })
  lastLine!: number;

  text!: string;
  why!: string;

  /** What to do instead. Null if no action is needed. */
  @ApiProperty({ type: 'string', nullable: true })
  whatInstead!: string | null;
}

export class ShadowStepView {
  @ApiProperty({ example: 'ipvsadm -e -t 192.0.2.80:80 -r 10.0.0.1:80 -g -w 5 -x 0 -y 0' })
  command!: string;

  @ApiProperty({ example: 'weight 1 → 5' })
  reason!: string;
}

export class CarriesView {
  @ApiProperty({ example: 'eth0' })
  device!: string;

  @ApiProperty({ type: 'integer' })
  prefixLength!: number;
}

/** What one director would change if it adopted the service now. */
export class ShadowView {
  directorId!: string;
  directorName!: string;

  /** The time of the director's last report. Null if it has never reported. */
  @ApiProperty({ type: 'string', format: 'date-time', nullable: true })
  at!: string | null;

  @ApiProperty({ enum: SHADOW_PRESENCES, enumName: 'ShadowPresence' })
  presence!: ShadowPresence;

  /** The kernel changes. Empty if the service stays as it is, and null if the director has not reported recently. */
  @ApiProperty({ type: [ShadowStepView], nullable: true })
  steps!: ShadowStepView[] | null;

  /** The device on which the director already holds the virtual IP. */
  @ApiProperty({ type: CarriesView, nullable: true })
  carries!: CarriesView | null;
}

export const IMPORTED_STATES = ['shadow', 'adopted', 'skipped'] as const;
export type ImportedState = (typeof IMPORTED_STATES)[number];

export class KeyHolderView {
  id!: string;

  @ApiProperty({ example: 'shop' })
  name!: string;
}

export class ImportedServiceView {
  /** Identifies the service in the URLs of this import. Counts from 1. */
  @ApiProperty({ type: 'integer', example: 1 })
  number!: number;

  @ApiProperty({ example: 'shop' })
  name!: string;

  @ApiProperty({ example: 'tcp 192.0.2.80:80' })
  key!: string;

  @ApiProperty({ enum: IMPORTED_STATES, enumName: 'ImportedState' })
  state!: ImportedState;

  /** The virtual service spec that adoption would create. Passwords are null. */
  @ApiProperty({ type: 'object', additionalProperties: true })
  spec!: Record<string, unknown>;

  source!: SourceView;

  @ApiProperty({ type: [String] })
  remarks!: string[];

  /** The virtual service that was created by adopting it. */
  @ApiProperty({ type: 'string', nullable: true })
  virtualServiceId!: string | null;

  /** Another virtual service that already has this address and port, or this mark. It prevents the adoption. */
  @ApiProperty({ type: KeyHolderView, nullable: true })
  takenBy!: KeyHolderView | null;

  /** Empty while `takenBy` is set. */
  @ApiProperty({ type: [ShadowView] })
  shadows!: ShadowView[];
}

class ImportHead extends ObjectView {
  @ApiProperty({ enum: IMPORT_SOURCES, enumName: 'ImportSource' })
  source!: ImportSource;

  /** The director that the import is compared with. Null means all directors. */
  @ApiProperty({ type: 'string', nullable: true })
  directorId!: string | null;
}

export class ImportCounts {
  @ApiProperty({ type: 'integer' })
  shadow!: number;

  @ApiProperty({ type: 'integer' })
  adopted!: number;

  @ApiProperty({ type: 'integer' })
  skipped!: number;

  /** The number of directives that were not imported. */
  @ApiProperty({ type: 'integer' })
  notTaken!: number;
}

/** The summary of an import that appears in lists. */
export class ImportSummaryView extends ImportHead {
  counts!: ImportCounts;
}

export class ImportView extends ImportHead {
  @ApiProperty({ type: [FoundAddressView] })
  addresses!: FoundAddressView[];

  @ApiProperty({ type: [ImportedServiceView] })
  services!: ImportedServiceView[];

  @ApiProperty({ type: [NotTakenView] })
  notTaken!: NotTakenView[];
}
