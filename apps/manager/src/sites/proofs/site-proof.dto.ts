import { ApiProperty } from '@nestjs/swagger';
import { VISIT_STATES } from '#libs/sites';
import { CheckTrialView } from '../../load-balancing/services/trials/check-trial.dto.js';

export class SiteVisitView {
  /**
   * The result of the request. `unknown` means that the manager's own node holds the virtual IP, so the manager cannot
   * see what visitors get.
   */
  @ApiProperty({ enum: VISIT_STATES })
  state!: (typeof VISIT_STATES)[number];

  @ApiProperty({ example: 'shop.example through 192.0.2.80, from the manager: 200 after 4 ms.' })
  reason!: string;
}

export class SiteProofView extends CheckTrialView {
  /** The result of the manager's request through the virtual IP. */
  visit!: SiteVisitView;
}
