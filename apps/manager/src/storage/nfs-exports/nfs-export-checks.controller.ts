import { Body, Controller, HttpCode, Post } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { Creates, Shows } from '../../platform/http/openapi.js';
import { ExamineFiler, FilerExaminationView } from './nfs-export-check.dto.js';
import { NfsExportChecks } from './nfs-export-checks.service.js';

@ApiTags('stores')
@RequireScope('storage:write')
@Controller('api/v1/stores/examine')
export class FilerExaminationsController {
  constructor(private readonly examinations: NfsExportChecks) {}

  /**
   * Checks from every node that serves sites whether an export of an external NFS server could be mounted, and returns
   * each node's results. Mounts nothing and changes nothing.
   */
  @Post()
  @HttpCode(200)
  @Creates()
  @Shows(FilerExaminationView, 200, 'The results of each node.')
  examine(@CurrentActor() actor: Actor, @Body() input: ExamineFiler): Promise<FilerExaminationView> {
    return this.examinations.checkExport(actor, input);
  }
}
