import { Injectable, Logger, type OnApplicationBootstrap, type OnApplicationShutdown } from '@nestjs/common';
import type { Redis } from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';
import { isLaterEntry, nextEntry, REPORTS_TAKEN_SECONDS, reportsTaken, reportStream } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { Clock } from '../../../platform/config/clock.js';
import { Complaints } from '#libs/nest-kit';
import { rowsOf } from '../../../platform/database/rows-of.js';
import { sqlStateOf } from '../../../platform/database/sql-state.js';
import { Transactor } from '../../../platform/database/transactor.js';
import type { Machine } from '../../machines/machine.js';
import { MachineRepository } from '../../machines/machine.repository.js';
import { RedisConnections } from '../../../platform/redis/redis-connections.js';
import { RedisRuns } from '../../../platform/redis/redis-runs.js';
import { ReportIntake, type StreamEntry } from './report-intake.js';
import { STREAM_BEGIN, timeOf } from './stream-position.js';
import { type ChangeMark, TableChanges } from '../../../platform/common/table-changes.js';

const BLOCK_MS = 1000;
const RETRY_MS = 500;
/** The batch size per node. One report of a large director can be several MiB. */
const ENTRIES_AT_ONCE = 10;

type StreamReply = [key: string, entries: [id: string, fields: string[]][]][];

/**
 * Reads the report streams of all nodes with one blocking command on a dedicated connection. Stores the read position
 * in PostgreSQL, and trims stored entries from Redis.
 */
@Injectable()
export class ReportReader implements OnApplicationBootstrap, OnApplicationShutdown {
  private readonly complaints = new Complaints(new Logger(ReportReader.name));
  private readonly redis: Redis;
  private readonly cursors = new Map<string, string>();
  private listed: { readonly mark: ChangeMark; readonly machines: readonly Machine[] } | null = null;
  private offsetMs = 0;
  private caughtUpMs = performance.now();
  private running: Promise<void> | undefined;
  private readonly stopping = new AbortController();

  constructor(
    connections: RedisConnections,
    private readonly runs: RedisRuns,
    private readonly machines: MachineRepository,
    private readonly intake: ReportIntake,
    private readonly transactor: Transactor,
    private readonly tableChanges: TableChanges,
    private readonly clock: Clock,
  ) {
    this.redis = connections.connect('reports', { commandTimeout: BLOCK_MS * 10 });
    this.runs.onConnected(() => this.align());
  }

  onApplicationBootstrap(): void {
    this.running = this.run();
  }

  async onApplicationShutdown(): Promise<void> {
    this.stopping.abort();
    this.redis.disconnect();
    await this.running;
  }

  /** How long ago all streams were last read to their end and stored. */
  behindMs(): number {
    return performance.now() - this.caughtUpMs;
  }

  /** Returns when a stream entry was written, by the manager's clock. */
  timeOfEntry(id: string): Date {
    return timeOf(id, this.offsetMs, this.clock.now());
  }

  private async run(): Promise<void> {
    while (!this.stopping.signal.aborted) {
      try {
        if (!this.runs.isReady || this.redis.status !== 'ready') await sleep(100);
        else {
          await this.round();
          this.complaints.clear();
        }
      } catch (error) {
        this.complain(error);
        await sleep(RETRY_MS);
      }
    }
  }

  private complain(error: unknown): void {
    if (!this.stopping.signal.aborted) this.complaints.warn(`Reports cannot be processed: ${messageOf(error)}`);
  }

  private async listReportingMachines(): Promise<readonly Machine[]> {
    if (this.listed === null || this.listed.mark.mayHaveChanged(['machine'])) {
      const mark = this.tableChanges.mark();
      const all = await this.machines.list();
      this.listed = { mark, machines: all.filter(({ state }) => state === 'member' || state === 'leaving') };
    }
    return this.listed.machines;
  }

  private async round(): Promise<void> {
    const machines = await this.listReportingMachines();
    if (machines.length === 0) {
      await sleep(BLOCK_MS);
      return;
    }
    const keys = machines.map(({ id }) => reportStream(id));
    const ids = machines.map(({ id }) => this.cursors.get(id) ?? STREAM_BEGIN);
    const reply = (await this.redis.call(
      'XREAD',
      'COUNT',
      ENTRIES_AT_ONCE,
      'BLOCK',
      BLOCK_MS,
      'STREAMS',
      ...keys,
      ...ids,
    )) as StreamReply | null;
    for (const [key, entries] of reply ?? []) {
      const machine = machines.find(({ id }) => reportStream(id) === key);
      if (machine === undefined) continue;
      await this.storeEntries(machine, entries);
      await this.clear(machine.id);
    }
    if ((reply ?? []).every(([, entries]) => entries.length < ENTRIES_AT_ONCE)) this.caughtUpMs = performance.now();
  }

  /**
   * Removes the entries that are already stored from the node's stream, and sets the Redis key that allows the node to
   * write more. If this fails, both are done again after the next batch.
   */
  private async clear(machineId: string): Promise<void> {
    const last = this.cursors.get(machineId);
    // After a Redis restart, new reports may have lower ids, so the old position must not be used to trim them.
    if (!this.runs.isReady || last === undefined || last === STREAM_BEGIN) return;
    const { redis } = this.runs;
    const removed = redis.xtrim(reportStream(machineId), 'MINID', '=', nextEntry(last));
    const acknowledged = redis.set(reportsTaken(machineId), last, 'EX', REPORTS_TAKEN_SECONDS);
    for (const result of await Promise.allSettled([removed, acknowledged])) {
      if (result.status === 'rejected') this.complain(result.reason);
    }
  }

  private async storeEntries(machine: Machine, entries: StreamReply[number][1]): Promise<void> {
    const now = this.clock.now();
    const read = entries.map(([id, fields]): StreamEntry => {
      const text = fields.length === 2 && fields[0] === 'report' ? (fields[1] ?? null) : null;
      return { id, at: timeOf(id, this.offsetMs, now), text };
    });
    try {
      await this.intake.storeReports(machine, read);
      this.advance(machine.id, read);
    } catch (error) {
      if (!isAboutItsContent(error)) throw error;
      for (const entry of read) await this.storeEntry(machine, entry);
    }
  }

  /** Stores one entry. If the database rejects it, it is dropped as invalid and does not block the others. */
  private async storeEntry(machine: Machine, entry: StreamEntry): Promise<void> {
    try {
      await this.intake.storeReports(machine, [entry]);
    } catch (error) {
      if (!isAboutItsContent(error)) throw error;
      await this.intake.storeReports(machine, [{ ...entry, text: null }]);
    }
    this.advance(machine.id, [entry]);
  }

  private advance(machineId: string, read: readonly StreamEntry[]): void {
    const last = read.at(-1);
    if (last !== undefined) this.cursors.set(machineId, last.id);
  }

  /**
   * Runs each time the manager connects to Redis. Measures the offset between the two clocks, and resets any read
   * position that lies beyond the end of its stream.
   */
  private async align(): Promise<void> {
    const [seconds, micros] = await this.runs.redis.time();
    this.offsetMs = this.clock.now().getTime() - (Number(seconds) * 1000 + Math.floor(Number(micros) / 1000));
    const rows = await rowsOf<{ machine_id: string; entry_id: string }>(
      this.transactor.reader,
      'SELECT machine_id, entry_id FROM report_cursor',
    );
    for (const { machine_id: machineId, entry_id: entryId } of rows) {
      const newest = await this.newestEver(machineId);
      this.cursors.set(machineId, newest === null || isLaterEntry(entryId, newest) ? STREAM_BEGIN : entryId);
    }
  }

  /**
   * Returns the last id that the stream generated, even if that entry was trimmed. Null if the stream does not exist.
   */
  private async newestEver(machineId: string): Promise<string | null> {
    const stream = reportStream(machineId);
    if ((await this.runs.redis.exists(stream)) === 0) return null;
    const facts = (await this.runs.redis.xinfo('STREAM', stream)) as unknown[];
    return String(facts[facts.indexOf('last-generated-id') + 1]);
  }
}

/**
 * Whether the database rejected a statement because of its data. That is SQLSTATE class 22 (data exception) or 54
 * (program limit exceeded).
 */
const isAboutItsContent = (error: unknown): boolean => /^(22|54)/.test(sqlStateOf(error));
