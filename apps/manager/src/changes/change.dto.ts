import { ApiProperty } from '@nestjs/swagger';
import type { MachinePreview } from '../fleet/machine-documents/machine-state-publisher.js';
import type { Impact } from './impact.js';
import { wordFor } from '../platform/actor/audience.js';

export class PlannedStepView {
  @ApiProperty({ example: 'ipvsadm -A -t 192.0.2.10:80 -s wlc' })
  command!: string;

  @ApiProperty({ example: 'the virtual service is missing' })
  reason!: string;
}

/** The steps that one node would run to apply a change. */
export class MachinePlanView {
  machineId!: string;

  @ApiProperty({ example: 'director-1' })
  name!: string;

  @ApiProperty({ type: [PlannedStepView] })
  steps!: PlannedStepView[];
}

export const IMPACT_EFFECTS = ['created', 'changed', 'removed'] as const;

export class TouchedServiceView {
  id!: string;

  @ApiProperty({ example: 'shop' })
  name!: string;

  @ApiProperty({ enum: IMPACT_EFFECTS, enumName: 'ImpactEffect' })
  effect!: (typeof IMPACT_EFFECTS)[number];
}

export class TouchedServerView {
  id!: string;
  virtualServiceId!: string;

  @ApiProperty({ example: '10.77.0.21:80' })
  name!: string;

  @ApiProperty({ enum: IMPACT_EFFECTS, enumName: 'ImpactEffect' })
  effect!: (typeof IMPACT_EFFECTS)[number];

  /** True if the server gets new connections now, but would get none after the change. */
  losesTraffic!: boolean;

  /** The server's current connections, established and closing, as reported by the directors. */
  @ApiProperty({ type: 'integer' })
  connections!: number;
}

/** The services, servers and connections that a change affects. */
export class ImpactView {
  @ApiProperty({ type: [TouchedServiceView] })
  services!: TouchedServiceView[];

  @ApiProperty({ type: [TouchedServerView] })
  servers!: TouchedServerView[];

  /** The total number of current connections to these servers. */
  @ApiProperty({ type: 'integer' })
  connections!: number;

  /**
   * How many of these connections are already closed. The kernel tracks a closed TCP connection for up to two minutes.
   */
  @ApiProperty({ type: 'integer' })
  closingConnections!: number;
}

export const toPlanView = (plan: readonly MachinePreview[]): MachinePlanView[] =>
  plan.map(({ machineId, name, steps }) => ({
    machineId,
    name,
    steps: steps.map((step) => ({ ...step, reason: wordFor(step.reason, '') })),
  }));

export function toImpactView({ services, servers, ...counts }: Impact): ImpactView {
  return { services: [...services], servers: [...servers], ...counts };
}
