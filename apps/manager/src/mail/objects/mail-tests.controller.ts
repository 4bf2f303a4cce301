import { Controller, HttpCode, Post } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { mailTestAnswer } from '#libs/contracts';
import { ASK_PROVIDER } from '#libs/errors';
import { OwningSiteOfRequest } from '../../sites/objects/owning-site.js';
import { findMailObstacle } from '../model/site-mail.js';
import { SitesService } from '../../sites/core/sites.service.js';
import type { Actor } from '../../platform/actor/actor.js';
import { wordFor } from '../../platform/actor/audience.js';
import { CurrentActor, GrantedBy, RequireScope } from '../../platform/actor/auth.decorators.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { Creates, Shows } from '../../platform/http/openapi.js';
import { MailTools } from '../service/mail-tools.js';
import { MailConditions } from '../status/mail-conditions.js';
import { MailDomains } from './mail-domains.service.js';
import { MailTestView } from './mail-objects.dto.js';

const DELIVERED = 'A test message from the site was signed and delivered.';
const UNDELIVERED = `A test message from the site did not arrive with a signature. ${ASK_PROVIDER}`;

@ApiTags('sites')
@GrantedBy(OwningSiteOfRequest)
@Controller('api/v1/mail-domains/:id')
export class MailTestsController {
  constructor(
    private readonly domains: MailDomains,
    private readonly sites: SitesService,
    private readonly conditions: MailConditions,
    private readonly tools: MailTools,
  ) {}

  /** Has the site send a message to a hidden mailbox of the domain, and checks that it arrives with a DKIM signature. */
  @Post('examine')
  @RequireScope('sites:write')
  @HttpCode(200)
  @Creates('not-found', 'conflict', 'node-unreachable')
  @Shows(MailTestView, 200, 'Whether the message has arrived.')
  async examine(@CurrentActor() actor: Actor, @IdParam() id: string): Promise<MailTestView> {
    const { name: domain, siteId } = await this.domains.get(id);
    const obstacle = findMailObstacle(domain, await this.sites.getUnarchived(siteId));
    if (obstacle !== null) return { isDelivered: false, reason: obstacle };
    const question = { type: 'mail.test', payload: { domain }, title: `Send a test message to ${domain}` } as const;
    const answer = mailTestAnswer.parse(await this.tools.ask(actor, await this.conditions.requireHolder(), question));
    // The node's reason can quote the output of its mail servers.
    return { ...answer, reason: wordFor(answer.reason, answer.isDelivered ? DELIVERED : UNDELIVERED) };
  }
}
