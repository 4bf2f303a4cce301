import { z } from 'zod';
import { folderName, siteUid } from './storage.js';
import { id, instant, line } from './values.js';

/** A domain as DNS has it: lower case, other letters as `xn--`; `*.` first stands for any one label. */
export const domainName = z
  .string()
  .max(253)
  .regex(/^(\*\.)?([a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?\.)+[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/, 'is not a domain');

/** A site as each machine serves it: files in `/srv/www/<user>/html`, programs run as its user. */
export const servedSite = z.object({
  id,
  /** Login name of the site's user; folder and link have it, too. */
  user: folderName,
  uid: siteUid,
  /** The store that its files are on. */
  store: folderName,
  domains: z.array(domainName).min(1).max(200),
  /** Its store is a filer outside: whoever serves the site sees to its folder there. */
  isOutside: z.boolean().optional(),
  /** `suspended`: visitors get a page that says so. `paused`: static files only; whatever could write has been ended. */
  state: z.enum(['active', 'suspended', 'paused']),
  /** Runs PHP files. */
  php: z.boolean(),
  /** nginx keeps the files that are asked for again and again open. */
  keepsFilesOpen: z.boolean().optional(),
  tls: z
    .object({ certificatePem: z.string().max(65_536), keyPem: z.string().max(16_384), redirect: z.boolean() })
    .nullable(),
});

export const sitesSection = z.object({ served: z.array(servedSite).max(10_000) });

export const observedSite = z.object({
  id,
  state: z.enum(['serving', 'suspended', 'paused', 'failed']),
  detail: line(300),
  since: instant,
});

export type ServedSite = z.infer<typeof servedSite>;
export type SitesSection = z.infer<typeof sitesSection>;
export type ObservedSite = z.infer<typeof observedSite>;
