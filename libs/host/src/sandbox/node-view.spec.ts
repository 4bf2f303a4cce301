import { existsSync, mkdirSync, mkdtempSync, readFileSync, readlinkSync, renameSync, rmSync } from 'node:fs';
import { symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { NodeView } from './node-view.js';

let root: string;
let view: NodeView;
const at = (path: string): string => join(root, path);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'directorate-view-'));
  for (const name of ['etc/alternatives', 'etc/ImageMagick-7', 'etc/postfix', 'run'])
    mkdirSync(at(name), { recursive: true });
  view = new NodeView(at('sandbox'), at('etc'));
});
afterEach(() => rmSync(root, { recursive: true }));

it('follows a resolv.conf that is a link into /run, also when its target is replaced or removed', () => {
  symlinkSync('../run/resolv.conf', at('etc/resolv.conf'));
  for (const text of ['nameserver 192.0.2.1', 'nameserver 192.0.2.22']) {
    writeFileSync(at('run/new'), text, { mode: 0o644 });
    renameSync(at('run/new'), at('run/resolv.conf'));
    view.refresh();
    expect(readFileSync(at('sandbox/etc/resolv.conf'), 'utf8')).toBe(text);
  }
  rmSync(at('run/resolv.conf'));
  view.refresh();
  expect(existsSync(at('sandbox/etc/resolv.conf'))).toBe(false);
});

it('shows only listed files and directories, and no file that the node keeps from its users', () => {
  writeFileSync(at('etc/msmtprc'), 'password secret', { mode: 0o600 });
  writeFileSync(at('etc/exports'), '/srv', { mode: 0o644 });
  const targets = view.refresh().map((option) => option.at(-1));
  expect(['/etc/ImageMagick-7', '/etc/postfix'].filter((path) => targets.includes(path))).toEqual([
    '/etc/ImageMagick-7',
  ]);
  expect(['msmtprc', 'exports'].filter((name) => existsSync(at(`sandbox/etc/${name}`)))).toEqual([]);
});

it("keeps the node's alternatives, except that php is the site's", () => {
  symlinkSync('/usr/bin/mawk', at('etc/alternatives/awk'));
  symlinkSync('/usr/bin/php8.4', at('etc/alternatives/php'));
  view.refresh();
  const targets = ['awk', 'php'].map((name) => readlinkSync(at(`sandbox/etc/alternatives/${name}`)));
  expect(targets).toEqual(['/usr/bin/mawk', '/run/site/php']);
});
