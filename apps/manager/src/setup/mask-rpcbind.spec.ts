import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { Site } from '../installation/site.js';
import { maskRpcbind } from './mask-rpcbind.js';

const USUAL =
  '   program vers proto   port  service\n    100000    4   tcp    111  portmapper\n    100003    4   tcp   2049  nfs\n';

it.each([
  ['only NFS 4 is in use', 'active', USUAL, 'nfs4', true],
  ['the host mounts NFS 3', 'active', USUAL, 'nfs', false],
  ['NIS is registered', 'active', `${USUAL}    100007    2   udp    812  ypbind\n`, 'nfs4', false],
  ['it does not run', 'inactive', USUAL, 'nfs4', false],
])('decides whether to mask rpcbind if %s', async (_, state, listing, mountType, isMasked) => {
  const directory = await mkdtemp(join(tmpdir(), 'rpcbind-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  await writeFile(join(directory, 'mounts'), `192.0.2.1:/data /mnt ${mountType} rw 0 0\n`);
  const calls: string[] = [];
  const run: Site['commands']['run'] = ({ program, args }) => {
    calls.push([program, ...args].join(' '));
    return Promise.resolve({ exitCode: 0, stdout: program === 'rpcinfo' ? listing : state, stderr: '' });
  };
  await maskRpcbind({ commands: { run } } as Site, () => undefined, join(directory, 'mounts'));
  expect(calls.includes('systemctl mask rpcbind.socket rpcbind.service')).toBe(isMasked);
});
