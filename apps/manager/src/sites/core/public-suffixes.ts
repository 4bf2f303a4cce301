import { existsSync, readFileSync } from 'node:fs';
import { domainToASCII } from 'node:url';

/** The Public Suffix List, as installed and kept up to date by Debian's package publicsuffix. */
const LIST_FILE = '/usr/share/publicsuffix/public_suffix_list.dat';
const PRIVATE_SECTION = '===BEGIN PRIVATE DOMAINS===';
/** The most common suffixes, for a host without the list. */
const COMMON_SUFFIX = /^(co|com|org|net|ac|gov|edu|or|ne|go|gob|nom|me|ltd)\.[a-z]{2}$/;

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

  constructor(file: string = LIST_FILE) {
    const [registries = '', providers = ''] = existsSync(file) ? readFileSync(file, 'utf8').split(PRIVATE_SECTION) : [];
    this.registries = parseRules(registries);
    this.providers = parseRules(providers);
  }

  /** Whether the domain is a suffix that nobody owns, such as `co.uk`. */
  isRegistry(domain: string): boolean {
    if (!domain.includes('.')) return true;
    return this.registries.size === 0 ? COMMON_SUFFIX.test(domain) : matches(this.registries, domain);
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

let loaded: PublicSuffixes | undefined;

/** Loads the list on first use. */
export const publicSuffixes = (): PublicSuffixes => (loaded ??= new PublicSuffixes());
