import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { CommandRunner } from '../command/command-runner.js';
import { NfsTransports } from './nfs-transports.js';

const [FLOATING, HOLDER, OTHER] = ['10.0.0.200', '10.0.0.52', '10.0.0.9'];

/** Creates one connection to each server. The first write waits for `holdFirstWrite`, as it can in the kernel. */
async function connectTo(servers: string[], holdFirstWrite: () => Promise<unknown>) {
  const switches = await mkdtemp(join(tmpdir(), 'directorate-transports-'));
  onTestFinished(() => rm(switches, { recursive: true }));
  const paths = servers.map((_, index) => join(switches, `switch-${index}`, `xprt-${index}-tcp`, 'dstaddr'));
  for (const [index, path] of paths.entries()) {
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, `${servers[index]}\n`);
  }
  let writes = 0;
  const runner: CommandRunner = {
    async run({ args: [path = ''], stdin = '' }) {
      writes += 1;
      if (writes === 1) await holdFirstWrite();
      await writeFile(path, stdin);
      return { exitCode: 0, stdout: '', stderr: '' };
    },
  };
  const readServers = () => Promise.all(paths.map(async (path) => (await readFile(path, 'utf8')).trim()));
  return { transports: new NfsTransports(runner, switches), readServers };
}

it('moves only the connections to the former address', async () => {
  const { transports, readServers } = await connectTo([FLOATING, OTHER], () => Promise.resolve());
  await transports.redirect(FLOATING, HOLDER);
  expect(await readServers()).toEqual([HOLDER, OTHER]);
});

it('redirects again after a write that timed out', async () => {
  const { transports, readServers } = await connectTo([FLOATING], () => Promise.reject(new Error('no end')));
  await expect(transports.redirect(FLOATING, HOLDER)).rejects.toThrow('no end');
  await transports.redirect(FLOATING, HOLDER);
  expect(await readServers()).toEqual([HOLDER]);
});
