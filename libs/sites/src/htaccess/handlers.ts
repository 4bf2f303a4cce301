import type { Directive } from './directives.js';

/**
 * Matches, in lower case, the handlers and media types that run a file as a script. Unknown handlers do not count,
 * because applications name one on purpose to keep uploads from running.
 */
export const SCRIPT_HANDLER = String.raw`^(?!text/|.*source)(?:.*(?:php|cgi|x-httpd-)|(?:perl|python|ruby|wsgi)-)`;

/** A line that makes files scripts, or ordinary files again. */
export interface HandlerLine {
  readonly isScript: boolean;
  /** Apache keeps the handler and the media type of an extension separately, and either can make it a script. */
  readonly setting: 'handler' | 'type';
  /** In lower case and without the dot. Null if the line concerns all files of its section. */
  readonly extensions: readonly string[] | null;
}

export const ABOUT_HANDLERS =
  'Only files that end in .php run here. Visitors get 403 for the other files that this line makes scripts, ' +
  'instead of their source code. Rename them to .php, or remove the line if they contain no code.';

const IS_SCRIPT = new RegExp(SCRIPT_HANDLER, 's');
/** These run here, or are never served. */
const PHP_EXTENSION = /^ph(p\d{0,2}|ps|t|tml|ar)$/;

/** Returns null for other lines, and for those that concern only PHP's own extensions. */
export function readHandlerLine({ name, args }: Directive): HandlerLine | null {
  const [, verb, noun] = /^(add|remove|set|force)(handler|type)$/.exec(name) ?? [];
  if (verb === undefined) return null;
  const words = args.map((word) => word.toLowerCase());
  const isScript = verb !== 'remove' && IS_SCRIPT.test(words.shift() ?? '');
  const setting = noun === 'type' ? 'type' : 'handler';
  if (verb === 'set' || verb === 'force') return isScript ? { isScript, setting, extensions: null } : null;
  const extensions = words.map((word) => word.replace(/^\./, '')).filter((word) => !PHP_EXTENSION.test(word));
  return extensions.length === 0 ? null : { isScript, setting, extensions };
}

/** Lists the lines that make files CGI scripts where CGI is off. Security plugins close files in this way on purpose. */
export function listClosingHandlers(directives: readonly Directive[]): Set<Directive> {
  const isCgiOff = directives.some(
    ({ name, args }) => name === 'options' && args.some((one) => /^-ExecCGI$/i.test(one)),
  );
  return new Set(directives.filter(({ name, args }) => isCgiOff && name === 'addhandler' && args[0] === 'cgi-script'));
}

/** Whether a section such as `<FilesMatch "\.(php[45]?|phtml)$">` seems to name only PHP's own extensions. */
export function namesOnlyPhp({ name, args }: Directive): boolean {
  const source = args.at(-1) ?? '';
  return (
    name.startsWith('<files') && /ph/i.test(source) && /^[^a-z]*$/i.test(source.replaceAll(/ph|tml|ar|[pst]/gi, ''))
  );
}

/** Whether Apache would run a file that does not run here. `lines` are in the order in which Apache merges them. */
export function isHandledAsScript(file: string, lines: readonly HandlerLine[]): boolean {
  if (lines.length === 0 || file.endsWith('.php')) return false;
  // Apache gives `page.html.bak` the handler of `.html`, too.
  const [, ...extensions] = file.slice(file.lastIndexOf('/')).toLowerCase().split('.');
  const isScript = (extension: string, setting: HandlerLine['setting']): boolean =>
    lines.findLast((line) => line.setting === setting && line.extensions?.includes(extension))?.isScript === true;
  return (
    lines.some((line) => line.extensions === null) ||
    extensions.some((extension) => isScript(extension, 'handler') || isScript(extension, 'type'))
  );
}
