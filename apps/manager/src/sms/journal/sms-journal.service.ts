import { Inject, Injectable } from '@nestjs/common';
import { ulid } from 'ulid';
import type pg from 'pg';
import { ClusterCertificates } from '../../fleet/certificates/cluster-certificates.js';
import { readRemovedNodeIds } from '../../fleet/machines/removed-nodes.js';
import { Transactor } from '../../platform/database/transactor.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Clock } from '../../platform/config/clock.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { databaseClient, IDLE_CONNECTION_MS } from '../../platform/database/database-client.js';
import { readRetentionDays } from './gateway-epochs.js';
import { journalPool } from './journal-pool.js';
import { JournalServer } from './journal-server.js';
import type { FindArbiter } from './link-terms.js';
import { removeOld } from './stored-messages.js';

const INTERVAL_MS = 5000;
const REMOVE_MS = 600_000;
const DAY_MS = 86_400_000;

const IS_GATEWAY = `SELECT EXISTS (SELECT FROM machine WHERE id = $1 AND state = 'member' AND 'sms' = ANY(roles)) AS "isGateway"`;
const ANY_GATEWAY = `SELECT FROM machine WHERE 'sms' = ANY(roles) LIMIT 1`;

/** Serves the journal to the cluster's SMS gateways, and deletes messages after their retention period. */
@Injectable()
export class SmsJournal extends BackgroundLoop {
  private readonly pool: pg.Pool;
  private server: JournalServer | null = null;
  private arbiter: FindArbiter = () => Promise.resolve(null);
  private hasGateways = true;
  private removedMs = Number.NEGATIVE_INFINITY;

  constructor(
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
    private readonly certificates: ClusterCertificates,
    private readonly clock: Clock,
    private readonly transactor: Transactor,
  ) {
    super(INTERVAL_MS, 0, 'SMS gateways');
    this.pool = journalPool({ Client: databaseClient(config.database), idleTimeoutMillis: IDLE_CONNECTION_MS });
  }

  /** Called by the arbiter's module at startup to provide access to the arbiter. */
  leaseLinksAt(arbiter: FindArbiter): void {
    this.arbiter = arbiter;
  }

  override async onApplicationShutdown(): Promise<void> {
    await super.onApplicationShutdown();
    await this.server?.stop();
    await this.pool.end();
  }

  protected async work(): Promise<void> {
    if (this.config.journalPort === 0) return;
    this.server ??= await this.open();
    this.server.disconnect(await readRemovedNodeIds(this.transactor.reader));
    this.hasGateways = (await this.pool.query(ANY_GATEWAY)).rows.length > 0;
    const isRemovalDue = (): boolean => performance.now() - this.removedMs >= REMOVE_MS;
    this.sleepUntilChanged(['machine'], isRemovalDue);
    if (!isRemovalDue()) return;
    const days = await readRetentionDays(this.pool);
    if (days !== null) await removeOld(this.pool, firstIdOf(this.clock.now().getTime() - days * DAY_MS));
    this.removedMs = performance.now();
  }

  private async open(): Promise<JournalServer> {
    const server = new JournalServer({
      pool: this.pool,
      loadTlsOptions: () => this.certificates.ofManager(),
      port: this.config.journalPort,
      arbiter: this.arbiter,
      hasGateways: () => this.hasGateways,
      mayJoin: async (machineId) => {
        const { rows } = await this.pool.query<{ isGateway: boolean }>(IS_GATEWAY, [machineId]);
        return rows[0]?.isGateway === true;
      },
      onComplaint: (complaint) => this.complaints.warn(`SMS journal: ${complaint}`),
      onFailover: (machineId, { uncertain, resent, returned }) =>
        this.logger.warn(
          `The SMS gateway on ${machineId} has stopped: ${uncertain} messages may have been sent (${resent} of them are resent), and ${returned} others were returned to the queue`,
        ),
    });
    await server.start();
    return server;
  }
}

/** Message ids are ULIDs, whose first 10 characters encode their time. */
const firstIdOf = (timeMs: number): string => ulid(timeMs).slice(0, 10);
