import { PLAIN_TEXT_TYPES } from './media-types.js';
import { FORWARDED_VISITOR as visitor, storeSocketsOf } from './nginx-hop.js';
import { renderMap } from './nginx-lookup.js';
import { documentRootOf, keyOf } from './nginx-paths.js';
import { toCgiName } from './nginx-visitor.js';
import { HIT_CHECK_HEADER } from './page-cache.js';
import { PAGES } from './pages.js';
import { PRIVATE_FILE } from './private-files.js';
import type { WebPlaces, WebSite } from './site.js';
import { word } from './word.js';

/** Where the process listens that checks the requests of a store's sites against their `.htaccess` files (ADR 0067). */
export const checkerSocketOf = (places: Pick<WebPlaces, 'run'>, store: string): string =>
  `${storeSocketsOf(places)}/${store}.checker`;

export const CHECK_HEADERS = {
  /** Set if other visitors would be refused, so that the page cache must not store the response. */
  personal: 'X-Personal',
  /** The one static file that Apache may send, in Base64. The checker has found that `www-data` can read it. */
  readable: 'X-Readable',
  /** Set if the checker has found no such file. */
  missing: 'X-Missing',
  /** Set if the file is a text in UTF-8. */
  utf8: 'X-Utf8',
} as const;

/** The lines of a question, and their nginx variables. Only the last can contain a line break. */
const QUESTION = {
  user: '$directorate_user',
  documentRoot: '$directorate_root',
  /** The site's settings, for `parseSiteTraits`. */
  traits: '$directorate_traits',
  hasPrivateName: '$directorate_has_private_name',
  /** The file that Apache is about to send, in Base64. If it is set, the question is only about this file's mode. */
  apacheFile: '$directorate_apache_file',
  /** Not empty if nginx has already asked about another path for the same request. */
  formerAnswer: '$directorate_answer',
  /** Not empty if a script or Apache has answered, and has named this path in `X-Accel-Redirect`. */
  scriptStatus: '$directorate_script_status',
  method: '$directorate_method',
  target: '$request_uri',
  protocol: visitor.protocol,
  scheme: visitor.scheme,
  host: '$http_host',
  address: visitor.address,
  serverAddress: visitor.serverAddress,
  serverPort: visitor.serverPort,
  path: '$directorate_path',
} as const;

export type CheckQuestion = Readonly<Record<keyof typeof QUESTION, string>>;

const FIELDS = Object.keys(QUESTION);

/** Reads the body of the request that nginx sends to the checker. */
export function parseCheckQuestion(body: string): CheckQuestion {
  const question: Record<string, string> = {};
  let start = 0;
  for (const field of FIELDS) {
    const end = field === 'path' ? body.length : body.indexOf('\n', start);
    question[field] = body.slice(start, end);
    start = end + 1;
  }
  return question as CheckQuestion;
}

/** Belongs in each location that serves a site's files. `$directorate_path` must be set before. */
export const ASK_CHECKER = `auth_request /.directorate-check;
    error_page 500 = /.directorate-unchecked;`;

/**
 * Belongs in each location that opens a file after the check. A file that has appeared since then may be newer than a
 * denial which the checker has not seen, so nginx must not find that file either.
 */
export const ROOT_AS_CHECKED = 'root $directorate_checked_root;';

/** Asks about the current path. The subrequest has a path and a method of its own. */
export const SET_CHECKED_PATH = `set $directorate_path $uri;
    set $directorate_method $directorate_checked_method;
    set $directorate_script_status $upstream_status;
    set $directorate_has_private_name $directorate_private_name;`;

/** Belongs before a script is run. If the front only checks a hit of its cache, the checker's verdict is the answer. */
export const END_HIT_CHECK = `if ($directorate_is_hit_check) {
      error_page 418 = @directorate_hit_check;
      return 418;
    }`;

const HIT_CHECK = `$${toCgiName(HIT_CHECK_HEADER).toLowerCase()}`;

/** The settings of a site that its verdicts depend on. */
interface SiteTraits {
  readonly usesApache: boolean;
  readonly usesPageCache: boolean;
  /** The version of PHP whose `php.ini` decides about short tags. Undefined if the site has them on. */
  readonly shortTagsFromPhp: string | undefined;
}

/** Reads what `traitsOf` has written. */
export function parseSiteTraits(text: string): SiteTraits {
  const [flags = '', shortTagsFromPhp] = text.split('s');
  return { usesApache: flags.includes('a'), usesPageCache: flags.includes('c'), shortTagsFromPhp };
}

/** Writes `a` for Apache, `c` for the page cache, and `s` before the version of PHP. */
const traitsOf = ({ apache, usesPageCache, shortTagsFromPhp }: WebSite): string =>
  `${apache === undefined ? '' : 'a'}${usesPageCache === true ? 'c' : ''}${shortTagsFromPhp === undefined ? '' : `s${word(shortTagsFromPhp)}`}`;

/** Renders how the nginx of a store asks its checker. `rule` must come before the other rules of the server block. */
export function renderChecker(
  store: string,
  sites: readonly WebSite[],
  places: WebPlaces,
): { readonly maps: readonly string[]; readonly rule: readonly string[] } {
  const traits = sites.flatMap((site) => (traitsOf(site) === '' ? [] : `${keyOf(site)} ${traitsOf(site)}`));
  const maps = [
    'variables_hash_max_size 2048;',
    'variables_hash_bucket_size 512;',
    `upstream directorate_checker { server unix:${word(checkerSocketOf(places, store))}; keepalive 64; keepalive_requests 1000000; }`,
    ...renderMap('$directorate_user', 'traits', ['default ""', ...traits]),
    ...renderMap('$directorate_file', 'private_name', ['default ""', `"~(?s)${PRIVATE_FILE}" 1`], true),
    ...renderMap(`$request_method ${HIT_CHECK}`, 'is_hit_check', ['default ""', '"HEAD only" 1']),
    ...renderMap('$directorate_is_hit_check', 'checked_method', ['default $request_method', '1 GET'], true),
    ...renderMap('$directorate_is_utf8', 'charset', ['default ""', '1 utf-8'], true),
    ...renderMap('$directorate_selective', 'checked_storing', ['default off', '"" $directorate_storing'], true),
    ...renderMap(
      '$directorate_is_missing',
      'checked_root',
      [`default ${documentRootOf(places)}`, '1 /.directorate-none'],
      true,
    ),
  ];
  const rule = `  if ($uri = /.directorate-check) {
    break;
  }
  set $directorate_apache_file "";
  auth_request_set $directorate_answer $upstream_status;
  auth_request_set $directorate_readable $upstream_http_x_readable;
  auth_request_set $directorate_is_missing $upstream_http_x_missing;
  auth_request_set $directorate_is_utf8 $upstream_http_x_utf8;
  auth_request_set $directorate_selective $directorate_selective$upstream_http_x_personal;
  auth_request_set $directorate_storing $directorate_checked_storing;
  charset $directorate_charset;
  charset_types ${PLAIN_TEXT_TYPES.join(' ')};
  location = /.directorate-check {
    internal;
    proxy_pass http://directorate_checker;
    proxy_http_version 1.1;
    proxy_set_header Connection "";
    # The front's check of a hit runs no script, and so does not cover a file that a script asks nginx to send.
    proxy_set_header ${HIT_CHECK_HEADER} $directorate_script_status${HIT_CHECK};
    proxy_pass_request_body off;
    proxy_set_body "${Object.values(QUESTION).join(String.raw`\n`)}";
    proxy_read_timeout 300s;
  }
  location @directorate_hit_check {
    ${ASK_CHECKER}
    root /.directorate-none;
    disable_symlinks off;
    try_files /none =204;
  }
  location = /.directorate-unchecked {
    internal;
    return 503 '${PAGES.unavailable}';
  }`;
  return { maps, rule: rule.split('\n') };
}
