import { ROOT_FAULTS, type RootFault } from '#libs/contracts';
import type { CommandRunner } from '../command/command-runner.js';
import { embedFile } from '../files/embed-file.js';
import { wrapCommand } from '../processes/run-as.js';
import { WEB_GROUP } from '../storage/site-directory.js';

export interface DocumentRoot {
  readonly uid: number;
  /** The site's directory. */
  readonly home: string;
  /** The path of the document root in it, such as `html/public`. */
  readonly path: string;
  /** In the order in which nginx tries them. */
  readonly indexNames: readonly string[];
}

const SCRIPT = embedFile(import.meta.url, './document-root.pl');
const TIMEOUT_MS = 3000;

/** Finds out whether nginx can read a site's home page, in another process and as the site's user. */
export async function findRootFault(commands: CommandRunner, root: DocumentRoot): Promise<RootFault | null> {
  const { uid, home, path, indexNames } = root;
  const check = { program: '/usr/bin/perl', args: ['-e', SCRIPT, '--', String(WEB_GROUP), home, path, ...indexNames] };
  const command = wrapCommand(check, { user: { uid, gid: uid }, deathSignal: 'KILL' });
  const { stdout } = await commands.run({ ...command, timeoutMs: TIMEOUT_MS });
  return ROOT_FAULTS.find((fault) => fault === stdout) ?? null;
}
