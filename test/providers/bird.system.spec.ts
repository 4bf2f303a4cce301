import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';

const VIRTUAL_IP = '198.51.100.7';
const [router, first, second] = [`dbgp-${process.pid}r`, `dbgp-${process.pid}a`, `dbgp-${process.pid}b`];
const DIRECTORS = [
  [first, '192.0.2.11'],
  [second, '192.0.2.12'],
] as const;
const ROUTER_CONFIGURATION = `
  router id 192.0.2.1;
  protocol device {}
  protocol kernel { ipv4 { export all; }; }
  template bgp customer { local as 65000; passive; ipv4 { import all; export none; }; }
  protocol bgp from customer { neighbor 192.0.2.11 as 65001; }
  protocol bgp from customer { neighbor 192.0.2.12 as 65001; }`;

const birds: ChildProcess[] = [];
let directory: string;

const run = promisify(execFile);
const ip = (...args: string[]): Promise<unknown> => run('ip', args);

async function ipBatch(namespace: string, ...lines: string[]): Promise<void> {
  for (const line of lines) await ip('-n', namespace, ...line.split(' '));
}

async function startBird(namespace: string, configuration: string): Promise<void> {
  const file = join(directory, namespace);
  await writeFile(file, configuration);
  await run('bird', ['-p', '-c', file]);
  birds.push(
    spawn('ip', ['netns', 'exec', namespace, 'bird', '-f', '-c', file, '-s', `${file}.ctl`], { stdio: 'ignore' }),
  );
}

async function listRoutes(): Promise<string[]> {
  const { stdout } = await run('ip', ['-n', router, 'route', 'show', 'proto', 'bird']);
  return stdout.match(/^\S+ via \S+/gm) ?? [];
}

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'bird-'));
  const [, recipe = ''] = /```text\n(router id.*?)```/s.exec(await readFile('docs/address-providers.md', 'utf8')) ?? [];
  for (const namespace of [router, first, second]) await ip('netns', 'add', namespace);
  await ipBatch(router, 'link add br0 up type bridge', 'addr add 192.0.2.1/24 dev br0');
  await startBird(router, ROUTER_CONFIGURATION);
  for (const [index, [namespace, address]] of DIRECTORS.entries()) {
    await ipBatch(router, `link add port${index} up master br0 type veth peer name eth0 netns ${namespace}`);
    await ipBatch(
      namespace,
      'link set lo up',
      'link set eth0 up',
      `addr add ${address}/24 dev eth0`,
      `addr add ${VIRTUAL_IP} dev lo`,
    );
    await startBird(namespace, recipe.replaceAll('192.0.2.11', address));
  }
});
afterAll(async () => {
  for (const bird of birds) bird.kill('SIGKILL');
  for (const namespace of [router, first, second]) await ip('netns', 'del', namespace);
  await rm(directory, { recursive: true });
});

it("the manual's BIRD configuration announces a virtual IP only from its holder, also after a power cut", async () => {
  await ipBatch(second, `addr add ${VIRTUAL_IP} dev eth0`);
  await expect.poll(listRoutes).toEqual([`${VIRTUAL_IP} via 192.0.2.12`]);
  await ipBatch(second, `addr del ${VIRTUAL_IP}/32 dev eth0`);
  await expect.poll(listRoutes).toEqual([]);
  await ipBatch(first, `addr add ${VIRTUAL_IP} dev eth0`);
  await expect.poll(listRoutes).toEqual([`${VIRTUAL_IP} via 192.0.2.11`]);

  await ipBatch(router, 'link set port0 nomaster');
  await ipBatch(second, `addr add ${VIRTUAL_IP} dev eth0`);
  await expect.poll(listRoutes).toEqual([`${VIRTUAL_IP} via 192.0.2.12`]);
  await run('ip', ['netns', 'exec', router, 'ping', '-c', '1', '-W', '5', VIRTUAL_IP]);
});
