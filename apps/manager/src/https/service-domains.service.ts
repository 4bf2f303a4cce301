import { Injectable } from '@nestjs/common';
import { Entity, type EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import { kindOf } from '#libs/kinds';
import { readDomain } from '#libs/sites';
import { fieldSchemas } from '../changes/kinds/field-schemas.js';
import type { KindApi } from '../changes/kinds/kind-api.js';
import { kindBodies } from '../changes/kinds/kind-bodies.js';
import { KindObjects } from '../changes/kinds/kind-objects.js';
import { KindServices } from '../changes/kinds/kind-services.js';
import { SpecEntity } from '../changes/kinds/spec.entity.js';
import { rowsOf } from '../platform/database/rows-of.js';
import { invalidInput } from '../platform/http/problems/validation.pipe.js';
import { HttpsStatusView } from './model/https-status.dto.js';
import { httpsStatusOf } from './model/https-status.js';
import { readCertificateRecords, readThumbprint } from './model/read-certificates.js';
import { type ServiceDomainSpec, SERVICE_TITLES } from './model/service-certificates.js';

const DOMAINS_MAX = 25;

@Entity('service_domain')
export class ServiceDomainEntity extends SpecEntity {
  declare spec: ServiceDomainSpec;
}

const kind = kindOf('service-domain');
export const serviceDomainApi: KindApi = {
  kind,
  bodies: kindBodies(kind, { ...fieldSchemas(kind), status: HttpsStatusView }),
  summaries: {
    create: 'Adds a domain with an automatic certificate for the panel, the SMS gateways, Adminer or webmail.',
  },
};

/** Manages the domains of the cluster's own services. Each service has one certificate for all of its domains. */
@Injectable()
export class ServiceDomains extends KindObjects<ServiceDomainEntity, Partial<ServiceDomainSpec>> {
  constructor(services: KindServices) {
    super(services, serviceDomainApi, { entity: ServiceDomainEntity, lock: 'hosting' });
  }

  override async views(rows: readonly ServiceDomainEntity[]): Promise<object[]> {
    const { transactor, clock } = this.services;
    const views = await super.views(rows);
    const records = await readCertificateRecords(transactor.reader, Object.keys(SERVICE_TITLES));
    const hasAuthority = (await readThumbprint(transactor.reader)) !== null;
    return rows.map(({ spec: { domain, service } }, index) => ({
      ...views[index],
      status: httpsStatusOf([domain], records.get(service), hasAuthority, clock.now()),
    }));
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<ServiceDomainSpec>,
    present: ServiceDomainEntity | null,
    row: ServiceDomainEntity,
  ): Promise<ServiceDomainSpec> {
    const spec = await super.completeSpec(tx, written, present, row);
    const domain = parseDomain(spec.domain);
    const others = await this.readWhere(tx, 't.id <> $1', [row.id]);
    if (others.length >= DOMAINS_MAX)
      throw new DomainError('conflict', `A cluster can have at most ${DOMAINS_MAX} service domains.`);
    const [site] = await rowsOf<{ name: string }>(
      tx,
      `SELECT s.name FROM site_domain d JOIN site s ON s.id = d.site_id WHERE $1 IN (d.domain, 'www.' || d.domain)`,
      [domain],
    );
    const twin = others.find((other) => other.spec.domain === domain);
    if (site === undefined && twin === undefined) return { ...spec, domain };
    const owner = site === undefined ? `the service domain ${twin?.name ?? ''}` : `the site ${site.name}`;
    throw new DomainError('name-taken', `${domain} already belongs to ${owner}.`, {
      faults: [{ pointer: '/spec/domain', message: `belongs to ${owner}` }],
    });
  }
}

function parseDomain(text: string): string {
  const read = readDomain(text);
  const fault = (message: string): DomainError => invalidInput([{ pointer: '/spec/domain', message }]);
  if ('refusal' in read) throw fault(read.refusal);
  if (read.domain.startsWith('*.')) throw fault('must not be a wildcard');
  // A site's domain stands for its www name, too, so `readDomain` drops that label. Here it must stay.
  return /^(\w+:\/\/)?www\./i.test(text.trim()) && !read.domain.startsWith('www.') ? `www.${read.domain}` : read.domain;
}
