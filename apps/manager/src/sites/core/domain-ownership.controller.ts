import { Body, Controller, HttpCode, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { ChangesService } from '../../changes/changes.service.js';
import { Operates } from '../../changes/operates.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { ChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { Creates } from '../../platform/http/openapi.js';
import { DomainOwnership } from './domain-ownership.js';
import { NamedDomain, SiteView } from './site.dto.js';
import { SiteViews } from './site-views.js';

@ApiTags('sites')
@RequireScope('sites:write')
@Controller('api/v1/sites')
export class DomainOwnershipController {
  constructor(
    private readonly ownership: DomainOwnership,
    private readonly views: SiteViews,
    private readonly changes: ChangesService,
    private readonly answers: ChangeAnswers,
  ) {}

  /** Marks a domain of a site as proven. Unless the caller is an operator, public DNS must show the TXT record. */
  @Post(':id/prove-domain')
  @HttpCode(202)
  @Creates('not-found', 'conflict')
  @Operates(SiteView)
  async prove(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() { domain }: NamedDomain,
    @Query() { dryRun }: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<SiteView>> {
    const result = await this.changes.apply(this.ownership.proof(actor, id, domain, { dryRun }));
    return this.answers.respond(reply, result, { waitSeconds, view: ({ site }) => this.views.view(site), hint });
  }

  /** Takes a domain and all names in it from the sites that have them, so that another customer can get it. */
  @Post('release-domain')
  @HttpCode(202)
  @Creates('conflict')
  @Operates(SiteView)
  async release(
    @CurrentActor() actor: Actor,
    @Body() { domain }: NamedDomain,
    @Query() { dryRun }: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<SiteView>> {
    const result = await this.changes.apply(this.ownership.release(actor, domain, { dryRun }));
    return this.answers.respond(reply, result, {
      waitSeconds,
      view: () => Promise.resolve<SiteView | null>(null),
      hint,
    });
  }
}

const hint = ({ advice }: { readonly advice: readonly string[] }): string | null => advice.join(' ') || null;
