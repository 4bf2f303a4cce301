import { Inject, Injectable, Logger, type OnApplicationBootstrap, type OnApplicationShutdown } from '@nestjs/common';
import type pg from 'pg';
import type { EntityManager } from 'typeorm';
import { messageOf } from '#libs/errors';
import { MANAGER_CONFIG, type ManagerConfig } from '../config/manager-config.js';
import { Complaints } from '#libs/nest-kit';
import { databaseClient } from './database-client.js';

const CHANNELS = ['directorate_operation', 'directorate_command', 'directorate_event', 'directorate_table'] as const;

export type NotificationChannel = (typeof CHANNELS)[number];
type Handler = (payload: string) => void;

const RECONNECT_MS = 500;

/** Wraps PostgreSQL's LISTEN/NOTIFY. A notification is delivered only after its transaction commits. */
@Injectable()
export class Notifications implements OnApplicationBootstrap, OnApplicationShutdown {
  private readonly complaints = new Complaints(new Logger(Notifications.name));
  private readonly handlers = new Map<NotificationChannel, Set<Handler>>();
  private client: pg.Client | undefined;
  private retry: NodeJS.Timeout | undefined;
  private isStopping = false;
  private readonly Client: ReturnType<typeof databaseClient>;

  constructor(@Inject(MANAGER_CONFIG) config: ManagerConfig) {
    this.Client = databaseClient(config.database);
  }

  async announce(tx: EntityManager, channel: NotificationChannel, payload: string): Promise<void> {
    await tx.query('SELECT pg_notify($1, $2)', [channel, payload]);
  }

  /**
   * Returns a function that unsubscribes. Notifications are lost while the connection is down, so callers that need
   * every one must also poll.
   */
  listen(channel: NotificationChannel, handler: Handler): () => void {
    const handlers = this.handlers.get(channel) ?? new Set();
    this.handlers.set(channel, handlers.add(handler));
    return () => handlers.delete(handler);
  }

  /** Replaces a connection that has stopped delivering. An orderly end would wait for the server's answer. */
  reconnect(): void {
    this.client?.connection.stream.destroy(new Error('it delivers no notifications'));
  }

  async onApplicationBootstrap(): Promise<void> {
    await this.connect();
  }

  async onApplicationShutdown(): Promise<void> {
    this.isStopping = true;
    clearTimeout(this.retry);
    await this.client?.end().catch(() => undefined);
  }

  private async connect(): Promise<void> {
    const client = new this.Client({ application_name: 'directorate-listener' });
    client.on('notification', ({ channel, payload }) => this.dispatch(channel, payload ?? ''));
    client.on('error', (error) => this.complaints.warn(`Lost the listening connection: ${error.message}`));
    client.on('end', () => this.reconnectLater());
    this.client = client;
    try {
      await client.connect();
      for (const channel of CHANNELS) await client.query(`LISTEN ${channel}`);
      this.complaints.clear();
      for (const handlers of this.handlers.values()) for (const handler of handlers) handler('');
    } catch (error) {
      this.complaints.warn(`Cannot listen to PostgreSQL yet: ${messageOf(error)}`);
      this.reconnectLater();
    }
  }

  private dispatch(channel: string, payload: string): void {
    for (const handler of this.handlers.get(channel as NotificationChannel) ?? []) handler(payload);
  }

  private reconnectLater(): void {
    if (this.isStopping) return;
    clearTimeout(this.retry);
    this.retry = setTimeout(() => void this.connect(), RECONNECT_MS);
  }
}
