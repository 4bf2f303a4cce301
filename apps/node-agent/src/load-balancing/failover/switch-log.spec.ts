import { setImmediate as settled } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import type { Advert } from '#libs/host';
import { systemClock } from '../../shared/clock.js';
import { Log } from '../../shared/log.js';
import { sharedIps } from '../../testing/shared-ips.js';
import { Adverts } from './adverts.js';
import type { Census } from './connections/census.js';
import { SwitchLog } from './switch-log.js';

const silent = new Log('error', () => undefined, () => new Date()); // prettier-ignore

interface Course {
  readonly heard?: readonly Partial<Advert>[];
  readonly theirs?: Census;
  readonly startedMs?: number;
  readonly polledMs?: number;
  readonly isCutOff?: boolean;
}

/**
 * keepalived takes over the addresses at 1000 ms. The local kernel has seven connections, and lacks one that the other
 * director has.
 */
async function certificates({ heard = [{}], theirs, startedMs = 0, polledMs = 1500, isCutOff = false }: Course) {
  let nowMs = startedMs;
  const clock = { ...systemClock, now: () => new Date(nowMs) };
  const arrived = heard.map((part) => ({ from: '10.0.0.3', routerId: 51, priority: 250, atMs: 690, ...part }));
  const log = new SwitchLog({
    signs: { takenAtMs: () => Promise.resolve(1000) },
    adverts: new Adverts(() => ({ read: () => arrived.splice(0), close: () => undefined }), clock, silent),
    table: { open: () => Promise.resolve({ count: 7, prints: [] }), missing: () => Promise.resolve(1) },
    channel: { request: () => settled(theirs ?? null) },
    clock,
    onChange: () => undefined,
  });
  nowMs = polledMs;
  await log.poll(sharedIps(), false);
  await log.poll(sharedIps(), isCutOff);
  await settled();
  return log.report();
}

describe(SwitchLog.name, () => {
  it.each<[string, Course, object[]]>([
    ['a death', {}, [{ from: 'dir-2', cause: 'failure', gapMs: 310, connectionsKept: 7, connectionsLost: null }]],
    [
      'a handover',
      { heard: [{}, { priority: 0, atMs: 992 }, { atMs: 1400 }], theirs: { count: 3, prints: [1, 2, 3] } },
      [{ cause: 'handover', gapMs: 8, connectionsKept: 2, connectionsLost: 1 }],
    ],
    ['a table that is too large to compare', { theirs: { count: 9000, prints: [1] } }, [{ connectionsLost: null }]],
    ['a deaf director', { heard: [{ priority: 100, atMs: 950 }] }, [{ cause: 'failure', gapMs: null }]],
    ['adverts of strangers', { heard: [{ from: '10.0.0.9' }, { routerId: 52 }] }, [{ cause: 'start', from: null }]],
    ['a look that comes late', { polledMs: 60_000 }, [{ gapMs: null, connectionsKept: null }]],
    ['a takeover before its start', { startedMs: 1200 }, []],
    ['its own isolation', { isCutOff: true }, []],
  ])('reports only what it knows after %s', async (_what, course, told) => {
    expect(await certificates(course)).toMatchObject(told);
  });
});
