import { createContext, Script } from 'node:vm';

export interface Match {
  readonly expect: string | null;
  readonly inverse: boolean;
}

const LIMIT_MS = 100;
const MAX_PATTERNS = 1000;
const compiled = new Map<string, RegExp>();
const context = createContext({ pattern: /x/u, text: '' });
const test = new Script('pattern.test(text)');

/** Whether `pattern` matches `text`. Throws after 100 ms, because a slow search would block every other check. */
export function isFound(pattern: string, text: string): boolean {
  const expression = compile(pattern);
  // A pattern without a quantifier is matched in linear time, so it does not need the costly watchdog thread that
  // enforces the time limit.
  if (!/[*+{]/.test(pattern)) return expression.test(text);
  context['pattern'] = expression;
  context['text'] = text;
  try {
    return searchWithinLimit();
  } catch (cause) {
    throw new Error(`the search for /${pattern}/ takes longer than ${LIMIT_MS} ms; write a simpler expression`, {
      cause,
    });
  } finally {
    context['text'] = '';
  }
}

/**
 * The limit counts elapsed time, which also passes while a busy host runs other processes. A search that ran out of
 * time before it had used half the limit in CPU time is therefore repeated.
 */
function searchWithinLimit(): boolean {
  const usageAtStart = process.cpuUsage();
  for (;;) {
    try {
      return test.runInContext(context, { timeout: LIMIT_MS }) === true;
    } catch (error) {
      const { user, system } = process.cpuUsage(usageAtStart);
      if ((user + system) / 1000 >= LIMIT_MS / 2) throw error;
    }
  }
}

/** Describes why `text` fails the match, as a clause to follow "answered …". Returns null if it passes. */
export function mismatch({ expect, inverse }: Match, text: string): string | null {
  if (expect === null || isFound(expect, text) !== inverse) return null;
  return inverse ? `in which /${expect}/ was found` : `in which /${expect}/ was not found`;
}

function compile(pattern: string): RegExp {
  const known = compiled.get(pattern);
  if (known !== undefined) return known;
  if (compiled.size >= MAX_PATTERNS) compiled.clear();
  const made = new RegExp(pattern, 'u');
  compiled.set(pattern, made);
  return made;
}
