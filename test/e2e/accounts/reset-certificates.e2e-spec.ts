import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { networkInterfaces } from 'node:os';
import { text } from 'node:stream/consumers';
import { SMTPServer, type SMTPServerOptions } from 'smtp-server';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { createCa, issueServerCertificate } from '#libs/pki';
import { PasswordResets } from '../../../apps/manager/src/accounts/password-resets/password-resets.service.js';
import { TestCluster } from '../harness/cluster.js';

/** This host's own address, because a server on loopback needs no certificate. */
const [HOST = ''] = Object.values(networkInterfaces())
  .flatMap((addresses) => addresses ?? [])
  .flatMap(({ address, family, internal }) => (family === 'IPv4' && !internal ? address : []));
const mails: string[] = [];
let cluster: TestCluster;
let server: SMTPServer | undefined;
let port = 0;

const stopServer = () => new Promise<void>((resolve) => (server === undefined ? resolve() : server.close(resolve)));

/** Starts a mail server on the same port, with a new key that no public CA has signed. */
async function replaceServer(options: SMTPServerOptions = {}): Promise<void> {
  await stopServer();
  const now = new Date();
  const ca = await createCa({ clusterId: 'mail', now, years: 1 });
  const names = { dnsNames: ['mail.example'], ipAddresses: [] } as const;
  const { keyPem: key, certificatePem: cert } = await issueServerCertificate({ ...ca, ...names, now, days: 1 });
  server = new SMTPServer({
    key,
    cert,
    authOptional: true,
    disableReverseLookup: true,
    closeTimeout: 100,
    onData: (stream, _session, done) => void text(stream).then((mail) => done(null, String(mails.push(mail)))),
    ...options,
  }).on('error', () => undefined);
  const listener = server.listen(port, HOST);
  await once(listener, 'listening');
  ({ port } = listener.address() as AddressInfo);
}

const waitForPin = () =>
  expect
    .poll(() => cluster.manager.query(`SELECT FROM alarm_notification WHERE mail ? 'proof'`), { timeout: 30_000 })
    .toHaveLength(1);

async function save(): Promise<void> {
  const spec = { mail: { host: HOST, port, from: 'directorate@shop.example' }, panelUrl: 'https://panel.example' };
  expect((await cluster.admin.patch('/alarms/notification', { spec })).status).toBe(200);
  await waitForPin();
}

async function countLinks(): Promise<number> {
  const { manager } = cluster;
  await manager.query('DELETE FROM password_reset_link');
  expect((await manager.stranger().post('/password-resets', { user: 'shop' })).status).toBe(204);
  await manager.app.get(PasswordResets, { strict: false }).beforeApplicationShutdown();
  return mails.splice(0).filter((mail) => mail.includes('Reset your password')).length;
}

beforeAll(async () => {
  cluster = await TestCluster.start();
  const spec = { role: 'customer', email: 'shop@shop.example' };
  await cluster.admin.post('/users', { name: 'shop', password: 'good for one login', spec });
});
afterAll(async () => {
  await cluster.stop();
  await stopServer();
});

it('sends links only to the server whose certificate was seen when it was saved', async () => {
  await replaceServer();
  await save();
  expect(await countLinks()).toBe(1);
  await replaceServer({ disabledCommands: ['STARTTLS'] });
  expect(await countLinks()).toBe(0);
  await replaceServer();
  expect(await countLinks()).toBe(0);
  expect((await cluster.admin.get('/audit?action=user.request-password-reset')).text).toContain('another certificate');
  await save();
  expect(await countLinks()).toBe(1);
});

it('pins the server of settings from before the upgrade when the manager starts', async () => {
  await replaceServer();
  await cluster.manager.query(`UPDATE alarm_notification SET mail = mail - 'proof'`);
  await cluster.restart();
  await waitForPin();
  expect(await countLinks()).toBe(1);
  await replaceServer();
  expect(await countLinks()).toBe(0);
});

it('keeps sending through a server that never had TLS, and pins it once it has', async () => {
  await replaceServer({ disabledCommands: ['STARTTLS'] });
  await save();
  expect(await countLinks()).toBe(1);
  await replaceServer();
  expect(await countLinks()).toBe(1);
  await replaceServer({ disabledCommands: ['STARTTLS'] });
  expect(await countLinks()).toBe(0);
});
