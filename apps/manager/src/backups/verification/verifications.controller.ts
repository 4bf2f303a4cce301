import { Body, Controller, HttpCode, Post, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { Operates } from '../../changes/operates.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { Creates } from '../../platform/http/openapi.js';
import { BackupCoverage } from '../destination/backup-coverage.js';
import { BackupDestinationView } from '../destination/backup-destination.dto.js';
import { BackupVerifications } from './verifications.service.js';
import { VerifyBackups } from './verify-backups.dto.js';

@ApiTags('backups')
@RequireScope('storage:write', 'backups:write')
@Controller('api/v1/backup-destination/verifications')
export class BackupVerificationsController {
  constructor(
    private readonly verifications: BackupVerifications,
    private readonly coverage: BackupCoverage,
    private readonly answers: ChangeAnswers,
  ) {}

  /** Reads the repositories back, repairs them, and restores the sites into a scratch place. Live data is not changed. */
  @Post()
  @HttpCode(202)
  @Creates('not-found')
  @Operates(BackupDestinationView)
  async create(
    @CurrentActor() actor: Actor,
    @Body() input: VerifyBackups,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<BackupDestinationView>> {
    const result = await this.verifications.start(actor, input);
    return this.answers.respond(reply, result, { waitSeconds, view: () => this.coverage.view() });
  }
}
