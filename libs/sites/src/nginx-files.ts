import { PHP_SOURCE } from './apache.js';
import { COMPRESSED_MEDIA_TYPES, LARGE_FILE_EXTENSIONS, MORE_MEDIA_TYPES } from './media-types.js';
import { renderApacheProxy } from './nginx-apache.js';
import { renderCachePermit } from './nginx-cache.js';
import { ASK_CHECKER, END_HIT_CHECK, renderChecker, ROOT_AS_CHECKED, SET_CHECKED_PATH } from './nginx-checker.js';
import { FORWARDED_VISITOR, HOP_HEADERS, renderMainContext, storeSocketOf, tableSize } from './nginx-hop.js';
import { countLogins, renderPasswords } from './nginx-passwords.js';
import { documentRootOf, HIDDEN_PATH, keyOf, LIMIT_REQUESTS, PATH_LOCATIONS, renderPathMaps } from './nginx-paths.js';
import { renderErrorPages, renderSitePages } from './nginx-site-pages.js';
import { toCgiName } from './nginx-visitor.js';
import { HIT_CHECK_HEADER } from './page-cache.js';
import { PAGES } from './pages.js';
import type { WebPlaces, WebSite } from './site.js';
import { word } from './word.js';

const FASTCGI_PARAMETERS: Readonly<Record<string, string>> = {
  // With the resolved path, PHP runs the new release as soon as a deployment changes a link to the document root.
  SCRIPT_FILENAME: '$realpath_root$fastcgi_script_name',
  SCRIPT_NAME: '$fastcgi_script_name',
  PATH_INFO: '$fastcgi_path_info if_not_empty',
  DOCUMENT_ROOT: '$realpath_root',
  DOCUMENT_URI: '$document_uri',
  REQUEST_URI: '$request_uri',
  REQUEST_METHOD: '$request_method',
  REQUEST_SCHEME: FORWARDED_VISITOR.scheme,
  HTTPS: `${FORWARDED_VISITOR.https} if_not_empty`,
  QUERY_STRING: '$query_string',
  CONTENT_TYPE: '$content_type if_not_empty',
  CONTENT_LENGTH: '$content_length if_not_empty',
  SERVER_PROTOCOL: FORWARDED_VISITOR.protocol,
  GATEWAY_INTERFACE: 'CGI/1.1',
  SERVER_SOFTWARE: 'nginx',
  REMOTE_ADDR: FORWARDED_VISITOR.address,
  REMOTE_PORT: FORWARDED_VISITOR.clientPort,
  SERVER_ADDR: FORWARDED_VISITOR.serverAddress,
  SERVER_PORT: FORWARDED_VISITOR.serverPort,
  SERVER_NAME: '$host',
  HTTP_HOST: '$http_host',
  REDIRECT_STATUS: '$directorate_redirect_status',
  REMOTE_USER: '$directorate_login if_not_empty',
  // PHP would mistake the Proxy header for the HTTP_PROXY variable.
  HTTP_PROXY: '""',
  ...Object.fromEntries(
    [...Object.values(HOP_HEADERS), HIT_CHECK_HEADER].map((name) => [toCgiName(name), '"" if_not_empty']),
  ),
};

/**
 * Sends the requested file. try_files would open it twice, which is slow on NFS, and would take an unreadable file for a
 * missing one. The error pages are recursive, because the index file of a directory passes through here a second time.
 */
const SEND_FILE = `${ASK_CHECKER}
    ${ROOT_AS_CHECKED}
    default_type application/octet-stream;
    expires $directorate_expires;
    log_not_found off;
    error_page 403 = @directorate_forbidden;
    error_page 404 = @directorate_missing;
    error_page 405 = @directorate_other_method;
    recursive_error_pages on;`;

/** Refuses what an `.htaccess` denies, in a location that has no other reason to answer 403. */
const REFUSE_CLOSED = `${ASK_CHECKER}
    error_page 403 = /.directorate-closed;
    recursive_error_pages on;`;

/** Ends a location by treating the path as one without a file. A `return` would come before the checker is asked. */
const GO_TO_MISSING = `${REFUSE_CLOSED}
    root /.directorate-none;
    disable_symlinks off;
    try_files /none @directorate_missing;`;

/** Refuses a file that exists. Otherwise the path may be a page of the application, such as /wiki/.NET. */
const renderNeverServed = (passToApache: string): string => `${SET_CHECKED_PATH}
    if (-e $request_filename) {
      rewrite ^ /.directorate-none last;
    }
    ${passToApache}
    error_page 418 = @directorate_no_file;
    recursive_error_pages on;
    return 418;`;

/** Names the nginx of a store, and its files. */
export const storeNginxNameOf = (store: string): string => `nginx-store-${store}`;

/**
 * Renders the configuration of the nginx that reads one store. The front nginx passes requests to it, and names their
 * site in a header. It refuses a site that is not among `sites`, because it lacks that site's rules.
 */
export function renderStoreNginx(store: string, sites: readonly WebSite[], places: WebPlaces): string {
  const apache = renderApacheProxy(sites, places);
  const permit = renderCachePermit(sites, places);
  const passwords = renderPasswords(sites, places);
  const pages = renderSitePages(sites);
  const checker = renderChecker(store, sites, places);
  const rules = [...checker.rule, ...passwords.rule, ...permit.rule, ...pages.rule, ...apache.rule];
  return [
    ...head(places, store, sites.length + countLogins(sites)),
    ...FORWARDED_VISITOR.lines,
    'map $directorate_user $directorate_site {',
    '  default "";',
    ...sites.map((site) => `  ${keyOf(site)} "${word(site.user)} ${site.mode} ";`),
    '}',
    'map "$request_method $directorate_user" $directorate_open {',
    '  default 0;',
    ...sites.flatMap(({ user, keepsFilesOpen }) => (keepsFilesOpen === true ? [`  "GET ${word(user)}" 1;`] : [])),
    '}',
    ...renderPathMaps(sites),
    ...checker.maps,
    ...apache.maps,
    ...permit.maps,
    ...passwords.maps,
    ...pages.maps,
    ...server(places, store, rules, renderNeverServed(apache.missingRule)),
    '}',
    '',
  ].join('\n');
}

function head(places: WebPlaces, store: string, entryCount: number): string[] {
  return `${renderMainContext(places, storeNginxNameOf(store))}
http {
include /etc/nginx/mime.types;
${MORE_MEDIA_TYPES}
default_type application/octet-stream;
access_log off;
sendfile on;
server_tokens off;
keepalive_requests 1000000;
gzip on;
gzip_vary on;
gzip_proxied any;
gzip_min_length 1024;
gzip_types ${COMPRESSED_MEDIA_TYPES.join(' ')};
# The front has checked the sizes, and has received the whole body.
client_max_body_size 0;
large_client_header_buffers 8 16k;
fastcgi_request_buffering off;
fastcgi_read_timeout 300s;
fastcgi_send_timeout 300s;
# Shops and plugins set many cookies and long headers, which the defaults answer with 502.
fastcgi_buffers 16 16k;
fastcgi_buffer_size 64k;
# An application that streams its response must turn off the buffers of the front, too.
fastcgi_pass_header X-Accel-Buffering;
${Object.entries(FASTCGI_PARAMETERS)
  .map(([name, value]) => `fastcgi_param ${name} ${value};`)
  .join('\n')}
limit_conn_zone $directorate_user zone=directorate_requests:1m;
limit_conn_log_level warn;
map_hash_bucket_size 512;
map_hash_max_size ${tableSize(entryCount)};`.split('\n');
}

/** Renders the part that all sites share. `$directorate_site` is "user mode ", or empty for an unknown site. */
function server(places: WebPlaces, store: string, rules: readonly string[], neverServed: string): string[] {
  const [run, www] = [word(places.run), word(places.www)];
  return `# A script that has nginx send a file decides itself who may cache it.
map "$upstream_status:$uri" $directorate_expires {
  default off;
  "~^[^:]" off;
  "~*\\.(css|js|mjs)\\z" 1h;
  "~*\\.(avif|bmp|gif|ico|jpe?g|png|svg|webp|woff2?|ttf|otf|eot|mp3|mp4|ogg|webm)\\z" 7d;
}
# Adds Retry-After to our own 503 pages; PHP sets its own headers.
map "$status $upstream_status" $directorate_retry {
  default "";
  "503 " 300;
}
# As on Apache, a form may be posted to a static page. The redirect to the same path turns the request into a GET.
map $request_method $directorate_method_location {
  volatile;
  default @directorate_refused_method;
  POST $uri;
  OPTIONS @directorate_options;
}
map "$status $request_method $upstream_status" $directorate_allow {
  default "";
  "~^(?:405 \\S+|200 OPTIONS) \\z" "GET, POST, OPTIONS, HEAD";
}
server {
  listen unix:${word(storeSocketOf(places, store))} backlog=4096;
  server_name _;
  root ${documentRootOf(places)};
  # Keeps a site from serving the files of another site through a link.
  disable_symlinks if_not_owner from=${www}/$directorate_user;
  default_type text/html;
  add_header Retry-After $directorate_retry always;
  add_header Allow $directorate_allow always;
  if ($directorate_site = "") {
    return 503 '${PAGES.unavailable}';
  }
${rules.join('\n')}
  location = /.directorate-none {
    internal;
    # A site without its directory means that the store is not mounted. Caches and search engines would believe a 404.
    if (!-d ${www}/$directorate_user) {
      return 503 '${PAGES.unavailable}';
    }
    return 404;
  }
  ${PATH_LOCATIONS}
  location ~ ${HIDDEN_PATH} {
    ${neverServed}
  }
  location ~ [^/]\\.php(/|\\z) {
    ${SET_CHECKED_PATH}
    ${REFUSE_CLOSED}
    if ($directorate_site ~ " paused ") {
      return 503 '${PAGES.unavailable}';
    }
    if ($directorate_site !~ " php ") {
      rewrite ^ /.directorate-none last;
    }
    fastcgi_split_path_info (?s)^(.+?\\.php)(/.*)?\\z;
    error_page 418 = @directorate_no_script;
    ${renderErrorPages(502, 504)}
    # $fastcgi_script_name would keep its value after a rewrite.
    if (!-f $document_root$directorate_file) {
      return 418;
    }
    ${END_HIT_CHECK}
    ${LIMIT_REQUESTS}
    fastcgi_pass unix:${run}/doors/$directorate_user.sock;
  }
  location @directorate_no_script {
    # Without this, nginx opens a file to test it, and takes an unreadable script for a missing one.
    disable_symlinks off;
    if (-f $document_root$directorate_file) {
      rewrite ^ /.directorate-closed last;
    }
    error_page 418 = @directorate_no_file;
    recursive_error_pages on;
    return 418;
  }
  location @directorate_no_file {
    ${GO_TO_MISSING}
  }
  # Never serve PHP source files that are not executed.
  location ~* ${PHP_SOURCE} {
    ${neverServed}
  }
  location ~* \\.(${LARGE_FILE_EXTENSIONS.join('|')})\\z {
    ${SET_CHECKED_PATH}
    aio threads;
    ${SEND_FILE}
  }
  location / {
    ${SET_CHECKED_PATH}
    ${SEND_FILE}
    error_page 418 = @directorate_open;
    if ($directorate_open) {
      return 418;
    }
  }
  # On NFS, opening a file costs more than sending it.
  location @directorate_open {
    open_file_cache max=2000 inactive=20s;
    open_file_cache_valid 1s;
    ${SEND_FILE}
  }
  # nginx refuses most methods before it has looked for the file.
  location @directorate_other_method {
    error_page 403 = @directorate_forbidden;
    error_page 405 = $directorate_method_location;
    recursive_error_pages on;
    try_files $uri $directorate_existing/ @directorate_missing;
  }
  location @directorate_options {
    return 200 "";
  }
  location @directorate_refused_method {
    return 405;
  }
}`.split('\n');
}
