import { ApiProperty } from '@nestjs/swagger';
import { IsId } from './fields.js';
import { RoleNodeView } from './writer-role.dto.js';

const KINDS = ['writer-role', 'voters', 'manager', 'virtual-ip', 'virtual-service', 'store'] as const;
/** The worst first. */
export const OUTCOMES = ['lost', 'moves', 'degraded'] as const;

export class WhatIfQuery {
  /** The node that would die. */
  @IsId()
  nodeId!: string;
}

export class ConsequenceView {
  @ApiProperty({ enum: KINDS })
  kind!: (typeof KINDS)[number];

  name!: string;

  /** `degraded`: it goes on with less. */
  @ApiProperty({ enum: OUTCOMES })
  outcome!: (typeof OUTCOMES)[number];

  reason!: string;
}

/** What would happen if a node died now. */
export class WhatIfView extends RoleNodeView {
  /** Whether nothing would be lost. */
  isSurvivable!: boolean;

  /** The worst first; what would not notice it is left out. */
  @ApiProperty({ type: [ConsequenceView] })
  consequences!: ConsequenceView[];
}
