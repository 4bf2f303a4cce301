import { HTACCESS_EFFECTS, type HtaccessAnswer, MAX_HTACCESS_NOTES } from '#libs/contracts';
import { compileHtaccess, type HtaccessFile } from './rules.js';
import { listNotesUnderApache } from './under-apache.js';

export type ExaminedHtaccess = Pick<HtaccessAnswer, 'noteCount' | 'notes'>;

/** Lists the lines of a site's `.htaccess` files that are not applied. The size of the result is bounded. */
export function examineHtaccessFiles(files: readonly HtaccessFile[], usesApache: boolean): ExaminedHtaccess {
  const depthOf = ({ directory }: HtaccessFile): number => directory.split('/').length;
  const outermostFirst = files.toSorted(
    (one, other) => depthOf(one) - depthOf(other) || (one.directory < other.directory ? -1 : 1),
  );
  const notes = usesApache
    ? listNotesUnderApache(files)
    : outermostFirst.flatMap((file) => compileHtaccess(file).notes);
  const sorted = HTACCESS_EFFECTS.flatMap((effect) => notes.filter((note) => note.effect === effect));
  return { noteCount: notes.length, notes: sorted.slice(0, MAX_HTACCESS_NOTES) };
}
