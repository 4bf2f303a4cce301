import { lstat, readdir, rename, rmdir } from 'node:fs/promises';
import { guardAgainstLinks, pipeProgram, SpawnRunner, wrapCommand } from '#libs/host';

/** Says whether a site's directory has pages, has only other entries, or is as the agent created it. */
export async function readContents(home: string): Promise<'pages' | 'other' | 'nothing'> {
  const html = `${home}/html`;
  const pages = await lstat(html).catch(() => null);
  if (pages !== null) {
    const args = [home, '-maxdepth', '1', '-path', html, '-type', 'd', '-empty'];
    if ((await new SpawnRunner().run({ program: 'find', args })).stdout === '') return 'pages';
  }
  return (await readdir(home)).some((name) => name !== 'html') ? 'other' : 'nothing';
}

/**
 * Moves restored files into a site's directory, and overwrites nothing. `html` comes last, so a directory that has its
 * pages is complete. The directory itself is not replaced, because NFS clients may have it open.
 */
export async function moveIntoSite(restored: string, home: string, storeRoot: string): Promise<void> {
  // A file name need not be valid UTF-8.
  const names = await readdir(restored, { encoding: 'buffer' });
  const rank = (name: Buffer): number => Number(name.toString() === 'html');
  for (const name of names.sort((one, other) => rank(one) - rank(other))) {
    const inside = (directory: string): Buffer => Buffer.concat([Buffer.from(`${directory}/`), name]);
    const [from, to] = [inside(restored), inside(home)];
    await rmdir(to).catch(() => undefined);
    const present = await lstat(to).catch(() => null);
    if (present === null) await rename(from, to);
    else if (present.isDirectory()) await addMissingFiles(from.toString(), home, storeRoot);
  }
}

/** Mail may have arrived on the empty store before the recovery began. */
async function addMissingFiles(directory: string, home: string, storeRoot: string): Promise<void> {
  const copy = { program: '/usr/bin/cp', args: ['--archive', '--link', '--no-clobber', directory, home] };
  await pipeProgram(wrapCommand(copy, { prefix: await guardAgainstLinks([storeRoot]), deathSignal: 'KILL' }));
}
