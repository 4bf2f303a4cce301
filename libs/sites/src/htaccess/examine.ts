import { HTACCESS_EFFECTS, type HtaccessAnswer, MAX_HTACCESS_NOTES } from '#libs/contracts';
import { type AccessRules, type HtaccessFile, translateHtaccess } from './rules.js';
import { listNotesUnderApache } from './under-apache.js';

export interface ExaminedHtaccess extends Pick<HtaccessAnswer, 'noteCount' | 'notes'> {
  /** A site with Apache has rules too, so that they apply at once when Apache is turned off. */
  readonly rules: AccessRules;
}

/** Translates a site's `.htaccess` files. The size of the result is bounded, whatever the files contain. */
export function examineHtaccessFiles(files: readonly HtaccessFile[], usesApache: boolean): ExaminedHtaccess {
  const { rules, notes: withoutApache } = translateHtaccess(files);
  const notes = usesApache ? listNotesUnderApache(files) : withoutApache;
  const sorted = HTACCESS_EFFECTS.flatMap((effect) => notes.filter((note) => note.effect === effect));
  return { rules, noteCount: notes.length, notes: sorted.slice(0, MAX_HTACCESS_NOTES) };
}
