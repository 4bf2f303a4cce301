import { isUtf8 } from 'node:buffer';
import { describeKeptNames, KEPT_NAMES_SHOWN } from '#libs/contracts';
import { oneLine } from '../../shared/one-line.js';
import { readLines } from '../../shared/read-lines.js';
import type { RunAsSite } from '../../shared/site-user.js';
import { LISTING_LINE_BYTES } from './source-files.js';

/** Writes a name in the form that the file manager accepts. Each character of `bytes` stands for one byte. */
function showName(bytes: string): string {
  const name = Buffer.from(bytes, 'latin1');
  return isUtf8(name)
    ? name.toString()
    : bytes.replaceAll(/[\x80-\xff]/g, (byte) => `\\x${byte.charCodeAt(0).toString(16)}`);
}

/** Returns a warning if files in the directory have names that are not UTF-8. */
export async function reportKeptNames(asUser: RunAsSite, directory: string): Promise<string[]> {
  const paths: string[] = [];
  await asUser('/usr/bin/find', [directory, '-mindepth', '1', '-name', '*[! -~]*', '-printf', String.raw`%P\0`], {
    output: async (from) => {
      for await (const path of readLines(from, LISTING_LINE_BYTES, '\0', 'latin1'))
        if (paths.length < KEPT_NAMES_SHOWN && !isUtf8(Buffer.from(path, 'latin1')))
          paths.push(path.split('/').map(showName).join('/'));
    },
  });
  return describeKeptNames(paths).map((warning) => oneLine(warning, 500));
}
