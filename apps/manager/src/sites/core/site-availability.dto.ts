import { ApiProperty } from '@nestjs/swagger';
import { ClientAvailabilityView } from '../../fleet/availability/availability.dto.js';

export const SITE_CAUSES = ['store', 'servers', 'address', 'database', 'files'] as const;
export type SiteCause = (typeof SITE_CAUSES)[number];

/** The reasons are written for the site's owner, and name no node or store. */
export class SiteAvailabilityView extends ClientAvailabilityView {
  /**
   * What keeps the site from working. Null if the site works or is off. `files` means that the web server cannot read the
   * document root.
   */
  @ApiProperty({ enum: SITE_CAUSES, nullable: true })
  cause!: SiteCause | null;
}
