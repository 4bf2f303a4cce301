import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { checkAppArmor } from './apparmor-check.js';

const PROFILES = [
  { name: '/usr/sbin/mariadbd', attach: '/usr/sbin/mariadbd', mode: 'enforce' },
  { name: 'dovecot', attach: '<unknown>', mode: 'enforce' },
  { name: 'dovecot-imap', attach: '<unknown>', mode: 'enforce' },
  { name: 'web', attach: '/usr/sbin/nginx', mode: 'enforce' },
  { name: 'php-fpm', attach: '<unknown>', mode: 'complain' },
  { name: 'wg-quick', attach: '<unknown>', mode: 'enforce' },
  { name: '/usr/bin/man', attach: '/usr/bin/man', mode: 'enforce' },
];

it('names the enforcing profiles of the programs that the agent runs', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'apparmor-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  for (const [index, profile] of PROFILES.entries()) {
    await mkdir(join(directory, `${index}`));
    for (const [file, text] of Object.entries(profile)) await writeFile(join(directory, `${index}`, file), `${text}\n`);
  }
  expect((await checkAppArmor(directory)).map(({ found }) => found)).toEqual([
    'mariadbd is confined by an enforcing profile: /usr/sbin/mariadbd',
    'dovecot is confined by an enforcing profile: dovecot, dovecot-imap',
    'nginx is confined by an enforcing profile: web',
  ]);
});

it('reports nothing without AppArmor', async () => {
  expect(await checkAppArmor('/nonexistent')).toEqual([]);
});
