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
  /** Services that were just changed and whose state is not known yet. They are not included in the other counts. */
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

export class HealthProblemView {
  /** The name of the part that has the problem. */
  @ApiProperty({ example: 'nodes' })
  part!: string;

  @ApiProperty({ enum: OBSERVED_STATES, enumName: 'ObservedState' })
  state!: ObservedState;

  reason!: string;
}

export class GapView {
  from!: Date;
  to!: Date;
}

export class HealthView {
  /**
   * The worst state of everything that should be running. Anything without a report for ten seconds counts as
   * `unknown`, except that a silent node only makes the cluster `degraded` while other nodes do its work.
   */
  @ApiProperty({ enum: OBSERVED_STATES, enumName: 'ObservedState' })
  state!: ObservedState;

  /** The three worst problems. */
  @ApiProperty({ example: 'node-1 has been silent for 11 s.' })
  reason!: string;

  at!: Date;

  /** True if this cluster is a test copy that `directorate-manager recover --rehearse` has made. Otherwise absent. */
  isRehearsal?: boolean;

  /** Nodes by state, excluding those that are joining, leaving or in maintenance. */
  nodes!: TallyView;

  /** Enabled virtual services by state. */
  virtualServices!: ServiceTallyView;

  /**
   * The state of each part of the cluster. The list always contains `queue`. It also contains `nodes`, `services`,
   * `storage`, `sites`, `databases`, `uploads`, `dns`, `mail`, `sms` and `redundancy` if the cluster uses that part,
   * and `changes` while changes of the configuration are slow or impossible.
   */
  @ApiProperty({ type: [PartView] })
  parts!: PartView[];

  /** Everything that is not `up`, worst first. At most 100 problems are listed. */
  @ApiProperty({ type: [HealthProblemView] })
  problems!: HealthProblemView[];

  /**
   * The number of raised alarms with `isOutage`: stores, sites, database services, SMS services and writer roles that
   * are not serving clients.
   */
  @ApiProperty({ type: 'integer' })
  outages!: number;

  /** The number of raised alarms that have not been acknowledged. */
  @ApiProperty({ type: 'integer' })
  openAlarms!: number;

  /**
   * Periods of more than a minute, within the last day, in which no manager monitored the cluster. There are no events
   * for these periods.
   */
  @ApiProperty({ type: [GapView] })
  unwatched!: GapView[];
}
