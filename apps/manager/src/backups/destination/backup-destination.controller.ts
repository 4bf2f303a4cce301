import { Body, Controller, Delete, Get, Header, HttpCode, Post, Put, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { Operates } from '../../changes/operates.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { ChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { etagOf, IfMatch, type Precondition } from '../../platform/http/headers/etag.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { Changes, Creates, Refuses, Shows } from '../../platform/http/openapi.js';
import { ShownOnce } from '../../platform/idempotency/idempotency.interceptor.js';
import { BackupCoverage } from './backup-coverage.js';
import {
  BackupDestinationView,
  BackupSshKeyView,
  DestinationTestView,
  RecoveryKitView,
  RunBackups,
  SetBackupDestination,
} from './backup-destination.dto.js';
import { BackupDestinations } from './backup-destinations.service.js';
import { BackupRuns } from './backup-runs.js';
import { RecoveryKits } from './recovery-kits.js';

@ApiTags('backups')
@RequireScope('backups:write')
@Controller('api/v1/backup-destination')
export class BackupDestinationController {
  constructor(
    private readonly destinations: BackupDestinations,
    private readonly coverage: BackupCoverage,
    private readonly kits: RecoveryKits,
    private readonly runs: BackupRuns,
    private readonly answers: ChangeAnswers,
  ) {}

  /** Shows where the cluster is backed up to, and the last backup of each of its parts. */
  @Get()
  @RequireScope('storage:read', 'backups:write')
  @Shows(BackupDestinationView)
  @Refuses()
  async get(@Res({ passthrough: true }) reply: FastifyReply): Promise<BackupDestinationView> {
    const view = await this.coverage.view();
    void reply.header('etag', etagOf(view.revision));
    return view;
  }

  /** Tests a destination, and then enables backups to it. The test takes some seconds for each node. */
  @Put()
  @Changes()
  @Operates(BackupDestinationView)
  async enable(
    @CurrentActor() actor: Actor,
    @IfMatch() precondition: Precondition,
    @Body() input: SetBackupDestination,
    @Query() { dryRun }: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<BackupDestinationView>> {
    const result = await this.destinations.enable({ actor, precondition, dryRun }, input);
    return this.answers.respond(reply, result, { waitSeconds, view: (row) => this.coverage.view(row) });
  }

  /** Disables backups. The existing backups, their passwords and the recovery kit stay valid. */
  @Delete()
  @Changes()
  @Operates(BackupDestinationView)
  async disable(
    @CurrentActor() actor: Actor,
    @IfMatch() precondition: Precondition,
    @Query() { dryRun }: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<BackupDestinationView>> {
    const result = await this.destinations.disable({ actor, precondition, dryRun });
    return this.answers.respond(reply, result, { waitSeconds, view: (row) => this.coverage.view(row) });
  }

  /** Tests a destination from each node that would use it, without saving it. A failed test is a `conflict`. */
  @Post('test')
  @HttpCode(200)
  @Creates()
  @Shows(DestinationTestView, 200, 'No node has failed the test.')
  test(@CurrentActor() actor: Actor, @Body() input: SetBackupDestination): Promise<DestinationTestView> {
    return this.destinations.test(actor, input);
  }

  /** Shows the public key with which the cluster logs in to an SFTP destination. The first call generates it. */
  @Post('ssh-key')
  @HttpCode(200)
  @Creates()
  @Shows(BackupSshKeyView, 200, 'The public key.')
  async sshKey(): Promise<BackupSshKeyView> {
    return { publicKey: await this.destinations.readPublicKey() };
  }

  /** Downloads the recovery kit. Whoever has it can read all backups, including the cluster's keys. */
  @Post('kit')
  @HttpCode(200)
  @Header('cache-control', 'no-store')
  @ShownOnce('text')
  @Creates()
  @Shows(RecoveryKitView, 200, 'The recovery kit.')
  kit(@CurrentActor() actor: Actor): Promise<RecoveryKitView> {
    return this.kits.download(actor);
  }

  /** Backs up the cluster now. The operation follows the nodes, and `coverage` shows the manager's backup. */
  @Post('runs')
  @HttpCode(202)
  @RequireScope('storage:write', 'backups:write')
  @Creates()
  @Operates(BackupDestinationView)
  async run(
    @CurrentActor() actor: Actor,
    @Body() input: RunBackups,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<BackupDestinationView>> {
    const result = await this.runs.start(actor, input);
    return this.answers.respond(reply, result, { waitSeconds, view: () => this.coverage.view() });
  }
}
