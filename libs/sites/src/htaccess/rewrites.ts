import type { Directive } from './directives.js';
import { findDiversion, PUBLIC_DIRECTORY } from './diversion.js';
import { compilePattern } from './pattern.js';
import { every, type Scope, some, type Truth } from './request.js';
import {
  type Captures,
  compileCondition,
  compileText,
  type Condition,
  groupConditions,
  ignoresCase,
  listFlags,
} from './rewrite-conditions.js';

/** What one `RewriteRule` means without Apache. */
export interface Rewrite {
  readonly directive: Directive;
  /**
   * `forbids` answers with an error. `hides` answers with a fixed page or from a subdirectory, so that Apache never sends
   * the requested file. `stops` ends the rewriting, so that later rules do not apply.
   */
  readonly effect: 'forbids' | 'hides' | 'stops' | 'other';
  /** The subdirectory into which a rule that `hides` sends all requests. */
  readonly diversion: string | null;
  /** Null if it cannot be compiled. */
  readonly pattern: RegExp | null;
  readonly conditions: readonly (readonly Condition[])[];
  /** The first line of the rule that cannot be evaluated. */
  readonly unknownLine: Directive | undefined;
  /** True for rules whose work nginx does anyway, such as passing unknown paths to `index.php`. */
  readonly isBuiltIn: boolean;
  readonly isLast: boolean;
  readonly isChained: boolean;
  readonly skipCount: number;
}

/** How the rules of WordPress multisite begin. */
const MULTISITE_PREFIX = '^([_0-9a-zA-Z-]+/)?';
const FILE_TEST = /^(%\{(REQUEST|SCRIPT)_FILENAME\}|%\{DOCUMENT_ROOT\}\/?%\{REQUEST_URI\}) (!?)-[fs]\b/i;
/** A page of this site that does not depend on the request, although its query string or path info may. */
const FIXED_PAGE = /^(?:%\{ENV:\w+\})?(?!-$|\/\/)([\w./-]+?\.php(?=\/)|[\w./-]+(?=\?|$))/;

function compileRewrite(directive: Directive, all: readonly Condition[], directory: string): Rewrite {
  const [source = '', target = ''] = directive.args;
  const flags = listFlags(directive);
  const has = (flag: RegExp): boolean => flags.some((one) => flag.test(one));
  const forbids = has(/^(f|forbidden|g|gone|r(edirect)?=[45]\d\d)$/);
  const isLast = has(/^(l|last|end|pt|passthrough)$/);
  const needsMissingFile = groupConditions(all).some((group) =>
    group.every((one) => FILE_TEST.exec(one.directive.args.join(' '))?.[3] === '!'),
  );
  const diversion = forbids || needsMissingFile ? null : findDiversion(directive, directory);
  const hides = !needsMissingFile && (diversion !== null || FIXED_PAGE.test(target));
  const isForAnyHost = PUBLIC_DIRECTORY.test(diversion ?? '');
  const conditions = groupConditions(all).filter(
    (group) => !isForAnyHost || !group.some((one) => /HTTP_HOST|SERVER_NAME/i.test(one.directive.text)),
  );
  const pattern = compilePattern(source.replace(/^!/, ''), ignoresCase(directive));
  const isNeutral = target === '-' || /^[\w/.-]*index\.php$/.test(target) || source.startsWith(MULTISITE_PREFIX);
  return {
    directive,
    effect: forbids ? 'forbids' : hides ? 'hides' : target === '-' && isLast ? 'stops' : 'other',
    diversion,
    pattern,
    conditions,
    unknownLine: pattern === null ? directive : conditions.flat().find(({ test }) => test === null)?.directive,
    isBuiltIn: !forbids && diversion === null && isNeutral,
    isLast: isLast && !has(/^r(edirect)?(=|$)/),
    isChained: has(/^(c|chain)$/),
    skipCount: Number(flags.find((flag) => /^s(kip)?=\d+$/.test(flag))?.split('=')[1] ?? 0),
  };
}

/** Reads the rewrite rules of the `.htaccess` in `directory`, which starts and ends with a slash. */
export function readRewrites(directives: readonly Directive[], directory: string): Rewrite[] {
  const rewrites: Rewrite[] = [];
  let conditions: Condition[] = [];
  let servesFiles = false;
  for (const directive of directives) {
    if (directive.name === 'rewritecond') conditions.push(compileCondition(directive));
    if (directive.name !== 'rewriterule') continue;
    const rewrite = compileRewrite(directive, conditions, directory);
    rewrites.push(
      servesFiles && rewrite.effect === 'hides' ? { ...rewrite, effect: 'other', diversion: null } : rewrite,
    );
    servesFiles ||= stopsAtEveryFile(rewrite);
    conditions = [];
  }
  return rewrites;
}

function stopsAtEveryFile({ directive, effect, conditions: [group = [], ...more] }: Rewrite): boolean {
  const testsFile = group.some((one) => FILE_TEST.exec(one.directive.args.join(' '))?.[3] === '');
  return (
    effect === 'stops' && testsFile && more.length === 0 && /^(\^?\.\*\$?|\^|\.\??)$/.test(directive.args[0] ?? '')
  );
}

function matchRewrite(rewrite: Rewrite, subject: string, scope: Scope): [Truth, Captures] {
  const { directive, pattern, conditions } = rewrite;
  const match = pattern?.exec(subject);
  const captures: Captures = { ofRule: match ?? [], ofCondition: [] };
  if (match !== undefined && (match === null) !== directive.args[0]?.startsWith('!')) return [false, captures];
  const areMet = every(conditions, (group) =>
    some(group, ({ test }) => (test === null ? null : test(scope, captures))),
  );
  return [areMet !== false && match === undefined ? null : areMet, captures];
}

/**
 * Whether a rule keeps visitors from the requested file. An index file is never hidden, because nginx does not follow
 * the rewrite and would have no other page for the directory.
 */
function hidesFile({ directive, diversion }: Rewrite, directory: string, { file, kind }: Scope): boolean {
  if (kind !== 'file' || file === `${directory}index.php` || file.startsWith(`${directory}.well-known/`)) return false;
  if (diversion !== null) return !file.startsWith(diversion);
  const [, page = ''] = FIXED_PAGE.exec(directive.args[1] ?? '') ?? [];
  const pages = page.endsWith('/') ? ['index.php', 'index.html', 'index.htm'].map((name) => page + name) : [page];
  return (
    !/^index\.html?$/.test(file.slice(directory.length)) &&
    !pages.some((one) => file.endsWith(one.replace(/^\.?\/?/, '/')))
  );
}

function setVariables({ args }: Directive, scope: Scope, captures: Captures, to: Map<string, string | null>): void {
  for (const [, name = '', value = ''] of (args[2] ?? '').matchAll(/[[,]\s*e(?:nv)?=([\w-]+):?([^,\]]*)/gi))
    to.set(name.toUpperCase(), compileText(value)?.(scope, captures) ?? null);
}

/**
 * Applies the rules of one directory. Returns the rule that refuses the request, `stopped` if a rule lets it through, or
 * null. A redirect or a rewrite to another file ends nothing, because nginx would not follow it.
 */
export function applyRewrites(
  rewrites: readonly Rewrite[],
  { directory, subject, mayHide }: { readonly directory: string; readonly subject: string; readonly mayHide: boolean },
  outer: Scope,
): Rewrite | 'stopped' | null {
  const variables = new Map<string, string | null>();
  const scope = {
    ...outer,
    readEnv: (name: string) => (variables.has(name) ? variables.get(name) : outer.readEnv(name)),
  };
  let [skipCount, isChainBroken] = [0, false];
  for (const rewrite of rewrites) {
    const { directive, effect } = rewrite;
    if (skipCount > 0 || isChainBroken) {
      skipCount -= 1;
      isChainBroken &&= rewrite.isChained;
      continue;
    }
    const [isMatch, captures] = matchRewrite(rewrite, subject, scope);
    isChainBroken = isMatch === false && rewrite.isChained;
    if (isMatch === false) continue;
    if (effect === 'forbids' || (effect === 'hides' && mayHide && hidesFile(rewrite, directory, scope))) return rewrite;
    if (isMatch === null) continue;
    setVariables(directive, scope, captures, variables);
    const target = rewrite.isLast ? compileText(directive.args[1] ?? '')?.(scope, captures) : null;
    if (target === '-' || target === subject || target === scope.path) return 'stopped';
    ({ skipCount } = rewrite);
  }
  return null;
}
