import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { directoryDefinition } from './directory-definition.js';
import { ServiceCatalogue } from './service-catalogue.js';

describe('a directory in the catalogue', () => {
  it('has a path that means the same to the kernel and in rsyncd.conf', async () => {
    const piece = fc.constantFrom('/', '/', '/a', '/b c', '.', '..', '%', '\\', ' ', '\n', 'ü');
    const accepted = (await fc.sample(fc.array(piece, { maxLength: 5 }), { seed: 41, numRuns: 3000 }))
      .map((pieces) => pieces.join(''))
      .filter((directory) => directoryDefinition.safeParse({ name: 'spool', directory }).success);
    expect(accepted).toEqual(expect.arrayContaining(['/a', '/a/b c']));
    expect(accepted.filter((path) => path !== resolve(path) || /^\/$|[%\\\n]| $/.test(path))).toEqual([]);
  });

  it.each<[string, (base: string) => object]>([
    ['/directory: overlaps /srv/mail', () => ({ directory: '/srv/mail/new' })],
    ['/directory: overlaps /srv/mail', () => ({ directory: '/srv' })],
    ['which the agent or another entry uses', (base) => ({ directory: join(base, 'state/standby-data') })],
    ['which the agent or another entry uses', (base) => ({ directory: join(base, 'catalogue') })],
    ['/name: another file', () => ({ name: 'mail', directory: '/srv/mailbox' })],
    ['/mountPoint: must be the directory or', () => ({ directory: '/srv/mailbox', mountPoint: '/srv/mail' })],
  ])('is refused with "%s"', async (text, entry) => {
    const base = await mkdtemp(join(tmpdir(), 'directorate-catalogue-'));
    onTestFinished(() => rm(base, { recursive: true }));
    for (const name of ['state', 'catalogue']) await mkdir(join(base, name));
    const files = { a: { name: 'mail', directory: '/srv/mail' }, b: { name: 'second', ...entry(base) } };
    for (const [name, content] of Object.entries(files))
      await writeFile(join(base, 'catalogue', `${name}.json`), JSON.stringify(content), { mode: 0o644 });
    const catalogue = new ServiceCatalogue(join(base, 'catalogue'), join(base, 'state'));
    expect((await catalogue.read()).faults.map(({ message }) => message)).toEqual([expect.stringContaining(text)]);
    expect([...(await catalogue.readDirectories()).values()]).toMatchObject([files.a]);
  });
});
