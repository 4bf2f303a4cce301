import { Injectable, type OnApplicationBootstrap, type OnApplicationShutdown } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { type ChangeMark, TableChanges } from '../common/table-changes.js';
import { Notifications } from './notifications.js';
import { Transactor } from './transactor.js';

const CHANNEL = 'directorate_table';
const HEARTBEAT_MS = 2000;
/** For how long after it was sent a heartbeat that has arrived proves that notifications work. */
const TRUSTED_MS = 3000;
const LOST_HEARTBEATS_MAX = 5;
/** Limits the harm if a caller has forgotten a table. */
const MARK_LIFE_MS = 300_000;

/**
 * Follows the notifications of the tables' triggers. A listening connection can die without an error, and receives
 * nothing behind a pooler in transaction mode, so it is trusted only while heartbeats from another connection arrive.
 */
@Injectable()
export class TableListener extends TableChanges implements OnApplicationBootstrap, OnApplicationShutdown {
  private readonly heartbeatPrefix = `${randomUUID()} `;
  /** The number of the last notification, by table. The empty name stands for all tables, after a reconnect. */
  private readonly lastChanges = new Map<string, number>();
  private changeCount = 0;
  private trustedUntilMs = 0;
  private lostHeartbeats = 0;
  private isSending = false;
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly notifications: Notifications,
    private readonly transactor: Transactor,
  ) {
    super();
    notifications.listen(CHANNEL, (payload) => this.receive(payload));
  }

  onApplicationBootstrap(): void {
    this.timer = setInterval(() => void this.sendHeartbeat(), HEARTBEAT_MS).unref();
  }

  onApplicationShutdown(): void {
    clearInterval(this.timer);
  }

  mark(): ChangeMark {
    const { changeCount } = this;
    const expiresMs = performance.now() + MARK_LIFE_MS;
    return {
      mayHaveChanged: (tables) =>
        performance.now() >= Math.min(expiresMs, this.trustedUntilMs) ||
        ['', ...tables].some((table) => (this.lastChanges.get(table) ?? 0) > changeCount),
    };
  }

  /** A payload is a table name or a heartbeat. Only heartbeats, which may be from another manager, have a space. */
  private receive(payload: string): void {
    if (payload.startsWith(this.heartbeatPrefix)) {
      // Notifications arrive in the order of their commits, so no earlier one is still on its way.
      this.trustedUntilMs = Number(payload.slice(this.heartbeatPrefix.length)) + TRUSTED_MS;
      this.lostHeartbeats = 0;
    } else if (!payload.includes(' ')) {
      this.changeCount += 1;
      this.lastChanges.set(payload, this.changeCount);
    }
  }

  private async sendHeartbeat(): Promise<void> {
    if (this.isSending) return;
    if (this.lostHeartbeats >= LOST_HEARTBEATS_MAX) {
      this.lostHeartbeats = 0;
      this.notifications.reconnect();
    }
    this.isSending = true;
    try {
      const heartbeat = `${this.heartbeatPrefix}${performance.now()}`;
      await this.notifications.announce(this.transactor.reader, CHANNEL, heartbeat);
      this.lostHeartbeats += 1;
    } catch {
      // The loops poll again without heartbeats, and they log the database's error.
    } finally {
      this.isSending = false;
    }
  }
}
