import { readLines } from '../../shared/read-lines.js';
import type { RunAsSite } from '../../shared/site-user.js';
import { LISTING_LINE_BYTES } from './source-files.js';

const SHOWN = 20;
const SETTINGS_FILES = ['-type', 'f', '(', '-name', '.user.ini', '-o', '-name', '.htaccess', ')'];
const ABSOLUTE_PATH = String.raw`^[^#;]*(auto_(pre|ap)pend_file|include_path|save_path|error_log|Auth(User|Group)File)[[:space:]="']+/`;

/** Lists some of the links and settings files in a directory that have an absolute path, which rarely survives a move. */
export async function findFormerPaths(asUser: RunAsSite, directory: string): Promise<string[]> {
  const hasPath = ['-lname', '/*', '-o', ...SETTINGS_FILES, '-exec', 'grep', '-qiE', ABSOLUTE_PATH, '{}', ';'];
  const names: string[] = [];
  await asUser('/usr/bin/find', [directory, '(', ...hasPath, ')', '-printf', String.raw`%P\0`], {
    output: async (from) => {
      for await (const name of readLines(from, LISTING_LINE_BYTES, '\0')) if (names.length < SHOWN) names.push(name);
    },
  });
  return names.sort();
}
