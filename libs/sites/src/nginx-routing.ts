import { renderCacheLocations, renderCacheMaps } from './nginx-cache.js';
import { ADMIT_HIT_CHECK } from './nginx-hit-checks.js';
import { renderHopHeaders, storeDetoursOf, storeSocketOf } from './nginx-hop.js';
import { keyOf } from './nginx-paths.js';
import type { VisitorVariables } from './nginx-visitor.js';
import { PAGES } from './pages.js';
import { DEFAULT_UPLOAD_MEGABYTES, HEALTH_PATH, type WebPlaces, type WebSite } from './site.js';
import { word } from './word.js';

/** How much of the node's disk the request bodies of one site may fill while they arrive. */
const BODIES_MEGABYTES = 4096;
/** For methods that seldom have a body. With HTTP/2, nginx cannot know in advance whether they have one. */
const SMALL_BODY_MEGABYTES = 1;
/** How many requests may wait for one store. Each uses two of a worker's 8,192 connections. */
const WAITING_PER_STORE = 1024;

/** PHP enforces a lower limit itself, so that the application can explain the refusal. */
const bodyLimitOf = ({ uploadLimitMegabytes = 0 }: WebSite): number =>
  Math.max(uploadLimitMegabytes, DEFAULT_UPLOAD_MEGABYTES);

const upstreamOf = (store: string): string => `store_${word(store)}`;

/** Renders how the front passes a request to the nginx of its site's store, or answers it from the page cache. */
export function renderRouting(
  sites: readonly WebSite[],
  places: WebPlaces,
  visitor: VisitorVariables,
): { readonly maps: readonly string[]; readonly rule: readonly string[] } {
  const bodyLimits = new Set([SMALL_BODY_MEGABYTES, DEFAULT_UPLOAD_MEGABYTES, ...sites.map(bodyLimitOf)]);
  return {
    maps: [
      ...renderStores(sites, places),
      ...renderRoutes(sites),
      ...renderCacheMaps(sites, places),
      ...renderHopHeaders(visitor),
    ],
    rule: [
      ...SHARED_LOCATIONS,
      ...[...bodyLimits].flatMap(renderWriteLocation),
      ...renderCacheLocations(places, visitor),
    ],
  };
}

/**
 * Each store has two upstreams. A reload closes the connections that are kept open, and nginx repeats only a request
 * that changes nothing. So other requests get a new connection.
 *
 * nginx repeats a request only with a server that it has not tried, so the socket is also listed as a backup. That
 * entry spells the path differently, or nginx could pick another of the connections that have just been closed.
 */
function renderStores(sites: readonly WebSite[], places: WebPlaces): string[] {
  const states = new Map(sites.map(({ store, storeState }) => [store, storeState]));
  const upstreams = [...states.keys()].flatMap((store) => {
    const detour = word(`${storeDetoursOf(places)}/${store}.sock`);
    const socket = word(storeSocketOf(places, store));
    const servers = `server unix:${socket} max_fails=0; server unix:${detour} max_fails=0 backup;`;
    return [
      `upstream ${upstreamOf(store)} { ${servers} server unix:/.${socket} max_fails=0 backup; keepalive 64; }`,
      `upstream new_${upstreamOf(store)} { ${servers} }`,
    ];
  });
  return [
    ...upstreams,
    `upstream directorate_nobody { server unix:${word(places.run)}/nobody down; }`,
    'map $directorate_user $directorate_store {',
    '  default directorate_nobody;',
    ...sites.map((site) => `  ${keyOf(site)} ${upstreamOf(site.store)};`),
    '}',
    'map $directorate_store $directorate_store_state {',
    '  default working;',
    ...[...states].flatMap(([store, state]) => (state === 'working' ? [] : [`  ${upstreamOf(store)} ${state};`])),
    '}',
  ];
}

function renderRoutes(sites: readonly WebSite[]): string[] {
  const raised = sites.filter((site) => bodyLimitOf(site) !== DEFAULT_UPLOAD_MEGABYTES);
  return [
    'map $directorate_user $directorate_body_limit {',
    `  default ${DEFAULT_UPLOAD_MEGABYTES};`,
    ...raised.map((site) => `  ${keyOf(site)} ${bodyLimitOf(site)};`),
    '}',
    ...String.raw`map $request_method$content_length$http_transfer_encoding $directorate_direct_location {
  default /.directorate-write-$directorate_body_limit;
  GET /.directorate-read;
  HEAD /.directorate-read;
  DELETE /.directorate-write-${SMALL_BODY_MEGABYTES};
  OPTIONS /.directorate-write-${SMALL_BODY_MEGABYTES};
}
map $directorate_store_state $directorate_uncached_location {
  default $directorate_direct_location;
  failed /.directorate-unavailable;
}
map $directorate_cache_location $directorate_site_location {
  default $directorate_cache_location;
  "" $directorate_uncached_location;
}
map $uri $directorate_location {
  default $directorate_site_location;
  "~^${HEALTH_PATH.replaceAll('.', String.raw`\.`)}\z" "";
}
# A limit does not count the requests whose key is empty.
map $directorate_store_state $directorate_awaited_store {
  default "";
  awaited $directorate_store;
}
map $content_length:$http_transfer_encoding:$server_protocol $directorate_uploader {
  default $directorate_user;
  "~^\d{1,6}:|^::HTTP/1" "";
}
limit_conn_zone $directorate_awaited_store zone=directorate_waiting:64k;
limit_conn_zone $directorate_uploader zone=directorate_uploads:1m;
limit_conn_log_level warn;
proxy_http_version 1.1;
proxy_redirect off;
# A request that has timed out must not go to the backup entry of the same socket.
proxy_next_upstream error;
# The nginx of the store gives up first, and answers 504.
proxy_read_timeout 330s;
proxy_send_timeout 330s;
# That nginx also holds the responses that slow visitors have not read yet.
proxy_max_temp_file_size 0;
proxy_buffer_size 80k;
proxy_buffers 16 16k;`.split('\n'),
  ];
}

const LIMIT_WAITING = `limit_conn directorate_waiting ${WAITING_PER_STORE};`;

/** nginx accepts no variable as the limit of a body, so each limit has a location. */
const renderWriteLocation = (megabytes: number): string[] =>
  `  location = /.directorate-write-${megabytes} {
    internal;
    client_max_body_size ${megabytes}m;
    limit_conn directorate_uploads ${Math.floor(BODIES_MEGABYTES / megabytes)};
    ${LIMIT_WAITING}
    proxy_buffering off;
    proxy_pass http://new_$directorate_store$request_uri;
  }`.split('\n');

const SHARED_LOCATIONS = `${ADMIT_HIT_CHECK}
  if ($directorate_location) {
    rewrite ^ $directorate_location last;
  }
  # Only errors of this nginx get here, such as a store's nginx that has crashed.
  error_page 502 = @directorate_unavailable;
  recursive_error_pages on;
  location = /.directorate-read {
    internal;
    ${LIMIT_WAITING}
    proxy_buffering off;
    proxy_pass http://$directorate_store$request_uri;
  }
  # For a request that the cache could not answer.
  location @directorate_wait {
    if ($directorate_store_state = failed) {
      return 503 '${PAGES.unavailable}';
    }
    ${LIMIT_WAITING}
    proxy_buffering off;
    proxy_pass http://$directorate_store$request_uri;
  }
  location = /.directorate-unavailable {
    internal;
    client_max_body_size 0;
    return 503 '${PAGES.unavailable}';
  }
  location @directorate_unavailable {
    return 503 '${PAGES.unavailable}';
  }`.split('\n');
