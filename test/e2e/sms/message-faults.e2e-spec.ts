import 'reflect-metadata';
import { Logger } from '@nestjs/common';
import { createTransport } from 'nodemailer';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { freePort } from '#libs/testing';
import { Gateway } from '../../../apps/sms-gateway/src/gateway.js';
import { Provider } from './harness/provider.js';
import { ask } from './harness/sms-api.js';
import { linkTo, PASSWORD, SmsCluster } from './harness/sms-cluster.js';
import { SmppClient } from './harness/smpp-client.js';

const LONG = { timeout: 40_000 };
const to = '+447700900123';
const BARRED = 0x40b;
const provider: Provider = new Provider(({ text }, pdu, session) => {
  if (!text.startsWith('status ')) return provider.newId();
  session.send(pdu.response({ command_status: Number(text.slice('status '.length)) }));
  return null;
});
let cluster: SmsCluster;
let gateway: Gateway;

const post = (message: object) => ask(gateway.ports.http, 'POST', '/messages', { to, text: 'Hello', ...message });
const storyOf = async (id: unknown) => (await ask(gateway.ports.http, 'GET', `/messages/${String(id)}`)).body;

beforeAll(async () => {
  Logger.overrideLogger(['error', 'fatal']);
  await provider.start();
  cluster = await SmsCluster.start({ links: [linkTo(provider.transport(10, { refusedStatuses: [BARRED] }))] });
  gateway = new Gateway(await cluster.join('one'));
  await gateway.start(false);
  await vi.waitFor(() => expect(provider.binds).toBe(1), LONG);
});

afterAll(async () => {
  await gateway.stop();
  await provider.stop();
  await cluster.stop();
});

describe('a message that causes an error itself', () => {
  it.each([
    ['a sender that SMPP cannot carry', { from: 'ΩMEGA' }],
    ['a status that the link lists as a refusal', { text: `status ${BARRED}` }],
  ])('fails for %s, and the link stays in service', async (_name, message) => {
    const answers = await Promise.all(Array.from({ length: 6 }, () => post(message)));
    for (const { body } of answers)
      await expect.poll(() => storyOf(body['id']), LONG).toMatchObject({ state: 'failed' });
    const { body } = await post({});
    await expect
      .poll(() => storyOf(body['id']), LONG)
      .toMatchObject({ history: [{ state: 'sending' }, { state: 'sent' }] });
  });
});

describe('a sender outside the GSM alphabet', () => {
  it('is refused over HTTP, and the error names the character', async () => {
    const { status, body } = await post({ from: 'Магазин' });
    expect(status).toBe(400);
    expect(JSON.stringify(body)).toMatch(/М.*GSM alphabet/);
  });

  it('is refused by SMPP as an invalid source', async () => {
    const client = await SmppClient.bind(gateway.ports.smpp);
    onTestFinished(() => client.close());
    const answer = await client.submit({ source_addr: 'Caf\u00ea', destination_addr: to, short_message: 'Hello' });
    expect(answer.command_status).toBe(0x0a);
  });

  it('does not include a name with German umlauts', async () => {
    await post({ from: 'BÖRSE', text: 'Umlaut' });
    await expect.poll(() => provider.sent.map(({ text }) => text), LONG).toContain('Umlaut');
  });

  it('is refused by mail, where it is the default sender of the account', async () => {
    const mailPort = await freePort();
    const accounts = cluster.section.accounts.map((account) => ({ ...account, mailPort, senders: ['Магазин'] }));
    await cluster.configure({ accounts });
    const mail = createTransport({ host: '127.0.0.1', port: mailPort, auth: { user: 'shop', pass: PASSWORD } });
    onTestFinished(() => mail.close());
    await vi.waitFor(() => mail.verify(), LONG);
    const sending = mail.sendMail({ from: 'door@shop.example', to: `${to}@sms.example`, subject: 'Hello' });
    await expect(sending).rejects.toMatchObject({ responseCode: 550 });
  });
});
