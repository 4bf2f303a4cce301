import { ApiProperty } from '@nestjs/swagger';
import { AVAILABILITY_STATES, type AvailabilityState } from '../../fleet/availability/availability.dto.js';
import { AffectedSiteView } from '../../records/alarms/alarm.dto.js';
import { SITE_CAUSES, type SiteCause } from '../../sites/core/site-availability.dto.js';

/** Sites that do not work for the same reason. */
export class SiteProblemView {
  @ApiProperty({ enum: AVAILABILITY_STATES, enumName: 'AvailabilityState' })
  state!: AvailabilityState;

  @ApiProperty({ enum: SITE_CAUSES })
  cause!: SiteCause;

  @ApiProperty({ type: 'integer' })
  count!: number;

  @ApiProperty({ example: '1 waits for its database' })
  text!: string;

  /** The first five. */
  @ApiProperty({ type: [AffectedSiteView] })
  sites!: AffectedSiteView[];
}
