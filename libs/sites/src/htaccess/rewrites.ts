import type { Directive } from './directives.js';
import { literal, MAX_PATTERN_LENGTH, translatePattern } from './pattern.js';

/** What one `RewriteRule` means without Apache. */
export interface Rewrite {
  readonly directive: Directive;
  /** `forbids` answers with an error, and `stops` ends the rewriting, so that later rules do not apply. */
  readonly effect: 'forbids' | 'stops' | 'other';
  /** Matches the paths to which the rule applies. Null if that depends on more than the path. */
  readonly pattern: string | null;
  /** Like `pattern`, but without the conditions that depend on more than the path. */
  readonly widestPattern: string | null;
  /** Whether a condition tests if the requested file exists. */
  readonly testsFile: boolean;
  /** True for rules whose work nginx does anyway, such as passing unknown paths to `index.php`. */
  readonly isBuiltIn: boolean;
}

/** A rule that can keep the following rules from applying. */
interface Guard {
  remaining: number;
  /** A lookahead for the paths that reach those rules. Null if it is unknown. */
  readonly condition: string | null;
}

/** How the rules of WordPress multisite begin. */
const MULTISITE_PREFIX = '^([_0-9a-zA-Z-]+/)?';

const FILE_TEST = /^(%\{(REQUEST|SCRIPT)_FILENAME\}|%\{DOCUMENT_ROOT\}\/?%\{REQUEST_URI\}) !?-[fs]\b/i;

const flagsOf = ({ args }: Directive): string[] => (args[2] ?? '').toLowerCase().split(/[[\],\s]/);
const ignoresCase = (directive: Directive): boolean => flagsOf(directive).some((flag) => /^(nc|nocase)$/.test(flag));

/** Returns a lookahead from the start of the path. The pattern sees what follows `base`. */
function toLookahead(source: string, base: string, isCaseless: boolean): string | null {
  const pattern = translatePattern(source.replace(/^!/, ''), `(?<=^${base})`, isCaseless);
  return pattern === null ? null : `(?${source.startsWith('!') ? '!' : '='}${base}.*?${pattern})`;
}

function translateCondition(condition: Directive): string | null {
  const [variable = '', source = ''] = condition.args;
  const isPlain = !/^!?[-=<>]/.test(source) && !flagsOf(condition).some((flag) => /^or(next)?$/.test(flag));
  return isPlain && variable.toUpperCase() === '%{REQUEST_URI}'
    ? toLookahead(source, '', ignoresCase(condition))
    : null;
}

function joinLookaheads(parts: readonly (string | null)[]): string | null {
  const length = parts.reduce((sum, part) => sum + (part?.length ?? Infinity), 0);
  return parts.length > 20 || length > MAX_PATTERN_LENGTH ? null : parts.join('');
}

/** Reads the rewrite rules of the `.htaccess` in `directory`, which starts and ends with a slash. */
export function readRewrites(directives: readonly Directive[], directory: string): Rewrite[] {
  const base = literal(directory);
  const rewrites: Rewrite[] = [];
  let conditions: (string | null)[] = [];
  let testsFile = false;
  let guards: Guard[] = [];
  for (const directive of directives) {
    if (directive.name === 'rewritecond') {
      conditions.push(translateCondition(directive));
      testsFile ||= FILE_TEST.test(directive.args.join(' '));
    }
    if (directive.name !== 'rewriterule') continue;
    const [source = '', target = ''] = directive.args;
    const flags = flagsOf(directive);
    const has = (flag: RegExp): boolean => flags.some((one) => flag.test(one));
    const parts = [
      ...guards.map(({ condition }) => condition),
      ...conditions,
      toLookahead(source, base, ignoresCase(directive)),
    ];
    const lookaheads = joinLookaheads(parts);
    const widest = joinLookaheads(parts.filter((part, index) => part !== null || index === parts.length - 1));
    const forbids = has(/^(f|forbidden|g|gone|r(edirect)?=[45]\d\d)$/);
    const isNeutral = target === '-' || /^[\w/.-]*index\.php$/.test(target) || source.startsWith(MULTISITE_PREFIX);
    rewrites.push({
      directive,
      effect: forbids ? 'forbids' : target === '-' && has(/^(l|last|end)$/) ? 'stops' : 'other',
      pattern: lookaheads === null ? null : `^${lookaheads}${base}`,
      widestPattern: widest === null ? null : `^${widest}${base}`,
      testsFile,
      isBuiltIn: !forbids && isNeutral,
    });
    conditions = [];
    testsFile = false;
    guards = guards.filter((guard) => (guard.remaining -= 1) > 0).slice(-20);
    const skipped = Number(flags.find((flag) => /^s(kip)?=\d+$/.test(flag))?.split('=')[1] ?? 0);
    const known = lookaheads !== null && lookaheads.length < 1000 ? lookaheads : null;
    if (skipped > 0) guards.push({ remaining: skipped, condition: known === null ? null : `(?!${known})` });
    if (has(/^(c|chain)$/)) guards.push({ remaining: 1, condition: known });
  }
  return rewrites;
}
