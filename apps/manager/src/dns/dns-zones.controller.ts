import { Controller, Get, HttpCode, Post } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { GrantedBy, RequireScope } from '../platform/actor/auth.decorators.js';
import { IdParam } from '../platform/http/bodies/id-param.js';
import { Creates, Refuses, Shows } from '../platform/http/openapi.js';
import { OwningSiteOfRequest } from '../sites/objects/owning-site.js';
import { DnsDelegationView, DnsZoneFileView } from './dns-zone.dto.js';
import { DnsZones } from './dns-zones.service.js';

@ApiTags('sites')
@GrantedBy(OwningSiteOfRequest)
@Controller('api/v1/dns-zones/:id')
export class DnsZoneToolsController {
  constructor(private readonly zones: DnsZones) {}

  /** Exports a zone as a zone file. */
  @Get('file')
  @RequireScope('sites:read')
  @Shows(DnsZoneFileView)
  @Refuses('not-found', 'conflict')
  async export(@IdParam() id: string): Promise<DnsZoneFileView> {
    return { text: await this.zones.exportFile(id) };
  }

  /** Looks up whether the domain is delegated to the cluster, and whether its DS record matches. Changes nothing. */
  @Post('examine')
  @RequireScope('sites:write')
  @HttpCode(200)
  @Creates('not-found', 'conflict')
  @Shows(DnsDelegationView, 200, 'What the public DNS says about the zone.')
  examine(@IdParam() id: string): Promise<DnsDelegationView> {
    return this.zones.checkDelegation(id);
  }
}
