import type { HtaccessNote } from '#libs/contracts';
import { MAX_LINE_BYTES, parseDirectives, type Directive } from './directives.js';
import { noteOn, noteOnFault } from './notes.js';
import { WITHOUT_PHP, type HtaccessFile } from './rules.js';

/** Directives of mod_php and its relatives, and whatever needs a module that starts programs or forwards HTTP. */
const UNSUPPORTED = /^(php_|suphp_|lsapi_|fcgid|passenger|action )|^AddHandler +(f?cgid?-script|server-parsed)/i;
const FOREIGN_PHP_HANDLER = /^SetHandler +\S*php/i;

/** Lists the lines of a site's `.htaccess` files that have no effect although the site uses Apache. */
export function listNotesUnderApache(files: readonly HtaccessFile[]): HtaccessNote[] {
  return files.flatMap(({ directory, text }) => {
    const { directives, fault } = parseDirectives(text);
    // Of the faults, only a long line stops Apache, too.
    return fault !== null && fault.text.length > MAX_LINE_BYTES
      ? [noteOnFault(directory, fault)]
      : listNotes(directives, directory);
  });
}

function listNotes(directives: readonly Directive[], directory: string): HtaccessNote[] {
  return directives.flatMap((directive) => {
    const { text, children } = directive;
    if (WITHOUT_PHP.test(text) && directory !== '/') return [];
    if (FOREIGN_PHP_HANDLER.test(text)) return [noteOn(directory, directive, 'closed')];
    return UNSUPPORTED.test(text) ? [noteOn(directory, directive, 'ignored')] : listNotes(children, directory);
  });
}
