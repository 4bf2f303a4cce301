import type { HtaccessNote } from '#libs/contracts';
import type { Directive, FileFault } from './directives.js';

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
