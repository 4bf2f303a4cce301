import { Controller, Get } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { RequireScope } from '../../platform/actor/auth.decorators.js';
import { Refuses, Shows } from '../../platform/http/openapi.js';
import { HealthSummaryView } from './summary.dto.js';
import { HealthSummary } from './summary.service.js';

@ApiTags('health')
@RequireScope('health:read')
@Controller('api/v1/health/summary')
export class HealthSummaryController {
  constructor(private readonly summary: HealthSummary) {}

  /** Shows what visitors and other clients get, what has a spare, and the figures of the dashboard. */
  @Get()
  @Shows(HealthSummaryView)
  @Refuses()
  get(): Promise<HealthSummaryView> {
    return this.summary.read();
  }
}
