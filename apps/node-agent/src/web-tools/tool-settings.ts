import { X509Certificate } from 'node:crypto';
import { isIPv6 } from 'node:net';
import {
  databaseSocketPath,
  type DocumentSections,
  MAIL_PORTS,
  MESSAGE_MAX_MEGABYTES,
  type ServedSite,
  type WebTool,
} from '#libs/contracts';
import { deriveWebmailPrefix } from '#libs/mail';
import { managerServerName } from '#libs/pki';
import type { Membership } from '../identity/identity.js';

export type ManagerAccess = Pick<Membership, 'clusterId' | 'caPem' | 'endpoints'>;

/** Renders the files that a tool's scripts read with each request, by name. A tool gets only its own secrets. */
export function renderToolSettings(
  tool: WebTool,
  sections: DocumentSections,
  member: ManagerAccess,
): Record<string, string> {
  const { addresses, apiPort } = member.endpoints;
  const manager = {
    name: managerServerName(member.clusterId),
    endpoints: addresses.map((address) => `${isIPv6(address) ? `[${address}]` : address}:${apiPort}`),
  };
  const own = tool === 'adminer' ? describeAdminer(sections) : describeWebmail(sections);
  return { 'ca.pem': member.caPem, 'settings.json': JSON.stringify({ manager, ...own }) };
}

const describeAdminer = ({ webTools, databaseSockets = [] }: DocumentSections): object => ({
  key: webTools?.adminer?.key,
  databaseSockets: Object.fromEntries(
    databaseSockets.map(({ serviceId }) => [serviceId, databaseSocketPath(serviceId)]),
  ),
});

function describeWebmail({ webTools, sites }: DocumentSections): object {
  if (webTools?.webmail === undefined) return {};
  const { key, database, mailServer, sitesPassword, generations = {} } = webTools.webmail;
  return {
    key,
    database: { ...database, socket: databaseSocketPath(database.serviceId) },
    mailServer: {
      address: mailServer.address,
      fingerprint: new X509Certificate(mailServer.certificatePem).fingerprint256.replaceAll(':', ''),
      imapPort: MAIL_PORTS.imaps,
      smtpPort: MAIL_PORTS.submissions,
      messageMegabytes: MESSAGE_MAX_MEGABYTES,
      loginPrefix: sitesPassword === undefined ? '' : deriveWebmailPrefix(sitesPassword),
    },
    generations,
    sitesByDomain: Object.fromEntries(sites?.served.flatMap(listLoginDomains) ?? []),
  };
}

/** `mailDomains` lacks a domain whose mail still arrives elsewhere, but whose mailboxes may already be here. */
const listLoginDomains = ({ id, state, domains, mailDomains = [] }: ServedSite): [string, string][] =>
  state === 'suspended'
    ? []
    : [...domains.filter((name) => !name.startsWith('www.')), ...mailDomains].map((name) => [name, id.toLowerCase()]);
