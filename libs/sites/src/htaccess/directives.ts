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
}

export interface ParsedFile {
  /** Empty if there is a fault. */
  readonly directives: readonly Directive[];
  readonly fault: FileFault | null;
}

export const MAX_FILE_BYTES = 1024 * 1024;
/** Apache answers with status 500 if an `.htaccess` has a longer line. */
export const MAX_LINE_BYTES = 8192;
const MAX_DEPTH = 10;
const WORD = /"((?:\\.|[^"\\])*)"?|'([^']*)'?|[^ \t]+/g;
/** Modules that Apache 2.4 usually lacks. Sections for any other module count, because they may deny something. */
const ABSENT_MODULES = /^(mod_)?(access|litespeed|lsapi|security2?|pagespeed)(_module|\.c)?$/i;

/** Parses an `.htaccess`, with the sections for modules and versions resolved as Apache 2.4 would. Never throws. */
export function parseDirectives(text: string): ParsedFile {
  if (text.length > MAX_FILE_BYTES) return refuse(1, '', 'The file is larger than 1 MB.');
  const top: Directive[] = [];
  const open: Directive[][] = [];
  for (const [line, whole] of joinContinuedLines(text)) {
    if (whole === '' || whole.startsWith('#')) continue;
    if (whole.length > MAX_LINE_BYTES) return refuse(line, whole, 'The line is longer than 8 KB.');
    if (whole.startsWith('</')) {
      open.pop();
      continue;
    }
    const isSection = whole.startsWith('<');
    const words = [...(isSection ? whole.replace(/>$/, '') : whole).matchAll(WORD)];
    const [name = '', ...args] = words.map(([plain, double, single]) => double ?? single ?? plain);
    const children: Directive[] = [];
    if (open.length > MAX_DEPTH) return refuse(line, whole, `Sections are nested more than ${MAX_DEPTH} levels deep.`);
    (open.at(-1) ?? top).push({ name: name.toLowerCase(), args, line, text: whole, children });
    if (isSection) open.push(children);
  }
  return { directives: resolveConditions(top), fault: null };
}

const refuse = (line: number, text: string, reason: string): ParsedFile => ({
  directives: [],
  fault: { line, text, reason },
});

function joinContinuedLines(text: string): [line: number, text: string][] {
  const lines: [number, string][] = [];
  let continued: string[] = [];
  // The first three bytes are the byte order mark that some editors write.
  for (const [index, line] of `${text}\n`
    .replace(/^\xef\xbb\xbf/, '')
    .split(/\r?\n/)
    .entries()) {
    continued.push(line.replace(/\\$/, ''));
    if (line.endsWith('\\')) continue;
    lines.push([index + 2 - continued.length, continued.join('').trim()]);
    continued = [];
  }
  return lines;
}

function resolveConditions(directives: readonly Directive[]): Directive[] {
  return directives.flatMap((directive) => {
    const { name, args } = directive;
    const children = resolveConditions(directive.children);
    const [first = ''] = args;
    if (name === '<ifmodule')
      return ABSENT_MODULES.test(first.replace('!', '')) === first.startsWith('!') ? children : [];
    if (name === '<ifversion') return /^(<=?|={0,2}) ?2\.[0-3]|^< ?2\.4$/.test(args.join(' ')) ? [] : children;
    const isLimit = name === '<limit' || name === '<limitexcept';
    if (isLimit && args.includes('GET') === (name === '<limit')) return children;
    return [{ ...directive, children }];
  });
}
