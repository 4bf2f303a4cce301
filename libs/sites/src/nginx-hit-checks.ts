import { renderHopHeaders } from './nginx-hop.js';
import type { VisitorVariables } from './nginx-visitor.js';
import { HIT_CHECK_HEADER } from './page-cache.js';

/** The front's locations that use the cache have a twin with this prefix, for sites whose hits must be checked. */
export const CHECKED_PREFIX = '/.directorate-checked-';

/** A request that may use the cache starts at this prefix and the kind of its URL. */
export const CHOICE_PREFIX = '/.directorate-cache/';

/**
 * Renders the choice between the twins. The checker marks the kinds of URLs for which an `.htaccess` treats visitors
 * differently. nginx remembers for a second that there is no mark, so the hits of other sites need no further system call.
 */
export const renderCacheChoice = (generationLink: string): string[] =>
  `  location ^~ ${CHOICE_PREFIX} {
    internal;
    open_file_cache max=1000 inactive=20s;
    open_file_cache_errors on;
    open_file_cache_valid 1s;
    if (-f ${generationLink}/$directorate_url_kind) {
      rewrite ^ ${CHECKED_PREFIX}$directorate_cache_name last;
    }
    rewrite ^ /.directorate-$directorate_cache_name last;
  }`.split('\n');

const CHECK_PATH = '/.directorate-hit-check';

/** Belongs before the rule that chooses a location, because a subrequest passes through the server's rules again. */
export const ADMIT_HIT_CHECK = `  if ($uri = ${CHECK_PATH}) {
    break;
  }`;

/** A visitor who may not have the cached page gets the answer of the store, such as the site's own error page. */
export const CHECK_HIT = [`auth_request ${CHECK_PATH};`, 'error_page 403 500 = @directorate_wait;'];

/**
 * Renders how the front asks the nginx of a store whether a visitor may have a page. That nginx routes the request as
 * usual, so the rules for the script behind a path apply too, but it runs no script. If it does not answer, the visitor
 * gets the page as in an outage: the cache has only pages that a stranger may have.
 */
export const renderHitCheck = (visitor: VisitorVariables, hiddenHeaders: readonly string[]): string[] => [
  `  location = ${CHECK_PATH} {`,
  ...[
    'internal;',
    'proxy_method HEAD;',
    ...renderHopHeaders(visitor),
    `proxy_set_header ${HIT_CHECK_HEADER} only;`,
    ...hiddenHeaders.map((name) => `proxy_set_header ${name} "";`),
    // The checker may wait two seconds for DNS.
    'proxy_read_timeout 3s;',
    'proxy_intercept_errors on;',
    'error_page 301 302 400 401 404 412 500 = @directorate_no_hit;',
    'error_page 502 503 504 = @directorate_unchecked_hit;',
    'proxy_pass http://$directorate_store$request_uri;',
  ].map((line) => `    ${line}`),
  ...`  }
  location @directorate_no_hit {
    return 403;
  }
  location @directorate_unchecked_hit {
    return 204;
  }`.split('\n'),
];
