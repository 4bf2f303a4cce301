import { ApiProperty } from '@nestjs/swagger';
import { OBSERVED_STATES, type ObservedState } from '#libs/domain';
import { UploadHostKeyView } from '../uploads/upload-account.dto.js';

export class SiteShellView {
  /** The site's setting `allowsShell`. */
  isAllowed!: boolean;

  /** Whether the app servers accept SSH logins for this site. */
  @ApiProperty({ enum: OBSERVED_STATES, enumName: 'ObservedState' })
  state!: ObservedState;

  reason!: string;

  /** The site's virtual IP. Any host name that resolves to it works, too. */
  @ApiProperty({ example: '192.0.2.80' })
  address!: string;

  @ApiProperty({ type: 'integer', example: 2223 })
  port!: number;

  /** The user names of the site's upload accounts that have a public key. */
  @ApiProperty({ type: [String], example: ['shop.ada'] })
  logins!: string[];

  /** The keys with which every node identifies itself. They are the same as for SFTP. */
  @ApiProperty({ type: [UploadHostKeyView] })
  hostKeys!: UploadHostKeyView[];
}
