import type { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { embedFile, pipeProgram, wrapCommand } from '#libs/host';

const SCRIPT = embedFile(import.meta.url, './link-swap.pl');

export interface LinkSwap {
  /** The site's user, who must own `trigger`. */
  readonly uid: number;
  readonly trigger: string;
  readonly directory: string;
  readonly target: string;
}

/**
 * Plays a site that replaces its directory with a link at the moment when another program opens the file `trigger`.
 * Resolves when the site is waiting. `swapped` rejects unless the directory gets replaced.
 */
export function swapWhenOpened(swap: LinkSwap): Promise<{ readonly swapped: Promise<void> }> {
  const { uid, trigger, directory, target } = swap;
  const script = { program: '/usr/bin/perl', args: ['-e', SCRIPT, trigger, directory, target] };
  const command = wrapCommand(script, { user: { uid, gid: uid }, deathSignal: 'KILL' });
  return new Promise((resolve, reject) => {
    const output = (lines: Readable): Promise<void> => finished(lines.once('data', () => resolve({ swapped })));
    const swapped = pipeProgram({ ...command, output });
    swapped.catch(reject);
  });
}
