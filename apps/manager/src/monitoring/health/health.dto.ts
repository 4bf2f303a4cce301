import { ApiProperty } from '@nestjs/swagger';
import { OBSERVED_STATES, type ObservedState } from '#libs/domain';

export class TallyView {
  @ApiProperty({ type: 'integer' })
  up!: number;

  @ApiProperty({ type: 'integer' })
  degraded!: number;

  @ApiProperty({ type: 'integer' })
  unknown!: number;

  @ApiProperty({ type: 'integer' })
  down!: number;
}

export class ServiceTallyView extends TallyView {
  /** Changed a moment ago, and not yet known: directors and checks are at it. Counted in none of the others. */
  @ApiProperty({ type: 'integer' })
  applying!: number;
}

export class PartView {
  @ApiProperty({ example: 'queue' })
  name!: string;

  @ApiProperty({ enum: OBSERVED_STATES, enumName: 'ObservedState' })
  state!: ObservedState;

  reason!: string;
}

export class GapView {
  from!: Date;
  to!: Date;
}

export class HealthView {
  /** The worst of all that is expected; what has not been seen for ten seconds counts as unknown. */
  @ApiProperty({ enum: OBSERVED_STATES, enumName: 'ObservedState' })
  state!: ObservedState;

  @ApiProperty({ example: 'node-1 is unknown: node-1 has been silent for 11 s.' })
  reason!: string;

  at!: Date;

  /** Nodes that are expected; those that join, leave, or are in maintenance are not. */
  nodes!: TallyView;

  /** Virtual services that are enabled. */
  virtualServices!: ServiceTallyView;

  /** The queue; and `storage`, `sites`, `sms` and `redundancy` while clients feel an outage of them. */
  @ApiProperty({ type: [PartView] })
  parts!: PartView[];

  /** How many stores, sites, SMS services and writer roles serve no client: the alarms with `isOutage`. */
  @ApiProperty({ type: 'integer' })
  outages!: number;

  /** Alarms that nobody has acknowledged. */
  @ApiProperty({ type: 'integer' })
  openAlarms!: number;

  /** When, in the last day, no manager looked at the cluster for more than a minute: no event tells how it was then. */
  @ApiProperty({ type: [GapView] })
  unwatched!: GapView[];
}
