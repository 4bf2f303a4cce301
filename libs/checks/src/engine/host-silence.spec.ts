import { createHash } from 'node:crypto';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { healthCheckSpec } from '#libs/contracts';
import type { ProbeResult } from '../health-tracker.js';
import { CheckEngine } from './check-engine.js';

/** How long the answer to a packet that is sent now takes. Infinity if none comes. */
type Network = (packet: 'probe' | 'ping', address: string, nowMs: number) => number;

interface Trial {
  readonly network: Network;
  readonly seconds: number;
  readonly servers?: number;
  readonly check?: object;
  readonly ownAddress?: string;
}

const [FIRST, OWN] = ['10.0.0.0', '10.0.0.1'];
const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
/** A pseudo-random number from 0 to 1 for a seed, so that the compared engines see the same simulated network. */
const draw = (...seed: unknown[]): number => createHash('md5').update(seed.join()).digest().readUInt32BE() / 2 ** 32;

/** Lists when a server goes down, and when its host is found silent. */
async function listRemovals(
  { network, seconds, servers = 3, check, ownAddress }: Trial,
  pings = true,
): Promise<string[]> {
  vi.setSystemTime(0);
  const exchange = async (packet: 'probe' | 'ping', address: string, timeoutMs: number): Promise<boolean> => {
    const delayMs = network(packet, address, Date.now());
    await sleep(Math.min(delayMs, timeoutMs));
    return delayMs < timeoutMs;
  };
  const ping = async ({ address, timeoutMs }: { address: string; timeoutMs: number }): Promise<number> => {
    if (await exchange('ping', address, timeoutMs)) return 1;
    throw Object.assign(new Error('no answer in time'), { code: 'ETIMEDOUT' });
  };
  const removals: string[] = [];
  const engine = new CheckEngine({
    probe: async ({ timeoutMs }, { address }): Promise<ProbeResult> => {
      const ok = await exchange('probe', address, timeoutMs);
      return { ok, reason: ok ? 'connected' : 'no answer', latencyMs: 1, raw: null, isUnreachable: !ok };
    },
    ...(pings && { dialer: { ping } }),
    isOwnAddress: (address) => address === ownAddress,
    monotonicMs: () => Date.now(),
    now: () => new Date(),
    random: () => 0.5,
    onChange: ({ key, status }) => {
      if (status.state === 'down') removals.push(`${key} ${status.isHostSilent ? 'silent' : 'down'} ${Date.now()}`);
    },
  });
  const spec = healthCheckSpec.parse({ kind: 'tcp', intervalMs: 1000, timeoutMs: 1000, rise: 1, fall: 2, ...check });
  engine.sync(
    Array.from({ length: servers }, (_, index) => {
      const address = `10.0.0.${index}`;
      const target = { address, port: 80, mark: null, sourceAddress: null, virtualAddress: '10.1.0.1' };
      return { key: address, check: spec, target, initialState: 'up', warmUpMs: 0 };
    }),
  );
  await vi.advanceTimersByTimeAsync(seconds * 1000);
  engine.stop();
  vi.clearAllTimers();
  return removals;
}

/** The first server's host answers nothing during this time. */
const outage =
  (fromMs: number, toMs = Infinity): Network =>
  (_packet, address, nowMs) =>
    address === FIRST && nowMs >= fromMs && nowMs < toMs ? Infinity : 1;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

describe('a dead host', () => {
  it('is down before its probes time out', async () => {
    const trial = { network: outage(2500), seconds: 8 };
    expect(await listRemovals(trial, false)).toEqual([`${FIRST} down 4250`]);
    expect(await listRemovals(trial)).toEqual([`${FIRST} down 3750`, expect.stringContaining('silent')]);
  });

  it('is not confused with one that pauses for over two seconds, and would lose its connections', async () => {
    for (let fromMs = 2000; fromMs < 3000; fromMs += 100) {
      const removals = await listRemovals({ network: outage(fromMs, fromMs + 2700), seconds: 9 });
      expect(removals).toEqual([expect.stringContaining('down')]);
    }
  });

  it('is found silent even if its server was down before', async () => {
    const network: Network = (packet, address, nowMs) =>
      outage(packet === 'probe' ? 2500 : 6000)(packet, address, nowMs);
    expect(await listRemovals({ network, seconds: 12 })).toEqual([
      `${FIRST} down 4250`,
      expect.stringContaining('silent'),
    ]);
  });

  it.each<[string, Trial]>([
    [
      'it never answered pings',
      { seconds: 8, network: (packet, ...rest) => outage(packet === 'ping' ? 0 : 2500)(packet, ...rest) },
    ],
    [
      'no other host answers either',
      { seconds: 8, network: (_packet, _address, nowMs) => (nowMs < 2500 ? 1 : Infinity) },
    ],
    [
      "only the director's own address answers",
      {
        seconds: 8,
        ownAddress: OWN,
        network: (_packet, address, nowMs) => (nowMs < 2500 || address === OWN ? 1 : Infinity),
      },
    ],
    ['a program checks it', { seconds: 8, network: outage(2500), check: { kind: 'program', argv: ['/bin/true'] } }],
  ])('waits for the timeouts if %s', async (_why, trial) => {
    const removals = await listRemovals(trial);
    expect(removals).toContain(`${FIRST} down 4250`);
    expect(removals).toEqual(await listRemovals(trial, false));
  });
});

describe('a healthy server', () => {
  it('rides out a network outage of 700 ms, whenever it begins', async () => {
    for (let fromMs = 2000; fromMs < 3000; fromMs += 25)
      expect(await listRemovals({ network: outage(fromMs, fromMs + 700), seconds: 6 })).toEqual([]);
  });

  const lossy =
    (share: number): Network =>
    (...packet) =>
      draw('there', ...packet) < share || draw('back', ...packet) < share ? Infinity : 1;
  /** A busy host's server answers late or never, but its kernel still answers pings within some time slices. */
  const busy: Network = (packet, address, nowMs) =>
    packet === 'ping' ? 200 * draw(address, nowMs) : draw(address, Math.floor(nowMs / 1500)) < 0.2 ? 1500 : 1;

  // The heavier faults take servers out even without pings, which shows that the trials reach that point.
  it.each<[string, Network, number, number]>([
    ['1 % packet loss', lossy(0.01), 600, 0],
    ['10 % packet loss', lossy(0.1), 100, 10],
    ['a busy CPU', busy, 30, 10],
    ['a busy CPU and 1 % packet loss', (...packet) => busy(...packet) * lossy(0.01)(...packet), 30, 10],
  ])(
    'is taken out no more often than without pings, with %s',
    { timeout: 120_000 },
    async (_fault, network, seconds, atLeast) => {
      const trial = { network, seconds, servers: 50 };
      const withoutPings = await listRemovals(trial, false);
      expect(withoutPings.length).toBeGreaterThanOrEqual(atLeast);
      expect(await listRemovals(trial)).toEqual(withoutPings);
    },
  );
});
