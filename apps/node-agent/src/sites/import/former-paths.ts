import { text } from 'node:stream/consumers';
import type { RunAsSite } from '../../shared/site-user.js';

const SHOWN = 20;
const SETTINGS_FILES = ['-type', 'f', '(', '-name', '.user.ini', '-o', '-name', '.htaccess', ')'];
const ABSOLUTE_PATH = String.raw`^[^#;]*(auto_(pre|ap)pend_file|include_path|save_path|error_log|Auth(User|Group)File)[[:space:]="']+/`;

/** Lists some of the links and settings files in a directory that have an absolute path, which rarely survives a move. */
export async function findFormerPaths(asUser: RunAsSite, directory: string): Promise<string[]> {
  const hasPath = ['-lname', '/*', '-o', ...SETTINGS_FILES, '-exec', 'grep', '-qiE', ABSOLUTE_PATH, '{}', ';'];
  let names: string[] = [];
  await asUser('/usr/bin/find', [directory, '(', ...hasPath, ')', '-printf', String.raw`%P\0`], {
    output: async (from) => {
      names = (await text(from)).split('\0').slice(0, -1);
    },
  });
  return names.sort().slice(0, SHOWN);
}
