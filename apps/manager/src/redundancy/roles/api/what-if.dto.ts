import { ApiProperty } from '@nestjs/swagger';
import { ConsequenceView } from '../../../nodes/outages/consequence.dto.js';
import { IsId } from '../../model/fields.js';
import { RoleNodeView } from '../../model/role-records.dto.js';

export class WhatIfQuery {
  /** The node whose failure is simulated. */
  @IsId()
  nodeId!: string;
}

/** What would happen if a node died now. */
export class WhatIfView extends RoleNodeView {
  /** Whether nothing would be lost. */
  isSurvivable!: boolean;

  /** The consequences, worst first. Anything that would be unaffected is omitted. */
  @ApiProperty({ type: [ConsequenceView] })
  consequences!: ConsequenceView[];
}

export class WhatIfNodesView {
  @ApiProperty({ type: [WhatIfView] })
  items!: WhatIfView[];
}
