import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { includedFiles } from './included-files.js';

describe(includedFiles.name, () => {
  let folder: string;
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'directorate-includes-'));
    await mkdir(join(folder, 'conf.d'));
    await writeFile(join(folder, 'conf.d', 'web.conf'), 'include more.inc\n');
    await writeFile(join(folder, 'conf.d', 'mail.conf'), '# mail\n');
    await writeFile(join(folder, 'conf.d', 'more.inc'), '# more\n');
  });
  afterAll(() => rm(folder, { recursive: true }));

  it.each([
    ['include conf.d/*.conf', ['conf.d/mail.conf', 'conf.d/web.conf', 'conf.d/more.inc']],
    ['include conf.d/mail.conf   # mail', ['conf.d/mail.conf']],
    ['include ${_PWD}/conf.d/mail.conf', ['/etc/keepalived/conf.d/mail.conf']],
    ['$D=conf.d\ninclude ${D}/mail.conf', ['conf.d/mail.conf']],
    ['include conf.d/nothing-*.conf\ninclude nowhere.conf', []],
  ])('finds the files that %j includes', async (text, paths) => {
    expect((await includedFiles(text, folder)).map(({ path }) => path)).toEqual(paths);
  });
});
