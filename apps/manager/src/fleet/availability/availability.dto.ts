import { ApiProperty } from '@nestjs/swagger';

/** From worst to best. */
export const AVAILABILITY_STATES = ['down', 'waiting', 'unknown', 'partial', 'starting', 'working', 'off'] as const;
export type AvailabilityState = (typeof AVAILABILITY_STATES)[number];

/** From worst to best. */
export const SPARE_STATES = ['lost', 'none', 'unknown', 'ready'] as const;
export type SpareState = (typeof SPARE_STATES)[number];

/** Whether something works for its clients, and separately, whether it would survive the failure of a node. */
export class ClientAvailabilityView {
  /**
   * `partial`: only some requests succeed. `starting`: it is new or was just changed. `waiting`: it does not work until
   * another node has taken over. `unknown`: a recent report is missing. `off`: it was turned off on purpose.
   */
  @ApiProperty({ enum: AVAILABILITY_STATES, enumName: 'AvailabilityState' })
  state!: AvailabilityState;

  /** Empty while it works. */
  reason!: string;

  /** `ready`: another node would take over now. `lost`: a spare is set up, but could not. `none`: none is set up. */
  @ApiProperty({ enum: SPARE_STATES, enumName: 'SpareState' })
  spare!: SpareState;

  /** Why no spare is ready. It is empty while one is. */
  spareReason!: string;
}
