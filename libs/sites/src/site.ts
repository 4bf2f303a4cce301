import type { PhpSettings, ServedSite } from '#libs/contracts';

/**
 * How this node serves a site. `paused`: PHP requests get a 503 page. `unavailable`: something that the site needs is
 * not working on this node.
 */
export type SiteMode = 'static' | 'php' | 'paused' | 'suspended' | 'unavailable';

/** `awaited`: the store does not answer, but is expected back soon, so requests wait for it. */
export type StoreState = 'working' | 'awaited' | 'failed';

/** What a site's owner has set about its requests. */
type RequestRules = Readonly<Pick<ServedSite, 'requestSettings' | 'redirects' | 'protectedDirectories'>>;

/** A site as it appears in the nginx configuration. */
export interface WebSite extends RequestRules {
  readonly user: string;
  readonly domains: readonly string[];
  readonly mode: SiteMode;
  readonly store: string;
  readonly storeState: StoreState;
  readonly usesPageCache?: boolean;
  /** The name of the file with its certificate and key, without `.pem`. Null if it has none. */
  readonly certificate: string | null;
  /** Visitors over plain HTTP are sent to HTTPS. */
  readonly redirect: boolean;
  /** The domains that the certificate does not cover. Their visitors are not sent to HTTPS. */
  readonly uncoveredDomains?: readonly string[] | undefined;
  /** If set, nginx answers ACME challenges for the account with this thumbprint. */
  readonly acmeThumbprint?: string | undefined;
  /** If set, nginx answers the mail clients of these domains with this host name. */
  readonly mail?: { readonly hostName: string; readonly domains: readonly string[] };
  /** If true, nginx keeps frequently requested files open. */
  readonly keepsFilesOpen?: boolean;
  /** The directory below `html` that is served. */
  readonly documentRoot?: string;
  readonly uploadLimitMegabytes?: number;
  /** Set if short tags are not on for the site: the version of PHP whose `php.ini` decides. */
  readonly shortTagsFromPhp?: string;
  /** If set, nginx passes the site's requests to the site's own Apache. */
  readonly apache?: Pick<SiteApache, 'uid' | 'key'>;
}

/** A site's own Apache, which runs as the site's user and applies its `.htaccess` files. */
export interface SiteApache extends Omit<RequestRules, 'redirects'> {
  readonly user: string;
  readonly uid: number;
  /** The absolute path of Apache. */
  readonly program: string;
  /** The secret that nginx sends with each request. */
  readonly key: string;
  /** How many requests may run at once. */
  readonly threads: number;
  readonly hasPhp: boolean;
  readonly documentRoot?: string | undefined;
}

/** What a site's PHP settings depend on in its sandbox and on its store. */
export interface PhpSurroundings {
  /** Without a sandbox, `open_basedir` is on unless the site's settings turn it off. */
  readonly isSandboxed?: boolean;
  /** If true, PHP finds a compiled script by its path, without following the links in that path again. */
  readonly cachesLinks?: boolean;
  /** Environment variables for the site's scripts. */
  readonly variables?: Readonly<Record<string, string>>;
  /** If true, the site keeps its sessions in files, which the agent removes when they expire. */
  readonly hasSessionFiles?: boolean;
}

/** A site's PHP-FPM master and its workers, which run as the site's user. */
export interface PhpPool extends PhpSurroundings {
  /** The Unix socket that `localhost` means for the site's database connections. */
  readonly databaseSocket?: string;
  readonly user: string;
  readonly uid: number;
  /** The absolute path of PHP-FPM, in the site's version. */
  readonly program: string;
  /** How many requests may run at once. */
  readonly workers: number;
  readonly settings: PhpSettings;
  /** If true, PHP runs the code after `<?`, instead of sending it to visitors. Otherwise `php.ini` decides. */
  readonly hasShortTags?: boolean | undefined;
  /** Whether `mail()` goes to the cluster's relay instead of the node's own sendmail. */
  readonly usesMailRelay?: boolean;
  /** Whether the node's own sendmail is that of Postfix. */
  readonly hasPostfix?: boolean | undefined;
}

/** The directories and listen addresses of this node's web servers. */
export interface WebPlaces {
  /** The directory for pid files and logs. Only root can read it. */
  readonly state: string;
  /** The directory for sockets, certificates and the health file. The nginx workers read it. */
  readonly run: string;
  /** The directory for caches on the local disk, which all users can pass through. */
  readonly cache: string;
  /** The directory with a link for each site. */
  readonly www: string;
  /** In the form of nginx's `listen`: `80`, `[::]:80`, `127.0.0.1:8080`. */
  readonly http: readonly string[];
  readonly https: readonly string[];
  /** Where nginx listens while a trusted proxy uses the PROXY protocol. */
  readonly proxyProtocol?: Pick<WebPlaces, 'http' | 'https'>;
  /** Where the mail submitter accepts SMTP on the loopback addresses. */
  readonly smtpPort?: number;
}

/** The directory with the entry program of the sandboxes, and their descriptions. */
export const sandboxDirectoryOf = ({ run }: Pick<WebPlaces, 'run'>): string => `${run}/sandbox`;
/** The directory with the files of each site's OPcache. */
export const scriptCacheDirectoryOf = ({ cache }: WebPlaces): string => `${cache}/php-scripts`;

/** Debian's user for web servers, as which the nginx workers run. */
export const WEB_USER = 'www-data';
/** The directory in which a node has the sites' home directories, as links into the stores. */
export const SITES_FOLDER = '/srv/www';
/** `WebPlaces.run` on a node. */
export const WEB_RUN_DIRECTORY = '/run/directorate-web';
/** `WebPlaces.cache` on a node. */
export const WEB_CACHE_DIRECTORY = '/var/cache/directorate-web';
/** Has a link to `WebPlaces.www` for each store. Sandboxes see it as the directory of the stores. */
export const storeLinksOf = ({ run }: Pick<WebPlaces, 'run'>): string => `${run}/store-links`;
/** The largest upload of a site that has not chosen a limit. */
export const DEFAULT_UPLOAD_MEGABYTES = 128;
export const HEALTH_PATH = '/.well-known/directorate/health';
