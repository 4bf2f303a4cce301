import { createHash, randomUUID } from 'node:crypto';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { type RunAsSite, statAsSite } from '../../shared/site-user.js';

/** Marks what a command leaves behind, so that the next agent finds it without a record of its own. */
export const tokenOf = (commandId: string): string => createHash('sha256').update(commandId).digest('hex').slice(0, 8);

/** Names the directory in which new pages are prepared, and the one that then gets the previous pages. */
export function nameWorkDirectories(
  home: string,
  now: Date,
  commandId: string = randomUUID(),
): { readonly fresh: string; readonly former: string } {
  const token = tokenOf(commandId);
  return {
    fresh: `${home}/.import-${token}`,
    former: `${home}/html-before-${now.toISOString().slice(0, 10)}-${token}`,
  };
}

/**
 * Finds out whether an interrupted command has replaced the pages of a site with `fresh`. Returns the name of the
 * directory with the previous pages if it has. Otherwise returns null, and the site has its previous pages.
 */
export async function settlePages(
  run: RunAsSite,
  { home, fresh, commandId }: { readonly home: string; readonly fresh: string; readonly commandId: string },
): Promise<string | null> {
  let former = '';
  const output = async (names: Readable): Promise<void> => void (former = await text(names));
  const pattern = `html-before-????-??-??-${tokenOf(commandId)}`;
  await run(
    '/usr/bin/env',
    ['-C', '/', '/usr/bin/find', `${home}/`, '-maxdepth', '1', '-name', pattern, '-printf', '%f', '-quit'],
    { output },
  );
  if (former === '') return null;
  if ((await statAsSite(run, fresh)) === null) return former;
  // The power failed between the two renames.
  if ((await statAsSite(run, `${home}/html`)) === null)
    await run('/usr/bin/mv', ['-T', `${home}/${former}`, `${home}/html`]);
  return null;
}
