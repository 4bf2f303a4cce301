import { BlockList, isIP } from 'node:net';
import type { Directive } from './directives.js';
import { compileDomains, compileForwardNames, isFromNode, isHostName, type VisitorTest } from './host-names.js';
import type { Scope } from './request.js';

/** Stands for a visitor whom no line names. */
export const ANYBODY = null;
type Admits = (scope: Scope | typeof ANYBODY) => boolean;

/**
 * The tests that decide whether a section admits a visitor. A test is null if the section has no such lines, and then
 * the outer section's test applies. Lines that refuse some visitors are applied, and so are lines that admit host names.
 * Any other line that admits only some visitors admits nobody, because other sites on the node could often satisfy it.
 */
export interface Access {
  /** By `Order`, `Allow` and `Deny`. */
  readonly byHost: Admits | null;
  /** By `Require`. */
  readonly byRequire: Admits | null;
}

const HOST_DIRECTIVES = new Set(['order', 'allow', 'deny']);
const isRequirement = ({ name }: Directive): boolean => /^(require|<require(all|any|none))$/.test(name);
const wordsOf = ({ args }: Directive): string => args.join(' ').toLowerCase();
/** Returns the words after the first one, up to a comment. */
const listValues = (directive: Directive): string[] =>
  wordsOf(directive)
    .replace(/#.*/s, '')
    .split(' ')
    .slice(1)
    .filter((word) => word !== '');
/** Apache answers with status 500 to a `Deny` without `from` or with punctuation, so such a line must still deny. */
const listDenied = (directive: Directive): string[] =>
  wordsOf(directive)
    .replace(/#.*/s, '')
    .split(/[ ,;]/)
    .filter((word) => word !== '' && word !== 'from');
/** Matches a `Require` with host names. A line with `%` has an expression instead, which is not evaluated. */
const BY_NAMES = /^(host|forward-dns) [^%]*$/;

export const isAccessDirective = (directive: Directive): boolean =>
  HOST_DIRECTIVES.has(directive.name) || directive.name === 'satisfy' || isRequirement(directive);

/** Lists the lines that admit some visitors only with Apache, such as by their address or a password. */
export const listAdmittingLines = (directives: readonly Directive[]): Directive[] =>
  directives.flatMap((directive) => {
    if (/^<require(all|any)$/.test(directive.name)) return listAdmittingLines(directive.children);
    const isRule = ['allow', 'require'].includes(directive.name);
    if (!isRule || /^(from all|all|not|method)\b/.test(wordsOf(directive))) return [];
    const isByNames =
      directive.name === 'allow' ? listValues(directive).every(isHostName) : BY_NAMES.test(wordsOf(directive));
    return isByNames ? [] : [directive];
  });

/** Lists the lines that refuse visitors by something that only Apache knows, such as a user or an expression. */
export const listUnenforcedBlocks = (directives: readonly Directive[], isNegated = false): Directive[] =>
  directives.flatMap((directive) => {
    const { name, children } = directive;
    if (name.startsWith('<require')) return listUnenforcedBlocks(children, isNegated || name === '<requirenone');
    const words = wordsOf(directive);
    const isBlock = name === 'require' && (isNegated || words.startsWith('not '));
    const test = words.replace(/^not /, '');
    return isBlock && !/^(ip|env|method|all) /.test(test) && !BY_NAMES.test(test) ? [directive] : [];
  });

/** Accepts Apache's forms: an address, the first bytes of one, and a network with a prefix length or a netmask. */
function addNetwork(list: BlockList, word: string): void {
  const [start = '', mask] = word.replace(/\.$/, '').split('/');
  const bytes = start.split('.');
  const address = start.includes(':') ? start : [...bytes, '0', '0', '0'].slice(0, 4).join('.');
  const family = isIP(address);
  const countBits = (netmask: string): number =>
    netmask.split('.').reduce((sum, byte) => sum + Number(byte).toString(2).replaceAll('0', '').length, 0);
  const given = mask?.includes('.') === true ? countBits(mask) : Number(mask);
  const length = mask === undefined ? (family === 6 ? 128 : bytes.length * 8) : given;
  if (family !== 0 && Number.isInteger(length) && length >= 0 && length <= (family === 6 ? 128 : 32))
    list.addSubnet(address, length, family === 6 ? 'ipv6' : 'ipv4');
}

/** Compiles a list of networks and of variables such as `env=bad_bot`. */
function compileBlock(words: readonly string[]): (scope: Scope | typeof ANYBODY) => boolean {
  const variables = words.filter((word) => /^env=/i.test(word)).map((word) => word.slice(4).toUpperCase());
  const networks = new BlockList();
  for (const word of words) addNetwork(networks, word);
  return (scope) => {
    if (scope === ANYBODY) return false;
    const isNamed = (variable: string): boolean => {
      const value = scope.readEnv(variable.replace('!', ''));
      return value === null || (value === undefined) === variable.startsWith('!');
    };
    if (variables.some(isNamed)) return true;
    if (variables.length === words.length) return false;
    const address = scope.read('REMOTE_ADDR');
    return networks.check(address, address.includes(':') ? 'ipv6' : 'ipv4');
  };
}

const matchVisitor =
  (isNamed: VisitorTest): Admits =>
  (scope) =>
    scope !== ANYBODY && isNamed(scope);
const matchOutsider = (isNamed: VisitorTest): Admits => matchVisitor((scope) => isNamed(scope) && !isFromNode(scope));

function compileOrder(directives: readonly Directive[]): Admits {
  const allowed = directives.filter(({ name }) => name === 'allow').flatMap(listValues);
  const denied = directives.filter(({ name }) => name === 'deny').flatMap(listDenied);
  const [allowsAll, deniesAll] = [allowed.includes('all'), denied.includes('all')];
  const isBlocked = compileBlock(denied.filter((word) => !isHostName(word)));
  const hasDeniedName = matchVisitor(compileDomains(denied.filter(isHostName)));
  const hasAllowedName = matchOutsider(compileDomains(allowed.filter(isHostName)));
  const order = directives.findLast(({ name }) => name === 'order');
  // Names come last, because they may need a DNS lookup.
  if (order === undefined || wordsOf(order).startsWith('deny'))
    return (scope) => allowsAll || !(deniesAll || isBlocked(scope) || hasDeniedName(scope)) || hasAllowedName(scope);
  return (scope) => !deniesAll && !isBlocked(scope) && (allowsAll || hasAllowedName(scope)) && !hasDeniedName(scope);
}

/** Compiles the access directives of one section; see Apache's mod_access_compat and mod_authz_core. */
export function compileAccess(directives: readonly Directive[], method: string): Access {
  const byHost = directives.some(({ name }) => HOST_DIRECTIVES.has(name)) ? compileOrder(directives) : null;
  const requirements = directives.filter(isRequirement).map((one) => compileRequirement(one, method, false));
  const byRequire: Admits | null = requirements.length === 0 ? null : (scope) => requirements.some((one) => one(scope));
  const isEitherEnough = directives.some((one) => one.name === 'satisfy' && wordsOf(one) === 'any');
  if (byHost === null || !isEitherEnough) return { byHost, byRequire };
  if (byHost(ANYBODY)) return { byHost, byRequire: () => true };
  return { byHost, byRequire: byRequire && ((scope) => byRequire(scope) || byHost(scope)) };
}

function compileRequirement(requirement: Directive, method: string, isNegated: boolean): Admits {
  const { name, args, children } = requirement;
  const isNone = name === '<requirenone';
  const inner = children.filter(isRequirement).map((child) => compileRequirement(child, method, isNegated !== isNone));
  if (name === '<requireall') return (scope) => inner.every((one) => one(scope));
  if (name !== 'require') return (scope) => inner.some((one) => one(scope)) !== isNone;
  const [kind = '', ...values] = wordsOf(requirement).split(' ');
  if (kind === 'not') {
    const isMet = compileRequirement({ ...requirement, args: args.slice(1) }, method, !isNegated);
    return (scope) => !isMet(scope);
  }
  if (BY_NAMES.test(wordsOf(requirement))) {
    const isNamed = (kind === 'host' ? compileDomains : compileForwardNames)(listValues(requirement));
    return isNegated ? matchVisitor(isNamed) : matchOutsider(isNamed);
  }
  if (isNegated && kind === 'ip') return compileBlock(values);
  if (isNegated && kind === 'env') return compileBlock(values.map((value) => `env=${value}`));
  const isMet = kind === 'method' ? values.includes(method.toLowerCase()) : kind === 'all' && values[0] === 'granted';
  return () => isMet;
}
