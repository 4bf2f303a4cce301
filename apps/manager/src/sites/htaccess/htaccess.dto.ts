import { ApiProperty } from '@nestjs/swagger';
import { HTACCESS_EFFECTS } from '#libs/contracts';

export class HtaccessNoteView {
  /** The path below the document root. */
  @ApiProperty({ example: 'wp-admin/.htaccess' })
  file!: string;

  @ApiProperty({ type: 'integer' })
  line!: number;

  @ApiProperty({ example: 'Require valid-user' })
  text!: string;

  /**
   * `exposed`: the line denies something, and has no effect. `closed`: nobody gets the files that the line concerns,
   * although it admits some visitors or runs a script. `ignored`: any other line without effect.
   */
  @ApiProperty({ enum: HTACCESS_EFFECTS, enumName: 'HtaccessEffect' })
  effect!: (typeof HTACCESS_EFFECTS)[number];

  /** What visitors get and what to do, where the effect alone does not say it. */
  explanation?: string | undefined;
}

export class HtaccessView {
  /** The app server that has read the files. */
  @ApiProperty({ example: 'node-1' })
  node!: string;

  @ApiProperty({ type: 'integer' })
  fileCount!: number;

  /** False if the site has too many files to search them all in time. */
  isComplete!: boolean;

  /** How many lines are not applied as they are written. */
  @ApiProperty({ type: 'integer' })
  noteCount!: number;

  /** Up to 100 of these lines, the most serious first. */
  @ApiProperty({ type: [HtaccessNoteView] })
  notes!: HtaccessNoteView[];
}
