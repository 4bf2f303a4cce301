import { SITES_SERVER_NAME } from '#libs/contracts';
import type { TypedRecord } from '#libs/dns';
import type { MailPlan } from './mail-plan.js';
import type { MailPaths } from './places.js';

/** The server name that hosting panels give to mail clients, so the name that moved customers have in their settings. */
export const clientNameOf = (domain: string): string => `mail.${domain}`;

/** Lists the certificates that the servers choose from by the name that a client asks for (SNI). */
export const listClientCertificates = (
  { service, domains }: MailPlan,
  paths: MailPaths,
): { name: string; path: string; text: string }[] =>
  [
    { name: SITES_SERVER_NAME, certificate: service.sitesCertificate },
    ...domains.map(({ domain, certificate }) => ({ name: clientNameOf(domain), certificate })),
  ].flatMap(({ name, certificate }) => {
    if (certificate === undefined) return [];
    const text = `${certificate.keyPem.trim()}\n${certificate.certificatePem.trim()}\n`;
    return { name, path: `${paths.dovecot}/${name}.pem`, text };
  });

/** Lists the record that leads mail clients to the service. A site that serves pages under the name keeps it. */
export function listClientRecords(
  domain: string,
  { acceptsMail }: { readonly acceptsMail: boolean },
  siteDomains: readonly string[],
  service: { readonly hostName: string; readonly address: string },
): Omit<TypedRecord, 'ttl'>[] {
  const name = clientNameOf(domain);
  const isNeeded = acceptsMail && name !== service.hostName && !siteDomains.includes(name);
  return isNeeded ? [{ name, type: 'A', value: service.address }] : [];
}
