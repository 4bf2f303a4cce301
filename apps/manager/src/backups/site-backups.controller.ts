import { Body, Controller, Get, HttpCode, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../changes/change-answers.js';
import { Operates } from '../changes/operates.js';
import { SiteView } from '../sites/core/site.dto.js';
import { SiteViews } from '../sites/core/site-views.js';
import type { Actor } from '../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../platform/actor/auth.decorators.js';
import { ChangeQuery } from '../platform/http/bodies/change.dto.js';
import { IdParam } from '../platform/http/bodies/id-param.js';
import { PreferWait } from '../platform/http/headers/prefer.js';
import { Creates, Refuses, Shows } from '../platform/http/openapi.js';
import type { Sent } from './orders.js';
import { SiteBackupContents } from './site-backup-contents.js';
import { SiteBackupRuns } from './site-backup-runs.js';
import {
  BackupDirectoryView,
  BackupRunsView,
  BrowseSiteBackup,
  RestoreSiteBackup,
  SiteBackupsView,
  SitePartsChoice,
} from './site-backup.dto.js';
import { SiteBackups } from './site-backups.service.js';

@ApiTags('sites')
@RequireScope('sites:write')
@Controller('api/v1/sites/:id/backups')
export class SiteBackupsController {
  constructor(
    private readonly backups: SiteBackups,
    private readonly contents: SiteBackupContents,
    private readonly runs: SiteBackupRuns,
    private readonly views: SiteViews,
    private readonly answers: ChangeAnswers,
  ) {}

  /** Asks the nodes for the backups of the site's files and databases. Changes nothing. */
  @Post('examine')
  @HttpCode(200)
  @Creates('not-found')
  @Shows(SiteBackupsView, 200, 'The backups, and what each contains.')
  examine(@CurrentActor() actor: Actor, @IdParam() id: string): Promise<SiteBackupsView> {
    return this.contents.list(actor, id);
  }

  /** Lists one directory in a backup of the site's files. Changes nothing. */
  @Post('files/examine')
  @HttpCode(200)
  @Creates('not-found')
  @Shows(BackupDirectoryView, 200, 'One page of the directory.')
  browse(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: BrowseSiteBackup,
  ): Promise<BackupDirectoryView> {
    return this.contents.browse(actor, id, input);
  }

  /** Shows the last three restores and extra backups of the past week. A user with only a grant sees their own. */
  @Get('runs')
  @Refuses('not-found', 'conflict')
  @Shows(BackupRunsView, 200, 'The runs and their results.')
  listRuns(@CurrentActor() actor: Actor, @IdParam() id: string): Promise<BackupRunsView> {
    return this.runs.list(actor, id);
  }

  /** Backs up the site's files and databases now. */
  @Post()
  @HttpCode(202)
  @Creates('not-found')
  @Operates(SiteView)
  async create(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: SitePartsChoice,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<SiteView>> {
    const result = await this.backups.create(actor, id, input);
    return this.answers.respond(reply, result, { waitSeconds, view: (site) => this.views.view(site) });
  }

  /**
   * Replaces the site's files, databases and settings with those of a backup, all together or not at all. On request,
   * it also brings back deleted mail and DNS records. The site is stopped meanwhile, and what is replaced is backed up.
   */
  @Post('restore')
  @HttpCode(202)
  @Creates('not-found')
  @Operates(SiteView)
  async restore(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: RestoreSiteBackup,
    @Query() { dryRun }: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<SiteView>> {
    return this.answerRestore(reply, await this.backups.restore(actor, id, input, dryRun), waitSeconds);
  }

  /** Gives the site back what its last restore replaced. This is itself a restore, which can be undone in turn. */
  @Post('undo')
  @HttpCode(202)
  @Creates('not-found')
  @Operates(SiteView)
  async undo(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Query() { dryRun }: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<SiteView>> {
    return this.answerRestore(reply, await this.backups.undo(actor, id, dryRun), waitSeconds);
  }

  private async answerRestore(
    reply: FastifyReply,
    result: Sent,
    waitSeconds: number,
  ): Promise<OperationAnswer<SiteView>> {
    const answer = await this.answers.respond(reply, result, { waitSeconds, view: (site) => this.views.view(site) });
    return { ...answer, plan: result.operation === null ? result.preview : null };
  }
}
