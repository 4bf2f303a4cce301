import 'reflect-metadata';
import { Logger } from '@nestjs/common';
import { readFile, writeFile } from 'node:fs/promises';
import { createTransport, type SendMailOptions } from 'nodemailer';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { SmsAccount, SmsGatewayFile } from '#libs/contracts';
import { freePort } from '#libs/testing';
import { Gateway } from '../../../apps/sms-gateway/src/gateway.js';
import { GatewayProcess } from './harness/gateway-process.js';
import { ask } from './harness/sms-api.js';
import { linkTo, PASSWORD, SmsCluster } from './harness/sms-cluster.js';

const BLOCKED = '447700900999';
const SHOP = { user: 'shop', pass: PASSWORD };
let cluster: SmsCluster;
let gateway: Gateway;
let port: number;

const health = async (): Promise<number> => (await ask(gateway.ports.http, 'GET', '/health')).status;

/** Sends a mail and returns the SMTP reply code: 250, or the code of the rejection. */
async function send(mail: SendMailOptions, auth: typeof SHOP | null = SHOP): Promise<number> {
  const transport = createTransport({ host: '127.0.0.1', port, ...(auth === null ? {} : { auth }) });
  try {
    const { response } = await transport.sendMail({
      from: 'door@shop.example',
      to: '+447700900123@sms.example',
      ...mail,
    });
    return Number(response.slice(0, 3));
  } catch (error) {
    const { responseCode } = error as { readonly responseCode?: number };
    if (responseCode === undefined) throw error;
    return responseCode;
  } finally {
    transport.close();
  }
}

async function stored(text: string): Promise<{ to: string; via: string }[]> {
  const { rows } = await cluster.pool.query<{ to: string; via: string }>(
    'SELECT recipient AS to, via FROM sms.message WHERE body = $1 ORDER BY recipient',
    [text],
  );
  return rows;
}

async function account(change: Partial<SmsAccount>): Promise<void> {
  await cluster.configure({ accounts: cluster.section.accounts.map((one) => ({ ...one, ...change })) });
}

beforeAll(async () => {
  Logger.overrideLogger(['error', 'fatal']);
  port = await freePort();
  cluster = await SmsCluster.start({ links: [linkTo({ kind: 'loopback', delayMs: 0 })] });
  const file = await cluster.join('one');
  await cluster.configure({ blockLists: [{ id: cluster.machineId('one'), name: 'complaints', entries: [BLOCKED] }] });
  await account({ mailPort: port });
  gateway = new Gateway(file);
  await gateway.start(false);
  await vi.waitFor(async () => {
    expect(await health()).toBe(200);
    expect(await send({ subject: 'first' })).toBe(250);
  });
});

afterAll(async () => {
  await gateway.stop();
  await cluster.stop();
});

describe('e-mail to SMS', () => {
  it('is answered when a message for each recipient is stored', async () => {
    const to = ['+447700900123@sms.example', '07700900124@any.example'];
    expect(await send({ to, subject: 'Tür', text: 'Sie ist offen: 5 €' })).toBe(250);
    expect(await stored('Tür\nSie ist offen: 5 €')).toEqual([
      { to: '447700900123', via: 'mail' },
      { to: '447700900124', via: 'mail' },
    ]);
  });

  it('names a number that has opted out, and sends to the others', async () => {
    await cluster.pool.query('INSERT INTO sms.opt_out (number, at, reason) VALUES ($1, now(), $2)', [
      '447700900125',
      'STOP',
    ]);
    const to = ['+447700900123@sms.example', '+447700900125@sms.example'];
    expect(await send({ to, subject: 'To both' })).toBe(550);
    expect(await stored('To both')).toEqual([{ to: '447700900123', via: 'mail' }]);
  });

  it('accepts a repeated mail only once', async () => {
    const mail = { subject: 'Again', messageId: '<7@shop.example>', date: new Date(0) };
    expect([await send(mail), await send(mail)]).toEqual([250, 250]);
    expect(await stored('Again')).toHaveLength(1);
  });

  it.each([
    ['a wrong password', { subject: 'x' }, { ...SHOP, pass: 'wrong' }, 535],
    ['no password', { subject: 'x' }, null, 530],
    ['who is no number', { to: 'someone@sms.example', subject: 'x' }, SHOP, 550],
    ['a blocked number', { to: `+${BLOCKED}@sms.example`, subject: 'x' }, SHOP, 550],
    ['a mail that says nothing', { subject: '' }, SHOP, 550],
    ['one that is too long', { text: 'x'.repeat(1_100_000) }, SHOP, 552],
  ])('refuses %s', async (_title, mail, auth, code) => {
    expect(await send(mail, auth)).toBe(code);
  });

  it('needs no password from the networks of an account', async () => {
    await account({ networks: ['127.0.0.0/8'] });
    await vi.waitFor(async () => expect(await send({ subject: 'From the door' }, null)).toBe(250));
    await account({ networks: ['10.0.0.0/8'] });
    await vi.waitFor(async () => expect(await send({ subject: 'x' }, null)).toBe(530));
    await account({ networks: [] });
    await vi.waitFor(async () => expect(await send({ subject: 'x' })).toBe(250));
  });

  it('answers with a temporary error without the journal and a spool, and stores nothing', async () => {
    const mail = { subject: 'Later', messageId: '<8@shop.example>', date: new Date(0) };
    await cluster.configure({ spool: undefined });
    await cluster.closeJournal();
    await expect.poll(async () => (await ask(gateway.ports.http, 'GET', '/health')).status).toBe(503);
    expect(await send(mail)).toBe(451);
    await cluster.openJournal();
    await cluster.configure({});
    await vi.waitFor(async () => expect(await send(mail)).toBe(250));
    expect(await stored('Later')).toHaveLength(1);
  });

  it('stops listening when the account’s mail port is removed', async () => {
    await account({ mailPort: null });
    await vi.waitFor(() => expect(send({ subject: 'x' })).rejects.toThrow('ECONNREFUSED'));
  });
});

describe.runIf(process.getuid?.() === 0)('a gateway without root', () => {
  it('accepts mail on a port below 1024', async () => {
    port = 925;
    const path = await cluster.join('two');
    const file = JSON.parse(await readFile(path, 'utf8')) as SmsGatewayFile;
    for (const one of file.section.accounts) one.mailPort = port;
    await writeFile(path, JSON.stringify(file));
    const running = await GatewayProcess.startAsAgent(path);
    try {
      await vi.waitFor(async () => expect(await send({ subject: 'low' })).toBe(250));
    } finally {
      await running.end('SIGKILL');
    }
  });
});
