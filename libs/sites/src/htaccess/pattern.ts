const MAX_SOURCE_LENGTH = 1000;
/** nginx reads no longer word. */
export const MAX_PATTERN_LENGTH = 4000;
const TOKEN = /\\.|\[\^?(?:\\.|[^\\\][])+\]|\(\?i?:|\(\?[=!]|\{\d{1,2}(?:,\d{0,2})?\}\??|[*+?]\??|[^]/g;
const CLASS_ITEM = /[a-z]-[a-z]|[A-Z]-[A-Z]|\d-\d|\\.|[^]/g;

/** Returns a pattern for exactly this text, in which each character stands for one byte. */
export const literal = (text: string): string =>
  text.replaceAll(/[^\w/]/g, (letter) => `\\x${letter.charCodeAt(0).toString(16).padStart(2, '0')}`);

/** Translates one character or escape. Returns null for escapes such as back references. */
function translateCharacter(token: string): string | null {
  if (/^\\[dswDSW]$/.test(token)) return token;
  if (/^\\[^a-z0-9]$/i.test(token)) return literal(token.slice(1));
  return token.startsWith('\\') ? null : literal(token);
}

function translateClass(token: string): string | null {
  const isNegated = token.startsWith('[^');
  const items = token.slice(isNegated ? 2 : 1, -1).match(CLASS_ITEM) ?? [];
  const translated = items.map((item) => {
    if (item.length < 3) return translateCharacter(item);
    return item.charAt(0) <= item.charAt(2) ? item : null;
  });
  return items.length === 0 || translated.includes(null) ? null : `[${isNegated ? '^' : ''}${translated.join('')}]`;
}

/**
 * Rebuilds a regular expression from an `.htaccess` out of parts that are known to be valid, because one invalid pattern
 * would make nginx reject the configuration of all sites. `start` replaces `^`. Returns null for any other syntax.
 */
export function translatePattern(source: string, start: string, ignoresCase = false): string | null {
  if (source.length > MAX_SOURCE_LENGTH) return null;
  const plain = source.replace(/^\(\?i\)/, '');
  const open: string[] = [];
  let pattern = '';
  let previous: 'character' | 'group' | 'other' = 'other';
  for (const token of plain.match(TOKEN) ?? []) {
    let part: string | null;
    const before = previous;
    previous = 'other';
    if (/^[*+?]/.test(token)) part = before === 'other' ? null : token;
    // PCRE copies a group for each counted repetition.
    else if (/^\{./.test(token)) part = before === 'character' && isAscending(token) ? token : null;
    else if (token.startsWith('(')) {
      part = token === '(' ? '(?:' : token;
      open.push(part);
    } else if (token === ')') {
      const group = open.pop();
      part = group === undefined ? null : token;
      if (group?.endsWith(':') === true) previous = 'group';
    } else if (token === '^') part = start;
    else if (token === '$' || token === '|' || token === '\\b') part = token;
    else {
      part = token === '.' ? token : token.startsWith('[') ? translateClass(token) : translateCharacter(token);
      previous = 'character';
    }
    if (part === null || open.length > 20 || pattern.length > MAX_PATTERN_LENGTH) return null;
    pattern += part;
  }
  return open.length > 0 ? null : `(?${ignoresCase || plain !== source ? 'i' : ''}:${pattern})`;
}

function isAscending(quantifier: string): boolean {
  const [min = 0, max = Infinity] = (quantifier.match(/\d+/g) ?? []).map(Number);
  return min <= max;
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
