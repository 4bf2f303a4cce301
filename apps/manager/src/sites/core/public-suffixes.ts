import { existsSync, readFileSync } from 'node:fs';
import { domainToASCII } from 'node:url';
import { DomainError } from '#libs/errors';

/** The Public Suffix List, as installed and kept up to date by Debian's package publicsuffix. */
const LIST_FILE = '/usr/share/publicsuffix/public_suffix_list.dat';
const PRIVATE_SECTION = '===BEGIN PRIVATE DOMAINS===';

/** The domain and all domains above it, the longest first. */
export const withParents = (domain: string): string[] =>
  domain.split('.').map((_label, index, labels) => labels.slice(index).join('.'));

const parseRules = (text: string): Set<string> =>
  new Set(
    [...text.matchAll(/^(!|\*\.)?([^\s/]+)/gm)].map(([, mark = '', name = '']) => `${mark}${domainToASCII(name)}`),
  );

/** Domains below which unrelated people get their own names (https://publicsuffix.org/list/). */
export class PublicSuffixes {
  private readonly registries: ReadonlySet<string>;
  private readonly providers: ReadonlySet<string>;

  constructor(list: string) {
    const [registries = '', providers = ''] = list.split(PRIVATE_SECTION);
    this.registries = parseRules(registries);
    this.providers = parseRules(providers);
  }

  /** Whether the domain is a suffix that nobody owns, such as `co.uk`. */
  isRegistry(domain: string): boolean {
    return !domain.includes('.') || matches(this.registries, domain);
  }

  /**
   * Whether the domain is a suffix that nobody owns, or a suffix that a company shares among its customers, such as
   * `github.io`.
   */
  isShared(domain: string): boolean {
    return this.isRegistry(domain) || matches(this.providers, domain);
  }

  /** What the owner of a name has registered: `shop.co.uk` for `pay.shop.co.uk`. */
  registeredDomain(domain: string): string {
    const names = withParents(domain);
    return names[names.findIndex((name) => this.isRegistry(name)) - 1] ?? domain;
  }
}

function matches(rules: ReadonlySet<string>, domain: string): boolean {
  if (rules.has(`!${domain}`)) return false;
  return rules.has(domain) || rules.has(`*.${domain}`) || rules.has(domain.replace(/^[^.]+/, '*'));
}

/** Without the list, a customer could claim a whole suffix such as `co.uk`, so nothing is decided without it. */
export function readPublicSuffixes(file: string): PublicSuffixes {
  if (existsSync(file)) return new PublicSuffixes(readFileSync(file, 'utf8'));
  throw new DomainError('unavailable', `The manager cannot check domains, because ${file} is missing.`, {
    hint: "Install the package publicsuffix on the manager's host.",
  });
}

let loaded: PublicSuffixes | undefined;

/** Loads the list on first use. */
export const publicSuffixes = (): PublicSuffixes => (loaded ??= readPublicSuffixes(LIST_FILE));
