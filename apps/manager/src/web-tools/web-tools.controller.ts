import { Body, Controller, Get, HttpCode, Post } from '@nestjs/common';
import { ApiResponse, ApiTags } from '@nestjs/swagger';
import type { Actor } from '../platform/actor/actor.js';
import { AnyScope, CurrentActor, GrantedBy, Public, RequireScope } from '../platform/actor/auth.decorators.js';
import { IdParam } from '../platform/http/bodies/id-param.js';
import { Creates, Refuses } from '../platform/http/openapi.js';
import { ShownOnce } from '../platform/idempotency/idempotency.interceptor.js';
import { OwningSiteOfRequest } from '../sites/objects/owning-site.js';
import { DatabaseLinks } from './database-links.js';
import { WebToolConditions } from './web-tool-conditions.js';
import {
  CheckDatabaseSession,
  DatabaseLinkView,
  DatabaseSessionView,
  RedeemDatabaseLink,
  WebToolsView,
} from './web-tool.dto.js';

@ApiTags('sites')
@Controller('api/v1')
export class WebToolsController {
  constructor(
    private readonly conditions: WebToolConditions,
    private readonly links: DatabaseLinks,
  ) {}

  /** Shows where Adminer and webmail are, and whether they can be used. A service domain turns each of them on. */
  @Get('web-tools')
  @AnyScope()
  @Refuses()
  @ApiResponse({ status: 200, description: 'Both tools.', type: WebToolsView })
  async show(@CurrentActor() actor: Actor): Promise<WebToolsView> {
    return {
      adminer: await this.conditions.read('adminer', actor),
      webmail: await this.conditions.read('webmail', actor),
    };
  }

  /** Creates a link that opens the database in Adminer, without a password. It works once, within one minute. */
  @Post('databases/:id/link')
  @RequireScope('sites:write')
  @GrantedBy(OwningSiteOfRequest)
  @ShownOnce('url')
  @Creates('not-found')
  @ApiResponse({ status: 201, description: 'The link.', type: DatabaseLinkView })
  createLink(@CurrentActor() actor: Actor, @IdParam() id: string): Promise<DatabaseLinkView> {
    return this.links.create(actor, id);
  }

  /** Exchanges a link for a session of one hour. Adminer calls this when the link is opened. */
  @Post('database-sessions')
  @Public()
  @HttpCode(200)
  @Refuses('invalid-input', 'unauthenticated', 'malformed-json', 'payload-too-large', 'unsupported-media-type')
  @ApiResponse({ status: 200, description: 'The session.', type: DatabaseSessionView })
  redeemLink(@Body() { token }: RedeemDatabaseLink): DatabaseSessionView {
    return { session: this.links.redeem(token) };
  }

  /** Checks that the user who has opened a database still has access. Adminer calls this once a minute. */
  @Post('database-sessions/check')
  @Public()
  @HttpCode(204)
  @Refuses('invalid-input', 'unauthenticated', 'malformed-json', 'payload-too-large', 'unsupported-media-type')
  @ApiResponse({ status: 204, description: 'The session may continue.' })
  checkSession(@Body() { holder }: CheckDatabaseSession): Promise<void> {
    return this.links.assertHolderHasAccess(holder);
  }
}
