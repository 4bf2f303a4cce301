import type { ServedProxy } from '#libs/contracts';
import { PHP_SOURCE } from './apache.js';
import { renderApacheProxy } from './nginx-apache.js';
import { HIDDEN_PATH, PATH_LOCATIONS, REFUSE_CLOSED, renderPathMaps } from './nginx-paths.js';
import { renderVisitor, toCgiName, type VisitorVariables } from './nginx-visitor.js';
import { type ChallengedDomains, renderChallenges } from './acme-challenges.js';
import { renderAccessLogFormat } from './log-lines.js';
import { renderMailAutoconfig } from './mail-autoconfig.js';
import { PAGES } from './pages.js';
import { DEFAULT_UPLOAD_MEGABYTES, HEALTH_PATH, WEB_USER, type WebPlaces, type WebSite } from './site.js';
import { domainWord, word } from './word.js';

/** An nginx configuration, with a mapping from its lines to sites. */
export interface NginxConfiguration {
  readonly text: string;
  /** Returns the user of the site that a line (counted from 1) belongs to, or null for a shared line. */
  readonly siteOfLine: (line: number) => string | null;
}

const CIPHERS = [
  'ECDHE-ECDSA-AES128-GCM-SHA256',
  'ECDHE-RSA-AES128-GCM-SHA256',
  'ECDHE-ECDSA-AES256-GCM-SHA384',
  'ECDHE-RSA-AES256-GCM-SHA384',
  'ECDHE-ECDSA-CHACHA20-POLY1305',
  'ECDHE-RSA-CHACHA20-POLY1305',
].join(':');

const listFastcgiParameters = (visitor: VisitorVariables): Record<string, string> => ({
  SCRIPT_FILENAME: '$document_root$fastcgi_script_name',
  SCRIPT_NAME: '$fastcgi_script_name',
  PATH_INFO: '$fastcgi_path_info',
  DOCUMENT_ROOT: '$document_root',
  DOCUMENT_URI: '$document_uri',
  REQUEST_URI: '$request_uri',
  REQUEST_METHOD: '$request_method',
  REQUEST_SCHEME: visitor.scheme,
  QUERY_STRING: '$query_string',
  CONTENT_TYPE: '$content_type',
  CONTENT_LENGTH: '$content_length',
  SERVER_PROTOCOL: '$server_protocol',
  GATEWAY_INTERFACE: 'CGI/1.1',
  SERVER_SOFTWARE: 'nginx',
  REMOTE_ADDR: visitor.address,
  REMOTE_PORT: '$remote_port',
  SERVER_ADDR: '$server_addr',
  SERVER_PORT: visitor.serverPort,
  SERVER_NAME: '$host',
  HTTP_HOST: '$directorate_host',
  REDIRECT_STATUS: '200',
  ...Object.fromEntries([...visitor.headers].map(([name, value]) => [toCgiName(name), `${value} if_not_empty`])),
});

/**
 * Extensions of files that are usually large. They are read in threads, so that a slow store does not block other
 * visitors.
 */
const LARGE = [
  '7z',
  'avi',
  'bz2',
  'deb',
  'dmg',
  'exe',
  'flac',
  'gz',
  'iso',
  'm4a',
  'm4v',
  'mkv',
  'mov',
  'mp3',
  'mp4',
  'mpe?g',
  'msi',
  'ogg',
  'ogv',
  'pdf',
  'rar',
  'rpm',
  'tar',
  'tgz',
  'wav',
  'webm',
  'wmv',
  'xz',
  'zip',
  'zst',
];

const COMPRESSED = [
  'text/plain',
  'text/css',
  'text/xml',
  'text/javascript',
  'application/javascript',
  'application/json',
  'application/xml',
  'application/rss+xml',
  'application/atom+xml',
  'image/svg+xml',
  'font/ttf',
  'font/otf',
];

/** Returns a size for nginx's hash table: the smallest power of two that holds twice the entries, and at least 2048. */
const tableSize = (entries: number): number => 2 ** Math.max(11, Math.ceil(Math.log2(entries * 2 + 1)));

/**
 * Renders the whole nginx configuration. All sites share one server block, which looks up the site by the requested
 * host name. So each name costs one line, even with ten thousand sites, and a new certificate needs no reload.
 */
export function renderNginx(
  sites: readonly WebSite[],
  places: WebPlaces,
  serviceDomains?: ChallengedDomains,
  proxies: readonly ServedProxy[] = [],
): NginxConfiguration {
  const visitor = renderVisitor(proxies);
  const names = sites.flatMap((site) => site.domains.map((domain) => ({ site, domain })));
  const before = [
    ...head(places, names.length, visitor),
    'map $host $directorate_site {',
    '  hostnames;',
    '  default "";',
  ];
  const challenges = renderChallenges(serviceDomains === undefined ? sites : [...sites, serviceDomains]);
  const apache = renderApacheProxy(sites, places, visitor);
  const autoconfig = renderMailAutoconfig(sites);
  const text = [
    ...before,
    ...names.map(({ site, domain }) => `  ${domainWord(domain)} "${describe(site, domain)}";`),
    '}',
    'map $ssl_server_name $directorate_certificate {',
    '  hostnames;',
    '  default unknown;',
    ...names.flatMap(({ site, domain }) =>
      site.certificate === null ? [] : [`  ${domainWord(domain)} ${word(site.certificate)};`],
    ),
    '}',
    'map "$request_method $directorate_user" $directorate_open {',
    '  default 0;',
    ...sites.flatMap(({ user, keepsFilesOpen }) => (keepsFilesOpen === true ? [`  "GET ${word(user)}" 1;`] : [])),
    '}',
    ...renderPathMaps(sites),
    // nginx accepts no variable here, so the largest limit applies, and PHP enforces the limit of each site.
    `client_max_body_size ${sites.reduce((most, site) => Math.max(most, site.uploadLimitMegabytes ?? 0), DEFAULT_UPLOAD_MEGABYTES)}m;`,
    ...challenges.maps,
    ...autoconfig.maps,
    ...apache.maps,
    ...visitor.lines,
    ...server(
      places,
      visitor,
      [...renderListeners(places, proxies), ...challenges.rule, ...autoconfig.rule],
      apache.rule,
    ),
    '}',
    '',
  ].join('\n');
  return { text, siteOfLine: (line) => names[line - before.length - 1]?.site.user ?? null };
}

const describe = ({ user, mode, redirect, certificate, uncoveredDomains = [] }: WebSite, domain: string): string =>
  `${word(user)} ${mode} ${redirect && certificate !== null && !uncoveredDomains.includes(domain) ? 'redirect' : 'stay'}`;

function head(places: WebPlaces, names: number, visitor: VisitorVariables): string[] {
  return `# Written by directorate-agent; what is changed here is overwritten.
daemon off;
user ${WEB_USER};
worker_processes auto;
worker_shutdown_timeout 15m;
pid ${word(places.state)}/nginx.pid;
error_log ${word(places.state)}/log/error.log warn;
events {
  worker_connections 8192;
}
http {
include /etc/nginx/mime.types;
types {
  text/javascript mjs;
  font/ttf ttf;
  font/otf otf;
  application/manifest+json webmanifest;
}
default_type application/octet-stream;
log_format directorate '${renderAccessLogFormat(visitor.address)}';
access_log ${word(places.state)}/log/access.log directorate buffer=64k flush=1s;
sendfile on;
tcp_nopush on;
server_tokens off;
gzip on;
gzip_vary on;
gzip_proxied any;
gzip_min_length 1024;
gzip_types ${COMPRESSED.join(' ')};
ssl_protocols TLSv1.2 TLSv1.3;
ssl_ciphers ${CIPHERS};
ssl_prefer_server_ciphers off;
ssl_session_cache shared:directorate:20m;
ssl_session_timeout 1d;
# Another node would not know the tickets of this one.
ssl_session_tickets off;
fastcgi_read_timeout 300s;
# Shops and plugins set many cookies and long headers, which the defaults answer with 400 or 502.
large_client_header_buffers 4 16k;
fastcgi_buffers 16 16k;
fastcgi_buffer_size 64k;
# PHP would mistake the Proxy header for the HTTP_PROXY variable.
fastcgi_param HTTP_PROXY "";
fastcgi_param HTTPS ${visitor.https} if_not_empty;
${Object.entries(listFastcgiParameters(visitor))
  .map(([name, value]) => `fastcgi_param ${name} ${value};`)
  .join('\n')}
map_hash_bucket_size 512;
map_hash_max_size ${tableSize(names)};`.split('\n');
}

/**
 * Renders the part that all sites share. `$directorate_site` is "user mode redirect", or empty for an unknown host
 * name.
 */
function server(
  places: WebPlaces,
  visitor: VisitorVariables,
  firstRules: readonly string[],
  apacheRule: readonly string[],
): string[] {
  const [run, www] = [word(places.run), word(places.www)];
  return `map $directorate_site $directorate_user {
  default -;
  "~^(?<site_user>\\S+) " $site_user;
}
# Decides the responses that need no file lookup.
map "${visitor.scheme} $directorate_site:$uri" $directorate_turn {
  default "";
  "~^\\w+ [^:]*:${HEALTH_PATH.replaceAll('.', '\\.')}\\z" "";
  "~^\\w+ :" unknown;
  "~^\\w+ \\S+ suspended " suspended;
  "~^\\w+ \\S+ unavailable " unavailable;
  "~^\\w+ [^:]*:/\\.well-known/acme-challenge/" "";
  "~^http \\S+ \\S+ redirect:" redirect;
}
map $uri $directorate_expires {
  default off;
  "~*\\.(css|js|mjs)\\z" 1h;
  "~*\\.(avif|bmp|gif|ico|jpe?g|png|svg|webp|woff2?|ttf|otf|eot|mp3|mp4|ogg|webm)\\z" 7d;
}
# Adds Retry-After to our own 503 pages; PHP sets its own headers.
map "$status $upstream_status" $directorate_retry {
  default "";
  "503 " 300;
}
server {
${firstRules.join('\n')}
  server_name _;
  ssl_certificate ${run}/tls/$directorate_certificate.pem;
  ssl_certificate_key ${run}/tls/$directorate_certificate.pem;
  root ${www}/$directorate_user/html$directorate_root;
  # Keeps a site from serving the files of another site through a link.
  disable_symlinks if_not_owner from=${www}/$directorate_user;
  index index.html index.htm index.php;
  default_type text/html;
  add_header Retry-After $directorate_retry always;
  if ($directorate_turn = unknown) {
    return 404 '${PAGES.unknown}';
  }
  if ($directorate_turn = suspended) {
    return 503 '${PAGES.suspended}';
  }
  if ($directorate_turn = unavailable) {
    return 503 '${PAGES.unavailable}';
  }
  if ($directorate_turn = redirect) {
    return 301 https://$host$request_uri;
${['  }', ...apacheRule].join('\n')}
  location = ${HEALTH_PATH} {
    access_log off;
    root ${run}/health;
    disable_symlinks off;
    default_type text/plain;
    add_header Cache-Control no-store always;
    error_page 503 @directorate_trouble;
    try_files /well =503;
  }
  location @directorate_trouble {
    access_log off;
    root ${run}/health;
    disable_symlinks off;
    default_type text/plain;
    add_header Cache-Control no-store always;
    try_files /trouble =503;
  }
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
    return 404;
  }
  location ~ [^/]\\.php(/|\\z) {
    ${REFUSE_CLOSED}
    if ($directorate_site ~ " paused ") {
      return 503 '${PAGES.unavailable}';
    }
    if ($directorate_site !~ " php ") {
      return 404;
    }
    fastcgi_split_path_info (?s)^(.+?\\.php)(/.*)?\\z;
    # $fastcgi_script_name would keep its value after the rewrite.
    if (!-f $document_root$directorate_file) {
      rewrite ^ $directorate_multisite last;
    }
    fastcgi_pass unix:${run}/doors/$directorate_user.sock;
  }
  # Never serve PHP source files that are not executed.
  location ~* ${PHP_SOURCE} {
    return 404;
  }
  location ~* \\.(${LARGE.join('|')})\\z {
    ${REFUSE_CLOSED}
    aio threads;
    default_type application/octet-stream;
    expires $directorate_expires;
    try_files $uri $directorate_existing/ @directorate_missing;
  }
  # try_files would open each file twice, which is slow on NFS, so it is only the fallback.
  location / {
    default_type application/octet-stream;
    expires $directorate_expires;
    log_not_found off;
    error_page 403 404 405 = @directorate_other;
    error_page 418 = @directorate_open;
    # The index file of a directory passes through here a second time.
    recursive_error_pages on;
    ${REFUSE_CLOSED}
    if ($directorate_open) {
      return 418;
    }
  }
  # On NFS, opening a file costs more than sending it.
  location @directorate_open {
    default_type application/octet-stream;
    expires $directorate_expires;
    open_file_cache max=2000 inactive=20s;
    open_file_cache_valid 1s;
    try_files $uri $directorate_existing/ @directorate_missing;
  }
  location @directorate_other {
    default_type application/octet-stream;
    expires $directorate_expires;
    try_files $uri $directorate_existing/ @directorate_missing;
  }
}`.split('\n');
}

function renderListeners({ proxyProtocol, ...direct }: WebPlaces, proxies: readonly ServedProxy[]): string[] {
  const render = ({ http, https }: Pick<WebPlaces, 'http' | 'https'>, options: string): string[] => [
    ...http.map((one) => `  listen ${listenWord(one)} ${options};`),
    ...https.map((one) => `  listen ${listenWord(one)} ssl http2 ${options};`),
  ];
  const hasBalancer = proxyProtocol !== undefined && proxies.some(({ headers }) => headers === null);
  return [...render(direct, 'default_server'), ...(hasBalancer ? render(proxyProtocol, 'proxy_protocol') : [])];
}

function listenWord(value: string): string {
  return value.startsWith('[::]:') ? `[::]:${word(value.slice('[::]:'.length))}` : word(value);
}
