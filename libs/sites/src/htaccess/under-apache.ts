import type { HtaccessNote } from '#libs/contracts';
import { parseDirectives, type Directive } from './directives.js';
import { ABOUT_HANDLERS, listClosingHandlers, readHandlerLine } from './handlers.js';
import { noteOn, noteOnFault, noteOnPassengerEntry, noteOnShortTags } from './notes.js';
import { ABOUT_PASSENGER, findPassengerLine } from './passenger.js';
import { WITHOUT_PHP, type HtaccessFile } from './rules.js';

/** Directives of mod_php and its relatives, and whatever needs a module that starts programs or forwards HTTP. */
const UNSUPPORTED = /^(php_|suphp_|lsapi_|fcgid|passenger|action )|^AddHandler +(f?cgid?-script|server-parsed)/i;
const FOREIGN_PHP_HANDLER = /^SetHandler +\S*php/i;
const ABOUT_FOREIGN_HANDLERS = 'This handler does not exist here, so visitors get 403 for its files. Remove the line.';

/** Lists the lines of a site's `.htaccess` files that have no effect although the site uses Apache. */
export function listNotesUnderApache(files: readonly HtaccessFile[]): HtaccessNote[] {
  return files.flatMap(({ directory, text, isPassengerEntry = false }) => {
    if (isPassengerEntry) return [noteOnPassengerEntry(directory)];
    const { directives, fault } = parseDirectives(text);
    if (fault !== null) return fault.stopsApache === true ? [noteOnFault(directory, fault)] : [];
    const line = findPassengerLine(directives)?.line;
    const closing = listClosingHandlers(directives);
    const notes = listNotes(
      directives.filter((directive) => directive !== line && !closing.has(directive)),
      directory,
    );
    return line === undefined ? notes : [noteOn(directory, line, 'closed', ABOUT_PASSENGER), ...notes];
  });
}

function listNotes(directives: readonly Directive[], directory: string): HtaccessNote[] {
  return directives.flatMap((directive) => {
    const { text, children } = directive;
    if (WITHOUT_PHP.test(text) && directory !== '/') return [];
    if (FOREIGN_PHP_HANDLER.test(text)) return [noteOn(directory, directive, 'closed', ABOUT_FOREIGN_HANDLERS)];
    const isProxied = directive.args[0]?.startsWith('proxy:') === true;
    if (!isProxied && readHandlerLine(directive)?.isScript === true)
      return [noteOn(directory, directive, 'closed', ABOUT_HANDLERS)];
    if (!UNSUPPORTED.test(text)) return listNotes(children, directory);
    return [noteOnShortTags(directory, directive) ?? noteOn(directory, directive, 'ignored')];
  });
}
