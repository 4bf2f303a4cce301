import { setTimeout as sleep } from 'node:timers/promises';
import { Controller, HttpCode, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import type { EntityManager } from 'typeorm';
import { DomainError, OwnerConflict } from '#libs/errors';
import { clientNameOf } from '#libs/mail';
import { ChangesService } from '../changes/changes.service.js';
import type { Actor } from '../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../platform/actor/auth.decorators.js';
import { Clock } from '../platform/config/clock.js';
import { readEntities } from '../platform/database/prepared.js';
import { ChangeQuery } from '../platform/http/bodies/change.dto.js';
import { IdParam } from '../platform/http/bodies/id-param.js';
import { Creates, Shows } from '../platform/http/openapi.js';
import { HttpsStatusView } from './model/https-status.dto.js';
import { siteHttpsStatusOf } from './model/https-status.js';
import { readCertificateRecords, readThumbprint } from './model/read-certificates.js';
import { SiteEntity } from '../sites/model/site.entity.js';
import { CertificateQueue } from './certificate-queue.js';
import { CertificateStore } from './certificate-store.js';

const LONGEST_WAIT_MS = 5000;

@ApiTags('sites')
@Controller('api/v1/sites/:id/https/checks')
export class HttpsChecksController {
  constructor(
    private readonly store: CertificateStore,
    private readonly queue: CertificateQueue,
    private readonly changes: ChangesService,
    private readonly clock: Clock,
  ) {}

  /**
   * Checks the names of a site now, and orders a certificate if one is needed and no rate limit forbids it. Follow the
   * result in the site's `status.automaticHttps`.
   */
  @Post()
  @RequireScope('sites:write')
  @HttpCode(200)
  @Creates('not-found')
  @Shows(HttpsStatusView)
  async create(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Query() { dryRun }: ChangeQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<HttpsStatusView> {
    // An attempt that is in progress would overwrite the request with its result.
    await Promise.race([this.queue.waitForAttempt(id), sleep(LONGEST_WAIT_MS, undefined, { ref: false })]);
    const { object } = await this.changes.store({
      actor,
      dryRun,
      action: 'site.check-https',
      title: "Check a site's names for a certificate",
      work: async (tx) => {
        const [site] = await readEntities(tx, SiteEntity, 'WHERE id = $1', [id]);
        if (site === undefined) throw new DomainError('not-found', `There is no site ${id}.`);
        await this.store.makeDue(tx, id);
        for (const domain of site.domains) await this.store.makeDue(tx, clientNameOf(domain));
        const status = await this.readStatus(tx, site);
        if (status.state === 'off') throw new OwnerConflict(`${site.name} gets no certificate. ${status.reason}`);
        return { subject: { type: 'site', id, name: site.name }, before: null, after: null, object: status };
      },
    });
    this.queue.wake();
    void reply.header('x-changed', 'false');
    if (dryRun) void reply.header('x-dry-run', 'true');
    return object;
  }

  private async readStatus(tx: EntityManager, site: SiteEntity): Promise<HttpsStatusView> {
    const record = (await readCertificateRecords(tx, [site.id])).get(site.id);
    return siteHttpsStatusOf(site, record, (await readThumbprint(tx)) !== null, this.clock.now());
  }
}
