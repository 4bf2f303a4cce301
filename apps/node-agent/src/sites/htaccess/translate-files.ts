import type { FoundHtaccessFiles } from '#libs/host';
import { type AccessRules, type ExaminedHtaccess, type examineHtaccessFiles, NO_RULES } from '#libs/sites';
import { isolateParser, ParserLimitExceeded } from '../../shared/isolate-parser.js';

/** The rules of a site whose files exceed the limits of the translation. Such files may deny anything. */
export const UNTRANSLATED: AccessRules = { ...NO_RULES, byPath: [{ pattern: '^', isClosed: true }] };

const examineIsolated = isolateParser<typeof examineHtaccessFiles>('examineHtaccessFiles', 'the .htaccess files');

/** Translates the `.htaccess` files of a site in another process. */
export async function translateFiles(
  files: FoundHtaccessFiles['files'],
  usesApache: boolean,
  examine = examineIsolated,
): Promise<ExaminedHtaccess> {
  if (files.length === 0) return { rules: NO_RULES, noteCount: 0, notes: [] };
  try {
    return await examine(files, usesApache);
  } catch (error) {
    if (!(error instanceof ParserLimitExceeded)) throw error;
    const explanation = `${error.message} Without Apache, nothing of the site is served until they are shorter.`;
    const note = { file: '.htaccess', line: 1, text: '', effect: 'closed', explanation } as const;
    return { rules: UNTRANSLATED, noteCount: 1, notes: [note] };
  }
}
