import { listProtectedAreas } from './protected-areas.js';
import { ASSET_FILE, fallbackPageOf, listIndexFiles } from './request-pages.js';
import { EXEMPT_PATH } from './requests/rule-input.js';
import type { SiteApache } from './site.js';
import { word } from './word.js';

/** The headers in which nginx names the protected area whose password it has verified, and the user. */
export const LOGIN_HEADERS = { area: 'X-Directorate-Area', user: 'X-Directorate-Login' } as const;

const toPattern = (path: string): string =>
  [...Buffer.from(path)].map((byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('');

/** Renders the site's index files, fallback and error pages. An `.htaccess` can override each of them. */
export function renderApachePages({ requestSettings, hasPhp }: SiteApache, root: string): string {
  const { forbiddenPage, notFoundPage, serverErrorPage } = requestSettings ?? {};
  const fallback = fallbackPageOf(requestSettings);
  const index = listIndexFiles(requestSettings, hasPhp);
  const pages = { 403: forbiddenPage, 404: notFoundPage, 500: serverErrorPage, 502: serverErrorPage, 503: serverErrorPage, 504: serverErrorPage }; // prettier-ignore
  const isEmpty = ['.htaccess', ...index].map((name) => `! -e '${root}/${name}'`).join(' && ');
  return [
    `DirectoryIndex ${[...index, ...(fallback === undefined ? [] : [word(fallback)])].join(' ')}`,
    ...Object.entries(pages).flatMap(([status, page]) =>
      page === undefined ? [] : `ErrorDocument ${status} ${word(page)}`,
    ),
    ...(fallback === undefined
      ? []
      : [
          `FallbackResource ${word(fallback)}`,
          `<If "%{REQUEST_URI} =~ m#(?i)${ASSET_FILE}# || %{REQUEST_URI} == '${fallback}'">`,
          '  FallbackResource disabled',
          '</If>',
        ]),
    String.raw`Header always set X-Accel-Redirect /.directorate-placeholder "expr=%{REQUEST_STATUS} == 403 && %{THE_REQUEST} =~ m#^\S+ /[ ?]# && ${isEmpty}"`,
  ].join('\n');
}

/** nginx asks for the passwords, but it cannot know where the rewrite rules of an `.htaccess` lead. */
export function renderApacheAreas(site: SiteApache): string {
  const sections = listProtectedAreas(site).map(
    ({ path, id }) =>
      `<If "%{REQUEST_URI} =~ m#(?i)^${toPattern(path)}(/|\\z)# && %{REQUEST_URI} !~ m#${EXEMPT_PATH.source}# && ! req_novary('${LOGIN_HEADERS.area}') -strmatch '${id}*'">\n  Require all denied\n</If>`,
  );
  return [
    ...sections,
    `ProxyFCGISetEnvIf "-n req_novary('${LOGIN_HEADERS.user}')" REMOTE_USER "%{req_novary:${LOGIN_HEADERS.user}}"`,
    'ProxyFCGISetEnvIf true !HTTP_X_DIRECTORATE_AREA',
    'ProxyFCGISetEnvIf true !HTTP_X_DIRECTORATE_LOGIN',
  ].join('\n');
}
