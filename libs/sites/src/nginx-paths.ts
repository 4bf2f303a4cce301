import type { WebPlaces, WebSite } from './site.js';
import { word } from './word.js';

/** A directory that may hold an application. WordPress keeps an empty `index.php` in its own directories. */
const DIRECTORY = String.raw`/(?!wp-(?:admin|content|includes)/)[\w-][\w.-]*`;

/** Matches hidden files. What follows the name of a script is not a file, and WebDAV clients put hidden names there. */
export const HIDDEN_PATH = String.raw`\.php/(*COMMIT)(*FAIL)|/\.(?!well-known(/|\z))`;

/**
 * A backslash keeps a user such as `default` from being read as a keyword of the map. It is written twice, because
 * nginx would turn it into a control character together with an `n`, `r` or `t`.
 */
export const keyOf = ({ user }: Pick<WebSite, 'user'>): string => `\\\\${word(user)}`;

/** The document root of the request's site, as a path with nginx variables. */
export const documentRootOf = ({ www }: WebPlaces): string => `${word(www)}/$directorate_user/html$directorate_root`;

/** Keeps a site that hangs from using up the connections of nginx. The limit is above the most PHP workers of a site. */
export const LIMIT_REQUESTS = 'limit_conn directorate_requests 600;';

/** The locations for paths that are closed, and for paths that match no file. */
export const PATH_LOCATIONS = `location = /.directorate-closed {
    internal;
    return 403;
  }
  location @directorate_missing {
    error_page 418 = @directorate_fallback;
    recursive_error_pages on;
    # A script has named a missing file. The application would get the same request again.
    if ($upstream_status) {
      rewrite ^ /.directorate-none last;
    }
    if ($directorate_fallback_page = none) {
      rewrite ^ /.directorate-none last;
    }
    if ($directorate_site !~ " (php|paused) ") {
      return 418;
    }
    if (-e $directorate_multisite_file) {
      rewrite /wp-admin\\z $uri/ permanent;
      rewrite ^ $directorate_multisite last;
    }
    if (-f $directorate_dav_script) {
      return 301 /remote.php/dav/;
    }
    if (-f $document_root$directorate_second_directory/index.php) {
      rewrite ^ $directorate_second_directory/index.php last;
    }
    if (-f $document_root$directorate_first_directory/index.php) {
      rewrite ^ $directorate_first_directory/index.php last;
    }
    if ($directorate_fallback_page) {
      return 418;
    }
    if ($uri = /index.php) {
      rewrite ^ /.directorate-none last;
    }
    rewrite ^ /index.php last;
  }
  location @directorate_fallback {
    if (-f $directorate_fallback_file) {
      rewrite ^ $directorate_fallback_page last;
    }
    rewrite ^ /.directorate-none last;
  }`;

/** A map is volatile if it depends on the path, because the path changes while nginx handles a request. */
const PATH_MAPS = String.raw`map $uri $directorate_first_directory {
  volatile;
  default /.directorate-none;
  "~^(?<first_directory>${DIRECTORY})/" $first_directory;
}
map $uri $directorate_second_directory {
  volatile;
  default $directorate_first_directory;
  "~^(?<second_directory>${DIRECTORY}${DIRECTORY})/" $second_directory;
}
# WordPress multisite serves the same files below the path of each of its sites.
map $uri $directorate_multisite {
  volatile;
  default /.directorate-none;
  "~^(?<network>(?:${DIRECTORY})?)${DIRECTORY}(?<core>/(?:wp-(?:admin|content|includes)(?:/.*)?|(?:wp-[\w-]+|xmlrpc)\.php))\z" $network$core;
}
# A test that is known to fail names a local path, which costs no NFS request.
map $directorate_multisite $directorate_multisite_file {
  volatile;
  default $document_root$directorate_multisite;
  /.directorate-none /.directorate-none;
}
# Calendar and address book clients find Nextcloud by these paths.
map $uri $directorate_dav_script {
  volatile;
  default /.directorate-none;
  "~^/\.well-known/(?:cal|card)dav\z" $document_root/remote.php;
}
# nginx would refuse other methods for a directory, so the application gets them.
map "$request_method $uri" $directorate_existing {
  volatile;
  default $uri;
  "~^(?!GET |HEAD |POST ).*/\z" /.directorate-none;
}
map $uri $directorate_file {
  volatile;
  default $uri;
  "~(?s)^(?<script>.+?\.php)/" $script;
}`.split('\n');

/** Renders the maps that find a site's document root and its applications. */
export function renderPathMaps(sites: readonly WebSite[]): string[] {
  return [
    'map $directorate_user $directorate_root {',
    '  default "";',
    ...sites.flatMap((site) =>
      site.documentRoot === undefined ? [] : [`  ${keyOf(site)} /${word(site.documentRoot)};`],
    ),
    '}',
    ...PATH_MAPS,
  ];
}
