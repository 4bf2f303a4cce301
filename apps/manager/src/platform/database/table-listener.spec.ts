import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { BackgroundLoop } from '../common/background-loop.js';
import { TableListener } from './table-listener.js';

class DrainLoop extends BackgroundLoop {
  runs = 0;
  isDue = false;
  duringRun = (): void => undefined;

  constructor() {
    super(1000);
  }

  protected work(): Promise<void> {
    this.runs += 1;
    this.sleepUntilChanged(['drain'], () => this.isDue);
    this.duringRun();
    return Promise.resolve();
  }
}

let loop: DrainLoop;
let notify: (payload: string) => void;
let isDelivering: boolean;

async function countRuns(seconds: number): Promise<number> {
  const before = loop.runs;
  await vi.advanceTimersByTimeAsync(seconds * 1000);
  return loop.runs - before;
}

beforeEach(async () => {
  vi.useFakeTimers();
  isDelivering = true;
  const notifications = {
    listen: (_channel: string, handler: typeof notify) => (notify = handler),
    announce: (_tx: unknown, _channel: string, payload: string) => {
      if (isDelivering) notify(payload);
      return Promise.resolve();
    },
    reconnect: () => notify(''),
  };
  const tableChanges = new TableListener(notifications as never, {} as never);
  loop = Object.assign(new DrainLoop(), { tableChanges } as object);
  tableChanges.onApplicationBootstrap();
  loop.onApplicationBootstrap();
  await countRuns(4);
});

afterEach(() => {
  vi.useRealTimers();
});

it('lets a loop sleep, apart from a run every five minutes', async () => {
  notify('store');
  expect([await countRuns(290), await countRuns(20)]).toEqual([0, 1]);
});

it.each(['drain', ''])('wakes a loop at its next interval after the notification "%s"', async (payload) => {
  notify(payload);
  expect([await countRuns(1), await countRuns(10)]).toEqual([1, 0]);
});

it('runs a loop again if a commit arrives while the loop is going to sleep', async () => {
  loop.duringRun = () => notify('drain');
  notify('drain');
  expect(await countRuns(3)).toBe(3);
});

it('keeps a loop awake after a run that failed', async () => {
  loop.duringRun = () => {
    throw new Error('The database is down');
  };
  notify('drain');
  expect(await countRuns(3)).toBe(3);
});

it('wakes a loop when its own condition is met', async () => {
  loop.isDue = true;
  expect(await countRuns(1)).toBe(1);
});

it('lets a loop poll while no notifications arrive', async () => {
  isDelivering = false;
  await countRuns(3);
  expect(await countRuns(30)).toBe(30);
});
