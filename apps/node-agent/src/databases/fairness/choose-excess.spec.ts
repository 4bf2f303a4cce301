import { expect, it } from 'vitest';
import { chooseExcess, type Session } from './choose-excess.js';

const GIB = 2 ** 30;
const IDLE = { siteId: 'shop', user: 'anna', busySeconds: 0, workingSeconds: 0, memoryBytes: 0, writtenBytes: 0 };
const choose = (sessions: readonly Partial<Session>[], isDiskShort = false): number[] =>
  chooseExcess(
    sessions.map((session, index) => ({ ...IDLE, ...session, id: String(index) })),
    { memoryBytes: 8 * GIB, isDiskShort },
  ).map(({ session }) => Number(session.id));

it('ends a login after seconds, and a transaction after hours', () => {
  const logins = [4, 5].map((busySeconds) => ({ siteId: null, busySeconds }));
  expect(choose([...logins, { busySeconds: 40_000 }, { busySeconds: 43_200 }])).toEqual([1, 3]);
});

it("ends a site's newest slow statements, and none of another site", () => {
  const slow = Array.from({ length: 10 }, (_, index) => ({ workingSeconds: 60 + index }));
  expect(choose([...slow, { workingSeconds: 59 }, { siteId: 'blog', workingSeconds: 61 }])).toEqual([1, 0]);
});

it('ends the largest connections of a site that has more than a quarter of the memory', () => {
  const sizes = [0.5, 1.5, 1].map((size) => ({ memoryBytes: size * GIB }));
  expect(choose([...sizes, { siteId: 'blog', memoryBytes: 2 * GIB }])).toEqual([1]);
});

it('ends heavy writers only when the disk is nearly full', () => {
  const writers = [{ writtenBytes: GIB }, { writtenBytes: 1000 }, { siteId: 'blog', writtenBytes: 2 ** 20 }];
  expect([choose(writers), choose(writers, true)]).toEqual([[], [0]]);
});
