import { beforeEach, expect, it } from 'vitest';
import type { ManagerWatchdogSection } from '#libs/contracts';
import { Log } from '../../shared/log.js';
import { FakeClock } from '../../testing/fake-clock.js';
import { ManagerWatchdog } from './manager-watchdog.js';

const ALL = ['a', 'b', 'c'];

let clock: FakeClock;
let section: ManagerWatchdogSection;
let lookouts: Map<string, ManagerWatchdog>;
/**
 * The nodes whose reports a manager accepts, the nodes that reach no mail server, and the nodes that reach no other
 * manager watchdog.
 */
let served: string[], mailless: string[], apart: string[];
const mails: string[] = [];
let lostMajority: string | null = null;
let lastMail = '';

function start(name: string): void {
  let taken = 0;
  const lookout = new ManagerWatchdog({
    document: () => ({ machineId: name, name, sections: { lookout: section } }),
    lastTaken: () => Promise.resolve(String(served.includes(name) ? ++taken : taken)),
    queryPeer: ({ machineId }) => {
      const other = apart.includes(name) || apart.includes(machineId) ? undefined : lookouts.get(machineId);
      return other === undefined ? Promise.reject(new Error('no answer')) : Promise.resolve(other.status());
    },
    lostMajority: () => lostMajority,
    deliver: (notice) => {
      const { subject } = notice;
      lastMail = JSON.stringify(notice);
      if (mailless.includes(name)) return Promise.resolve('no route');
      mails.push(`${name} ${/Resolved|Not acknowledged/.exec(subject)?.[0] ?? 'Alarm'}`);
      return Promise.resolve(null);
    },
    clock,
    log: new Log(
      'error',
      () => undefined,
      () => clock.now(),
    ),
  });
  lookouts.set(name, lookout);
}

async function mailsIn(seconds: number): Promise<string[]> {
  for (let passed = 0; passed < seconds; passed += 3) {
    clock.pass(3000);
    await Promise.all([...lookouts.values()].map((one) => one.check()));
  }
  return mails.splice(0);
}

beforeEach(async () => {
  section = {
    lookouts: ALL.map((machineId) => ({ machineId, addresses: ['192.0.2.1'], agentPort: 7480 })),
    patienceSeconds: 120,
    cluster: 'main',
    repeatMinutes: null,
    mutedUntil: null,
    isInMaintenance: false,
    audience: { emails: ['admin@shop.example'], phones: [], escalation: null },
    ways: { mail: null, provider: null, snmp: null },
  };
  [clock, lookouts, served, mailless, apart] = [new FakeClock(), new Map<string, ManagerWatchdog>(), ALL, [], []];
  for (const name of ALL) start(name);
  await mailsIn(10);
  served = [];
});

it('waits out a restart, then reports each outage and its end once', async () => {
  for (let outage = 0; outage < 2; outage++) {
    served = [];
    expect(await mailsIn(110)).toEqual([]);
    expect(await mailsIn(900)).toEqual(['a Alarm']);
    served = ALL;
    expect(await mailsIn(900)).toEqual(['a Resolved']);
  }
});

it('names the missing voters', async () => {
  lostMajority = 'No majority: witness does not answer.';
  await mailsIn(130);
  lostMajority = null;
  expect(lastMail).toContain('No majority: witness does not answer.');
});

it('sends nothing while another watchdog reaches the manager', async () => {
  served = ['c'];
  expect(await mailsIn(900)).toEqual([]);
});

it('takes over from a watchdog that is cut off or has died', async () => {
  mailless = ['a'];
  expect(await mailsIn(900)).toEqual(['b Alarm']);
  lookouts.delete('b');
  expect(await mailsIn(900)).toEqual(['c Alarm']);
});

it('raises no alarm after it was cut off itself', async () => {
  [served, mailless, apart] = [['b', 'c'], ['a'], ['a']];
  await mailsIn(900);
  [mailless, apart] = [[], []];
  expect(await mailsIn(900)).toEqual(['a Resolved']);
});

it('is silent while muted, and notifies once afterwards', async () => {
  section.mutedUntil = new Date(clock.now().getTime() + 1_000_000).toISOString();
  expect(await mailsIn(900)).toEqual([]);
  expect(await mailsIn(900)).toEqual(['a Alarm']);
});

it('is silent while the manager is in maintenance', async () => {
  section.isInMaintenance = true;
  expect(await mailsIn(900)).toEqual([]);
});

it('notifies and repeats even if no manager was running when it started', async () => {
  section.repeatMinutes = 10;
  for (const name of ALL) start(name);
  expect(await mailsIn(900)).toEqual(['a Alarm', 'a Not acknowledged']);
});
