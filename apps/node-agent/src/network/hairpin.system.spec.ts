import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { type CommandRunner, SpawnRunner } from '#libs/host';
import { StateDirectory } from '../shared/state-directory.js';
import { HairpinPart } from './hairpin.part.js';

const NODE = `hairpin-${process.pid}`;
const OWN = '10.97.0.2';
const MAIL = { address: '10.97.0.25', publicAddress: '203.0.113.25' };
const behind = (publicAddress: string) => ({
  sections: { nat: { sites: [{ address: '10.97.0.80', publicAddress }], mail: MAIL } },
});

const ip = (line: string) => promisify(execFile)('ip', line.split(' '));
const commands: CommandRunner = {
  run: (call) =>
    new SpawnRunner().run({ ...call, program: 'ip', args: ['netns', 'exec', NODE, call.program, ...call.args] }),
};
const servers: ChildProcess[] = [];
let directory: StateDirectory;

/** Returns the client's address as the server sees it, or null without an answer. */
const connectTo = (target: string): Promise<string | null> =>
  ip(`netns exec ${NODE} socat -u TCP:${target},connect-timeout=1 -`).then(
    ({ stdout }) => stdout.trim(),
    () => null,
  );

beforeAll(async () => {
  directory = new StateDirectory(await mkdtemp(join(tmpdir(), 'directorate-hairpin-')));
  await ip(`netns add ${NODE}`);
  await ip(`-n ${NODE} link add eth0 type veth peer name router`);
  for (const device of ['lo', 'eth0', 'router']) await ip(`-n ${NODE} link set ${device} up`);
  for (const address of [OWN, MAIL.address]) await ip(`-n ${NODE} addr add ${address}/24 dev eth0`);
  await ip(`-n ${NODE} route add default via 10.97.0.1`);
  await ip(`netns exec ${NODE} sysctl net.ipv4.conf.all.rp_filter=1`);
  for (const [port, bind] of Object.entries({ 443: '0.0.0.0', 7443: '0.0.0.0', 587: MAIL.address })) {
    const listener = `TCP4-LISTEN:${port},bind=${bind},fork`;
    servers.push(spawn('ip', ['netns', 'exec', NODE, 'socat', listener, 'EXEC:printenv SOCAT_PEERADDR']));
    await vi.waitUntil(() => connectTo(`${MAIL.address}:${port}`), 20_000);
  }
});

afterAll(async () => {
  for (const server of servers) server.kill();
  await rm(directory.path, { recursive: true });
  await ip(`netns del ${NODE}`);
});

it('brings back web and mail connections that the router drops, and no others', async () => {
  expect(await connectTo('203.0.113.80:443')).toBeNull();
  await new HairpinPart(commands, directory).reconcile(behind('203.0.113.80'));
  expect(await connectTo('203.0.113.80:443')).toBe(OWN);
  expect(await connectTo('203.0.113.25:587')).toBe(OWN);
  expect(await connectTo('203.0.113.80:7443')).toBeNull();
});

it('follows a new public address, survives a reload of the firewall, and cleans up after a restart', async () => {
  const part = new HairpinPart(commands, directory);
  for (const address of ['203.0.113.80', '203.0.113.81']) await part.reconcile(behind(address));
  expect(await connectTo('203.0.113.80:443')).toBeNull();
  await ip(`netns exec ${NODE} nft flush ruleset`);
  await part.reconcile(behind('203.0.113.81'));
  expect(await connectTo('203.0.113.81:443')).toBe(OWN);
  await new HairpinPart(commands, directory).reconcile(null);
  expect((await ip(`netns exec ${NODE} nft list ruleset`)).stdout).toBe('');
});
