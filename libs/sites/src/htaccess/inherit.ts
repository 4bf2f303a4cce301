import { isAccessDirective } from './access.js';
import { type Directive, parseDirectives } from './directives.js';
import { readHandlerLine } from './handlers.js';
import { readRewrites } from './rewrites.js';

export interface InheritedRules {
  /** The lines that belong before those of the directory's own file. */
  readonly lines: readonly string[];
  /** Whether a parent cannot be read. The lines then close the whole site. */
  readonly isClosed: boolean;
  /** Whether a parent has rewrite rules that deny something. Their patterns would not fit the directory. */
  readonly hasLostRewrites: boolean;
}

const contains = (directive: Directive, test: (one: Directive) => boolean): boolean =>
  test(directive) || directive.children.some((child) => contains(child, test));

/** Apache takes each of these groups from the nearest file that has any line of it. */
const GROUPS = [/^(order|allow|deny|satisfy)$/, /^<?require/].map(
  (names) => (directive: Directive) =>
    directive.name.startsWith('<limit')
      ? contains(directive, ({ name }) => names.test(name))
      : names.test(directive.name),
);

const isDenial = ({ text }: Directive): boolean =>
  /^(deny|order\s+(allow|mutual)|require\s+(?!\s|all\s+granted))/i.test(text);
const isScriptLine = (directive: Directive): boolean => readHandlerLine(directive)?.isScript === true;

/** Whether Apache applies this line or section in addition to those of the files below. */
function isCumulative(directive: Directive): boolean {
  const { name, text } = directive;
  if (/^<(files|if|else)/.test(name)) return contains(directive, (one) => isAccessDirective(one) || isScriptLine(one));
  return name.startsWith('auth') || /^Redirect(Match)?\s+(4\d\d|gone)\s/i.test(text) || isScriptLine(directive);
}

const render = ({ name, text, children }: Directive): string[] =>
  name.startsWith('<') ? [text, ...children.flatMap(render), `</${text.slice(1, name.length)}>`] : [text];

/**
 * Finds what protected a directory through the `.htaccess` files above it, for when it becomes a document root.
 * `parents` starts with the outermost file, and has null for one that cannot be read.
 */
export function inheritHtaccess(parents: readonly (string | null)[], own: string): InheritedRules {
  const parsed = parents.map((text) => (text === null ? null : parseDirectives(text.replace(/^\uFEFF/, ''))));
  if (parsed.some((file) => file?.fault !== null))
    return { lines: ['Redirect 403 /'], isClosed: true, hasLostRewrites: false };
  const above = parsed.map((file) => file?.directives ?? []);
  const { directives } = parseDirectives(own.replace(/^\uFEFF/, ''));
  const nearest = GROUPS.flatMap((isInGroup) => {
    const group = directives.some(isInGroup)
      ? []
      : (above.findLast((one) => one.some(isInGroup)) ?? []).filter(isInGroup);
    return group.some((one) => contains(one, isDenial)) ? group : [];
  });
  const hasOwnRewrites = directives.some(({ name }) => name.startsWith('rewrite'));
  return {
    lines: [...above.flat().filter(isCumulative), ...nearest].flatMap(render),
    isClosed: false,
    hasLostRewrites:
      !hasOwnRewrites && above.some((one) => readRewrites(one, '/').some(({ effect }) => effect === 'forbids')),
  };
}
