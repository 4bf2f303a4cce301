import { Controller, Get, HttpCode, Post } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { Creates, Refuses, Shows } from '../../platform/http/openapi.js';
import { FirewallStatus } from './firewall-status.js';
import { FirewallCheckView, FirewallStatusView } from './firewall.dto.js';

@ApiTags('cluster')
@RequireScope('cluster:read')
@Controller('api/v1')
export class FirewallStatusController {
  constructor(private readonly status: FirewallStatus) {}

  /** Shows the state of each node's firewall, and the traffic that the node must accept. */
  @Get('firewall-status')
  @Shows(FirewallStatusView)
  @Refuses()
  get(): Promise<FirewallStatusView> {
    return this.status.view();
  }

  /** Asks each node which listening programs the firewall cuts off, and which rules its ufw or firewalld lacks. */
  @Post('firewall-checks')
  @RequireScope('cluster:write')
  @HttpCode(200)
  @Shows(FirewallCheckView)
  @Creates()
  check(@CurrentActor() actor: Actor): Promise<FirewallCheckView> {
    return this.status.check(actor);
  }
}
