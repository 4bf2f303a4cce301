import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ulid } from 'ulid';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { SMS_PORTS, type SmsSection } from '#libs/contracts';
import { BackgroundProcesses } from '#libs/host';
import { suspend } from '#libs/testing';
import type { Membership } from '../identity/identity.js';
import { StateDirectory } from '../shared/state-directory.js';
import { survives } from '../testing/hangs.js';
import { documentOf } from '../testing/machine-rig.js';
import { createSkippingClock } from '../testing/skipping-clock.js';
import { SmsPart } from './sms.part.js';

/** A fake gateway that logs which configuration it has read and which privileges it has. It exits slowly. */
const PROGRAM = `const read = (path) => require('node:fs').readFileSync(path, 'utf8');
require('node:fs').mkdirSync(__dirname + '/modems/one', { recursive: true });
console.log('run', JSON.parse(read(process.argv[2])).machineId, read('/proc/self/status').replace(/\\s+/g, ' '));
process.on('SIGTERM', () => setTimeout(() => process.exit(0), 200)); setInterval(() => undefined, 1000);`;

const section = (keepDays: number): SmsSection => ({
  journal: { addresses: ['192.0.2.1'], port: 7444 },
  gateways: [],
  accounts: [],
  links: [],
  routes: [],
  settings: {
    country: null,
    validityMinutes: 60,
    keepDays,
    mail: null,
    doubt: { urgent: 'resend', normal: 'ask', bulk: 'ask' },
  },
  keywords: [],
  blockLists: [],
});

describe(SmsPart.name, () => {
  let base: string;
  let part: SmsPart;
  const clock = createSkippingClock();
  const member = {
    machineId: ulid(),
    clusterId: ulid(),
    caPem: 'ca',
    certificatePem: 'own',
    keyPem: 'key',
  } as Membership;
  /** Simulates a restarted agent, which has the same files but nothing in memory. */
  const start = async (): Promise<void> => {
    part = new SmsPart({
      directory: new StateDirectory(join(base, 'sms')),
      program: join(base, 'gateway.cjs'),
      member: () => member,
      processes: new BackgroundProcesses(),
      clock,
      random: () => 0,
      bootId: 'boot',
      onChange: () => undefined,
    });
    await part.load();
  };
  const serve = (keepDays = 30) => part.reconcile(documentOf(1, { sections: { sms: section(keepDays) } }));
  const runs = async (): Promise<string[]> =>
    (await readFile(join(base, 'sms/log/sms-gateway.log'), 'utf8').catch(() => ''))
      .split('\n')
      .filter((line) => line.startsWith('run '));

  beforeEach(async () => {
    base = await mkdtemp(join(tmpdir(), 'directorate-sms-'));
    await writeFile(join(base, 'gateway.cjs'), PROGRAM);
    await start();
  });
  afterEach(async () => {
    await part.reconcile(null);
    await rm(base, { recursive: true });
  });

  it('writes a file that only the gateway can read, and runs one gateway across agent restarts', async () => {
    const first = await serve();
    expect(first).toMatchObject({ steps: ['write the configuration of the SMS gateway'], failures: [] });
    const file = join(base, 'sms/home/gateway.json');
    expect((await stat(join(base, 'sms'))).mode & 0o777).toBe(0o700);
    expect(JSON.parse(await readFile(file, 'utf8'))).toMatchObject({
      machineId: member.machineId,
      ports: { smpp: 2775 },
    });
    await vi.waitFor(async () => expect(await runs()).toEqual([expect.stringContaining(member.machineId)]));
    await start();
    expect(await serve()).toMatchObject({ steps: [], failures: [] });
    expect((await serve(31)).steps).toEqual(['write the configuration of the SMS gateway']);
    expect(await runs()).toHaveLength(1);
  });

  it('replaces a gateway that stays frozen, but waits for a brief freeze to end', async () => {
    const findPid = async () => (await part.programs())[0]?.pid ?? NaN;
    await serve();
    await expect.poll(runs).toHaveLength(1);
    const pid = await findPid();
    await suspend(pid);
    await serve();
    clock.skip(10_000);
    await serve();
    expect(await findPid()).toBe(pid);
    clock.skip(120_000);
    await expect.poll(() => serve().then(runs)).toHaveLength(2);
  });

  it('keeps a gateway that refuses messages, and replaces one whose event loop is stuck', async () => {
    const refusing = `require('node:http').createServer((_, response) => response.writeHead(503).end())
      .listen(${SMS_PORTS.http}, '127.0.0.1'); process.on('SIGUSR2', () => { for (;;); });`;
    await writeFile(join(base, 'gateway.cjs'), `${PROGRAM}\n${refusing}`);
    await serve();
    const pid = (await part.programs())[0]?.pid ?? NaN;
    expect(await survives(pid, 200, clock, serve)).toBe(true);
    process.kill(pid, 'SIGUSR2');
    expect(await survives(pid, 600, clock, serve)).toBe(false);
    await expect.poll(() => serve().then(runs)).toHaveLength(2);
  });

  it('drains the gateway before a shutdown, and then stops it', async () => {
    await part.drain();
    await serve();
    const file: unknown = JSON.parse(await readFile(join(base, 'sms/home/gateway.json'), 'utf8'));
    expect(file).toMatchObject({ section: { draining: [member.machineId] } });
    expect(await part.programs()).toHaveLength(1);
    await part.stopGateway();
    expect(await part.programs()).toEqual([]);
  });

  it.runIf(process.getuid?.() === 0)('grants only low ports and modems, not full root', async () => {
    await serve();
    await vi.waitFor(async () => expect(await runs()).toHaveLength(1));
    const [status] = await runs();
    expect(status).toMatch(/Uid:( [1-9]\d*){4} Gid:( [1-9]\d*){4} /);
    expect(status).toMatch(/Groups: 20 \D.*CapPrm: 0+400 CapEff: 0+400 .*NoNewPrivs: 1/);
  });

  it('restarts a gateway that was upgraded, after the old process has exited', async () => {
    await serve();
    await vi.waitFor(async () => expect(await runs()).toHaveLength(1));
    await writeFile(join(base, 'gateway.cjs'), `${PROGRAM}\n`);
    expect(await serve()).toMatchObject({ failures: [{ isPending: true }] });
    await vi.waitFor(async () => {
      expect((await serve()).failures).toEqual([]);
      expect(await runs()).toHaveLength(2);
    });
  });

  it('stops the gateway and cleans up when the node is no longer a gateway', async () => {
    await serve();
    await vi.waitFor(async () => expect(await runs()).toHaveLength(1));
    expect((await part.reconcile(documentOf(2))).steps).toEqual(['stop the SMS gateway']);
    await vi.waitFor(async () => expect((await part.reconcile(documentOf(2))).failures).toEqual([]));
    await expect(stat(join(base, 'sms/home/gateway.json'))).rejects.toThrow('ENOENT');
    expect(await part.reconcile(documentOf(2))).toEqual({ aim: '', steps: [], failures: [] });
  });

  it('reports that the gateway program is missing', async () => {
    await rm(join(base, 'gateway.cjs'));
    expect((await serve()).failures[0]?.message).toContain("the gateway's program is missing");
  });
});
