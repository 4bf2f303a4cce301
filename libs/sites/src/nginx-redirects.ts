import type { ServedRedirect } from '#libs/contracts';
import { type PathEntry, renderExactLookup, renderMap, renderPrefixLookup } from './nginx-lookup.js';
import { keyOf } from './nginx-paths.js';
import { depthOf, EXEMPT_PATH } from './requests/rule-input.js';
import type { WebSite } from './site.js';
import { domainWord, word } from './word.js';

export const countRedirects = (sites: readonly WebSite[]): number =>
  sites.reduce((count, { redirects = [] }) => count + redirects.length, 0);

/**
 * Renders the sites' redirects and canonical hosts for the front nginx, so that they work while a store is down.
 * `$directorate_redirect` is "status URL", or empty.
 */
export function renderRedirects(
  sites: readonly WebSite[],
  scheme: string,
): { readonly maps: readonly string[]; readonly rule: readonly string[] } {
  const redirecting = sites.filter((site) => site.redirects !== undefined || canonicalHostOf(site) !== undefined);
  if (redirecting.length === 0) return { maps: [], rule: [] };
  const all = redirecting.flatMap(({ user, redirects = [] }) => redirects.map((redirect) => ({ user, ...redirect })));
  const entriesOf = (isPrefix: boolean): PathEntry[] =>
    all.filter((one) => one.isPrefix === isPrefix).map((one) => ({ ...one, value: renderAnswer(one) }));
  const depths = new Set(all.filter(({ isPrefix }) => isPrefix).map(({ path }) => depthOf(path)));
  const maps = [
    ...renderCanonicalHosts(redirecting, scheme),
    ...[...depths].flatMap(renderRest),
    ...renderMap('$args', 'more_query', ['default &$args', '"" ""']),
    ...renderPrefixLookup({ name: 'by_prefix', subject: '$uri', fallback: '$directorate_by_host' }, entriesOf(true)),
    ...renderExactLookup({ name: 'by_path', subject: '$uri', fallback: '$directorate_by_prefix' }, entriesOf(false)),
    ...renderMap('$uri', 'site_redirect', ['default $directorate_by_path', `"~${EXEMPT_PATH.source}" ""`]),
    ...renderMap('$directorate_user', 'redirect', [
      'default ""',
      ...redirecting.map((site) => `${keyOf(site)} $directorate_site_redirect`),
    ]),
  ];
  const rule = [...new Set([301, 308, ...all.map(({ status }) => status)])].flatMap((status) => [
    `  if ($directorate_redirect ~ "^${status} (?<redirect_target>.*)") {`,
    `    return ${status} $redirect_target;`,
    '  }',
  ]);
  return { maps, rule };
}

/** The site may have lost the name to another site, if an undo gave it to both. */
function canonicalHostOf({ requestSettings, domains }: WebSite): string | undefined {
  return domains.find((domain) => domain === requestSettings?.canonicalHost);
}

function renderCanonicalHosts(sites: readonly WebSite[], scheme: string): string[] {
  const entries = sites.flatMap((site) => {
    const host = canonicalHostOf(site);
    if (host === undefined) return [];
    // Visitors with HTTPS stay where they are until the certificate covers the canonical host.
    const schemes = site.uncoveredDomains?.includes(host) === true ? ['http'] : ['http', 'https'];
    return schemes.map((one) => `"${one} ${word(site.user)}" ${domainWord(host)}`);
  });
  return [
    ...renderMap(`${scheme} $directorate_user`, 'canonical_host', ['default $host', ...entries]),
    ...renderMap('$directorate_host', 'origin', [
      `default ${scheme}://$directorate_canonical_host`,
      String.raw`"~(?<origin_port>:\d+)\z" ${scheme}://$directorate_canonical_host$origin_port`,
    ]),
    '# After 301, a browser would repeat a POST request as GET.',
    ...renderMap('$request_method $directorate_canonical_host $host', 'by_host', [
      'default "308 $directorate_origin$request_uri"',
      String.raw`"~^\S+ (\S+) \1\z" ""`,
      '"~^(?:GET|HEAD) " "301 $directorate_origin$request_uri"',
    ]),
  ];
}

/** What follows a prefix is copied as the visitor sent it. The decoded path could contain a line break. */
const renderRest = (depth: number): string[] =>
  [
    ['rest', ''],
    ['rest_after_slash', '/*'],
  ].flatMap(([name, skipped]) =>
    renderMap('$request_uri', `${name}_${depth}`, [
      'default ""',
      `"~^(?:/+[^/?]++){${depth}}${skipped}(?<redirect_rest>[^?]*)" $redirect_rest`,
    ]),
  );

/** The URL is always absolute. Otherwise the rest `//other.example` could lead a visitor to another host. */
function renderAnswer({ path, target, status, isPrefix, keepsPath, keepsQuery }: ServedRedirect): string {
  const [, base = '', query = '', fragment = ''] = /^([^?#]*)(\?[^#]*)?(.*)$/.exec(target) ?? [];
  const origin = base.startsWith('/') ? '$directorate_origin' : '';
  const restName = base.endsWith('/') ? 'rest_after_slash' : 'rest';
  const rest = isPrefix && keepsPath ? `$directorate_${restName}_${depthOf(path)}` : '';
  const sentQuery = query === '' ? '$is_args$args' : '$directorate_more_query';
  return `${status} ${origin}${base}${rest}${query}${keepsQuery ? sentQuery : ''}${fragment}`;
}
