import { Controller, HttpCode, Post, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { announceOperation, type OperationAnswer } from '../../changes/change-answers.js';
import { Operates } from '../../changes/operates.js';
import { TrialReports } from '../../load-balancing/services/trials/trial-reports.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { Creates } from '../../platform/http/openapi.js';
import { toOperationView } from '../../records/operations/operation.dto.js';
import { SiteProofs } from './site-proofs.service.js';
import { SiteProofView } from './site-proof.dto.js';

@ApiTags('sites')
@RequireScope('sites:write')
@Controller('api/v1/sites/:id/proof')
export class SiteProofsController {
  constructor(
    private readonly proofs: SiteProofs,
    private readonly reports: TrialReports,
  ) {}

  /**
   * Tests a site. A director fetches it from every node, and the manager fetches it through its virtual IP. Returns
   * each response and changes nothing.
   */
  @Post()
  @HttpCode(202)
  @Creates('not-found', 'node-busy', 'node-unreachable')
  @Operates(SiteProofView, 'creation')
  async create(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<SiteProofView>> {
    const trialId = await this.proofs.begin(actor, id);
    const visit = await this.proofs.visit(id);
    const { operation, view } = await this.reports.waitForReport(trialId, waitSeconds);
    void reply.header('x-changed', 'false');
    announceOperation(reply, operation, { waitSeconds, isCreation: true });
    return {
      operation: toOperationView(operation),
      object: Object.assign(view, { visit }),
      plan: null,
      impact: null,
      revision: null,
    };
  }
}
