import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { FakeHost } from '#libs/testing';
import { systemClock } from '../shared/clock.js';
import { Log } from '../shared/log.js';
import { StateDirectory } from '../shared/state-directory.js';
import { CopyCheck } from './copy-check.js';

const silent = new Log('error', () => undefined, () => new Date()); // prettier-ignore
const [original, other] = ['02:00:00:00:00:44', '02:00:00:00:00:45'];

describe(CopyCheck.name, () => {
  let path: string;
  let host: FakeHost;
  let isMember: boolean;
  beforeEach(async () => {
    path = await mkdtemp(join(tmpdir(), 'directorate-copy-'));
    host = new FakeHost();
    isMember = true;
  });
  afterEach(() => rm(path, { recursive: true }));

  const check = (mac: string | null, address: string, board: string | null = null): CopyCheck =>
    new CopyCheck({
      directory: new StateDirectory(path),
      network: host.network,
      log: silent,
      isMember: () => isMember,
      ownAddresses: () => (mac === null ? [] : [{ device: 'eth0', address, prefixLength: 24, mac }]),
      board: () => Promise.resolve(board),
      // The clock runs fast, so that waiting for a network card does not slow the test down.
      clock: { ...systemClock, monotonicMs: () => performance.now() * 1e6, sleep: () => systemClock.sleep(1) },
    });
  /**
   * Starts an agent on a host with this network card and mainboard, always with the same state directory. Returns the
   * reason why the agent refuses to act, if there is one.
   */
  async function start(...machine: Parameters<typeof check>): Promise<string | null> {
    const started = check(...machine);
    await started.load();
    return started.reason();
  }

  it('detects a clone at every start, as long as the original node answers', async () => {
    expect(await start(original, '10.0.0.44')).toBeNull();
    host.network.neighbours.set('10.0.0.44', original);
    expect(await start(other, '10.0.0.45')).toMatch(/copy.* answers at 10.0.0.44/);
    expect(await start(other, '10.0.0.45')).toMatch(/copy/);
    expect(await start(original, '10.0.0.46')).toBeNull();
  });

  it('waits on other hardware even if the original is off, and lets the original resume', async () => {
    await start(original, '10.0.0.44', 'board-1');
    expect(await start(other, '10.0.0.45', 'board-2')).toMatch(/another host before, which had 02:.*44 at 10.0.0.44/);
    expect(await start(other, '10.0.0.45', 'board-2')).not.toBeNull();
    expect(await start(original, '10.0.0.44', 'board-1')).toBeNull();
  });

  it.each([
    ['a replaced network card', other, 'board-1'],
    ['a replaced board', original, 'board-2'],
    ['a machine that was moved', original, 'board-1'],
    ['a start before the network is there', null, 'board-1'],
  ] as const)('accepts %s', async (_what, mac, board) => {
    await start(original, '10.0.0.44', 'board-1');
    expect(await start(mac, '10.0.0.44', board)).toBeNull();
  });

  it('accepts the card and the mainboard being replaced one after the other', async () => {
    await start(original, '10.0.0.44', 'board-1');
    await start(other, '10.0.0.44', 'board-1');
    expect(await start(other, '10.0.0.44', 'board-2')).toBeNull();
  });

  it('accepts new cards if no mainboard is known: in a container, after an update or unjoined', async () => {
    await start(original, '10.0.0.44');
    expect(await start(other, '10.0.0.44')).toBeNull();
    await writeFile(join(path, 'hardware.json'), JSON.stringify([{ address: '10.0.0.44', mac: original }]));
    expect(await start(other, '10.0.0.44', 'board-2')).toBeNull();
    isMember = false;
    expect(await start(original, '10.0.0.45', 'board-3')).toBeNull();
  });

  it('continues once an admin has decided, even while the agent is running', async () => {
    await start(original, '10.0.0.44', 'board-1');
    const running = check(other, '10.0.0.45', 'board-2');
    await running.load();
    const stop = new AbortController();
    const decided = running.decided(stop.signal);
    await systemClock.sleep(20);
    expect(running.failures()).toMatchObject([
      { message: expect.stringContaining('directorate-agent take-over') as string },
    ]);
    await check(other, '10.0.0.45', 'board-2').takeOver();
    await decided;
    expect(running.reason()).toBeNull();
    expect(await start(other, '10.0.0.45', 'board-2')).toBeNull();
  });
});
