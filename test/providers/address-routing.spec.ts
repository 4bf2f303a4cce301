import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { IP, NETWORK, ProviderRig } from './provider-rig.js';

const [SECOND, MINUTE, HOUR] = [1000, 60_000, 3_600_000];
const MANY = Array.from({ length: 6 }, (_, index) => `198.51.100.${index + 20}`);

let rig: ProviderRig;
const createRig = (...options: ConstructorParameters<typeof ProviderRig>): ProviderRig =>
  (rig = new ProviderRig(...options));
const pass = (ms: number): Promise<void> => rig.pass(ms);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

describe.each([
  { type: 'hetzner-cloud', delayMs: SECOND, checkMs: 11 * SECOND },
  { type: 'hetzner-robot', delayMs: MINUTE, checkMs: 151 * SECOND },
] as const)('$type', ({ type, delayMs, checkMs }) => {
  async function start(addresses = [IP]): Promise<ProviderRig> {
    createRig(type, addresses, delayMs);
    await pass(10 * SECOND);
    return rig;
  }

  it('moves all addresses at once, to a server on the second page of the list', async () => {
    const { b, model } = await start([...MANY, NETWORK]);
    expect(model.moves).toEqual([]);
    b.hold(...MANY, '2001:db8:5::1');
    expect(b.status()).toMatchObject({ heldSince: expect.any(String) as unknown, confirmedAt: null });
    await pass(delayMs + SECOND);
    expect([...MANY, NETWORK].map((one) => model.holderOf(one))).toEqual(Array(7).fill('b'));
    expect(b.routing.report().filter(({ confirmedAt }) => confirmedAt === null)).toEqual([]);
  });

  it('wins against a move of the former holder that is still running', async () => {
    const { a, b, model } = await start();
    a.hold(IP);
    await pass(delayMs / 2);
    a.hold();
    b.hold(IP);
    await pass(3 * delayMs);
    expect(model.moves.map(({ to }) => to)).toEqual(['a', 'b']);
  });

  it('corrects a move in the console, and names the server', async () => {
    const { a, model } = await start();
    a.hold(IP);
    await pass(10 * MINUTE);
    await model.route(IP, 'b');
    await pass(checkMs + delayMs + SECOND);
    expect(a.status()).toMatchObject({ routedTo: 'a', correctedFrom: 'b', fault: null });
    await pass(15 * MINUTE);
    expect(a.status()?.correctedFrom).toBeNull();
  });

  it.each([
    ['down', 'unreachable'],
    ['rate-limited', 'rate-limited'],
    ['locked', 'locked'],
    ['lying', 'not-moved'],
    ['failing', 'failed'],
  ] as const)('names an API that is %s for an hour, stays below its limits, and recovers', async (fault, code) => {
    await start(MANY);
    rig.model.fault = fault;
    rig.a.hold(...MANY.slice(0, 3));
    rig.b.hold(...MANY.slice(3));
    await pass(HOUR);
    expect(rig.a.status()).toMatchObject({ confirmedAt: null, fault: { code } });
    if (fault === 'rate-limited') expect(rig.model.calls.length).toBeLessThan(type === 'hetzner-cloud' ? 1500 : 100);
    else expect(rig.countRefusals()).toBe(0);
    rig.model.fault = null;
    // By now, a node may retry only every 20 seconds at Cloud, and every four minutes at Robot.
    await pass(15 * delayMs + 2 * MINUTE);
    expect(MANY.map((one) => rig.model.holderOf(one)).join('')).toBe('aaabbb');
    expect(rig.a.status()?.fault).toBeNull();
  });

  it('keeps calls for a failover while it retries another address', async () => {
    const { a, model } = await start([IP, ...MANY]);
    model.fault = 'locked';
    a.hold(...MANY);
    await pass(HOUR);
    model.fault = null;
    a.hold(IP, ...MANY);
    await pass(delayMs + SECOND);
    expect(model.holderOf(IP)).toBe('a');
  });

  it('names a slow move', async () => {
    const { a, model } = await start();
    model.delayMs = 2 * delayMs + 30 * SECOND;
    a.hold(IP);
    await pass(model.delayMs - SECOND);
    expect(a.status()?.fault?.code).toBe('slow');
  });

  it('damps two holders, and settles when one gives up', async () => {
    await start();
    for (const node of [rig.a, rig.b]) node.hold(IP);
    await pass(HOUR);
    expect(rig.model.moves.length).toBeLessThan(25);
    expect(rig.countRefusals()).toBe(0);
    while (rig.a.status()?.fault?.code !== 'contested') await pass(SECOND);
    rig.a.hearsOtherDirector = true;
    await pass(SECOND);
    rig.b.hold();
    rig.a.hearsOtherDirector = false;
    await pass(delayMs + SECOND);
    expect(rig.model.holderOf(IP)).toBe('a');
  });

  it('leaves the address with the side of a partition that can serve', async () => {
    const { a, b, model } = await start();
    a.hold(IP);
    await pass(5 * MINUTE);
    b.hold(IP);
    [a.side, b.side] = ['claiming', 'isolated'];
    await pass(20 * MINUTE);
    expect(model.moves.map(({ to }) => to)).toEqual(['a', 'b', 'a']);
    for (let round = 0; round < 3; round += 1) {
      await model.route(IP, 'b');
      await pass(checkMs + delayMs + SECOND);
      expect(model.holderOf(IP)).toBe('a');
    }
  });

  it('lets a network follow only its first address', async () => {
    const { a, b, model } = await start([NETWORK]);
    a.hold('2001:db8:5::1');
    b.hold('2001:db8:5::2');
    await pass(10 * MINUTE);
    expect(model.moves).toEqual([{ address: NETWORK, to: 'a' }]);
    expect(b.status()?.fault?.code).toBe('split');
  });

  it('notices revoked credentials on a standby, and accepts new ones at once', async () => {
    const { a, model } = await start();
    model.secret = 'renewed';
    await pass(5 * MINUTE);
    expect(a.status()?.fault?.code).toBe('bad-credentials');
    a.configure({ secret: 'renewed' });
    await pass(SECOND);
    expect(a.status()).toMatchObject({ fault: null, checkedAt: expect.any(String) as unknown });
  });

  it('stays below the limits while agents restart every few seconds', async () => {
    await start(MANY);
    rig.a.hold(...MANY);
    for (let round = 0; round < 400; round += 1) {
      await pass(3 * SECOND);
      for (const node of [rig.a, rig.b]) node.restart();
    }
    expect(rig.countRefusals()).toBe(0);
    expect(rig.model.calls.length).toBeLessThan(1500);
  });

  it('names a server or an address that the account does not have', async () => {
    const { a, b } = await start();
    a.configure({ networks: [{ address: '198.51.100.99', prefixLength: 32, usedAddresses: [] }] });
    b.configure({ nodes: [{ id: 'b', name: 'b', addresses: ['10.0.0.2'] }] });
    await pass(SECOND);
    expect([a, b].map((node) => node.status()?.fault?.code)).toEqual(['unknown-address', 'unknown-server']);
  });

  it('holds up a shutdown until the address has left, but not for ever', async () => {
    const { a, b, model } = await start();
    a.hold(IP);
    await pass(HOUR);
    a.hold();
    b.hold(IP);
    const holderAtEnd = a.routing.awaitDeparture().then(() => model.holderOf(IP));
    await pass(90 * SECOND);
    expect(await holderAtEnd).toBe('b');
    b.hold();
    const outcome = b.routing.awaitDeparture().catch(String);
    await pass(90 * SECOND);
    expect(await outcome).toContain('still routes');
  });
});

it('never makes the third failed login at Robot, with many addresses, restarts and wrong passwords', async () => {
  const { a, model } = createRig('hetzner-robot', MANY, MINUTE);
  await pass(MINUTE);
  model.secret = 'renewed';
  a.hold(...MANY);
  for (let round = 0; round < 60; round += 1) {
    await pass(30 * SECOND);
    a.configure({ secret: `wrong-${round}` });
    a.restart();
  }
  a.configure({ secret: 'renewed' });
  await pass(13 * MINUTE);
  expect([...model.robot.blockedAtMs]).toEqual([]);
  expect(model.moves).toHaveLength(MANY.length);
});

it('moves no Robot subnet of which only one address is listed', async () => {
  const { a, model } = createRig('hetzner-robot', ['198.51.100.0/28'], SECOND);
  a.configure({ networks: [{ address: IP, prefixLength: 32, usedAddresses: [IP] }] });
  a.hold(IP);
  await pass(MINUTE);
  expect(a.status()?.fault?.message).toContain('moves 198.51.100.0/28 as a whole');
  expect(model.moves).toEqual([]);
});

it('finds a read-only Cloud token before it is needed', async () => {
  const { a, model } = createRig('hetzner-cloud', [IP], SECOND);
  model.fault = 'read-only';
  await pass(SECOND);
  expect(a.status()?.fault?.code).toBe('bad-credentials');
});

it('unassigns a floating IP first if Cloud demands it', async () => {
  const { a, model } = createRig('hetzner-cloud', [IP], SECOND);
  await model.route(IP, 'b');
  model.fault = 'must-unassign';
  a.hold(IP);
  await pass(5 * SECOND);
  expect(model.moves.map(({ to }) => to)).toEqual(['b', null, 'a']);
});
