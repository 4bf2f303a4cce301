import { compilePattern } from './pattern.js';
import { every, findVariable, some, type Test } from './request.js';

const COMPARISON =
  /^\s*%\{([\w:-]+)\}\s*(?:([=!])=\s*'([^'%\\$]*)'|([=!])~\s*(?:m([#|!])(.*?)\5|\/(.*?)\/)(i?))\s*(&&|\|\||$)/;

/**
 * Compiles the condition of an `<If>`, if it only compares variables with texts or patterns and has no parentheses.
 * Returns null for the rest of Apache's expression language.
 */
export function compileExpression(source: string): Test | null {
  if (source === 'true' || source === 'false') return () => source === 'true';
  const alternatives: Test[][] = [[]];
  for (let rest = source; ;) {
    const [whole, name = '', equality, text, matching, , delimited, slashed, flag, joint] = COMPARISON.exec(rest) ?? [];
    const read = findVariable(name);
    const pattern = compilePattern(delimited ?? slashed ?? '', flag === 'i');
    if (whole === undefined || read === null || pattern === null) return null;
    alternatives.at(-1)?.push((scope) => {
      const value = read(scope);
      if (value === null) return null;
      return (text === undefined ? pattern.test(value) : value === text) === ((equality ?? matching) === '=');
    });
    if (joint === '') return (scope) => some(alternatives, (tests) => every(tests, (test) => test(scope)));
    if (joint === '||') alternatives.push([]);
    rest = rest.slice(whole.length);
  }
}
