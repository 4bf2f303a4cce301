import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { ZIP_ENCODINGS, type ZipEncoding } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { importSite } from '../../../../apps/node-agent/src/site-imports/files/import-site.js';
import { createZip, type ZipEntry } from '../../../shared/zip-archive.js';
import { problemOf } from '../../harness/api-client.js';
import { FileHost } from '../../harness/file-host.js';

let host: FileHost;

const listPages = () => host.shell('find html -type f -printf "%P\\n" | sort');
const store = (entries: readonly ZipEntry[], system?: 'unix') =>
  writeFile(join(host.home, 'a.zip'), createZip(entries, system));

/** Returns `done`, or the code and the reason of the refusal. */
async function unpack(encoding?: ZipEncoding): Promise<string> {
  const answer = await host.owner.post(`/sites/${host.siteId}/files/unpack`, { path: 'a.zip', to: 'html', encoding });
  return answer.status === 204 ? 'done' : `${problemOf(answer).code}: ${problemOf(answer).detail}`;
}

const runImport = (encoding?: ZipEncoding) =>
  importSite({
    site: { user: 'shop', uid: host.uid, domains: [] },
    source: join(host.home, 'a.zip'),
    from: '.',
    www: dirname(host.home),
    now: new Date(),
    encoding,
  });

const importPages = (encoding?: ZipEncoding): Promise<string> =>
  runImport(encoding).then(
    () => 'done',
    (error: unknown) => (error instanceof DomainError ? `${error.code}: ${error.message}` : String(error)),
  );

beforeAll(async () => {
  host = await FileHost.start(61_873);
});
beforeEach(() => host.clear());
afterAll(() => host.stop());

describe.each([
  ['files unpack', unpack],
  ['sites import', importPages],
])('the names of a ZIP archive in %s', (_way, extract) => {
  it.each([
    ['Menü.txt', 'CP850', 'cp850', String.raw`Men\x81.txt`],
    ['Отчёт.txt', 'CP866', 'cp866', String.raw`\x8e\xe2\xe7\xf1\xe2.txt`],
    ['产品.txt', 'GBK', 'gbk', String.raw`\xb2\xfa`],
    // The second byte of 表 is that of a backslash.
    ['表示.txt', 'CP932', 'shift_jis', String.raw`\x95\\x8e\xa6.txt`],
  ] as const)('gives %s in %s only after the user has named the encoding', async (name, stored, chosen, shown) => {
    await store([{ name: 'index.html' }, { name, encoding: stored }]);
    const refusal = await extract();
    expect(refusal).toMatch(/^encoding-required: The name .* in a\.zip is not UTF-8/);
    expect(refusal).toContain(shown);
    expect(await host.shell('find . -mindepth 1 | sort')).toBe('./a.zip\n./html');
    expect(await extract(chosen)).toBe('done');
    expect((await listPages()).split('\n')).toEqual([name, 'index.html'].sort());
  });

  it('composes the names from macOS, which lack the flag for UTF-8', async () => {
    const names = ['Menü.txt', 'ガイド/한글.txt'];
    await store(
      names.map((name) => ({ name: name.normalize('NFD') })),
      'unix',
    );
    expect(await extract()).toBe('done');
    expect(await listPages()).toBe(names.join('\n'));
  });

  it('needs no encoding if the archive also has the names in UTF-8', async () => {
    await store([
      { name: String.raw`img\2015\a.png` },
      { name: 'Öl.txt', encoding: 'CP850', unicode: 'extra-field' },
      { name: 'ที่.txt', encoding: 'CP874', unicode: 'extra-field' },
      { name: '日本.txt', unicode: 'flag' },
    ]);
    expect(await extract()).toBe('done');
    expect(await listPages()).toBe('img/2015/a.png\nÖl.txt\nที่.txt\n日本.txt');
  });

  it('applies the encoding only to the names that are not marked as UTF-8', async () => {
    await store([
      { name: String.raw`d\表示.txt`, encoding: 'CP932' },
      { name: 'Öl.txt', unicode: 'flag' },
    ]);
    expect(await extract('shift_jis')).toBe('done');
    expect(await listPages()).toBe('d/表示.txt\nÖl.txt');
  });

  it('refuses an encoding in which a name is not valid', async () => {
    await store([{ name: 'index.html' }, { name: 'Отчёт.txt', encoding: 'CP866' }]);
    expect(await extract('shift_jis')).toContain('encoding-required: The names in a.zip are not valid in shift_jis.');
    expect(await listPages()).toBe('');
  });

  it('does not ignore an encoding for another kind of archive', async () => {
    await host.shell('touch index.html; tar cf a.zip index.html');
    expect(await extract('cp850')).toContain('a.zip is not a ZIP archive');
  });
});

it('knows every encoding that the API offers', async () => {
  await store([{ name: 'a' }]);
  for (const encoding of ZIP_ENCODINGS) {
    expect(await unpack(encoding), encoding).toBe('done');
    expect(await host.shell('ls html; rm html/*'), encoding).toBe('a');
  }
});

describe('a name in a tar archive that is not UTF-8', () => {
  const WARNING = expect.stringMatching(/not UTF-8.*: grüß\/Men\\xfc\.txt$/) as string;
  const pack = (program: string) =>
    host.shell(String.raw`mkdir grüß; touch $'grüß/Men\xfc.txt'; ${program} -cf a.zip grüß 2>/dev/null; rm -r grüß`);
  const listNames = () => host.shell('cd html; ls -b grüß');

  it.each(['tar', 'tar --format=pax', 'bsdtar'])(
    'keeps its bytes in an import from %s, with a warning',
    async (tar) => {
      await pack(tar);
      expect((await runImport()).warnings).toEqual([WARNING]);
      expect(await listNames()).toBe(String.raw`Men\374.txt`);
    },
  );

  it.each(['tar', 'bsdtar'])('keeps its bytes when it is unpacked from %s, with a warning', async (tar) => {
    await pack(tar);
    const answer = await host.owner.post(`/sites/${host.siteId}/files/unpack`, { path: 'a.zip', to: 'html' });
    expect([answer.status, answer.body]).toEqual([200, { warnings: [WARNING] }]);
    expect(await listNames()).toBe(String.raw`Men\374.txt`);
  });

  it('is named as the cause if the archive claims that it is UTF-8', async () => {
    await pack('tar --format=pax');
    expect(await unpack()).toMatch(/^conflict: Nothing was unpacked, because .* marked as UTF-8.*--format=gnu/);
  });

  it('is named as the cause if it is in the path of the web root', async () => {
    await host.shell(String.raw`mkdir $'B\xfcro'; touch $'B\xfcro/index.html'; tar cf a.zip B*ro`);
    const site = { user: 'shop', uid: host.uid, domains: [] };
    await expect(
      importSite({ site, source: join(host.home, 'a.zip'), www: dirname(host.home), now: new Date() }),
    ).rejects.toThrow(/The path of the web root, B.ro, is not UTF-8/);
  });
});

it('does not give an encoding to an agent of release 0.4, which would ignore it', async () => {
  await host.reportRelease('0.4.0');
  await store([{ name: 'Отчёт.txt', encoding: 'CP866' }]);
  expect(await unpack('cp866')).toMatch(/^conflict: .*too old/);
  expect(await listPages()).toBe('');
});
