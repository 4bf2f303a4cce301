import { renderMap } from './nginx-lookup.js';
import { keyOf } from './nginx-paths.js';
import { PAGES } from './pages.js';
import { ASSET_FILE, listIndexFiles } from './request-pages.js';
import type { WebSite } from './site.js';
import { word } from './word.js';

const ERROR_PAGES = { 403: 'forbidden', 404: 'not_found', 502: 'server_error', 504: 'server_error' } as const;
const DEFAULT_INDEX = listIndexFiles(undefined, true);

/** Sends nginx's own errors to the site's pages. A location that has an `error_page` inherits none of them. */
export const renderErrorPages = (...statuses: (keyof typeof ERROR_PAGES)[]): string =>
  statuses.map((status) => `error_page ${status} /.directorate-${status};`).join(' ');

/** A script cannot explain that PHP does not answer. */
function renderErrorLocation([status, name]: [string, string]): string {
  const page = `$directorate_${name}_page`;
  return `  location = /.directorate-${status} {
    internal;
    if ($directorate_is_hit_check) {
      return ${status};
    }
    if (${page} = "") {
      return ${status};
    }
    if (!-f $document_root${page}) {
      return ${status};
    }
    if (${page} ~ \\.php\\z) {
      ${name === 'server_error' ? `return ${status}` : `rewrite ^ ${page} last`};
    }
    rewrite ^ ${page} break;
  }`;
}

/** Answers for a file that nginx cannot read, and for a directory without an index file. */
const FORBIDDEN_LOCATION = `  location @directorate_forbidden {
    # Otherwise a test would open the file, and an unreadable one would count as missing.
    disable_symlinks off;
    if ($directorate_answer = 403) {
      return 403;
    }
    if ($uri !~ /\\z) {
      return 403;
    }
    if (!-d $request_filename.) {
      return 403;
    }
${DEFAULT_INDEX.map((name) => `    if (-e \${request_filename}${name}) {\n      return 403;\n    }`).join('\n')}
    if (-f $directorate_fallback_file) {
      rewrite ^ $directorate_fallback_page last;
    }
    if ($uri = /) {
      rewrite ^ /.directorate-placeholder last;
    }
    return 403;
  }
  location = /.directorate-placeholder {
    internal;
    expires -1;
    return 200 '${PAGES.placeholder}';
  }`;

/** Renders the index files, the fallback, the error pages and the placeholder for the nginx of a store. */
export function renderSitePages(sites: readonly WebSite[]): { readonly maps: string[]; readonly rule: string[] } {
  const bySite = (name: string, fallback: string, valueOf: (site: WebSite) => string | undefined): string[] =>
    renderMap('$directorate_user', name, [
      `default "${fallback}"`,
      ...sites.flatMap((site) => {
        const value = valueOf(site) ?? fallback;
        return value === fallback ? [] : `${keyOf(site)} ${word(value)}`;
      }),
    ]);
  const maps = [
    ...DEFAULT_INDEX.flatMap((name, place) =>
      bySite(`index_${place}`, name, (site) => listIndexFiles(site.requestSettings, site.mode !== 'static')[place]),
    ),
    ...bySite('forbidden_page', '', (site) => site.requestSettings?.forbiddenPage),
    ...bySite('not_found_page', '', (site) => site.requestSettings?.notFoundPage),
    ...bySite('server_error_page', '', (site) => site.requestSettings?.serverErrorPage),
    ...bySite('fallback_page', '', (site) => site.requestSettings?.fallbackPage),
    ...renderMap(
      '$directorate_fallback_page $uri',
      'fallback_file',
      [
        'default /.directorate-none',
        `"~*${ASSET_FILE}" /.directorate-none`,
        '"~^/" $document_root$directorate_fallback_page',
      ],
      true,
    ),
    ...renderMap('$status', 'redirect_status', ['default 200', '403 403', '404 404']),
  ];
  const rule = [
    `  index ${DEFAULT_INDEX.map((_, place) => `$directorate_index_${place}`).join(' ')};`,
    `  ${renderErrorPages(403, 404, 502, 504)}`,
    ...Object.entries(ERROR_PAGES).map(renderErrorLocation),
    FORBIDDEN_LOCATION,
  ];
  return { maps, rule: rule.join('\n').split('\n') };
}
