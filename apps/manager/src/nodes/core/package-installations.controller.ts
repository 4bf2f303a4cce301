import { Controller, HttpCode, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { HOSTING_PACKAGE_SETS } from '#libs/contracts';
import type { OperationAnswer } from '../../changes/change-answers.js';
import { Operates } from '../../changes/operates.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { Creates } from '../../platform/http/openapi.js';
import { NodeAnswers } from './node-answers.js';
import { NodeViews } from './node-views.js';
import { NodeView } from './node.dto.js';
import { InstallPackagesQuery } from './package-installation.dto.js';
import { PackageInstallations } from './package-installations.service.js';

@ApiTags('nodes')
@RequireScope('nodes:write')
@Controller('api/v1/nodes/:id/install-packages')
export class PackageInstallationsController {
  constructor(
    private readonly installations: PackageInstallations,
    private readonly views: NodeViews,
    private readonly answers: NodeAnswers,
  ) {}

  /** Installs the Debian packages in the node's `status.missingPackages`. */
  @Post()
  @HttpCode(202)
  @Creates('not-found', 'node-unreachable')
  @Operates(NodeView)
  async install(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Query() { dryRun, hosting }: InstallPackagesQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<NodeView>> {
    const operationId = await this.installations.begin(actor, id, hosting ? HOSTING_PACKAGE_SETS : [], dryRun);
    if (dryRun) return { ...this.answers.dryRun<NodeView>(reply), object: await this.views.find(id) };
    return this.answers.give(reply, operationId, { waitSeconds, view: () => this.views.find(id) });
  }
}
