import { queryOptions } from '@tanstack/react-query';
import { kindOf } from '#libs/kinds';
import type { Schemas } from '#libs/api-client/browser';
import { backupDestinationQuery } from '../../../api/backups.js';
import { firstSitesQuery, SITES_PER_PAGE, storesQuery } from '../../../api/hosting.js';
import { kindQuery } from '../../../api/kinds.js';
import { addressesQuery, clusterQuery, nodesQuery } from '../../../api/machines.js';
import type { HostingFacts } from './steps.js';

/** Reads all that the checklist judges, through the cache that the other pages use. */
export const hostingFactsQuery = queryOptions({
  queryKey: ['hosting-checklist'],
  queryFn: async ({ client }): Promise<HostingFacts> => {
    const [cluster, destination, nodes, stores, addresses, sites, databases, authorities, dns, mail] =
      await Promise.all([
        client.query(clusterQuery),
        client.query(backupDestinationQuery),
        client.query(nodesQuery),
        client.query(storesQuery),
        client.query(addressesQuery),
        client.query(firstSitesQuery({}, SITES_PER_PAGE)),
        client.query(kindQuery<Schemas['DatabaseServiceView']>(kindOf('database-service'))),
        client.query(kindQuery<Schemas['CertificateAuthorityView']>(kindOf('certificate-authority'))),
        client.query(kindQuery<Schemas['DnsServiceView']>(kindOf('dns-service'))),
        client.query(kindQuery<Schemas['MailServiceView']>(kindOf('mail-service'))),
      ]);
    return {
      isSetUp: cluster.status.isSetUp,
      destination,
      nodes: nodes.items,
      stores: stores.items,
      addresses: addresses.items,
      sites: sites.items,
      databaseServices: databases.items,
      authorities: authorities.items,
      dnsServices: dns.items,
      mailServices: mail.items,
    };
  },
});
