import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type pg from 'pg';
import { ulid } from 'ulid';
import type { SmsAccount, SmsGatewayFile, SmsLink, SmsSection } from '#libs/contracts';
import { freePort } from '#libs/testing';
import {
  type CaFiles,
  createCa,
  createKeyAndCsr,
  issueServerCertificate,
  managerServerName,
  nodeServerName,
  signCsr,
} from '#libs/pki';
import { hashPassword } from '#libs/sms';
import { journalPool } from '../../../../apps/manager/src/sms/journal/journal-pool.js';
import { JournalServer } from '../../../../apps/manager/src/sms/journal/journal-server.js';
import type { FindArbiter } from '../../../../apps/manager/src/sms/journal/link-terms.js';
import { Stores } from '../../harness/stores.js';

export const PASSWORD = 'secret';
export const ACCOUNT = ulid();

const DAYS = 10;

/** Builds a link from the fields that a spec sets, with defaults for the other fields. */
export const linkTo = (transport: SmsLink['transport'], more: Partial<SmsLink> = {}): SmsLink => {
  const id = ulid();
  return {
    id,
    name: `link-${id}`,
    transport,
    nodeIds: [],
    takeover: 'automatic',
    heldBy: null,
    messagesPerSecond: null,
    messagesPerDay: null,
    cost: 0,
    ...more,
  };
};

export interface ClusterOptions {
  /**
   * The lease must be longer than a slow host can stall. Specs that wait for the lease to expire use a shorter lease.
   */
  readonly leaseMs?: number;
  readonly links: readonly SmsLink[];
}

/** A journal on a real PostgreSQL, together with the configuration that gateways need to use it. */
export class SmsCluster {
  arbiter: Awaited<ReturnType<FindArbiter>> = null;
  private readonly clusterId = ulid();
  private readonly machines = new Map<string, string>();
  readonly peerPorts = new Map<string, number>();
  private readonly files = new Map<string, Omit<SmsGatewayFile, 'section'>>();
  private journal: JournalServer;
  private port = 0;

  private constructor(
    readonly stores: Stores,
    readonly pool: pg.Pool,
    private readonly ca: CaFiles,
    private readonly papers: { ca: string; cert: string; key: string },
    private readonly leaseMs: number,
    public section: SmsSection,
  ) {
    this.journal = this.newJournal();
  }

  static async start({ links, leaseMs = 20_000 }: ClusterOptions): Promise<SmsCluster> {
    const stores = await Stores.start();
    const clusterId = ulid();
    const now = new Date();
    const ca = await createCa({ clusterId, now, years: 1 });
    const dnsNames: [string] = [managerServerName(clusterId)];
    const server = await issueServerCertificate({ ...ca, dnsNames, now, days: DAYS });
    const papers = { ca: ca.caPem, cert: server.certificatePem, key: server.keyPem };
    const pool = journalPool({ connectionString: stores.postgres.url });
    const cluster = new SmsCluster(stores, pool, ca, papers, leaseMs, await sectionOf(links));
    Object.assign(cluster, { clusterId });
    await cluster.openJournal();
    return cluster;
  }

  private newJournal(): JournalServer {
    return new JournalServer({
      pool: this.pool,
      port: this.port,
      host: '127.0.0.1',
      leaseMs: this.leaseMs,
      arbiter: () => Promise.resolve(this.arbiter),
      loadTlsOptions: () => Promise.resolve(this.papers),
      mayJoin: (machineId) => Promise.resolve([...this.machines.values()].includes(machineId)),
    });
  }

  async closeJournal(): Promise<void> {
    await this.journal.stop();
  }

  async openJournal(): Promise<void> {
    this.journal = this.newJournal();
    await this.journal.start();
    this.port = this.journal.port;
    this.section = { ...this.section, journal: { addresses: ['127.0.0.1'], port: this.port } };
  }

  /** Adds a node with this name to the cluster, and returns the path of its gateway's configuration file. */
  async join(name: string, { http = 0, https = 0 } = {}): Promise<string> {
    const machineId = ulid();
    const { keyPem, csrPem } = await createKeyAndCsr({ machineId });
    const certificatePem = await signCsr({
      ...this.ca,
      csrPem,
      commonName: machineId,
      dnsNames: [nodeServerName(machineId, this.clusterId)],
      usage: 'both',
      now: new Date(),
      days: DAYS,
    });
    this.peerPorts.set(name, await freePort());
    this.machines.set(name, machineId);
    this.files.set(name, {
      machineId,
      clusterId: this.clusterId,
      caPem: this.ca.caPem,
      certificatePem,
      keyPem,
      ports: { http, https, smpp: 0, smppTls: 0 },
    });
    await this.configure({});
    return this.fileOf(name);
  }

  /** Removes a node from the cluster without notifying its gateway. */
  expel(name: string): void {
    this.machines.delete(name);
  }

  machineId(name: string): string {
    return this.machines.get(name) ?? '';
  }

  /** Sends an update to all gateways. */
  async configure(change: Partial<SmsSection>): Promise<void> {
    const gateways = [...this.machines].map(([name, machineId]) => ({
      machineId,
      name,
      peer: { addresses: ['127.0.0.1'], port: this.peerPorts.get(name) ?? 0 },
    }));
    this.section = { ...this.section, gateways, ...change };
    await mkdir(join(this.stores.dir, 'gateways'), { recursive: true });
    for (const [name, file] of this.files) {
      await writeFile(this.fileOf(name), JSON.stringify({ ...file, section: this.section }), { mode: 0o600 });
    }
  }

  private fileOf(name: string): string {
    return join(this.stores.dir, 'gateways', `${name}.json`);
  }

  /** How many messages are in each state. */
  async states(): Promise<Record<string, number>> {
    const { rows } = await this.pool.query<{ state: string; count: number }>(
      'SELECT state, count(*)::int AS count FROM sms.message GROUP BY state ORDER BY state',
    );
    return Object.fromEntries(rows.map(({ state, count }) => [state, count]));
  }

  async stop(): Promise<void> {
    await this.journal.stop();
    await this.pool.end();
    await this.stores.stop();
  }
}

async function sectionOf(links: readonly SmsLink[]): Promise<SmsSection> {
  const account: SmsAccount = {
    id: ACCOUNT,
    name: 'shop',
    passwordHash: await hashPassword(PASSWORD),
    networks: [],
    mostBinds: 10,
    messagesPerSecond: null,
    messagesPerDay: null,
    senders: [],
    class: 'normal',
    callback: null,
  };
  return {
    journal: { addresses: ['127.0.0.1'], port: 1 },
    gateways: [],
    spool: { mostMessages: 100_000 },
    accounts: [account],
    links: [...links],
    settings: {
      country: 'GB',
      validityMinutes: 60,
      keepDays: 30,
      mail: null,
      doubt: { urgent: 'resend', normal: 'resend', bulk: 'await-receipt' },
    },
    routes: [
      {
        id: ulid(),
        name: 'all',
        order: 1,
        prefixes: [],
        senders: [],
        accountIds: [],
        classes: [],
        choice: 'order',
        links: links.map(({ id }) => ({ linkId: id, weight: 1 })),
      },
    ],
    keywords: [],
    blockLists: [],
  };
}
