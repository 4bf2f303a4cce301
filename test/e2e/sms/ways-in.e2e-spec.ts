import 'reflect-metadata';
import { Logger } from '@nestjs/common';
import { request } from 'node:https';
import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { createTransport } from 'nodemailer';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { probe } from '#libs/checks';
import { healthCheckSpec, SMS_CHECK_SYSTEM_ID, type SmsAccount } from '#libs/contracts';
import { freePort } from '#libs/testing';
import { createProbeTools, SpawnRunner } from '#libs/host';
import { Session, STATUS } from '#libs/smpp';
import { hashPassword } from '#libs/sms';
import { TEMPLATES } from '../../../apps/manager/src/load-balancing/services/templates/service-templates.js';
import { Gateway } from '../../../apps/sms-gateway/src/gateway.js';
import { newCertificate } from './harness/certificate.js';
import { ask } from './harness/sms-api.js';
import { linkTo, PASSWORD, SmsCluster } from './harness/sms-cluster.js';

const PHONE = '447700900123';
const CHECK = TEMPLATES.find(({ name }) => name === 'sms-smpp')?.spec.health?.checks?.[0] ?? {};
let cluster: SmsCluster;
let one: Gateway;
let two: Gateway;
let httpsPort: number;
const sessions: Session[] = [];
const receipts: string[] = [];

const number = (address: string) => ({ ton: 1, npi: 1, address });
const health = async ({ ports }: Gateway): Promise<number> => (await ask(ports.http, 'GET', '/health')).status;
const post = ({ ports }: Gateway, text: string) => ask(ports.http, 'POST', '/messages', { to: `+${PHONE}`, text });
const serving = () => vi.waitFor(async () => expect(await Promise.all([one, two].map(health))).toEqual([200, 200]));
const submit = async (session: Session, text: string): Promise<number> =>
  (await session.request('submit_sm', { destination: number(PHONE), shortMessage: Buffer.from(text) })).status;
const changeAccount = (change: Partial<SmsAccount>): Promise<void> =>
  cluster.configure({ accounts: cluster.section.accounts.map((account) => ({ ...account, ...change })) });

async function isUp(): Promise<boolean> {
  const address = '127.0.0.1';
  const target = { address, port: one.ports.smpp, mark: null, sourceAddress: null, virtualAddress: address };
  const check = healthCheckSpec.parse({ ...CHECK, timeoutMs: 20_000 });
  return (await probe(check, target, createProbeTools(new SpawnRunner()))).ok;
}

async function statesOf(text: string): Promise<string[]> {
  const { rows } = await cluster.pool.query<{ state: string }>('SELECT state FROM sms.message WHERE body = $1', [text]);
  return rows.map(({ state }) => state);
}

async function bind(systemId = 'shop', socket: Socket = connect(one.ports.smpp, '127.0.0.1')): Promise<Session> {
  const session = new Session(socket, {
    onRequest: (pdu, own) => {
      if (pdu.command !== 'deliver_sm') return;
      receipts.push(`${pdu.optional.receiptedMessageId} ${pdu.body.source.address}`);
      own.respond(pdu);
    },
  });
  sessions.push(session);
  expect((await session.request('bind_transceiver', { systemId, password: PASSWORD })).status).toBe(STATUS.ok);
  return session;
}

beforeAll(async () => {
  Logger.overrideLogger(['error', 'fatal']);
  cluster = await SmsCluster.start({ links: [linkTo({ kind: 'loopback', delayMs: 0 })] });
  httpsPort = await freePort();
  [one, two] = [new Gateway(await cluster.join('one', { https: httpsPort })), new Gateway(await cluster.join('two'))];
  for (const gateway of [one, two]) await gateway.start(false);
  await serving();
});
afterEach(async () => {
  await Promise.all(sessions.splice(0).map((session) => session.unbind()));
});
afterAll(async () => {
  await Promise.all([one.stop(), two.stop()]);
  await cluster.stop();
});

describe('submit_multi', () => {
  const destinations = [number('12'), number(PHONE), { list: 'friends' }, number('447700900124')];

  it('sends once to each valid number, names the others, and reports receipts under a single id', async () => {
    const session = await bind();
    const message = { destinations, registeredDelivery: 1, shortMessage: Buffer.from('many') };
    const send = () => session.request('submit_multi', message, { userMessageReference: 7 });
    const { body } = await send();
    const { messageId } = body;
    expect(body.unsuccessful).toMatchObject([
      { address: '12', status: 0x0b },
      { address: 'friends', status: 0x34 },
    ]);
    expect((await send()).body).toEqual(body);
    await expect.poll(() => receipts.sort()).toEqual([`${messageId} ${PHONE}`, `${messageId} 447700900124`]);
    expect(await statesOf('many')).toEqual(['delivered', 'delivered']);
    expect((await session.request('query_sm', { messageId })).body.messageState).toBe(2);
    expect((await session.request('submit_multi', { ...message, destinations: [] })).status).toBe(0x33);
    expect((await session.request('submit_multi', { ...message, destinations: [number('12')] })).status).toBe(0x0b);
  });

  it('is cancelled as a whole', async () => {
    const session = await bind();
    const message = { destinations, scheduledFor: '000001000000000R', shortMessage: Buffer.from('tomorrow') };
    const { messageId } = (await session.request('submit_multi', message)).body;
    expect((await session.request('cancel_sm', { messageId })).status).toBe(STATUS.ok);
    expect(await statesOf('tomorrow')).toEqual(['cancelled', 'cancelled']);
  });
});

describe('gateways behind a virtual IP', () => {
  it('accept the bind of a health check, but no message from it', async () => {
    expect(await isUp()).toBe(true);
    expect(await submit(await bind(SMS_CHECK_SYSTEM_ID), 'free')).toBe(STATUS.invalidBindStatus);
  });

  it('close the binds that exceed their share, once', async () => {
    const bound = [await bind(), await bind(), await bind()];
    await cluster.pool.query('UPDATE sms.gateway SET keep_binds = 2 WHERE machine_id = $1', [cluster.machineId('one')]);
    await expect.poll(() => bound.map(({ isOpen }) => isOpen)).toEqual([true, true, false]);
    expect((await cluster.pool.query('SELECT FROM sms.gateway WHERE keep_binds IS NOT NULL')).rowCount).toBe(0);
  });

  it.each(['is removed', 'gets a new password'])('close the binds of an account that %s', async (fate) => {
    const { accounts } = cluster.section;
    const session = await bind();
    const passwordHash = await hashPassword('the next password');
    await (fate === 'is removed' ? cluster.configure({ accounts: [] }) : changeAccount({ passwordHash }));
    await expect.poll(() => session.isOpen).toBe(false);
    await cluster.configure({ accounts });
    await vi.waitFor(() => bind());
  });

  it('drain by throttling, answering the open window and unbinding, and refuse no HTTP request', async () => {
    const session = await bind();
    const slowDisk = await cluster.pool.connect();
    await slowDisk.query('BEGIN; LOCK sms.count IN SHARE MODE');
    const window = Promise.all(Array.from({ length: 5 }, () => submit(session, 'drain')));
    try {
      await session.request('enquire_link');
      await cluster.configure({ draining: [cluster.machineId('one')] });
      await expect.poll(() => health(one)).toBe(503);
      expect(await submit(session, 'too late')).toBe(STATUS.throttled);
    } finally {
      slowDisk.release(true);
    }
    expect(await window).toEqual(Array(5).fill(STATUS.ok));
    expect(await session.closed).toBe('the peer unbound');
    const late = await post(one, 'drain');
    expect([late.status, late.headers.get('connection'), await isUp()]).toEqual([202, 'close', false]);
    await expect.poll(() => statesOf('drain')).toEqual(Array(6).fill('delivered'));
    await cluster.configure({ draining: [] });
    await serving();
  });

  it('present the configured certificate on every listener, and a renewed one without a restart', async () => {
    const [host, mailPort] = ['127.0.0.1', await freePort()];
    await changeAccount({ mailPort });
    for (const text of ['first', 'renewed']) {
      const { certificate, trust } = await newCertificate();
      await cluster.configure({ settings: { ...cluster.section.settings, certificate } });
      const options = {
        ...trust,
        method: 'POST',
        auth: `shop:${PASSWORD}`,
        headers: { 'content-type': 'application/json' },
      };
      const byHttps = () =>
        new Promise((resolve, reject) => {
          request(`https://${host}:${httpsPort}/messages`, options, (answer) => resolve(answer.resume().statusCode))
            .on('error', reject)
            .end(JSON.stringify({ to: `+${PHONE}`, text }));
        });
      expect(await vi.waitFor(byHttps)).toBe(202);
      const mail = createTransport({
        host,
        port: mailPort,
        requireTLS: true,
        tls: trust,
        auth: { user: 'shop', pass: PASSWORD },
      });
      await vi.waitFor(() => mail.sendMail({ from: 'door@shop.example', to: `+${PHONE}@sms.example`, subject: text }));
      await submit(await bind('shop', connectTls({ host, port: one.ports.smppTls, ...trust })), text);
      expect(await statesOf(text)).toHaveLength(3);
    }
  });

  it('answer "try again" without PostgreSQL and a spool, keep their binds, and lose nothing', async () => {
    await cluster.configure({ spool: undefined });
    const session = await bind();
    const text = 'Ж'.repeat(66) + '😀'.repeat(4967);
    const messageId = String((await post(one, text)).body['id']);
    await cluster.stores.postgres.stop();
    await expect.poll(() => health(one)).toBe(503);
    expect([(await post(one, 'away')).status, await submit(session, 'away'), await isUp()]).toEqual([503, 8, false]);
    expect((await session.request('query_sm', { messageId })).status).toBe(STATUS.systemError);
    await cluster.stores.postgres.start();
    await serving();
    expect(await submit(session, 'back')).toBe(STATUS.ok);
    await expect.poll(() => statesOf('back')).toEqual(['delivered']);
    await expect.poll(() => statesOf(text)).toEqual([expect.stringMatching(/^(sent|delivered)$/)]);
    expect(await statesOf('away')).toEqual([]);
  });

  it('share an account’s limit of messages per second', async () => {
    await changeAccount({ messagesPerSecond: 20 });
    const messages = Array.from({ length: 20 }, () => ({ to: `+${PHONE}`, text: 'limited' }));
    const takenBy = async ({ ports }: Gateway): Promise<number> => {
      const { body } = await ask(ports.http, 'POST', '/messages', { messages });
      return (body['messages'] as object[]).filter((answer) => 'id' in answer).length;
    };
    // If each gateway had its own limit, each would accept all twenty messages after a pause of one second.
    const most = async (): Promise<number> => Math.max(...(await Promise.all([one, two].map(takenBy))));
    await expect.poll(most, { interval: 1000 }).toBeLessThanOrEqual(11);
  });
});
