/** One line of an `.htaccess`, or a section with the lines in it. */
export interface Directive {
  /** In lower case. The name of a section starts with `<`. */
  readonly name: string;
  readonly args: readonly string[];
  readonly line: number;
  readonly text: string;
  readonly children: readonly Directive[];
}

/** Why an `.htaccess` cannot be read as a whole. */
export interface FileFault extends Pick<Directive, 'line' | 'text'> {
  readonly reason: string;
  /** Whether Apache answers with status 500, too. Its author may then believe that the file's denials work. */
  readonly stopsApache?: boolean;
}

export interface ParsedFile {
  /** Empty if there is a fault. */
  readonly directives: readonly Directive[];
  readonly fault: FileFault | null;
}

export const MAX_FILE_BYTES = 1024 * 1024;
const MAX_LINE_BYTES = 8192;
const MAX_LINES = 50_000;
const MAX_DEPTH = 10;
const NOT_PLAIN_TEXT = /^\{\\rtf|[a-z]\0[a-z]\0/i;
const WORD = /"((?:\\.|[^"\\])*)"?|'([^']*)'?|[^ \t]+/g;
/** mod_rewrite splits its lines itself. A backslash keeps a space within a word, and stays. */
const REWRITE_WORD = /"((?:\\[ \t]|[^"])*)"?|'([^']*)'?|(?:\\[ \t]|[^ \t])+/g;
/** Modules that Apache 2.4 usually lacks. Sections for any other module count, because they may deny something. */
const ABSENT_MODULES = /^(mod_)?(access|litespeed|lsapi|security2?|pagespeed|geoip|maxminddb)(_module|\.c)?$/i;

/** Parses an `.htaccess`, with the sections for modules, versions and this method resolved as Apache 2.4 would. Never throws. */
export function parseDirectives(text: string, method = 'GET'): ParsedFile {
  if (text.length > MAX_FILE_BYTES) return refuse(1, '', 'The file is larger than 1 MB.');
  if (NOT_PLAIN_TEXT.test(text))
    return refuseAsApache(1, '', 'The file is in UTF-16 or rich text. Save it as plain UTF-8.');
  const top: Directive[] = [];
  const open: Directive[][] = [];
  let count = 0;
  for (const [line, whole] of joinContinuedLines(text)) {
    if (whole === '' || whole.startsWith('#')) continue;
    if ((count += 1) > MAX_LINES) return refuse(line, whole, 'The file has more than 50,000 directives.');
    if (whole.length > MAX_LINE_BYTES) return refuseAsApache(line, whole, 'The line is longer than 8 KB.');
    if (whole.startsWith('</')) {
      open.pop();
      continue;
    }
    const isSection = whole.startsWith('<');
    const [name = '', ...args] = splitWords(isSection ? whole.replace(/>[^>]*$/, '') : whole);
    if (hasStrayDenial(name, args))
      return refuseAsApache(line, whole, 'A denial needs a line of its own that starts with Deny or Require.');
    const children: Directive[] = [];
    if (open.length > MAX_DEPTH) return refuse(line, whole, `Sections are nested more than ${MAX_DEPTH} levels deep.`);
    (open.at(-1) ?? top).push({ name: name.toLowerCase(), args, line, text: whole, children });
    if (isSection) open.push(children);
  }
  return { directives: resolveConditions(top, method), fault: null };
}

function splitWords(line: string): string[] {
  const isRewrite = /^rewrite(cond|rule)\s/i.test(line);
  const words = [...line.matchAll(isRewrite ? REWRITE_WORD : WORD)].map(
    ([plain, double, single]) => double ?? single ?? plain,
  );
  return isRewrite ? words : words.map((word) => word.replaceAll(/\\([\\"])/g, '$1'));
}

/** Finds a denial in the arguments of another directive, as after a typo or when a copied text has lost its line breaks. */
function hasStrayDenial(name: string, args: readonly string[]): boolean {
  if (/^(allow|deny|require)$/i.test(name)) return false;
  const unquoted = args.filter((word) => !word.includes(' ')).join(' ');
  return /\b(deny from|all denied)\b/i.test(unquoted.replace(/#.*/s, ''));
}

const refuse = (line: number, text: string, reason: string, stopsApache = false): ParsedFile => ({
  directives: [],
  fault: { line, text, reason, stopsApache },
});
const refuseAsApache = (line: number, text: string, reason: string): ParsedFile => refuse(line, text, reason, true);

/** Lines that were copied from a web page have these. They stay where they could be part of a file's name. */
const replaceNoBreakSpaces = (line: string): string =>
  /^[ \t]*(\S*\xc2\xa0|(require|order|allow|deny)[ \t])/i.test(line) ? line.replaceAll('\xc2\xa0', ' ') : line;

function joinContinuedLines(text: string): [line: number, text: string][] {
  const lines: [number, string][] = [];
  let continued: string[] = [];
  // The first three bytes are the byte order mark that some editors write.
  for (const [index, line] of `${text}\n`
    .replace(/^\xef\xbb\xbf/, '')
    .split(text.includes('\n') ? /\r?\n/ : /[\r\n]/)
    .entries()) {
    continued.push(line.replace(/\\$/, ''));
    if (line.endsWith('\\')) continue;
    lines.push([index + 2 - continued.length, replaceNoBreakSpaces(continued.join('')).trim()]);
    continued = [];
  }
  return lines;
}

function resolveConditions(directives: readonly Directive[], method: string): Directive[] {
  return directives.flatMap((directive) => {
    const { name, args } = directive;
    const children = resolveConditions(directive.children, method);
    const [first = ''] = args;
    if (name === '<ifmodule')
      return ABSENT_MODULES.test(first.replace('!', '')) === first.startsWith('!') ? children : [];
    if (name === '<ifversion') return /^(<=?|={0,2}) ?2\.[0-3]|^< ?2\.4$/.test(args.join(' ')) ? [] : children;
    if (name === '<ifdefine') return first.startsWith('!') ? children : [];
    const isLimit = name === '<limit' || name === '<limitexcept';
    if (isLimit && args.includes(method) === (name === '<limit')) return children;
    return [{ ...directive, children }];
  });
}
