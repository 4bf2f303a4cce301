import ts from 'typescript';

/** Words that admins do not use or search for, each with what to write instead. */
const RETIRED = [
  ['mend(?:s|ed|ing)?', 'fix, repair'],
  ['tell(?:s|ing)?|told', 'report, send, notify, show'],
  ['a look|looks? at', 'a check, checks, polls'],
  ['(?:is|are|was|were) away', 'is down, is unreachable'],
  ['(?:is|are) not well', 'is unhealthy'],
  ['anew', 'again'],
  ['by (?:itself|themselves)', 'automatically'],
  ['takeovers?', 'failover, or switchover if it is planned'],
  ['certificates? of (?:a|the|each) switch', 'failover report'],
  ['filers?', 'external NFS server'],
  ['folders?', 'directory'],
  ['(?:un)?sealed', 'encrypted'],
  ['doors?', 'listener'],
  ['lookouts?', 'manager watchdog'],
  ['keepers?', 'NFS server, elector, controller'],
  ['demonstrations?', 'demo'],
  ['log-ins?', 'login'],
  ['set-ups?', 'setup'],
  ['processor time', 'CPU time'],
].map(([words, instead]) => ({
  // A word that is part of a flag, a path or a dotted name is a released name, not prose.
  pattern: new RegExp(`(?<![\\w/.:$-])(?:${words.replaceAll(' ', '\\s+')})(?![\\w/=-]|\\.\\w)`, 'gi'),
  instead,
}));

/** A comment with this mark exempts the next line, for a released text that must not change. */
const EXEMPTION = 'released-wording';

/** Queries are not prose, and their column names are released. */
const SQL = /\b(SELECT|INSERT INTO|UPDATE|RETURNING)\b|\b\w+_id, /;

const blankOut = (text) => text.replaceAll(/[^\n]/g, ' ');
const withoutCode = (text) => text.replaceAll(/```[^]*?```|`[^`]*`|\]\([^)]*\)/g, blankOut);

/** Finds retired words in a file. In TypeScript and JavaScript, only comments and sentences are searched. */
export function findRetiredWords(file, text) {
  if (!RETIRED.some(({ pattern }) => text.search(pattern) >= 0)) return [];
  const passages = /\.(tsx?|m?js)$/.test(file) ? listPassages(file, text) : [{ start: 0, text }];
  return passages
    .flatMap((passage) =>
      RETIRED.flatMap(({ pattern, instead }) =>
        [...withoutCode(passage.text).matchAll(pattern)].map(({ 0: word, index }) => ({
          offset: passage.start + index,
          word,
          instead,
        })),
      ),
    )
    .sort((a, b) => a.offset - b.offset)
    .map(({ offset, word, instead }) => ({ line: text.slice(0, offset).split('\n').length, word, instead }))
    .filter(({ line }) => !text.split('\n')[line - 2]?.includes(EXEMPTION));
}

function listPassages(file, text) {
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest);
  const passages = new Map();
  const add = (start, end) => passages.set(start, { start, text: text.slice(start, end) });
  const visit = (node) => {
    if (ts.isTemplateLiteral(node) && SQL.test(node.getText(source))) return;
    if (ts.isJsxText(node)) add(node.pos, node.end);
    else {
      ts.forEachLeadingCommentRange(text, node.pos, (start, end) => void add(start, end));
      ts.forEachTrailingCommentRange(text, node.end, (start, end) => void add(start, end));
    }
    // A string of one lower-case word is a key or an enum value.
    if (isString(node) && /\s|^[A-Z][a-z]/.test(node.text)) add(node.getStart(source) + 1, node.end - 1);
    ts.forEachChild(node, visit);
  };
  visit(source);
  return [...passages.values()];
}

const isString = (node) => ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node);
