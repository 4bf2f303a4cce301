import { Body, Controller, Delete, Get, Patch, Put, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { VERSION } from '#libs/config';
import { answerStored } from '../../changes/answer.js';
import type { ChangeResult } from '../../changes/changes.service.js';
import { ClusterCertificates } from '../../fleet/certificates/cluster-certificates.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { ChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { etagOf, IfMatch, type Precondition } from '../../platform/http/headers/etag.js';
import { Changes, Refuses, Shows } from '../../platform/http/openapi.js';
import { RESTART_COMMAND, RunningProcess } from '../process/running-process.js';
import { ManagerView, PatchManager, PutManagerCertificate } from './manager-settings.dto.js';
import type { ManagerSettings } from './manager-settings.repository.js';
import { ManagerSettingsService } from './manager-settings.service.js';
import { certificateView } from './panel-certificate.js';

@ApiTags('manager')
@RequireScope('cluster:read')
@Controller('api/v1/manager')
export class ManagerController {
  constructor(
    private readonly settings: ManagerSettingsService,
    private readonly own: ClusterCertificates,
    private readonly process: RunningProcess,
  ) {}

  /** Shows the manager's TLS settings, certificate, version and start time. */
  @Get()
  @Shows(ManagerView)
  @Refuses()
  async get(@Res({ passthrough: true }) reply: FastifyReply): Promise<ManagerView> {
    const settings = await this.settings.get();
    void reply.header('etag', etagOf(settings.revision));
    return this.view(settings);
  }

  /** Changes the minimum TLS version. It applies to new connections immediately. */
  @Patch()
  @RequireScope('cluster:write')
  @Changes()
  @Shows(ManagerView)
  async patch(
    @CurrentActor() actor: Actor,
    @IfMatch() precondition: Precondition,
    @Body() { spec }: PatchManager,
    @Query() { dryRun }: ChangeQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<ManagerView> {
    return this.answer(reply, await this.settings.patch({ actor, precondition, dryRun }, spec));
  }

  /**
   * Uploads a certificate for the panel. A client gets this certificate if it requests a host name that the certificate
   * covers. All other clients get the cluster's certificate.
   */
  @Put('certificate')
  @RequireScope('cluster:write')
  @Changes()
  @Shows(ManagerView)
  async useCertificate(
    @CurrentActor() actor: Actor,
    @IfMatch() precondition: Precondition,
    @Body() texts: PutManagerCertificate,
    @Query() { dryRun }: ChangeQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<ManagerView> {
    return this.answer(reply, await this.settings.useCertificate({ actor, precondition, dryRun }, texts));
  }

  /** Deletes the uploaded certificate and its key, and uses the cluster's certificate again. */
  @Delete('certificate')
  @RequireScope('cluster:write')
  @Changes()
  @Shows(ManagerView)
  async dropCertificate(
    @CurrentActor() actor: Actor,
    @IfMatch() precondition: Precondition,
    @Query() { dryRun }: ChangeQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<ManagerView> {
    return this.answer(reply, await this.settings.dropCertificate({ actor, precondition, dryRun }));
  }

  private async answer(reply: FastifyReply, result: ChangeResult<ManagerSettings>): Promise<ManagerView> {
    return answerStored(reply, result, { view: await this.view(result.object), status: 200 });
  }

  private async certificateInUse(uploadedPem: string | null): Promise<ManagerView['status']['certificate']> {
    if (uploadedPem !== null) return certificateView('uploaded', uploadedPem);
    const automaticPem = await this.settings.readAutomaticChain();
    return automaticPem === null
      ? certificateView('cluster', await this.own.read('manager.pem'))
      : certificateView('automatic', automaticPem);
  }

  private async view(settings: ManagerSettings): Promise<ManagerView> {
    const { id, revision, createdAt, updatedAt, minTlsVersion, certificatePem } = settings;
    const certificate = await this.certificateInUse(certificatePem);
    return {
      id,
      revision,
      createdAt,
      updatedAt,
      spec: { minTlsVersion },
      status: {
        certificate,
        startedAt: this.process.startedAt,
        release: VERSION,
        restart: { isOffered: this.process.canRestart, command: RESTART_COMMAND },
      },
    };
  }
}
