import { createHash } from 'node:crypto';
import { CHECK_HIT, CHECKED_PREFIX, CHOICE_PREFIX, renderCacheChoice, renderHitCheck } from './nginx-hit-checks.js';
import { renderHopHeaders } from './nginx-hop.js';
import { keyOf } from './nginx-paths.js';
import type { VisitorVariables } from './nginx-visitor.js';
import { generationLinkOf, HIT_CHECK_HEADER, PAGE_CACHE, pagesDirectoryOf, STORING_SWITCH } from './page-cache.js';
import type { WebPlaces, WebSite } from './site.js';
import { word } from './word.js';

/** The response header with which an application allows the cache to store a page, and gives its lifetime. */
const PERMIT_HEADER = 'X-Page-Cache-Seconds';
/** The header in which the nginx of a store marks the responses of PHP, for the hit rate. */
const PAGE_HEADER = 'X-Directorate-Page';
/** The response header with which an application asks the front to repeat the request as a stranger. */
const RENDER_HEADER = 'X-Page-Cache-Render';
/** The request header that shows the application whose request it is answering: `visitor` or `stranger`. */
const PASS_HEADER = 'Directorate-Cache-Pass';
/**
 * No visitor has this address of the AS112 name servers (RFC 7535). An address for documentation would not do, because
 * security plugins trust it like a private one.
 */
const STRANGER_ADDRESS = '192.31.196.1';

/** Cookies that only scripts in the browser read. Any other cookie may make a page personal. */
const ANALYTICS_COOKIE = String.raw`_ga(?:_\w+)?|_gid|_gat[\w-]*|_gac_[\w-]+|_gcl_\w+|__utm[a-z]|__gads|__gpi|__eoi|_fb[pc]|_pk_[\w.]+|_hj\w+|_cl[cs]k|_uet[sv]id|_ym_\w+|_ttp|_pin_unauth|sbjs_\w+|tk_\w+|__cf_bm|_cfuvid|cf_clearance`;

/** A request with one of these headers may be a login, may ask for another page than its URL, or wants only a part. */
const BYPASSING_HEADERS = `authorization proxy-authorization x-api-key api-key apikey x-auth-token x-access-token
  x-auth-key x-token x-wp-nonce x-requested-with x-http-method-override x-original-url x-rewrite-url range content-type
  content-length transfer-encoding`.split(/\s+/);

/** Applications build links from these headers, so each value has its own copy of a page. */
const KEYED_HEADERS = `origin forwarded x-forwarded-host x-forwarded-proto x-forwarded-port x-forwarded-scheme
  x-forwarded-ssl x-forwarded-prefix x-forwarded-server`.split(/\s+/);

/** Whether all visitors who get the same cached page have sent the same value in this header, which is in lower case. */
export const isSameForCachedPage = (header: string): boolean =>
  header === 'cookie' || BYPASSING_HEADERS.includes(header) || KEYED_HEADERS.includes(header);

/** The user agents for which `wp_is_mobile()` is true. WooCommerce and many themes call it for every page. */
const MOBILE_AGENT = 'Mobile|Android|Silk/|Kindle|BlackBerry|Opera Mini|Opera Mobi';

/** The files that a page needs to look right. */
const ASSET = String.raw`\.(?:css|m?js|woff2?|ttf|otf|svg|png|jpe?g|gif|webp|avif|ico)\z`;

/** nginx cannot send `Age`, so browsers and CDNs need the original date to know how old a copy is (RFC 9111, 4.2.3). */
const KEEP_DATE = 'proxy_pass_header Date;';

const toVariable = (header: string): string => `$http_${header.replaceAll('-', '_')}`;
const zoneOf = ({ user }: Pick<WebSite, 'user'>): string => `site_${word(user)}`;

const selectCached = (sites: readonly WebSite[]): WebSite[] => sites.filter((site) => site.usesPageCache === true);

/**
 * Names the settings and rules of a site. The name is part of the cache key, so a new password or redirect applies to
 * cached pages, too. The two nginx reload one after the other, so nothing is stored until both have the same name.
 */
const nameSettings = (site: WebSite): string =>
  createHash('sha256')
    .update(JSON.stringify({ ...site, storeState: undefined }))
    .digest('hex')
    .slice(0, 16);

/** Each site has a cache of its own, so that it can displace only its own pages. */
const renderZone = (site: WebSite, places: WebPlaces): string =>
  `proxy_cache_path ${word(pagesDirectoryOf(places))}/${word(site.user)} keys_zone=${zoneOf(site)}:1m levels=1 use_temp_path=off` +
  ` max_size=${PAGE_CACHE.siteMegabytes}m inactive=${PAGE_CACHE.generationHours}h;`;

/**
 * Renders the caches of the front, and the maps that choose a request's location. `$directorate_cache_location` is
 * empty if the request must bypass the cache.
 */
export function renderCacheMaps(sites: readonly WebSite[], places: WebPlaces): string[] {
  const cached = selectCached(sites);
  return [
    ...cached.map((site) => renderZone(site, places)),
    'map $directorate_user $directorate_zone {',
    '  default "";',
    ...cached.map((site) => `  ${keyOf(site)} ${zoneOf(site)};`),
    '}',
    'map $directorate_user $directorate_settings {',
    '  default -;',
    ...cached.map((site) => `  ${keyOf(site)} ${nameSettings(site)};`),
    '}',
    ...String.raw`map $http_cookie $directorate_personal {
  default personal;
  "" "";
  "~^(?: *(?:${ANALYTICS_COOKIE})=[^;,]*(?:;|\z))++ *\z" "";
}
map "$request_method$directorate_personal${BYPASSING_HEADERS.map(toVariable).join('')}" $directorate_anonymous_location {
  default "";
  GET ${CHOICE_PREFIX}$directorate_url_kind;
  HEAD ${CHOICE_PREFIX}$directorate_url_kind;
}
map $directorate_store_state $directorate_cache_name {
  default outage;
  working $directorate_url_kind;
}
map $uri $directorate_hit_check {
  default none;
  "~^${CHECKED_PREFIX}" done;
}
map $is_args$uri $directorate_url_kind {
  default page;
  "~*${ASSET}" asset;
  "~^\?|\.php|/wp-json/|\.\w{2,5}(?<!\.html)\z" other;
}
map $directorate_zone $directorate_cache_location {
  default $directorate_anonymous_location;
  "" "";
}
map $http_accept_encoding $directorate_encoding {
  default "";
  "~*\bgzip(?! *; *q=0(?:\.0*)?(?![.\d]))" gzip;
}
# All browsers get the same page. Other clients may be asking for another format.
map $http_accept $directorate_format {
  default $http_accept;
  "~^text/html,(?!.*(?:json|markdown))" html;
}
map $http_user_agent $directorate_agent_kind {
  default desktop;
  "~${MOBILE_AGENT}" mobile;
}
# Since 6.4, WordPress prefers the client hint. It rarely contradicts the user agent.
map "$directorate_agent_kind$http_sec_ch_ua_mobile" $directorate_device {
  default $directorate_agent_kind$http_sec_ch_ua_mobile;
  desktop?0 desktop;
  mobile?1 mobile;
}
map "$upstream_http_x_directorate_page $upstream_cache_status" $directorate_page_result {
  default -;
  "~^1 (?:HIT|STALE|UPDATING)" hit;
  "~^1 " miss;
}
map $directorate_zone $directorate_cache_result {
  default $directorate_page_result;
  "" -;
}
# nginx asks with the validators of its own expired copy, or else with those of the visitor.
map $upstream_cache_status $directorate_etag {
  default $http_if_none_match;
  EXPIRED $upstream_cache_etag;
}
map $upstream_cache_status $directorate_modified {
  default $http_if_modified_since;
  EXPIRED $upstream_cache_last_modified;
}
map $upstream_status $directorate_is_not_modified {
  default "";
  "~304\z" 1;
}
proxy_headers_hash_bucket_size 128;
proxy_hide_header ${PAGE_HEADER};`.split('\n'),
  ];
}

/**
 * Renders the headers of a request whose answer may be stored. Of a repeated header, nginx before 1.23 shows the first
 * line in a variable, while PHP reads the last. So PHP gets only the values that have chosen the key and the location.
 */
const renderCacheableHeaders = (visitor: VisitorVariables): string[] =>
  [
    ...['accept', 'user-agent', 'sec-ch-ua-mobile', ...KEYED_HEADERS]
      .filter((name) => !visitor.headers.has(name))
      .map((name) => `${name} ${toVariable(name)}`),
    ...['cookie', ...BYPASSING_HEADERS].map((name) => `${name} ""`),
    'accept-encoding $directorate_encoding',
    'if-none-match $directorate_etag',
    'if-modified-since $directorate_modified',
  ].map((header) => `proxy_set_header ${header};`);

/** Of the corrected headers, a stranger keeps only the scheme. The others name the visitor's address. */
const toStranger = (visitor: VisitorVariables): VisitorVariables => ({
  ...visitor,
  address: STRANGER_ADDRESS,
  headers: new Map([...visitor.headers].filter(([name]) => KEYED_HEADERS.includes(name))),
});

/**
 * Renders the front's locations that use the cache. The key contains the target of the site's generation link, so a new
 * target purges the site at once, including the pages that PHP is still working on.
 */
export function renderCacheLocations(places: WebPlaces, visitor: VisitorVariables): string[] {
  const key = `$realpath_root $directorate_settings ${visitor.scheme} $directorate_host $request_uri $directorate_encoding $directorate_format`;
  const generation = generationLinkOf({ run: word(places.run) }, '$directorate_user');
  const location = (
    match: string,
    check: string,
    upstream: string,
    own: readonly string[],
    sender = visitor,
  ): string[] => [
    `  location ${match} {`,
    ...[
      ...(match.startsWith('@') ? [] : ['internal;']),
      `root ${generation};`,
      'proxy_cache $directorate_zone;',
      // No header can contain a line break, so no two requests have the same key.
      `proxy_cache_key "${[`${key} ${check}`, '$directorate_device', ...KEYED_HEADERS.map(toVariable)].join(String.raw`\n`)}";`,
      'proxy_cache_use_stale error timeout http_500 http_502 http_503 http_504;',
      'proxy_no_cache $directorate_is_not_modified;',
      // The nginx of the store has judged these headers, and gives the lifetime in X-Accel-Expires.
      'proxy_ignore_headers Cache-Control Expires Vary;',
      'open_file_cache max=1000 inactive=20s;',
      // Without sendfile, a page is sent in one write instead of five system calls.
      'sendfile off;',
      ...renderHopHeaders(sender),
      ...renderCacheableHeaders(sender),
      `proxy_set_header ${PASS_HEADER} ${sender === visitor ? 'visitor' : 'stranger'};`,
      `proxy_set_header ${HIT_CHECK_HEADER} "${check} $directorate_url_kind";`,
      'add_header X-Page-Cache $upstream_cache_status always;',
      ...own,
      `proxy_pass http://${upstream}$request_uri;`,
    ].map((line) => `    ${line}`),
    '  }',
  ];
  const twins = (name: string, upstream: string, own: readonly string[], check: readonly string[]): string[] => [
    ...location(`= /.directorate-${name}`, 'none', upstream, own),
    ...location(`= ${CHECKED_PREFIX}${name}`, 'done', upstream, [...own, ...check]),
  ];
  // A location that has an `error_page` inherits none.
  const checkHit = [...CHECK_HIT, 'error_page 502 = @directorate_unavailable;'];
  // The wait is short, because it also delays the pages that are never stored.
  const forPages = [
    KEEP_DATE,
    'proxy_cache_use_stale updating;',
    'proxy_cache_lock on;',
    'proxy_cache_lock_timeout 500ms;',
  ];
  return [
    ...renderCacheChoice(generation),
    '  # Simultaneous visitors of a page get its expired copy, or wait for the first visitor.',
    ...twins('page', '$directorate_store', forPages, checkHit),
    '  # The page that is stored here cannot depend on a header that the key lacks, or on who has asked for it.',
    ...location(
      '@directorate_stranger',
      '$directorate_hit_check',
      '$directorate_store',
      [...forPages, 'proxy_pass_request_headers off;'],
      toStranger(visitor),
    ),
    '  # Scripts are seldom stored. The expired copy of a file may be that of a deleted one, which nothing purges.',
    ...twins('other', '$directorate_store', [KEEP_DATE], checkHit),
    '  # Assets expire quickly. A store that has just stopped answering must not delay them.',
    ...twins(
      'asset',
      '$directorate_store',
      ['proxy_cache_revalidate on;', 'proxy_read_timeout 3s;', 'error_page 502 504 = @directorate_wait;'],
      CHECK_HIT,
    ),
    '  # This upstream fails at once, which makes nginx answer with an expired copy.',
    ...twins(
      'outage',
      'directorate_nobody',
      [KEEP_DATE, `error_log ${word(places.state)}/log/error.log crit;`, 'error_page 502 = @directorate_wait;'],
      [],
    ),
    ...renderHitCheck(visitor, [PASS_HEADER, 'if-none-match', 'if-modified-since']),
  ];
}

/**
 * Renders the part with which the nginx of a store decides for how long the front may store a response.
 *
 * nginx before 1.23 obeys only the last `Vary` line of a response, and shows only the first in a variable. So a page
 * with `Vary` needs the application's explicit permit, and the front keeps no variants beyond those in its key.
 *
 * The front sends every stored page stale in an outage. So it stores none whose `Cache-Control` forbids that, as
 * `s-maxage` does by default (RFC 9111, 4.2.4).
 */
export function renderCachePermit(
  sites: readonly WebSite[],
  places: WebPlaces,
): { readonly maps: string[]; readonly rule: string[] } {
  const { pageSeconds, fileSeconds } = PAGE_CACHE;
  // One lookup proves both that the site has a generation and that the disk has space.
  const switchOf = ({ user }: WebSite): string => `${word(generationLinkOf(places, user))}/../${STORING_SWITCH}`;
  const switches = selectCached(sites).map((site) => `  "${word(site.user)} ${nameSettings(site)}" ${switchOf(site)};`);
  const maps = String.raw`map "$directorate_user $directorate_settings" $directorate_storing_switch {
${['  default /.directorate-none;', ...switches].join('\n')}
}
map "$upstream_http_x_page_cache_seconds|$upstream_http_vary|$sent_http_cache_control" $directorate_wish {
  default 0;
  "~*\|[^|]*\|.*\b(?:private|no-store|no-cache)\b" 0;
  "~*^(?<wish>\d+)\|(?:[ ,]*(?:accept-encoding|accept|cookie|origin)(?![\w-]))*+\|" $wish;
  "~*^\|\|.*\b(?:must|proxy)-revalidate\b" 0;
  "~*^\|\|(?=.*\bstale-if-error=0*[1-9]).*\bs-maxage=(?<wish>\d+)" $wish;
  "~*^\|\|.*\bs-maxage\b" 0;
  "~*^\|\|(?=.*\bpublic\b).*\bmax-age=(?<wish>\d+)" $wish;
}
map $directorate_wish $directorate_page_seconds {
  default ${pageSeconds};
  "~^[0-5]?\d?\d\z" $directorate_wish;
}
# A response without an upstream is a file. Large files would displace the pages.
map "$directorate_storing $status $upstream_status $sent_http_content_length $upstream_http_set_cookie" $directorate_seconds {
  default 0;
  "~^on 200 200 \d* \z" $directorate_page_seconds;
  "~^on 200  1?\d{1,6} \z" ${fileSeconds};
  "~^on 304  " ${fileSeconds};
}
# A visitor never gets the answer to a stranger, unless it is a page that everybody may have.
map "${toVariable(PASS_HEADER.toLowerCase())} $status $directorate_wish $upstream_http_x_page_cache_render $upstream_http_set_cookie" $directorate_next_pass {
  default "";
  "~^visitor \d+ \d+ stranger " @directorate_stranger;
  "~^stranger (?!200 0*[1-9]\d*  \z)" @directorate_wait;
}
map $upstream_status $directorate_is_page {
  default 1;
  "" "";
}
fastcgi_hide_header ${PERMIT_HEADER};
fastcgi_hide_header ${RENDER_HEADER};
fastcgi_hide_header ${PAGE_HEADER};`;
  const rule = `  set $directorate_storing off;
  if (-f $directorate_storing_switch) {
    set $directorate_storing on;
  }
  add_header X-Accel-Expires $directorate_seconds;
  add_header X-Accel-Redirect $directorate_next_pass always;
  add_header ${PAGE_HEADER} $directorate_is_page always;`;
  return { maps: maps.split('\n'), rule: rule.split('\n') };
}
