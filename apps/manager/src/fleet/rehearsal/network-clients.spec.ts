import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const SOURCES = join(import.meta.dirname, '../..');
const CLIENTS = [
  /^import \{[^}]*\b(connect|createConnection|request|get|createSocket)\b[^}]*\} from 'node:(net|tls|http[s2]?|dgram)'/m,
  /^import \{[^}]*\b(deliver|exchange|post|visit|AcmeSession|fetchChallenge|EtcdLeaseStore|sendKnock)\b[^}]*\} from '#libs\//m,
  /from '(node:dns[\w/]*|#libs\/(node-nfs|sms-peer))'|(await|return|=>) fetch\(/,
];

/** Why each file that can open a connection does no harm in a rehearsal. */
const REASONS = {
  'access/directory/ldap-connection.ts': 'only checks logins and reads users',
  'access/provider/https-fetch.ts': 'only checks logins, because SourceChecks then uses no refresh token',
  'dns/dns-zones.service.ts': 'only asks DNS',
  'fleet/certificates/node-calls.ts': 'calls only members, and a recovery removes the original ones',
  'fleet/certificates/shown-certificate.ts': "calls only the manager's own Redis",
  'https/authority-sessions.ts': 'is used only by CertificateQueue, which pauses',
  'https/certificate-attempt.ts': 'is used only by CertificateQueue, which pauses',
  'https/mail-name-check.ts': 'only asks DNS',
  'https/name-checks.ts': 'is used only by CertificateQueue, which pauses',
  'https/order-placement.ts': 'is used only by CertificateQueue, which pauses',
  'https/renewal-plans.ts': 'is used only by CertificateQueue, which pauses',
  'mail/delivery/mail-resolver.ts': 'only asks DNS',
  'monitoring/notification/courier.ts': 'refuses',
  'monitoring/webhooks/delivery-attempt.ts': 'refuses',
  'nodes/following/endpoint-calls.ts': 'pauses',
  'nodes/joining/join-client.ts': 'calls only a host whose join key an admin has entered',
  'redundancy/arbiter/arbiter-access.ts': 'calls only members, and a recovery removes the original ones',
  'site-imports/compare/comparison-network.ts': 'is used only by SiteComparisons, which refuses',
  'site-imports/compare/pages/fetch-resource.ts': 'is used only by SiteComparisons, which refuses',
  'site-imports/compare/probe-server.ts': 'is used only by SiteComparisons, which refuses',
  'sites/core/public-records.ts': 'only asks DNS',
  'sites/proofs/site-proofs.service.ts': 'refuses',
  'sites/proxies/list-downloads.ts': 'only reads published lists',
};

it('says what a rehearsal does with each network client of the running manager', () => {
  const clients = readdirSync(SOURCES, { recursive: true, encoding: 'utf8' })
    .filter(
      (file) =>
        /(?<!\.spec)\.ts$/.test(file) && !/^(installation|setup|manager-backup|cluster-recovery|doctor)\//.test(file),
    )
    .filter((file) => CLIENTS.some((client) => client.test(readFileSync(join(SOURCES, file), 'utf8'))));
  expect(clients.toSorted()).toEqual(Object.keys(REASONS));
});
