import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { ObservedState } from '#libs/domain';
import type { Alarm, AlarmCode, NewAlarm } from '../../../records/alarms/alarm.js';
import { SystemClock } from '../../../platform/config/clock.js';
import type { NewEvent } from '../../../records/events/event.js';
import { SinceTracker } from './since-tracker.js';
import { StateJudge } from './state-judge.js';
import { StatusWatch } from './status-watch.js';

/** Runs the watch on one virtual service and records what the watch reports. A test can make database writes fail. */
class Rig {
  service = { id: 'S', name: 'web', isEnabled: true, providedAt: null };
  state: ObservedState = 'up';
  reason = 'because';
  lasting: string | undefined;
  applying: object | null = null;
  servers = [{ adminState: 'enabled', desired: { weight: 1 } }];
  isDeleted = false;
  machines: { id: string; name: string; state: string; isInMaintenance: boolean; joinedAt: Date }[] = [];
  nodeState: ObservedState = 'up';
  /** The time since which Redis has been responding. */
  answersForMs: number | null = 3_600_000;
  isDatabaseAway = false;
  alarm: Alarm | null = null;
  readonly told: string[] = [];
  readonly watch: StatusWatch;

  constructor() {
    const run = async (work: (tx: unknown) => Promise<void>): Promise<void> => {
      const [told, alarm] = [this.told.length, this.alarm];
      await work({ query: (statement: string) => Promise.resolve(this.forgotten(statement)) });
      if (!this.isDatabaseAway) return;
      this.told.splice(told);
      this.alarm = alarm;
      throw new Error('Connection terminated unexpectedly');
    };
    const transactor = { run };
    const clock = new SystemClock();
    const tracker = new SinceTracker(transactor as never, clock);
    const current = {
      statusesOf: () =>
        Promise.resolve(new Map(this.machines.map(({ id }) => [id, { state: this.nodeState, reason: 'because' }]))),
      everyService: () => {
        const { state, reason, lasting, applying, servers } = this;
        const status = { state, reason, lasting, applying, servers, fresh: true };
        return Promise.resolve(this.isDeleted ? [] : [{ service: { ...this.service }, status }]);
      },
    };
    const machines = { list: () => Promise.resolve(this.machines) };
    const queue = { answersForMs: null };
    Object.defineProperty(queue, 'answersForMs', { get: () => this.answersForMs });
    const judge = new StateJudge(
      ...([current, machines, queue, clock] as unknown as ConstructorParameters<typeof StateJudge>),
    );
    const events = {
      record: (_tx: unknown, event: NewEvent) => this.tell(`${event.isEcho ? 'echo' : 'event'}: ${event.message}`),
    };
    this.watch = new StatusWatch(
      ...([judge, tracker, transactor, events, this.alarms(), clock] as unknown as ConstructorParameters<
        typeof StatusWatch
      >),
    );
  }

  private alarms(): object {
    return {
      raised: (code: AlarmCode) =>
        Promise.resolve(new Map(code === 'service-state' && this.alarm !== null ? [['S', this.alarm]] : [])),
      raise: async (_tx: unknown, alarm: NewAlarm) => {
        this.alarm = { ...alarm, raisedAt: this.alarm?.raisedAt ?? new Date() } as Alarm;
        await this.tell(`raise ${alarm.severity}: ${alarm.message}`);
        return true;
      },
      restate: (_tx: unknown, alarm: NewAlarm) => this.tell(`restate: ${alarm.message}`),
      clear: async (_tx: unknown, _code: string, _id: string, ending: (cleared: Alarm) => string) => {
        if (this.alarm === null) return false;
        await this.tell(`clear: ${ending(this.alarm)}`);
        this.alarm = null;
        return true;
      },
    };
  }

  private tell(word: string): Promise<void> {
    this.told.push(word);
    return Promise.resolve();
  }

  private forgotten(statement: string): [] {
    if (statement.startsWith('DELETE FROM observed_status')) this.told.push('forget');
    return [];
  }

  /** Returns what the watch reports during the next two checks. */
  async look(): Promise<string[]> {
    this.told.length = 0;
    await vi.advanceTimersByTimeAsync(2000);
    return [...this.told];
  }
}

describe(StatusWatch.name, () => {
  let rig: Rig;
  const begin = async (): Promise<void> => {
    rig.watch.onApplicationBootstrap();
    await vi.advanceTimersByTimeAsync(30_000);
  };

  beforeEach(async () => {
    vi.useFakeTimers();
    rig = new Rig();
    await begin();
  });
  afterEach(async () => {
    await rig.watch.onApplicationShutdown();
    vi.useRealTimers();
  });

  it('reports a change once, in one line, and reports its duration when it ends', async () => {
    rig.state = 'down';
    expect(await rig.look()).toEqual(['raise error: web is down: because', 'echo: web is down: because']);
    await vi.advanceTimersByTimeAsync(2000);
    expect(await rig.look()).toEqual([]);
    rig.state = 'up';
    expect(await rig.look()).toEqual(['clear: web was down for 6 s.', 'echo: web is up: because']);
  });

  it('updates a raised alarm to the current state', async () => {
    rig.state = 'degraded';
    rig.reason = 'refused (3 in a row)';
    rig.lasting = 'refused';
    expect(await rig.look()).toContain('raise warning: web is degraded: refused');
    rig.reason = 'refused (4 in a row)';
    expect(await rig.look()).toEqual([]);
    rig.reason = 'silent';
    rig.lasting = undefined;
    expect(await rig.look()).toEqual(['restate: web is degraded: silent']);
    rig.state = 'down';
    expect(await rig.look()).toContain('raise error: web is down: silent');
    rig.state = 'up';
    expect((await rig.look())[0]).toBe('clear: web was not up for 8 s.');
  });

  it('reports nothing about states that a running operation causes or an admin intends', async () => {
    rig.state = 'down';
    rig.applying = {};
    expect(await rig.look()).toEqual([]);
    rig.applying = null;
    rig.servers = [{ adminState: 'drain', desired: { weight: 0 } }];
    expect(await rig.look()).toEqual(['event: web is down: because']);
    rig.servers = [{ adminState: 'enabled', desired: { weight: 1 } }];
    expect(await rig.look()).toEqual(['raise error: web is down: because']);
  });

  it('lets the alarm of a silent director cover its services, also once it is back', async () => {
    rig.state = 'unknown';
    expect(await rig.look()).toEqual(['echo: web is unknown: because']);
    rig.state = 'up';
    expect(await rig.look()).toEqual(['echo: web is up: because']);
    rig.state = 'unknown';
    await rig.look();
    rig.state = 'down';
    expect(await rig.look()).toEqual(['raise error: web is down: because', 'echo: web is down: because']);
  });

  it('blames no node while Redis is down, and reports silent nodes once Redis is back', async () => {
    rig.machines = [{ id: 'N', name: 'node-1', state: 'member', isInMaintenance: false, joinedAt: new Date(0) }];
    await rig.look();
    rig.answersForMs = null;
    rig.nodeState = 'unknown';
    expect(await rig.look()).toEqual(['echo: node-1 is unknown: because']);
    rig.answersForMs = 1000;
    expect(await rig.look()).toEqual([]);
    rig.answersForMs = 60_000;
    expect(await rig.look()).toEqual(['raise error: node-1 is unknown: because']);
    rig.nodeState = 'up';
    expect((await rig.look())[0]).toMatch(/^clear: node-1 was unknown for /);
  });

  it('gives a new node time to send its first report', async () => {
    rig.machines = [{ id: 'N', name: 'node-1', state: 'member', isInMaintenance: false, joinedAt: new Date() }];
    rig.nodeState = 'unknown';
    expect(await rig.look()).toEqual([]);
    await vi.advanceTimersByTimeAsync(8000);
    expect(rig.told).toEqual([]);
    await vi.advanceTimersByTimeAsync(4000);
    expect(rig.told).toEqual(['raise error: node-1 is unknown: because']);
  });

  it('raises the alarm of a service that is still down when it is enabled', async () => {
    rig.service.isEnabled = false;
    rig.state = 'down';
    expect(await rig.look()).toEqual(['event: web is down: because']);
    rig.service.isEnabled = true;
    expect(await rig.look()).toEqual(['raise error: web is down: because']);
    rig.service.isEnabled = false;
    expect(await rig.look()).toEqual(['clear: Alarm cleared because it is disabled: web is down: because']);
  });

  it('continues an alarm that another manager raised', async () => {
    await rig.watch.onApplicationShutdown();
    rig = new Rig();
    rig.alarm = { severity: 'error', message: 'web is down: before', raisedAt: new Date() } as Alarm;
    rig.told.length = 0;
    await begin();
    expect(rig.told).toEqual([expect.stringMatching(/^clear: /)]);
  });

  it('reports a change that it could not store as soon as the database works again', async () => {
    rig.isDatabaseAway = true;
    rig.state = 'down';
    expect(await rig.look()).toEqual([]);
    rig.isDatabaseAway = false;
    expect(await rig.look()).toHaveLength(2);
  });

  it('ends the alarm of a service that was deleted while it was down, and forgets the service', async () => {
    rig.state = 'down';
    await rig.look();
    rig.isDeleted = true;
    rig.isDatabaseAway = true;
    expect(await rig.look()).toEqual([]);
    rig.isDatabaseAway = false;
    expect((await rig.look())[0]).toBe('forget');
    expect(await rig.look()).toEqual([]);
  });
});
