import { Injectable, Logger, type OnApplicationBootstrap, type OnApplicationShutdown } from '@nestjs/common';
import type { Redis } from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '#libs/errors';
import { AnswerRecord } from './answer-record.js';
import { ClientHistory } from './client-history.js';
import { parseClientList, parseSlowLog, type SlowCommand } from './client-list.js';
import { offendingMachineOf } from './offending-machine.js';
import { MachineAccess } from './machine-access.js';
import { RedisConnections } from './redis-connections.js';
import { ScriptMonitor } from './script-monitor.js';
import { CALM, decide, type PingResult, type WatchState } from './watch-decision.js';

const PING_INTERVAL_MS = 500;
const PING_PATIENCE_MS = 450;
/** How long a killed script may take to stop. */
const AFTERMATH_MS = 5000;
/** The client list is read again after this many successful pings. */
const POLL_CLIENTS_EVERY = 2;

/** A script that blocked Redis. */
export interface ScriptIncident {
  /** `killed`: only the script was stopped. `restarted`: the script had written data, so Redis had to be shut down. */
  readonly remedy: 'killed' | 'restarted';
  /** The node that sent the script; null if unknown. */
  readonly machineId: string | null;
}

type IncidentHandler = (incident: ScriptIncident) => Promise<void>;

/** Stops a hostile node from blocking Redis with an endless script. Nodes need EVAL, so an ACL cannot prevent this. */
@Injectable()
export class RedisWatchdog implements OnApplicationBootstrap, OnApplicationShutdown {
  private readonly logger = new Logger(RedisWatchdog.name);
  private readonly redis: Redis;
  private readonly clients = new ClientHistory();
  private readonly handlers: IncidentHandler[] = [];
  private readonly stopping = new AbortController();
  private state: WatchState = CALM;
  private pending: Promise<PingResult> | undefined;
  private newestSlowId = -1;
  private goodPings = 0;
  private readonly answers = new AnswerRecord(performance.now());

  constructor(
    connections: RedisConnections,
    private readonly access: MachineAccess,
    private readonly monitor: ScriptMonitor,
  ) {
    this.redis = connections.connect('watchdog', { enableReadyCheck: false });
    this.redis.options.commandTimeout = undefined;
    this.redis.on('close', () => (this.newestSlowId = -1));
  }

  /** For how long Redis has been replying; null if it is not replying or has never replied. */
  get answersForMs(): number | null {
    return this.answers.answersForMs(performance.now());
  }

  /** The time since the last reply from Redis. */
  get silentForMs(): number {
    return this.answers.silentForMs(performance.now());
  }

  wasSilentWithin(ms: number): boolean {
    return this.answers.wasSilentWithin(ms, performance.now());
  }

  onIncident(handler: IncidentHandler): void {
    this.handlers.push(handler);
  }

  onApplicationBootstrap(): void {
    void this.watch();
  }

  onApplicationShutdown(): void {
    this.stopping.abort();
  }

  private async watch(): Promise<void> {
    while (!this.stopping.signal.aborted) {
      const began = performance.now();
      try {
        await this.step(await this.ping());
      } catch (error) {
        this.logger.warn(`The Redis watchdog check failed: ${messageOf(error)}`);
      }
      await sleep(Math.max(0, began + PING_INTERVAL_MS - performance.now()), undefined, this.stopping).catch(
        () => undefined,
      );
    }
  }

  /** Only one ping is in flight at a time, so that pings do not pile up while Redis is unresponsive. */
  private ping(): Promise<PingResult> {
    if (this.redis.status !== 'ready') return Promise.resolve('away');
    this.pending ??= this.redis
      .ping()
      .then(
        () => 'pong' as const,
        (error: unknown) => (messageOf(error).startsWith('BUSY') ? ('busy' as const) : ('away' as const)),
      )
      .finally(() => (this.pending = undefined));
    return Promise.race([this.pending, sleep(PING_PATIENCE_MS, 'silence' as const)]);
  }

  private async step(ping: PingResult): Promise<void> {
    const { state, action } = decide(this.state, ping, Date.now());
    this.state = state;
    if (action === 'kill-script') await this.endScript();
    if (ping !== 'pong') return;
    this.answers.note(performance.now());
    if (this.goodPings++ % POLL_CLIENTS_EVERY === 0) await this.pollClients();
  }

  private async endScript(): Promise<void> {
    try {
      await this.redis.call('SCRIPT', 'KILL');
    } catch (error) {
      const reason = messageOf(error);
      if (!reason.startsWith('UNKILLABLE')) return;
      await this.restart();
      return;
    }
    this.state = CALM;
    const before = this.newestSlowId;
    const slow = await this.pollClientsAfterKill();
    const machineId = offendingMachineOf(slow, (address) => this.clients.userAt(address), before);
    await this.reportIncident({ remedy: 'killed', machineId });
  }

  /**
   * A script that has written data can only be stopped by shutting Redis down (redis.io/commands/script-kill). Its
   * supervisor restarts it.
   */
  private async restart(): Promise<void> {
    const machineId = this.monitor.newest;
    this.logger.error(
      'A script is blocking Redis and cannot be killed because it has written data; shutting Redis down',
    );
    await this.redis.call('SHUTDOWN', 'NOSAVE').catch(() => undefined);
    this.state = CALM;
    if (machineId === null) this.monitor.begin();
    await this.reportIncident({ remedy: 'restarted', machineId });
  }

  /** SCRIPT KILL returns before the script has stopped, so Redis may reply BUSY for a moment longer. */
  private async pollClientsAfterKill(): Promise<SlowCommand[]> {
    const deadline = Date.now() + AFTERMATH_MS;
    for (;;) {
      try {
        return await this.pollClients();
      } catch (error) {
        if (!messageOf(error).startsWith('BUSY') || Date.now() > deadline) throw error;
      }
      await sleep(20);
    }
  }

  private async pollClients(): Promise<SlowCommand[]> {
    const slow = parseSlowLog(await this.redis.call('SLOWLOG', 'GET', '32'));
    this.clients.recordClients(parseClientList(String(await this.redis.call('CLIENT', 'LIST'))), Date.now());
    this.newestSlowId = Math.max(this.newestSlowId, ...slow.map(({ id }) => id));
    return slow;
  }

  private async reportIncident(incident: ScriptIncident): Promise<void> {
    if (incident.machineId !== null) {
      await this.access.revoke(incident.machineId).catch(() => undefined);
    }
    for (const handle of this.handlers) {
      await handle(incident).catch((error: unknown) => {
        this.logger.error(`An incident could not be recorded: ${messageOf(error)}`);
      });
    }
  }
}
