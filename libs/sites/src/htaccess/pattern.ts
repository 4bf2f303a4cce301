const TOKEN = /\\x[\da-f]{2}|\\[^]|\[\^?\]?(?:\[:[a-z]+:\]|\\[^]|[^\\\]])*\]|\(\?(?:-?i[:)]|:|<?[=!]|P?<\w+>)|[^]/gi;
const CLASS_CHARACTER = String.raw`\\x[\da-f]{2}|\\[^]|[^]`;
const CLASS_ITEM = new RegExp(String.raw`\[:[a-z]+:\]|(${CLASS_CHARACTER})(?:-(${CLASS_CHARACTER}))?`, 'gi');
const NAMED_CLASSES = new Map([
  ['[:alpha:]', 'a-zA-Z'],
  ['[:digit:]', '0-9'],
  ['[:alnum:]', 'a-zA-Z0-9'],
  ['[:xdigit:]', '0-9a-fA-F'],
  ['[:space:]', String.raw`\s`],
]);
/** Apache compiles patterns so that `$` matches only at the very end. */
const ANCHORS = new Map([
  ['\\A', '^'],
  ['\\z', '$'],
  ['\\Z', String.raw`(?=\n?$)`],
]);

const escapeByte = (letter: string): string => `\\x${letter.charCodeAt(0).toString(16).padStart(2, '0')}`;
const swapCase = (text: string): string => (text === text.toLowerCase() ? text.toUpperCase() : text.toLowerCase());

/** Returns null for an escape that means something else in JavaScript than in PCRE. */
function translateCharacter(token: string): string | null {
  if (/^(\\([dswDSWnrtf0]|x[\da-fA-F]{2})|\w)$/.test(token)) return token;
  return /^\\[a-z\d]/i.test(token) ? null : escapeByte(token.slice(-1));
}

function translateClass(token: string, isCaseless: boolean): string | null {
  const start = token.startsWith('[^') ? '[^' : '[';
  const items = [...token.slice(start.length, -1).matchAll(CLASS_ITEM)].map(([whole, first, last]) => {
    if (first === undefined) return NAMED_CLASSES.get(whole) ?? null;
    const ends = (last === undefined ? [first] : [first, last]).map(translateCharacter);
    if (ends.includes(null)) return null;
    const item = ends.join('-');
    return isCaseless && /^([a-z](-[a-z])?|[A-Z](-[A-Z])?)$/.test(item) ? item + swapCase(item) : item;
  });
  return items.length === 0 || items.includes(null) ? null : `${start}${items.join('')}]`;
}

/** Node.js cannot ignore the case in a part of a pattern, so such a part lists both forms of each letter. */
function translateToken(token: string, isCaseless: boolean): string | null {
  if (token.startsWith('[')) return token.length === 1 ? null : translateClass(token, isCaseless);
  if (/^\\[bB1-9]$/.test(token)) return token;
  if (token.startsWith('\\')) return token.length === 1 ? null : (ANCHORS.get(token) ?? translateCharacter(token));
  return isCaseless && /[a-z]/i.test(token) ? `[${token}${swapCase(token)}]` : token;
}

/**
 * Compiles a regular expression of an `.htaccess`, in which each character stands for one byte. Returns null for syntax
 * that only PCRE has, such as atomic groups and recursion.
 */
export function compilePattern(source: string, ignoresCase = false): RegExp | null {
  const isWhollyCaseless = (ignoresCase || source.startsWith('(?i)')) && !source.includes('(?-i');
  /** Whether each group around the current one ignores the case. */
  const outer: boolean[] = [];
  let [pattern, isCaseless] = ['', ignoresCase];
  for (const token of source.match(TOKEN) ?? []) {
    if (token.startsWith('(')) {
      if (!token.endsWith(')')) outer.push(isCaseless);
      if (/^\(\?-?i/.test(token)) isCaseless = !token.includes('-');
      pattern += token.endsWith(')') ? '' : token.endsWith('>') ? '(' : token.endsWith(':') ? '(?:' : token;
      continue;
    }
    if (token === ')') isCaseless = outer.pop() ?? isCaseless;
    const part = translateToken(token, isCaseless && !isWhollyCaseless);
    if (part === null) return null;
    pattern += part;
  }
  try {
    return new RegExp(pattern, isWhollyCaseless ? 'si' : 's');
  } catch {
    return null;
  }
}

/** Converts the wildcards of `<Files>` to a regular expression. */
export function wildcardsToPattern(wildcards: string): string {
  const convert = (part: string): string => {
    if (part.length > 1) return part.replace('[!', '[^');
    return part === '*' ? '.*' : part === '?' ? '.' : `\\${part}`;
  };
  // After the last `]`, each `[` would start another search for the end of a class.
  const end = wildcards.lastIndexOf(']') + 1;
  return `^${wildcards.slice(0, end).replaceAll(/\[[^\]]+\]|\W/g, convert)}${wildcards.slice(end).replaceAll(/\W/g, convert)}$`;
}
