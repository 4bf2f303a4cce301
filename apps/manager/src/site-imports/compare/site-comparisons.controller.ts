import { Body, Controller, HttpCode, Post, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import type { Actor } from '../../platform/actor/actor.js';
import { ByRoleOnly, CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { Creates, Shows } from '../../platform/http/openapi.js';
import { CompareSite, SiteComparisonView } from './site-comparison.dto.js';
import { SiteComparisons } from './site-comparisons.service.js';

@ApiTags('sites')
@RequireScope('sites:write')
// A grant on one site is not enough, because the caller chooses an address that the manager connects to.
@ByRoleOnly()
@Controller('api/v1/sites/:id/import/compare')
export class SiteComparisonsController {
  constructor(private readonly comparisons: SiteComparisons) {}

  /**
   * Fetches the site's pages from its old server and from the cluster, and lists the differences. Changes nothing. The
   * response comes when the comparison has ended, which can take minutes.
   */
  @Post()
  @HttpCode(200)
  @Creates('not-found')
  @Shows(SiteComparisonView, 200, 'The differences, and what could not be compared.')
  compare(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: CompareSite,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<SiteComparisonView> {
    const stop = new AbortController();
    reply.raw.once('close', () => stop.abort());
    return this.comparisons.compare(actor, id, input, stop);
  }
}
