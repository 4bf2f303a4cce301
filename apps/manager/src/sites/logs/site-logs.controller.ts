import { Controller, Get, Query } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { RequireScope } from '../../platform/actor/auth.decorators.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { Refuses, Shows } from '../../platform/http/openapi.js';
import { SitesService } from '../core/sites.service.js';
import { SiteLogsQuery, SiteLogsView, SiteTrafficView } from './site-logs.dto.js';
import { SiteLogs } from './site-logs.service.js';
import { readTraffic } from './traffic-rows.js';

@ApiTags('sites')
@Controller('api/v1/sites/:id')
export class SiteLogsController {
  constructor(
    private readonly sites: SitesService,
    private readonly logs: SiteLogs,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  /**
   * Lists the newest lines of a site's logs from all app servers. Only those who may change the site can read them,
   * because they contain the addresses of visitors and sometimes secrets.
   */
  @Get('logs')
  @RequireScope('sites:write')
  @Shows(SiteLogsView)
  @Refuses('not-found', 'invalid-input')
  async readLogs(@IdParam() id: string, @Query() query: SiteLogsQuery): Promise<SiteLogsView> {
    await this.sites.get(id);
    return this.logs.read(id, query);
  }

  /** Shows the requests and bytes of a site per day and per month. The numbers are updated every minute. */
  @Get('traffic')
  @RequireScope('sites:read')
  @Shows(SiteTrafficView)
  @Refuses('not-found')
  async readTraffic(@IdParam() id: string): Promise<SiteTrafficView> {
    await this.sites.get(id);
    return readTraffic(this.transactor.reader, id, this.clock.now());
  }
}
