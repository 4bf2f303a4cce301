import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ArrayMaxSize, ArrayMinSize, ArrayUnique, IsArray, IsInt, Matches, Max, Min } from 'class-validator';
import { FILER_VERDICTS, type FilerVerdict } from '#libs/contracts';
import { IsAddress } from '../../platform/http/bodies/is-address.js';
import { Nullable } from '../../platform/http/bodies/text.js';
import { EXPORT_PATH, FSID_MAX } from '../stores/store.dto.js';

/** An NFS export, given as for an external store in POST /stores. The store does not have to exist. */
export class ExamineFiler {
  /** Addresses of the NFS server, in order of preference. */
  @ApiProperty({ type: [String], maxItems: 16, example: ['10.77.0.30'] })
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(16)
  @ArrayUnique()
  @IsAddress({ each: true })
  servers!: string[];

  /** The path that the NFS server exports. */
  @ApiProperty({ example: '/export/sites' })
  @Matches(EXPORT_PATH, { message: 'must be a path that begins with / and has no spaces or commas' })
  path!: string;

  /** The fsid that the exported file system must have. Null accepts any. */
  @ApiPropertyOptional({ type: 'integer', nullable: true, minimum: 1 })
  @Nullable()
  @IsInt()
  @Min(1)
  @Max(FSID_MAX)
  fsid?: number | null;
}

export class FilerFindingView {
  /** Identifies the check, such as `may-mount`. */
  @ApiProperty({ example: 'may-mount' })
  code!: string;

  @ApiProperty({ example: 'May this node mount it?' })
  asked!: string;

  @ApiProperty({ enum: FILER_VERDICTS, enumName: 'FilerVerdict' })
  verdict!: FilerVerdict;

  @ApiProperty({ example: 'The server exports /export/sites over NFS 4.2' })
  explanation!: string;

  /** How to fix the problem. Null if there is nothing to do. */
  @ApiProperty({ type: 'string', nullable: true })
  mend!: string | null;
}

/** The results of one node. */
export class FilerNodeView {
  nodeId!: string;

  @ApiProperty({ example: 'node-1' })
  name!: string;

  /** The worst verdict among the node's findings. Also `unknown` if the node could not run the checks. */
  @ApiProperty({ enum: FILER_VERDICTS, enumName: 'FilerVerdict' })
  verdict!: FilerVerdict;

  /** The finding that decided the verdict, or the reason why no checks ran. */
  reason!: string;

  /** The server address that answered. Null if no checks ran. */
  @ApiProperty({ type: 'string', nullable: true })
  server!: string | null;

  @ApiProperty({ type: [FilerFindingView] })
  findings!: FilerFindingView[];
}

export class FilerExaminationView {
  /** The worst verdict of all nodes. With `ok` or `warning`, the export can hold sites. */
  @ApiProperty({ enum: FILER_VERDICTS, enumName: 'FilerVerdict' })
  verdict!: FilerVerdict;

  reason!: string;

  /** The results of each node that would mount the export. */
  @ApiProperty({ type: [FilerNodeView] })
  nodes!: FilerNodeView[];
}
