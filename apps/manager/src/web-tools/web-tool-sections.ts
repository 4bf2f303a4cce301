import type { EntityManager } from 'typeorm';
import { type DocumentSections, WEB_TOOLS, type WebTool, type WebToolsSection } from '#libs/contracts';
import { deriveToolPassword, readToolDomains, readWebmailDatabase } from '../databases/model/tool-logins.js';
import type { SectionContext } from '../fleet/machine-documents/cluster-view.js';
import type { SectionSteps } from '../fleet/machine-documents/section-steps.js';
import { readServiceCertificate, SERVICE_TITLES } from '../https/model/service-certificates.js';
import { listMailNodes } from '../mail/model/mail-nodes.js';
import { readLaterGenerations } from '../mail/model/mailbox-generations.js';
import { GENERATIONS_MESSAGES } from '../mail/model/outdated-agents.js';
import { readMailService } from '../mail/model/mail-service.entity.js';
import { SEALED } from '../platform/secrets/seal-mark.js';
import type { SecretCipher } from '../platform/secrets/secret-cipher.js';

export const deriveToolKey = (cipher: SecretCipher, tool: WebTool): Promise<string> => cipher.derive(`key of ${tool}`);

/** Every app server runs each tool that has a service domain. */
export async function readWebToolSections(
  tx: EntityManager,
  { machines }: SectionContext,
  cipher: SecretCipher,
): Promise<ReadonlyMap<string, DocumentSections>> {
  const [adminer, webmail] = [await readTool(tx, cipher, 'adminer'), await readWebmail(tx, cipher, machines)];
  if (adminer === undefined && webmail === undefined) return new Map();
  const webTools = { ...(adminer && { adminer }), ...(webmail && { webmail }) };
  return new Map(machines.filter(({ roles }) => roles.includes('app-server')).map(({ id }) => [id, { webTools }]));
}

async function readTool(tx: EntityManager, cipher: SecretCipher, tool: WebTool): Promise<WebToolsSection['adminer']> {
  const domains = [...(await readToolDomains(tx, tool))];
  if (domains.length === 0) return undefined;
  const issued = await readServiceCertificate(tx, tool);
  const key = SEALED + (await cipher.encryptRepeatably(await deriveToolKey(cipher, tool)));
  return { domains, key, tls: issued && { certificatePem: issued.chain, keyPem: issued.key } };
}

async function readWebmail(
  tx: EntityManager,
  cipher: SecretCipher,
  machines: SectionContext['machines'],
): Promise<WebToolsSection['webmail']> {
  const tool = await readTool(tx, cipher, 'webmail');
  if (tool === undefined) return undefined;
  const [database, mail] = [await readWebmailDatabase(tx), await readMailService(tx)];
  if (database === null || mail === undefined) return undefined;
  const password = SEALED + (await cipher.encryptRepeatably(await deriveToolPassword(cipher, database.name)));
  const certificatePem = (await readServiceCertificate(tx, 'mail'))?.chain ?? mail.spec.certificate.certificatePem;
  const generations = await readLaterGenerations(tx);
  const knowsPrefix = listMailNodes(machines).every(({ messages }) => messages >= GENERATIONS_MESSAGES);
  return {
    ...tool,
    database: { serviceId: database.siteId, name: database.name, password },
    mailServer: { address: mail.spec.address, certificatePem },
    ...(knowsPrefix && { sitesPassword: mail.spec.sitesPassword }),
    ...(Object.keys(generations).length > 0 && { generations }),
  };
}

export const WEB_TOOL_STEPS: SectionSteps = {
  webTools: (before, after) =>
    WEB_TOOLS.flatMap((tool) => {
      const [former, domains] = [before, after].map((section) => section?.[tool]?.domains.join(', '));
      if (former === domains) return [];
      const title = SERVICE_TITLES[tool];
      const command = domains === undefined ? `stop ${title}` : `serve ${title} at ${domains}`;
      return { command, reason: 'its service domains, or the services that it needs, have changed' };
    }),
};
