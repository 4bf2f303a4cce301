import { z } from 'zod';
import { sqlName } from './databases.js';
import { domainName } from './sites.js';
import { mailboxGeneration } from './mail.js';
import { id, ip, line } from './values.js';

/** The web applications that the app servers run for all customers (ADR 0063). */
export const WEB_TOOLS = ['adminer', 'webmail'] as const;
export type WebTool = (typeof WEB_TOOLS)[number];
export const isWebTool = (name: string): name is WebTool => WEB_TOOLS.some((tool) => tool === name);

/** These are just below the user IDs of sites. */
export const WEB_TOOL_UIDS: Readonly<Record<WebTool, number>> = { adminer: 29_998, webmail: 29_999 };

const servedTool = z.object({
  domains: z.array(domainName).min(1).max(25),
  /** Null until a CA has issued a certificate. */
  tls: z.object({ certificatePem: z.string().max(65_536), keyPem: z.string().max(16_384) }).nullable(),
  /** Encrypts the tool's sessions. All app servers have the same key, so each can answer any request. */
  key: line(200),
});

export const webToolsSection = z.object({
  adminer: servedTool.optional(),
  webmail: servedTool
    .extend({
      /** The database and its user have the same name. */
      database: z.object({ serviceId: id, name: sqlName, password: line(200) }),
      mailServer: z.object({ address: ip, certificatePem: z.string().max(65_536) }),
      /** The secret from which the prefix of webmail's logins is derived. Set if all mail nodes know that prefix (0.5). */
      sitesPassword: z.string().max(1000).optional(),
      /** Of the mailboxes that are not the first at their address, by `SITE_ID ADDRESS`. Known to agents since 0.5. */
      generations: z.record(line(200), mailboxGeneration).optional(),
    })
    .optional(),
});
export type WebToolsSection = z.infer<typeof webToolsSection>;

/** `problem` is null while the tool runs. */
export const observedWebTools = z.array(z.object({ name: line(30), problem: line(500).nullable() })).max(10);
export type ObservedWebTools = z.infer<typeof observedWebTools>;
