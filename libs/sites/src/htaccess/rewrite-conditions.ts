import type { Directive } from './directives.js';
import { compileExpression } from './expression.js';
import { compilePattern } from './pattern.js';
import { findVariable, not, type Scope, type Truth } from './request.js';

/** What `$1` and `%1` stand for while a rule is applied. */
export interface Captures {
  readonly ofRule: readonly (string | undefined)[];
  ofCondition: readonly (string | undefined)[];
}

/** A `RewriteCond`. */
export interface Condition {
  readonly directive: Directive;
  /** Null if it cannot be evaluated here. */
  readonly test: ((scope: Scope, captures: Captures) => Truth) | null;
  /** Whether the next condition is an alternative to this one. */
  readonly hasAlternative: boolean;
}

type Expansion = (scope: Scope, captures: Captures) => string | null;

export const listFlags = ({ args }: Directive): string[] => (args[2] ?? '').toLowerCase().split(/[[\],\s]/);
export const ignoresCase = (directive: Directive): boolean =>
  listFlags(directive).some((flag) => /^(nc|nocase)$/.test(flag));

/** Compiles a text with variables and captures. Returns null if it names a map or an unknown variable. */
export function compileText(text: string): Expansion | null {
  const parts: Expansion[] = [];
  for (const [part] of text.matchAll(/\\.|[$%]\d|[$%]\{[^{}]*\}?|[^\\$%]+|./gs)) {
    const list = part.startsWith('$') ? 'ofRule' : 'ofCondition';
    if (/^[$%]\d/.test(part)) parts.push((_scope, captures) => captures[list][Number(part[1])] ?? '');
    else if (/^[$%]\{/.test(part)) {
      const read = /^%.*\}$/.test(part) ? findVariable(part.slice(2, -1)) : null;
      if (read === null) return null;
      parts.push(read);
    } else parts.push(() => part.replace(/^\\/, ''));
  }
  return (scope, captures) => {
    const values = parts.map((part) => part(scope, captures));
    return values.includes(null) ? null : values.join('');
  };
}

type Comparison = (value: string, scope: Scope, captures: Captures) => boolean;

function compileComparison(source: string, isCaseless: boolean, keepsCaptures: boolean): Comparison | null {
  if (/^-[fsFd]$/.test(source))
    return (value, { read }) => read(`KIND:${value}`) === (source === '-d' ? 'directory' : 'file');
  // The checker follows symbolic links, so a test for a link is never true.
  if (/^-[lLh]$/.test(source)) return () => false;
  if (/^([<>].|-[xU]$|-(eq|ne|[gl][et]).)/.test(source)) return null;
  if (/^=./.test(source)) {
    const fold = (text: string): string => (isCaseless ? text.toLowerCase() : text);
    return (value) => fold(value) === fold(source === '=""' ? '' : source.slice(1));
  }
  const pattern = compilePattern(source, isCaseless);
  if (pattern === null) return null;
  return (value, _scope, captures) => {
    const match = pattern.exec(value);
    if (match !== null && keepsCaptures) captures.ofCondition = match;
    return match !== null;
  };
}

export function compileCondition(directive: Directive): Condition {
  const [subject = '', source = ''] = directive.args;
  const hasAlternative = listFlags(directive).some((flag) => /^or(next)?$/.test(flag));
  if (subject.toLowerCase() === 'expr') return { directive, hasAlternative, test: compileExpression(source) };
  const isNegated = source.startsWith('!');
  const expand = compileText(subject);
  const compare = compileComparison(source.slice(isNegated ? 1 : 0), ignoresCase(directive), !isNegated);
  if (expand === null || compare === null) return { directive, hasAlternative, test: null };
  const test = (scope: Scope, captures: Captures): Truth => {
    const value = expand(scope, captures);
    const truth = value === null ? null : compare(value, scope, captures);
    return isNegated ? not(truth) : truth;
  };
  return { directive, hasAlternative, test };
}

/** Groups conditions so that one of each group must be met. */
export function groupConditions(conditions: readonly Condition[]): Condition[][] {
  const groups: Condition[][] = [[]];
  for (const condition of conditions) {
    groups.at(-1)?.push(condition);
    if (!condition.hasAlternative) groups.push([]);
  }
  // Apache ignores the last group if it ends with [OR].
  return groups.slice(0, -1);
}
