import { embedFile } from '../files/embed-file.js';
import type { CommandRunner } from '../command/command-runner.js';
import { wrapCommand } from '../processes/run-as.js';

export interface FoundHtaccessFiles {
  /** Each character stands for one byte. A directory starts and ends with a slash. A text ends one byte after 1 MiB. */
  readonly files: readonly {
    readonly directory: string;
    readonly text: string;
    /** If true, the file is the `passenger_wsgi.py` of a Python application, and its text was not read. */
    readonly isPassengerEntry?: boolean;
  }[];
  /** False if the search ran out of time, or the files were too large. */
  readonly isComplete: boolean;
}

/** Less than the time for which a pause of the site waits for the site's processes. */
const SEARCH_SECONDS = 8;

const SEARCH_SCRIPT = embedFile(import.meta.url, './htaccess-files.pl');

const fromHex = (hex: string): string => Buffer.from(hex, 'hex').toString('latin1');

/** Reads the `.htaccess` files below a directory, in another process and as the site's user. */
export async function readHtaccessFiles(
  commands: CommandRunner,
  uid: number,
  root: string,
): Promise<FoundHtaccessFiles> {
  const search = { program: '/usr/bin/perl', args: ['-e', SEARCH_SCRIPT, root, String(SEARCH_SECONDS)] };
  const command = wrapCommand(search, { user: { uid, gid: uid }, deathSignal: 'KILL' });
  const { stdout } = await commands.run({ ...command, timeoutMs: 3 * SEARCH_SECONDS * 1000 });
  const files = [...stdout.matchAll(/^(\w+) (\w*)$/gm)].map(([, name = '', text = '']) => {
    const path = `/${fromHex(name)}`;
    const file = { directory: path.slice(0, path.lastIndexOf('/') + 1), text: fromHex(text) };
    return path.endsWith('.py') ? { ...file, isPassengerEntry: true } : file;
  });
  return { files, isComplete: stdout.endsWith('complete\n') };
}
