import { domainToASCII } from 'node:url';

/** The files in which a cPanel backup describes its virtual hosts. All but `main` are named after a domain. */
export const HOST_FILE = /^(?!homedir\/)([^/]+\/)?userdata\/[^/_]+(?<!\.(json|yaml|cache|stor|transferred))$/;

/** Enough for the aliases of a thousand domains. */
const MAX_VALUE_LENGTH = 100_000;

export interface CpanelHost {
  /** The top directory of the backup with a slash, or empty if it has none. */
  readonly top: string;
  /** The account's home directory on the former server. */
  readonly home: string;
  /** The document root, relative to the home directory. */
  readonly root: string;
}

/**
 * Finds the virtual host of a site in the texts of a backup's files, by path. cPanel keeps an addon domain as an alias
 * of a subdomain, so the name of the file is not enough.
 */
export function findCpanelHost(texts: ReadonlyMap<string, string>, domains: readonly string[]): CpanelHost | null {
  const hosts = [...texts].flatMap(([path, text]) => readHost(path, text) ?? []);
  const own = domains.map((domain) => domainToASCII(domain));
  const [first] = own.flatMap((domain) => hosts.find(({ names }) => names.has(domain))?.host ?? []);
  return first ?? null;
}

function readHost(path: string, text: string): { names: ReadonlySet<string>; host: CpanelHost } | null {
  const valueOf = (key: string): string =>
    new RegExp(`^${key}: ['"]?([^'"\\r\\n]{0,${MAX_VALUE_LENGTH}})`, 'm').exec(text)?.[1] ?? '';
  const [match, home, root] = [HOST_FILE.exec(path), valueOf('homedir'), valueOf('documentroot')];
  if (match === null || home === '' || !root.startsWith(`${home}/`)) return null;
  const steps = root
    .slice(home.length)
    .split('/')
    .filter((step) => step !== '' && step !== '.');
  // The home directory itself has mail and keys, and must never be published.
  if (steps.length === 0 || steps.includes('..')) return null;
  const names = new Set(`${valueOf('servername')} ${valueOf('serveralias')}`.toLowerCase().split(' '));
  return { names, host: { top: match[1] ?? '', home, root: steps.join('/') } };
}
