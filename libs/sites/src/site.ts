/**
 * How visitors find a site on this machine. `paused`: who asks a program is sent away. `unavailable`: something that it needs does not work here
 * now.
 */
export type SiteMode = 'static' | 'php' | 'paused' | 'suspended' | 'unavailable';

/** A site as it is put into the configuration of nginx. */
export interface WebSite {
  readonly user: string;
  readonly domains: readonly string[];
  readonly mode: SiteMode;
  /** Name of its file with certificate and key, without `.pem`; null: it has none. */
  readonly certificate: string | null;
  /** Visitors over plain HTTP are sent to HTTPS. */
  readonly redirect: boolean;
  /** Files that are asked for again and again stay open. */
  readonly keepsFilesOpen?: boolean;
}

/** A pool of PHP processes that runs as the site's user. */
export interface PhpPool {
  readonly user: string;
  readonly uid: number;
}

/** Where this machine has what is served, and where it listens. */
export interface WebPlaces {
  /** Folder of the process id and the logs; only root reads it. */
  readonly state: string;
  /** Folder of sockets, certificates and the health; nginx' workers read it. */
  readonly run: string;
  /** Folder with a link for each site. */
  readonly www: string;
  /** As nginx' `listen` takes them: `80`, `[::]:80`, `127.0.0.1:8080`. */
  readonly http: readonly string[];
  readonly https: readonly string[];
}

/** Whom nginx' workers run as: Debian's user for web servers. */
export const WEB_USER = 'www-data';
/** Where a machine has the homes of its sites, as links into stores. */
export const SITES_FOLDER = '/srv/www';
/** The largest upload. */
export const UPLOAD_MEGABYTES = 128;
export const HEALTH_PATH = '/.well-known/directorate/health';
