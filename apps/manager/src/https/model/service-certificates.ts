import type { EntityManager } from 'typeorm';
import type { KindOf, SpecOf } from '#libs/kinds';
import { preparedRows } from '../../platform/database/prepared.js';
import { NEWEST_MAIL_SERVICE } from '../../mail/model/mail-service.entity.js';

export type ServiceDomainSpec = SpecOf<KindOf<'service-domain'>>;
/** Also the id of the service's row in `automatic_certificate`. */
export type Service = ServiceDomainSpec['service'] | 'mail';

export const SERVICE_TITLES: Readonly<Record<Service, string>> = {
  panel: 'the panel',
  sms: 'the SMS gateways',
  mail: 'the mail service',
  adminer: 'Adminer',
  webmail: 'webmail',
};

export interface DomainsOfService {
  readonly service: Service;
  readonly domains: readonly string[];
}

/** An SQL query with the columns of `DomainsOfService`, for each service that has domains. */
export const DOMAINS_BY_SERVICE = `SELECT spec ->> 'service' AS service, array_agg(DISTINCT spec ->> 'domain') AS domains
  FROM service_domain GROUP BY 1
  UNION ALL (SELECT 'mail', ARRAY[spec ->> 'hostName'] FROM mail_service ${NEWEST_MAIL_SERVICE}) ORDER BY 1`;

export const readServiceDomains = (tx: EntityManager): Promise<DomainsOfService[]> =>
  preparedRows(tx, DOMAINS_BY_SERVICE);

/** Returns the automatic certificate of a service with its encrypted key, for as long as the service has a domain. */
export async function readServiceCertificate(
  tx: EntityManager,
  service: Service,
): Promise<{ readonly chain: string; readonly key: string } | null> {
  const [row] = await preparedRows<{ chain: string; key: string }>(
    tx,
    `SELECT chain, encrypted_key AS key FROM automatic_certificate c WHERE id = $1 AND chain IS NOT NULL
       AND EXISTS (SELECT FROM (${DOMAINS_BY_SERVICE}) s WHERE s.service = c.id)`,
    [service],
  );
  return row ?? null;
}
