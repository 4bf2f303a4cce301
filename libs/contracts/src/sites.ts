import { z } from 'zod';
import { CRON_JOBS_PER_SITE, servedCronJob } from './cron.js';
import { servedMailRelay } from './mail-relay.js';
import { PURGE_PEERS_MAX, purgePeer } from './page-purges.js';
import { phpSettings, siteLimits } from './site-php.js';
import { REDIRECTS_PER_SITE, requestSettings, servedProtectedDirectory, servedRedirect } from './site-requests.js';
import { servedSettings } from './site-settings.js';
import { directoryName, siteUid } from './storage.js';
import { servedUploadAccount, UPLOAD_ACCOUNTS_PER_SITE } from './uploads.js';
import { id, instant, ip, line } from './values.js';

/** A domain in DNS form: lower case, with non-ASCII labels as `xn--`. A leading `*.` matches any one label. */
export const domainName = z
  .string()
  .max(253)
  .regex(/^(\*\.)?([a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?\.)+[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/, 'is not a domain');

/** The SHA-256 thumbprint of an ACME account key, in base64url. */
export const acmeThumbprint = z.string().regex(/^[-\w]{43}$/);

/** Where an imported account had its home directory. A sandbox has nothing else at these paths. */
export const formerHome = z
  .string()
  .regex(/^\/(home\w{0,20}|chroot|data\w{0,20}|mnt|var\/www)(\/\w[\w.-]{0,63}){1,6}$/, 'is not a usual home directory');

/** A site as each node serves it. Its files are in `/srv/www/<user>/html`, and its programs run as its user. */
export const servedSite = z.object({
  id,
  /** The login name of the site's user, which is also the name of its directory and link. */
  user: directoryName,
  uid: siteUid,
  /** The sites of one account may use each other's domains in the From header. Known to agents since 0.5. */
  accountId: id.optional(),
  /** The store that its files are on. */
  store: directoryName,
  domains: z.array(domainName).min(1).max(200),
  /** True if the store is an external NFS server. The nodes that serve the site then create its directory there. */
  isOutside: z.boolean().optional(),
  /**
   * `suspended`: visitors get a notice page. `paused`: only static files are served, and everything that could write is
   * stopped.
   */
  state: z.enum(['active', 'suspended', 'paused']),
  /** Set while a suspended site is paused for a move. It still gets mail at other times. */
  isMoving: z.boolean().optional(),
  /** Set while a paused site must not serve static files either, because they are being restored. Known since 0.5. */
  isClosed: z.boolean().optional(),
  /** True if the site is held as for a move, but because its lost data is not restored yet. */
  awaitsRecovery: z.boolean().optional(),
  /** Only agents that know the section `uploads` read this field. */
  uploadAccounts: z.array(servedUploadAccount).max(UPLOAD_ACCOUNTS_PER_SITE).optional(),
  ...servedSettings,
  /** Unlike the other switches, it is also sent when it is off. */
  php: z.boolean(),
  phpSettings: phpSettings.optional(),
  /** The limits that differ from the defaults. */
  limits: siteLimits.partial().optional(),
  /** Whether PHP runs the code after `<?` by default. */
  hasShortTags: z.boolean().optional(),
  /** When the manager last purged the page cache. Pages that were stored earlier are no longer served. */
  pagesPurgedAt: instant.optional(),
  /** When the manager last restarted the site's PHP. Scripts that were compiled earlier are no longer run. */
  phpRestartedAt: instant.optional(),
  /** When this changes, the node ends every process that the site has. Agents before release 0.5 ignore this field. */
  processesEndedAt: instant.optional(),
  /** The store that the site was on under release 0.3. Its applications may have saved paths with this name. */
  formerStore: directoryName.optional(),
  /** The paths that lead to `html` in the sandbox of an imported site. */
  formerHomes: z.array(formerHome).max(4).optional(),
  requestSettings: requestSettings.optional(),
  redirects: z.array(servedRedirect).max(REDIRECTS_PER_SITE).optional(),
  /** An undo can take a site over the manager's limit, and leaving out a login would publish its directory. */
  protectedDirectories: z.array(servedProtectedDirectory).optional(),
  /** The database service that `localhost` means for this site. */
  databaseServiceId: id.optional(),
  tls: z
    .object({
      certificatePem: z.string().max(65_536),
      keyPem: z.string().max(16_384),
      redirect: z.boolean(),
      /** The domains that an automatic certificate does not cover yet. They are not redirected. */
      uncoveredDomains: z.array(domainName).max(200).optional(),
    })
    .nullable(),
  /** Nodes answer ACME challenges for the account key with this thumbprint. */
  acmeThumbprint: acmeThumbprint.optional(),
  cronJobs: z.array(servedCronJob).max(CRON_JOBS_PER_SITE).optional(),
  /** The domains whose mail the cluster receives. Mail clients ask the site for their settings. */
  mailDomains: z.array(domainName).max(200).optional(),
  /** Set from the site's first mailbox on. Its programs and upload accounts are then kept out of `mail`. Known since 0.5. */
  hasMailboxes: z.boolean().optional(),
});

export const SITE_PEERS_MAX = 8;

export const sitesSection = z.object({
  served: z.array(servedSite).max(10_000),
  mailRelay: servedMailRelay.optional(),
  /** Some of the other app servers, if the cluster has several stores. */
  peerAddresses: z.array(ip).max(SITE_PEERS_MAX).optional(),
  /** Some of the other app servers, if a site has the page cache. */
  purgePeers: z.array(purgePeer).max(PURGE_PEERS_MAX).optional(),
});

/** `closed`: nginx may not enter the document root. `unreadable-index`: it may not read the index file there. */
export const ROOT_FAULTS = ['missing', 'closed', 'unreadable-index'] as const;
export type RootFault = (typeof ROOT_FAULTS)[number];

export const observedSite = z.object({
  id,
  state: z.enum(['serving', 'suspended', 'paused', 'failed']),
  detail: line(300),
  since: instant,
  /** What the admin must fix, although it does not keep the node from serving the site. */
  warning: line(300).optional(),
  /** Why visitors get an error instead of the home page, although the node serves the site. Since 0.5. */
  rootFault: z.enum(ROOT_FAULTS).optional(),
});

export type ServedSite = z.infer<typeof servedSite>;
export type SitesSection = z.infer<typeof sitesSection>;
export type ObservedSite = z.infer<typeof observedSite>;
