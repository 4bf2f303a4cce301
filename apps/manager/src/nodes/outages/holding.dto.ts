import { ApiProperty } from '@nestjs/swagger';

const KINDS = ['manager', 'voter', 'writer-role', 'virtual-ip'] as const;

/** Something that a node has now: the active manager, a vote, a writer role or a virtual IP. */
export class HoldingView {
  @ApiProperty({ enum: KINDS })
  kind!: (typeof KINDS)[number];

  /** The name of the writer role, or the virtual IP. For other kinds it is the same as `kind`. */
  name!: string;
}
