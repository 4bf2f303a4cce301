import type { HtaccessNote } from '#libs/contracts';
import type { Directive, FileFault } from './directives.js';
import { ABOUT_PASSENGER } from './passenger.js';

const printable = (bytes: string): string =>
  Buffer.from(bytes.slice(0, 200), 'latin1')
    .toString()
    .replaceAll(/[\p{Cc}\p{Cf}\u2028\u2029]/gu, ' ');

export function noteOn(
  directory: string,
  { line, text }: Pick<Directive, 'line' | 'text'>,
  effect: HtaccessNote['effect'],
  explanation?: string,
): HtaccessNote {
  const note = { file: `${printable(directory.slice(1))}.htaccess`, line, text: printable(text), effect };
  return explanation === undefined ? note : { ...note, explanation };
}

export const noteOnFault = (directory: string, fault: FileFault): HtaccessNote =>
  noteOn(directory, fault, 'closed', `${fault.reason} Nothing in this directory is served until the file is fixed.`);

export const noteOnPassengerEntry = (directory: string): HtaccessNote => ({
  file: `${printable(directory.slice(1))}passenger_wsgi.py`,
  line: 1,
  text: '',
  effect: 'closed',
  explanation: ABOUT_PASSENGER,
});

/** Returns null unless the line turns PHP's short tags on. */
export function noteOnShortTags(directory: string, directive: Directive): HtaccessNote | null {
  if (!/^php_(flag|value)\s+short_open_tag\s+"?(on|1|true)\b/i.test(directive.text)) return null;
  const explanation =
    'If short tags are off, PHP shows visitors the code after <?. Put short_open_tag = On into .user.ini, and restart PHP.';
  return noteOn(directory, directive, 'ignored', explanation);
}
