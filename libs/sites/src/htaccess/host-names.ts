import type { Scope } from './request.js';

/** The variable with the visitor's host names, in lower case and separated by spaces. Reading it costs a DNS lookup. */
export const HOST_NAMES_VARIABLE = 'REMOTE_NAMES';
/** This prefix and a host name make the variable with the addresses of that name, separated by spaces. */
export const ADDRESSES_PREFIX = 'ADDRESSES:';

export type VisitorTest = (scope: Scope) => boolean;

/** Whether Apache reads a word of `Allow from` or `Deny from` as a host name. */
export const isHostName = (word: string): boolean => word !== 'all' && /[a-z]/.test(word) && !/[:=/]/.test(word);

/** A domain matches itself and the names below it. With a leading dot, it matches only the names below it. */
export function compileDomains(domains: readonly string[]): VisitorTest {
  if (domains.length === 0) return () => false;
  const endings = domains.map((domain) => (domain.startsWith('.') ? domain : `.${domain}`));
  return ({ read }) =>
    read(HOST_NAMES_VARIABLE)
      .split(' ')
      .some((name) => name !== '' && (domains.includes(name) || endings.some((ending) => name.endsWith(ending))));
}

/** `Require forward-dns` needs no reverse record, so it also works for the names of dynamic DNS services. */
export const compileForwardNames =
  (names: readonly string[]): VisitorTest =>
  ({ read }) =>
    names.some((name) =>
      read(ADDRESSES_PREFIX + name)
        .split(' ')
        .includes(read('REMOTE_ADDR')),
    );

/** Whether the request comes from the node itself, and so possibly from another site. */
export function isFromNode({ read }: Scope): boolean {
  const address = read('REMOTE_ADDR');
  return /^(127\.|::1$)/.test(address) || address === read('SERVER_ADDR');
}
