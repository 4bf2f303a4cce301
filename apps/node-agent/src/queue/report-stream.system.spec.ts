import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { nextEntry, reportsTaken, reportStream, type Report } from '#libs/contracts';
import { EmbeddedRedis } from '#libs/testing';
import { CommandJournal } from '../commands/command-journal.js';
import { EventBuffer } from '../reports/event-buffer.js';
import type { NewEvent } from '../shared/new-event.js';
import { ReportOutbox } from '../reports/report-outbox.js';
import { Log } from '../shared/log.js';
import { StateDirectory } from '../shared/state-directory.js';
import { StatisticsCollector } from '../load-balancing/statistics/statistics-collector.js';
import { BusyDirector } from '../testing/busy-director.js';
import { FakeClock } from '../testing/fake-clock.js';
import { ReportStream } from './report-stream.js';

const MIB = 1024 * 1024;
const silent = new Log('error', () => undefined, () => new Date()); // prettier-ignore

describe(ReportStream.name, () => {
  let folder: string;
  let redis: EmbeddedRedis;
  let client: Redis;
  const memory = async (): Promise<number> => Number(/^used_memory:(\d+)/m.exec(await client.info('memory'))?.[1]);

  /** All parts between a director's kernel and Redis, with a clock that runs fast. */
  class Rig {
    readonly clock = new FakeClock();
    readonly director: BusyDirector;
    readonly outbox: ReportOutbox;
    private stream: ReportStream;

    constructor(name: string, services: number, serversEach: number) {
      this.director = new BusyDirector(services, serversEach, this.clock);
      this.stream = new ReportStream(client, this.director.machineId);
      const state = new StateDirectory(join(folder, name));
      const events = new EventBuffer(state, () => undefined);
      const { clock } = this;
      this.outbox = new ReportOutbox({ journal: new CommandJournal(state), events, clock, log: silent });
      const collector = new StatisticsCollector({
        services: () => this.director.services,
        statistics: () => Promise.resolve(this.director.statistics()),
        onReady: () => this.outbox.pump(),
        clock,
        log: silent,
      });
      this.outbox.offerStatistics(collector);
      this.outbox.attach({
        countUnreadRuns: () => this.stream.countUnreadRuns(),
        hasSpace: (kind) => this.stream.hasSpace(kind),
        write: (report) => this.stream.write(report),
        abandon: (reason) => expect.fail(reason),
      });
      collector.start();
    }

    reconnect(): void {
      this.stream = new ReportStream(client, this.director.machineId);
    }

    /** Advances the clock by `seconds`, and sends a node report every `reportEvery` seconds. */
    async live(seconds: number, reportEvery: number, step = 1): Promise<void> {
      for (let second = step; second <= seconds; second += step) {
        this.clock.pass(step * 1000);
        await new Promise(setImmediate);
        if (second % reportEvery === 0) this.outbox.machineReport(this.director.machineReport());
        await this.outbox.flushed();
      }
    }

    /**
     * Reads all reports as the manager does: removes them from the stream, and records for the node how far it has
     * read.
     */
    async take(): Promise<Report[]> {
      const { machineId } = this.director;
      const entries = await client.xrange(reportStream(machineId), '-', '+');
      const last = entries.at(-1)?.[0];
      if (last === undefined) return [];
      await client.xtrim(reportStream(machineId), 'MINID', '=', nextEntry(last));
      await client.set(reportsTaken(machineId), last);
      return entries.map(([, fields]) => JSON.parse(fields[1] ?? '') as Report);
    }

    /** Returns all reports that a manager would receive if it came back now. */
    async catchUp(): Promise<Report[]> {
      const all: Report[] = [];
      for (let found = await this.take(); found.length > 0; found = await this.take()) {
        all.push(...found);
        this.outbox.pump();
        await this.outbox.flushed();
      }
      return all;
    }
  }

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'directorate-stream-'));
    redis = new EmbeddedRedis({ dir: join(folder, 'redis') });
    await redis.start();
    client = new Redis({ path: redis.socket, username: 'manager', password: redis.password });
  });
  afterAll(async () => {
    client.disconnect();
    await redis.stop();
    await rm(folder, { recursive: true, force: true });
  });
  afterEach(() => client.flushall());

  const happened = (message: string): NewEvent => ({
    event: 'health-changed',
    severity: 'warning',
    subject: 'shop',
    message,
    steps: [],
  });
  const secondsIn = (reports: readonly Report[]): number =>
    reports
      .flatMap((one) => (one.kind === 'statistics' ? one.frames : []))
      .reduce((sum, { seconds }) => sum + seconds, 0);

  it('loses nothing during an hour without the manager, and uses little Redis memory', async () => {
    const rigs = ['a', 'b', 'c'].map((name) => new Rig(name, 15, 10));
    for (const rig of rigs) {
      // Ten seconds is the longest interval at which a busy director reads its kernel. Even so, an hour produces more
      // reports than the stream can hold.
      await rig.live(40, 10, 10);
      await rig.take();
      rig.outbox.event(happened('a server died'));
      await rig.live(3600, 10, 10);
      rig.outbox.event(happened('it is back'));
      await rig.outbox.flushed();
    }
    expect(await memory()).toBeLessThan(32 * MIB);
    for (const rig of rigs) {
      const told = await rig.catchUp();
      expect(told.filter(({ kind }) => kind === 'machine')).toHaveLength(1);
      expect(told.flatMap((one) => (one.kind === 'event' ? [one.message] : []))).toEqual([
        'a server died',
        'it is back',
      ]);
      expect(secondsIn(told)).toBeGreaterThan(3500);
    }
  }, 120_000);

  it('limits what a director with ten thousand servers writes when nothing is ever read', async () => {
    const rig = new Rig('large', 200, 50);
    await rig.live(20, 5);
    expect(await memory()).toBeLessThan(40 * MIB);
    // Each new session must count the entries that the previous session left in the stream.
    for (let session = 0; session < 4; session += 1) {
      rig.reconnect();
      await rig.live(5, 5);
    }
    expect(await memory()).toBeLessThan(40 * MIB);
    expect((await rig.take()).filter(({ kind }) => kind === 'machine')).toHaveLength(1);
  }, 120_000);
});
