import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import type { IdentityStore } from '../identity/identity.store.js';
import type { Clock } from '../shared/clock.js';
import { Log } from '../shared/log.js';
import { QueueConnection, type QueueConnectionOptions, type QueueSession } from './queue-connection.js';

const QUORUM_IP = '127.0.0.1';
const MANAGERS = ['127.0.0.2', '127.0.0.3'];
const refuse = () => Promise.reject(new Error('WRONGPASS invalid username-password pair'));
const timeOut = () => Promise.reject(new Error('connect ETIMEDOUT'));
const openSession = (): Promise<QueueSession> => {
  const session = { close: () => Promise.resolve() };
  const ended = new Promise<string>((abandon) => void Object.assign(session, { abandon }));
  return Promise.resolve({ ...session, ended } as QueueSession);
};

/** Returns a function that lets time pass, and then returns the connection's status. */
function connect(options: Pick<QueueConnectionOptions, 'open' | 'isManagerReady' | 'managerAddresses' | 'knock'>) {
  let nowMs = 0;
  const clock: Clock = {
    now: () => new Date(nowMs),
    monotonicMs: () => nowMs,
    sleep: (ms) => {
      nowMs += ms;
      return nextTurn();
    },
  };
  const member = { clusterId: 'main', endpoints: { addresses: [QUORUM_IP] } };
  const connection = new QueueConnection({
    identity: { member: () => member, onChange: () => undefined } as unknown as IdentityStore,
    outbox: { attach: () => undefined, detach: () => undefined },
    onJob: () => Promise.resolve(),
    ...options,
    serverName: () => 'manager',
    clock,
    log: new Log(
      'error',
      () => undefined,
      () => clock.now(),
    ),
    random: () => 0.5,
    onConnected: () => undefined,
  });
  const statusAfter = async (seconds: number): Promise<unknown> => {
    for (const untilMs = nowMs + seconds * 1000; nowMs < untilMs;) await clock.sleep(100);
    return connection.status();
  };
  connection.start();
  onTestFinished(() => connection.stop());
  return statusAfter;
}

it('says that the node was removed only when a ready manager keeps refusing it', async () => {
  let isReady = false;
  const statusAfter = connect({ open: refuse, isManagerReady: () => Promise.resolve(isReady) });
  const waiting = { isExpelled: false, lastFault: expect.stringContaining('has not let this node in yet') as string };
  expect(await statusAfter(600)).toMatchObject(waiting);
  isReady = true;
  expect(await statusAfter(10)).toMatchObject(waiting);
  expect(await statusAfter(30)).toMatchObject({ isExpelled: true });
});

it('learns of its removal although the overlay no longer leads to the manager', async () => {
  const statusAfter = connect({
    open: ({ address }) => (address === QUORUM_IP ? timeOut() : refuse()),
    isManagerReady: (_member, address) => Promise.resolve(address === MANAGERS[1]),
    managerAddresses: () => MANAGERS,
  });
  expect(await statusAfter(60)).toMatchObject({ isExpelled: true });
});

it('follows the active manager at its own address, until the quorum IP can be reached', async () => {
  let ready = [MANAGERS[1]];
  const statusAfter = connect({
    open: ({ address }) => (address === QUORUM_IP && !ready.includes(QUORUM_IP) ? timeOut() : openSession()),
    isManagerReady: (_member, address) => Promise.resolve(ready.includes(address)),
    managerAddresses: () => MANAGERS,
  });
  expect(await statusAfter(60)).toMatchObject({ address: MANAGERS[1] });
  ready = [MANAGERS[0]];
  expect(await statusAfter(60)).toMatchObject({ address: MANAGERS[0] });
  ready = [MANAGERS[0], QUORUM_IP];
  expect(await statusAfter(60)).toMatchObject({ address: QUORUM_IP });
});

it("gets through the manager's firewall from a new address, which the overlay's peers do not accept yet", async () => {
  const opened = new Set<string>();
  const statusAfter = connect({
    open: ({ address }) => (address === QUORUM_IP ? timeOut() : openSession()),
    knock: (_member, address) => void opened.add(address),
    isManagerReady: (_member, address) => Promise.resolve(address === MANAGERS[1] && opened.has(address)),
    managerAddresses: () => MANAGERS,
  });
  expect(await statusAfter(60)).toMatchObject({ address: MANAGERS[1] });
});
