import { Body, Controller, Get, HttpCode, Put, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { objectRoutes } from '../../changes/object-routes.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { ControlledChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { etagOf, IfMatch, type Precondition } from '../../platform/http/headers/etag.js';
import { KnownByRevision } from '../../platform/http/headers/known-by-revision.js';
import { Changes, Refuses, Shows } from '../../platform/http/openapi.js';
import { Operates } from '../../changes/operates.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import type { PolicyEntity } from '../model/policy.entity.js';
import { PoliciesService } from './policies.service.js';
import { ChooseDefaultPolicy, CreatePolicy, PatchPolicy, PolicyView } from './policy.dto.js';
import { PolicyRepository } from '../model/policy.repository.js';
import { PolicyViews } from './policy-views.js';

const Routes = objectRoutes({
  types: { create: CreatePolicy, patch: PatchPolicy, view: PolicyView, item: PolicyView },
  scopes: { read: 'services:read', write: 'services:write' },
  refusals: { create: ['name-taken'], patch: ['name-taken', 'unsupported-by-kernel'] },
  onGet: [KnownByRevision()],
  summaries: {
    list: 'Lists the policies and the services that use them.',
    get: 'Shows a policy.',
    create: 'Creates a policy.',
    patch: 'Changes a policy and all services that use it, in one operation.',
    remove: 'Deletes a policy that no service uses.',
  },
});

@ApiTags('policies')
@RequireScope('services:read')
@Controller('api/v1/policies')
export class PoliciesController extends Routes<PolicyEntity> {
  constructor(
    private readonly policies: PoliciesService,
    private readonly repository: PolicyRepository,
    private readonly policyViews: PolicyViews,
    private readonly changeAnswers: ChangeAnswers,
  ) {
    super(policies, {
      view: (policy) => policyViews.buildView(policy),
      views: (rows) => Promise.all(rows.map((policy) => policyViews.buildView(policy))),
    });
  }

  /** Shows the cluster's default policy. */
  @Get('default')
  @KnownByRevision()
  @Shows(PolicyView)
  @Refuses()
  async getDefault(@Res({ passthrough: true }) reply: FastifyReply): Promise<PolicyView> {
    const policy = await this.repository.default();
    void reply.header('etag', etagOf(policy.revision));
    return this.policyViews.buildView(policy);
  }

  /** Sets the default policy, which applies to services that name no policy. If-Match refers to the current default. */
  @Put('default')
  @RequireScope('services:write')
  @HttpCode(202)
  @Changes('unsupported-by-kernel')
  @Operates(PolicyView)
  async chooseDefault(
    @CurrentActor() actor: Actor,
    @IfMatch() precondition: Precondition,
    @Body() input: ChooseDefaultPolicy,
    @Query() query: ControlledChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<PolicyView>> {
    const result = await this.policies.choose(actor, input.policy, precondition, query);
    return this.changeAnswers.respond(reply, result, {
      waitSeconds,
      view: (policy) => this.policyViews.buildView(policy),
    });
  }
}
