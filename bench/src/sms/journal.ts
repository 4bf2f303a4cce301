/**
 * Runs the SMS journal as a separate process and prints its port. Usage: journal.js DATABASE_URL DIRECTORY
 * PROVIDER_PORT
 */
import 'reflect-metadata';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { DataSource } from 'typeorm';
import { ulid } from 'ulid';
import { readManagerConfig } from '#libs/config';
import type { SmsGatewayFile, SmsLink } from '#libs/contracts';
import {
  createCa,
  createKeyAndCsr,
  issueServerCertificate,
  managerServerName,
  nodeServerName,
  signCsr,
} from '#libs/pki';
import { hashPassword } from '#libs/sms';
import { journalPool } from '../../../apps/manager/src/sms/journal/journal-pool.js';
import { JournalServer } from '../../../apps/manager/src/sms/journal/journal-server.js';
import { dataSourceOptions } from '../../../apps/manager/src/platform/database/data-source-options.js';

const DAYS = 10;
const [url = '', folder = '', provider = '0'] = process.argv.slice(2);
const clusterId = ulid();
const machineId = ulid();
const now = new Date();

const { database } = readManagerConfig({ DATABASE_URL: url, REDIS_URL: 'redis://127.0.0.1' });
const dataSource = await new DataSource(dataSourceOptions(database)).initialize();
await dataSource.runMigrations().finally(() => dataSource.destroy());

const ca = await createCa({ clusterId, now, years: 1 });
const server = await issueServerCertificate({ ...ca, dnsNames: [managerServerName(clusterId)], now, days: DAYS });
const { keyPem, csrPem } = await createKeyAndCsr({ machineId });
const certificatePem = await signCsr({
  ...ca,
  csrPem,
  commonName: machineId,
  dnsNames: [nodeServerName(machineId, clusterId)],
  usage: 'both',
  now,
  days: DAYS,
});
const journal = new JournalServer({
  pool: journalPool({ connectionString: url }),
  port: 0,
  host: '127.0.0.1',
  leaseMs: 30_000,
  loadTlsOptions: () => Promise.resolve({ ca: ca.caPem, cert: server.certificatePem, key: server.keyPem }),
  mayJoin: () => Promise.resolve(true),
  onComplaint: (complaint) => console.error(complaint),
});
await journal.start();

const link: SmsLink = {
  id: ulid(),
  name: 'provider',
  nodeIds: [],
  takeover: 'automatic',
  heldBy: null,
  messagesPerSecond: null,
  messagesPerDay: null,
  cost: 0,
  transport: {
    kind: 'smpp',
    host: '127.0.0.1',
    port: Number(provider),
    tls: false,
    systemId: 'us',
    password: '',
    systemType: '',
    mode: 'transceiver',
    binds: 1,
    window: 1000,
    idForm: 'auto',
    sourceTon: null,
    sourceNpi: null,
  },
};
const file: SmsGatewayFile = {
  machineId,
  clusterId,
  caPem: ca.caPem,
  certificatePem,
  keyPem,
  ports: { http: 0, smpp: 0, smppTls: 0 },
  section: {
    journal: { addresses: ['127.0.0.1'], port: journal.port },
    gateways: [{ machineId, name: 'one' }],
    spool: { mostMessages: 100_000 },
    links: [link],
    settings: {
      country: null,
      validityMinutes: 60,
      keepDays: 30,
      mail: null,
      doubt: { urgent: 'resend', normal: 'resend', bulk: 'resend' },
    },
    accounts: [
      {
        id: ulid(),
        name: 'bench',
        passwordHash: await hashPassword('bench'),
        networks: [],
        mostBinds: 100,
        messagesPerSecond: null,
        messagesPerDay: null,
        senders: [],
        class: 'normal',
        callback: null,
      },
    ],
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
        links: [{ linkId: link.id, weight: 1 }],
      },
    ],
    keywords: [],
    blockLists: [],
  },
};
await mkdir(folder, { recursive: true });
await writeFile(join(folder, 'gateway.json'), JSON.stringify(file), { mode: 0o600 });
console.log(journal.port);
