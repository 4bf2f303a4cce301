import type { ServedProxy } from '#libs/contracts';
import { clientNameOf } from '#libs/mail';
import { type ChallengedDomains, renderChallenges } from './acme-challenges.js';
import { renderAccessLogFormat } from './log-lines.js';
import { renderMailAutoconfig } from './mail-autoconfig.js';
import { renderMainContext, tableSize } from './nginx-hop.js';
import { countRedirects, renderRedirects } from './nginx-redirects.js';
import { renderRouting } from './nginx-routing.js';
import { type FrontTool, renderToolServers } from './nginx-tools.js';
import { renderVisitor, type VisitorVariables } from './nginx-visitor.js';
import { PAGES } from './pages.js';
import { HEALTH_PATH, type WebPlaces, type WebSite } from './site.js';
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

/**
 * Renders the configuration of the nginx that accepts visitors. It reads only local files, so a store that hangs cannot
 * block it (ADR 0057). All sites share one server block, which looks up the site by the requested host name. So each
 * name costs one line, even with ten thousand sites, and a new certificate needs no reload.
 */
export function renderFrontNginx(
  sites: readonly WebSite[],
  places: WebPlaces,
  serviceDomains?: ChallengedDomains,
  proxies: readonly ServedProxy[] = [],
  tools: readonly FrontTool[] = [],
): NginxConfiguration {
  const visitor = renderVisitor(proxies);
  const names = sites.flatMap((site) => site.domains.map((domain) => ({ site, domain })));
  const before = [
    ...head(places, names.length + countRedirects(sites), visitor),
    'map $host $directorate_site {',
    '  hostnames;',
    '  default "";',
  ];
  const clientNames = sites.flatMap(({ mail }) => mail?.domains.map(clientNameOf) ?? []);
  const ofServices = serviceDomains && { ...serviceDomains, domains: [...serviceDomains.domains, ...clientNames] };
  const challenges = renderChallenges(ofServices === undefined ? sites : [...sites, ofServices]);
  const autoconfig = renderMailAutoconfig(sites);
  const redirects = renderRedirects(sites, visitor.scheme);
  const routing = renderRouting(sites, places, visitor);
  const text = [
    ...before,
    ...names.map(({ site, domain }) => `  ${domainWord(domain)} "${describe(site, domain)}";`),
    '}',
    'map $ssl_server_name $directorate_certificate {',
    '  hostnames;',
    '  default unknown;',
    ...renderCertificates([...sites, ...tools]),
    '}',
    ...challenges.maps,
    ...autoconfig.maps,
    ...visitor.lines,
    ...redirects.maps,
    ...routing.maps,
    ...server(
      places,
      visitor,
      [...renderListeners(places, proxies, ' default_server'), ...challenges.rule, ...autoconfig.rule],
      [...redirects.rule, ...routing.rule],
    ),
    ...renderToolServers(tools, places, visitor, [...renderListeners(places, proxies), ...challenges.rule]),
    '}',
    '',
  ].join('\n');
  return { text, siteOfLine: (line) => names[line - before.length - 1]?.site.user ?? null };
}

/** An undo can give a site the domain of a tool, and nginx refuses a key that is listed twice. */
function renderCertificates(owners: readonly Pick<WebSite, 'domains' | 'certificate'>[]): string[] {
  const pairs = owners.flatMap(({ domains, certificate }) =>
    certificate === null ? [] : domains.map((domain) => [domain, certificate] as const),
  );
  return [...new Map(pairs)].map(([domain, certificate]) => `  ${domainWord(domain)} ${word(certificate)};`);
}

const describe = ({ user, mode, redirect, certificate, uncoveredDomains = [] }: WebSite, domain: string): string =>
  `${word(user)} ${mode} ${redirect && certificate !== null && !uncoveredDomains.includes(domain) ? 'redirect' : 'stay'}`;

function head(places: WebPlaces, names: number, visitor: VisitorVariables): string[] {
  return `${renderMainContext(places, 'nginx')}
http {
log_format directorate '${renderAccessLogFormat(visitor.address)}';
access_log ${word(places.state)}/log/access.log directorate buffer=64k flush=1s;
sendfile on;
tcp_nopush on;
server_tokens off;
ssl_protocols TLSv1.2 TLSv1.3;
ssl_ciphers ${CIPHERS};
ssl_prefer_server_ciphers off;
ssl_session_cache shared:directorate:20m;
ssl_session_timeout 1d;
# Another node would not know the tickets of this one.
ssl_session_tickets off;
# Shops and plugins set many cookies and long headers, which the defaults answer with 400.
large_client_header_buffers 4 16k;
variables_hash_max_size 4096;
variables_hash_bucket_size 512;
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
  lastRules: readonly string[],
): string[] {
  const run = word(places.run);
  return `map $directorate_site $directorate_user {
  default -;
  "~^(?<site_user>\\S+) " $site_user;
}
# A request with an absolute URL can name one site there, and any other host in its Host header.
map "$host $http_host" $directorate_host {
  default $host;
  "~*^(\\S+) \\1(?::\\d+)?\\z" $http_host;
}
# A director's default check asks a bare address for its start page, and gets the health page instead.
map "$http_user_agent $host $uri" $directorate_without_site {
  default unknown;
  "~^directorate-check (?:[\\d.]+|\\[\\S+\\]) /\\z" check;
}
# Decides the responses that need no store.
map "${visitor.scheme} $directorate_site:$uri" $directorate_turn {
  default "";
  "~^\\w+ [^:]*:${HEALTH_PATH.replaceAll('.', '\\.')}\\z" "";
  "~^\\w+ :" $directorate_without_site;
  "~^\\w+ \\S+ suspended " suspended;
  "~^\\w+ \\S+ unavailable " unavailable;
  "~^\\w+ [^:]*:/\\.well-known/acme-challenge/" "";
  "~^http \\S+ \\S+ redirect:" redirect;
}
# Adds Retry-After to our own 503 pages; PHP sets its own headers.
map "$status $upstream_status" $directorate_retry {
  default "";
  "~^503 (?!.*503\\z)" 300;
}
server {
${firstRules.join('\n')}
  server_name _;
  ssl_certificate ${run}/tls/$directorate_certificate.pem;
  ssl_certificate_key ${run}/tls/$directorate_certificate.pem;
  default_type text/html;
  add_header Retry-After $directorate_retry always;
  if ($directorate_turn = check) {
    rewrite ^ ${HEALTH_PATH} last;
  }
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
  }
${lastRules.join('\n')}
  location = ${HEALTH_PATH} {
    access_log off;
    root ${run}/health;
    default_type text/plain;
    add_header Cache-Control no-store always;
    error_page 503 @directorate_trouble;
    try_files /well =503;
  }
  location @directorate_trouble {
    access_log off;
    root ${run}/health;
    default_type text/plain;
    add_header Cache-Control no-store always;
    try_files /trouble =503;
  }
}`.split('\n');
}

function renderListeners(
  { proxyProtocol, ...direct }: WebPlaces,
  proxies: readonly ServedProxy[],
  directOptions = '',
): string[] {
  const render = ({ http, https }: Pick<WebPlaces, 'http' | 'https'>, options: string): string[] => [
    ...http.map((one) => `  listen ${listenWord(one)}${options};`),
    ...https.map((one) => `  listen ${listenWord(one)} ssl http2${options};`),
  ];
  const hasBalancer = proxyProtocol !== undefined && proxies.some(({ headers }) => headers === null);
  return [...render(direct, directOptions), ...(hasBalancer ? render(proxyProtocol, ' proxy_protocol') : [])];
}

function listenWord(value: string): string {
  return value.startsWith('[::]:') ? `[::]:${word(value.slice('[::]:'.length))}` : word(value);
}
