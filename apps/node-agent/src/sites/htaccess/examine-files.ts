import type { FoundHtaccessFiles } from '#libs/host';
import type { ExaminedHtaccess, examineHtaccessFiles } from '#libs/sites';
import { isolateParser, ParserLimitExceeded } from '../../shared/isolate-parser.js';

const examineIsolated = isolateParser<typeof examineHtaccessFiles>('examineHtaccessFiles', 'the .htaccess files');

/** Lists the lines of a site's `.htaccess` files that are not applied, in another process. */
export async function examineFiles(
  files: FoundHtaccessFiles['files'],
  usesApache: boolean,
  examine = examineIsolated,
): Promise<ExaminedHtaccess> {
  if (files.length === 0) return { noteCount: 0, notes: [] };
  try {
    return await examine(files, usesApache);
  } catch (error) {
    if (!(error instanceof ParserLimitExceeded)) throw error;
    const explanation = `${error.message} Their denials apply, but their other lines cannot be listed.`;
    return { noteCount: 1, notes: [{ file: '.htaccess', line: 1, text: '', effect: 'ignored', explanation }] };
  }
}
