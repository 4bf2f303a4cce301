import type { ServedRedirect } from '#libs/contracts';
import { decodePath, depthOf, EXEMPT_PATH, foldCase, OWN_ORIGIN } from './rule-input.js';

/** Returns the redirects of the site that has this host name, or none if the cluster does not serve it. */
export type RedirectsOfHost = (host: string) => Promise<readonly ServedRedirect[]>;

/** Browsers give up after 20 redirects, and search engines after 10. */
const HOPS_MAX = 10;
/** Stands for any path below a prefix. No rule can have this name. */
const ANY_NAME = '*';

/** Returns the redirect that nginx applies: the one for exactly this path, or else the longest prefix. */
function findRedirect(redirects: readonly ServedRedirect[], encodedPath: string): ServedRedirect | undefined {
  const path = foldCase(decodePath(encodedPath) ?? encodedPath);
  if (EXEMPT_PATH.test(path)) return undefined;
  const matches = redirects.filter((one) =>
    one.isPrefix ? `${path}/`.startsWith(`${foldCase(one.path)}/`) : path === foldCase(one.path),
  );
  return matches.find(({ isPrefix }) => !isPrefix) ?? matches.sort((a, b) => b.path.length - a.path.length)[0];
}

function applyRedirect({ path, target, isPrefix, keepsPath }: ServedRedirect, from: URL): URL {
  const to = new URL(target.startsWith('/') ? `${from.origin}${target}` : target);
  const rest = from.pathname.replace(new RegExp(`^(?:/+[^/]+){${depthOf(path)}}/?`), '');
  if (isPrefix && keepsPath && rest !== '') to.pathname = `${to.pathname.replace(/\/$/, '')}/${rest}`;
  return to;
}

/**
 * Follows each of a site's redirects as a browser would, also through other sites. Returns the first steps of a chain
 * that does not end, or null. With `changed`, only chains that use this redirect count.
 */
export async function findRedirectLoop(
  own: readonly ServedRedirect[],
  redirectsOfHost: RedirectsOfHost,
  changed?: ServedRedirect,
): Promise<string[] | null> {
  const starts = own.flatMap(({ path, isPrefix }) => (isPrefix ? [path, `${path}/${ANY_NAME}`] : [path]));
  for (const start of starts) {
    let url = new URL(`${OWN_ORIGIN}${start.split('/').map(encodeURIComponent).join('/')}`);
    const [steps, used] = [[] as string[], new Set<ServedRedirect>()];
    while (steps.length <= HOPS_MAX) {
      const redirects = url.origin === OWN_ORIGIN ? own : url.port === '' ? await redirectsOfHost(url.hostname) : [];
      const redirect = findRedirect(redirects, url.pathname);
      if (redirect === undefined) break;
      steps.push(`${url.origin === OWN_ORIGIN ? '' : url.hostname}${url.pathname}`);
      used.add(redirect);
      url = applyRedirect(redirect, url);
    }
    if (steps.length > HOPS_MAX && (changed === undefined || used.has(changed))) return steps.slice(0, 4);
  }
  return null;
}
