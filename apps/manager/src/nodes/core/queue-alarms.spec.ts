import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { SystemClock } from '../../platform/config/clock.js';
import type { Alarm, AlarmCode, NewAlarm } from '../../records/alarms/alarm.js';
import { QUEUE, QueueAlarms } from './queue-alarms.js';

describe(QueueAlarms.name, () => {
  const raised = new Map<AlarmCode, Pick<Alarm, 'lastAt'>>();
  const redis = { answersForMs: 1000 as number | null, silentForMs: 0 };
  const alarms = {
    raised: (code: AlarmCode) => Promise.resolve(new Map(raised.has(code) ? [[QUEUE.id, raised.get(code)]] : [])),
    raise: (_tx: unknown, { code }: NewAlarm) => Promise.resolve(raised.set(code, { lastAt: new Date() })),
    clear: (_tx: unknown, code: AlarmCode) => Promise.resolve(raised.delete(code)),
  };
  const transactor = { run: (work: (tx: unknown) => Promise<unknown>) => work({}) };
  let loop: QueueAlarms;
  const look = async (ms = 5000): Promise<AlarmCode[]> => {
    await vi.advanceTimersByTimeAsync(ms);
    return [...raised.keys()];
  };

  beforeEach(() => {
    vi.useFakeTimers();
    raised.clear();
    const parts = [redis, transactor, alarms, new SystemClock()] as unknown;
    loop = new QueueAlarms(...(parts as ConstructorParameters<typeof QueueAlarms>));
    loop.onApplicationBootstrap();
  });
  afterEach(async () => {
    await loop.onApplicationShutdown();
    vi.useRealTimers();
  });

  it('raises an alarm until Redis responds again', async () => {
    Object.assign(redis, { answersForMs: null, silentForMs: 8000 });
    expect(await look()).toEqual([]);
    redis.silentForMs = 12_000;
    expect(await look()).toEqual(['queue-silent']);
    Object.assign(redis, { answersForMs: 0, silentForMs: 0 });
    expect(await look()).toEqual([]);
  });

  it('clears the alarm of a previous manager only after Redis has responded', async () => {
    raised.set('queue-silent', { lastAt: new Date() });
    Object.assign(redis, { answersForMs: null, silentForMs: 3000 });
    expect(await look()).toEqual(['queue-silent']);
    Object.assign(redis, { answersForMs: 400, silentForMs: 0 });
    expect(await look()).toEqual([]);
  });

  it('clears the alarm about a script from an unknown sender after an hour without another', async () => {
    raised.set('unknown-script', { lastAt: new Date() });
    expect(await look(3_000_000)).toEqual(['unknown-script']);
    expect(await look(610_000)).toEqual([]);
  });
});
