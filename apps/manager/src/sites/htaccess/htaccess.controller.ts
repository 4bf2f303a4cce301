import { Controller, HttpCode, Post } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { Creates, Shows } from '../../platform/http/openapi.js';
import { HtaccessChecks } from './htaccess-checks.service.js';
import { HtaccessView } from './htaccess.dto.js';

@ApiTags('sites')
@RequireScope('sites:write')
@Controller('api/v1/sites/:id/htaccess')
export class HtaccessController {
  constructor(private readonly checks: HtaccessChecks) {}

  /** Has an app server read the site's `.htaccess` files, and lists the lines that are not applied. Changes nothing. */
  @Post('examine')
  @HttpCode(200)
  @Creates('not-found', 'node-unreachable')
  @Shows(HtaccessView, 200, 'The lines that are not applied as they are written.')
  examine(@CurrentActor() actor: Actor, @IdParam() id: string): Promise<HtaccessView> {
    return this.checks.examine(actor, id);
  }
}
