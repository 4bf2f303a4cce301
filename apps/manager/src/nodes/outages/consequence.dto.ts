import { ApiProperty } from '@nestjs/swagger';

const KINDS = ['writer-role', 'voters', 'manager', 'virtual-ip', 'virtual-service', 'store', 'mail-service'] as const;
/** The possible outcomes, ordered from worst to mildest. */
export const OUTCOMES = ['lost', 'moves', 'degraded'] as const;

export class ConsequenceView {
  @ApiProperty({ enum: KINDS })
  kind!: (typeof KINDS)[number];

  name!: string;

  /**
   * What would happen to the affected object. `degraded` means that the object keeps working, with less capacity or
   * redundancy.
   */
  @ApiProperty({ enum: OUTCOMES })
  outcome!: (typeof OUTCOMES)[number];

  reason!: string;
}
