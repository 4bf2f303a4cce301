import { Injectable } from '@nestjs/common';
import { AlarmsService } from '../records/alarms/alarms.service.js';
import { BackgroundLoop } from '../platform/common/background-loop.js';
import { Clock } from '../platform/config/clock.js';
import { readEntities } from '../platform/database/prepared.js';
import { rowsOf } from '../platform/database/rows-of.js';
import { Transactor } from '../platform/database/transactor.js';
import { statusOfCertificate } from '../sites/core/certificate.js';
import { SiteEntity } from '../sites/model/site.entity.js';
import { certificateEnding } from './expiry-alarms.js';
import { raiseOrUpdateAlarm } from '../records/alarms/raise-or-update-alarm.js';

const INTERVAL_MS = 60_000;
const CODE = 'site-certificate';

interface Known {
  readonly revision: number;
  readonly site: Pick<SiteEntity, 'id' | 'domains'>;
  readonly expiresAt: Date;
}

/**
 * Raises an alarm before a site's certificate expires. Certificates are large, so only sites that changed are read
 * again.
 */
@Injectable()
export class SiteCertificateWatch extends BackgroundLoop {
  private known = new Map<string, Known>();

  constructor(
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {
    super(INTERVAL_MS);
  }

  async work(): Promise<void> {
    await this.read();
    const raised = await this.alarms.raised(CODE);
    const now = this.clock.now();
    const wanted = [...this.known.values()].flatMap(
      ({ site, expiresAt }) => certificateEnding(site, expiresAt, now) ?? [],
    );
    const parts = { alarms: this.alarms, transactor: this.transactor };
    for (const alarm of wanted) await raiseOrUpdateAlarm(parts, alarm, raised.get(alarm.subject.id));
    const kept = new Set(wanted.map(({ subject }) => subject.id));
    for (const id of raised.keys()) {
      if (!kept.has(id)) await this.transactor.run((tx) => this.alarms.clear(tx, CODE, id));
    }
  }

  private async read(): Promise<void> {
    const present = await rowsOf<{ id: string; revision: number }>(
      this.transactor.reader,
      `SELECT id, revision FROM site WHERE certificate IS NOT NULL AND state <> 'archived'`,
    );
    const changed = present.filter(({ id, revision }) => this.known.get(id)?.revision !== revision);
    const sites =
      changed.length === 0
        ? []
        : await readEntities(this.transactor.reader, SiteEntity, 'WHERE id = ANY ($1)', [changed.map(({ id }) => id)]);
    const read = sites.flatMap(({ id, domains, revision, certificate }): [string, Known][] =>
      certificate === null
        ? []
        : [[id, { revision, site: { id, domains }, expiresAt: statusOfCertificate(certificate).expiresAt }]],
    );
    const ids = new Set(present.map(({ id }) => id));
    this.known = new Map([...[...this.known].filter(([id]) => ids.has(id)), ...read]);
  }
}
