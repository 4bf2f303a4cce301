import 'reflect-metadata';
import { Logger } from '@nestjs/common';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import type { SmsKeyword } from '#libs/contracts';
import { ulid } from 'ulid';
import { Gateway } from '../../../apps/sms-gateway/src/gateway.js';
import { Provider } from './harness/provider.js';
import { ask } from './harness/sms-api.js';
import { linkTo, SmsCluster } from './harness/sms-cluster.js';
import { SmppClient } from './harness/smpp-client.js';

const PHONE = '447700900123';
let cluster: SmsCluster;
let gateway: Gateway;
let provider: Provider;
let client: SmppClient;

beforeAll(async () => {
  Logger.overrideLogger(['error', 'fatal']);
  provider = await new Provider().start();
  cluster = await SmsCluster.start({ links: [linkTo(provider.transport(10))] });
  gateway = new Gateway(await cluster.join('one'));
  await gateway.start(false);
  await vi.waitFor(() => expect(provider.binds).toBe(1));
  client = await SmppClient.bind(gateway.ports.smpp);
});

afterAll(async () => {
  client.close();
  await gateway.stop();
  await provider.stop();
  await cluster.stop();
});

beforeEach(() => {
  provider.sent.length = 0;
  client.heard.length = 0;
  provider.answers = () => provider.newId();
});

const send = async (text: string, fields: object = {}): Promise<string> => {
  const { command_status: status, message_id: id } = await client.submit({
    destination_addr: PHONE,
    short_message: text,
    ...fields,
  });
  expect(status).toBe(0);
  return id ?? '';
};
const stateOf = async (id: string): Promise<unknown> =>
  (await ask(gateway.ports.http, 'GET', `/messages/${id}`)).body['state'];
const steps = async (id: string): Promise<string[]> => {
  const { body } = await ask(gateway.ports.http, 'GET', `/messages/${id}`);
  return (body['history'] as { state: string }[]).map(({ state }) => state);
};

describe('a gateway between SMPP clients and an SMPP provider', () => {
  it('forwards a message and reports its delivery to the client, whatever the form of the id', async () => {
    const id = await send('hello');
    await expect.poll(() => provider.sent).toMatchObject([{ to: PHONE, text: 'hello' }]);
    const [sent] = provider.sent;
    // The answer had a hexadecimal number, the receipt has a decimal one.
    if (sent !== undefined) provider.receipt({ ...sent, id: String(Number.parseInt(sent.id, 16)).padStart(12, '0') });
    await expect.poll(() => stateOf(id)).toBe('delivered');
    await expect.poll(() => client.heard).toHaveLength(1);
    expect(client.heard[0]).toMatchObject({ from: PHONE, isReceipt: true });
    expect(client.heard[0]?.text).toContain(`id:${id}`);
    expect(client.heard[0]?.text).toContain('stat:DELIVRD');
  });

  it('splits a long text, and leaves already split parts unchanged', async () => {
    const { body } = await ask(gateway.ports.http, 'POST', '/messages', { to: `+${PHONE}`, text: 'x'.repeat(400) });
    expect(body['parts']).toBe(3);
    await expect.poll(() => provider.sent.length).toBe(3);
    const udh = Buffer.from([5, 0, 3, 77, 2, 1]);
    await send('', { esm_class: 0x40, short_message: { udh, message: 'first half' } });
    await expect.poll(() => provider.sent.at(-1)?.text).toBe('first half');
  });

  it('fails a message after a permanent error, and retries it after a temporary error', async () => {
    let refusals = 0;
    provider.answers = ({ text }, pdu, session) => {
      if (text === 'never') session.send(pdu.response({ command_status: 0x0b }));
      else if (refusals > 0) return provider.newId();
      else {
        refusals += 1;
        session.send(pdu.response({ command_status: 0x58 }));
      }
      return null;
    };
    const [never, later] = [await send('never'), await send('later')];
    await expect.poll(() => stateOf(never)).toBe('failed');
    await expect
      .poll(() => client.heard.some(({ text }) => text.includes(`id:${never}`) && text.includes('UNDELIV')))
      .toBe(true);
    await expect.poll(() => stateOf(later)).toBe('sent');
    expect(await steps(later)).toEqual(['sending', 'queued', 'sending', 'sent']);
  });

  it('handles duplicate responses, and connections that close in the middle of a response', async () => {
    provider.answers = (_message, pdu, session) => {
      const id = provider.newId();
      session.send(pdu.response({ message_id: id }));
      return id;
    };
    const twice = await send('twice');
    await expect.poll(() => stateOf(twice)).toBe('sent');
    let isFirst = true;
    provider.answers = (_message, _pdu, session) => {
      if (!isFirst) return provider.newId();
      isFirst = false;
      session.socket.write(Buffer.from([0, 0, 0, 40, 0x80, 0, 0, 4, 0, 0]));
      session.destroy();
      return null;
    };
    const cut = await send('cut off');
    await expect.poll(() => stateOf(cut)).toBe('sent');
    // The message's class requires a resend, and the history still records that the message was uncertain. The message
    // is queued once more if its turn comes before its link has a bind again.
    expect((await steps(cut)).join(' ')).toMatch(/^sending uncertain queued (queued )?sending sent$/);
  });

  it('answers keywords, and sends nothing to a phone that has opted out', async () => {
    const keyword = (order: number, word: string, action: SmsKeyword['action']): SmsKeyword => ({
      id: ulid(),
      name: word,
      order,
      word,
      numbers: [],
      action,
    });
    await cluster.configure({
      keywords: [
        keyword(1, 'stop', { kind: 'opt-out', text: 'You get no more messages.' }),
        keyword(2, 'start', { kind: 'opt-in', text: '' }),
        keyword(3, 'hours', { kind: 'answer', text: 'We open at nine.' }),
      ],
    });
    await expect
      .poll(async () => {
        await provider.phone(PHONE, 'Hours?');
        return provider.sent.at(-1);
      })
      .toMatchObject({ to: PHONE, text: 'We open at nine.' });
    // A reply goes to the account that last wrote to this phone from that number.
    await send('from our number', { source_addr: '447700900000' });
    expect(await provider.phone(PHONE, 'STOP')).toBe(0);
    await expect.poll(() => provider.sent.at(-1)?.text).toBe('You get no more messages.');
    await expect.poll(() => client.heard.map(({ text }) => text)).toContain('STOP');
    const refused = await client.submit({ destination_addr: PHONE, short_message: 'more' });
    expect(refused.command_status).toBe(0x0b);
    await provider.phone(PHONE, 'start');
    await send('welcome back');
  });

  it('recognizes a message that a client resends because it got no response', async () => {
    const again = { user_message_reference: 7 };
    const [first, second, other] = [await send('same', again), await send('same', again), await send('other', again)];
    expect(second).toBe(first);
    expect(other).not.toBe(first);
  });

  it('enforces the limits of clients', async () => {
    const [account] = cluster.section.accounts;
    const limited = { mostBinds: 2, messagesPerSecond: 1, senders: ['Shop'] };
    await cluster.configure({ accounts: account === undefined ? [] : [{ ...account, ...limited }] });
    const other = await SmppClient.bind(gateway.ports.smpp);
    const third = await vi.waitFor(async () => {
      const one = await SmppClient.bind(gateway.ports.smpp);
      if (one.status === 0) one.close();
      expect(one.status).toBe(0x0d);
      return one;
    });
    const wrong = await SmppClient.bind(gateway.ports.smpp, 'wrong');
    expect([other.status, wrong.status]).toEqual([0, 0x0e]);
    const message = { destination_addr: PHONE, short_message: 'x' };
    const statuses = await Promise.all(Array.from({ length: 5 }, () => other.submit(message)));
    expect(statuses.map(({ command_status: status }) => status)).toContain(0x58);
    expect((await other.submit({ ...message, source_addr: 'Other' })).command_status).toBe(0x0a);
    for (const one of [other, third, wrong]) one.close();
    await cluster.configure({
      accounts: cluster.section.accounts.map((one) => ({ ...one, mostBinds: 9, messagesPerSecond: null })),
    });
  });

  it('ends its binds when its node goes into maintenance, and comes back', async () => {
    await cluster.configure({ draining: [cluster.machineId('one')] });
    await expect.poll(async () => (await ask(gateway.ports.http, 'GET', '/health')).status).toBe(503);
    await expect.poll(() => [client.isOpen, provider.binds]).toEqual([false, 0]);
    await cluster.configure({ draining: [] });
    await expect.poll(() => provider.binds).toBe(1);
    client = await SmppClient.bind(gateway.ports.smpp);
    expect(client.status).toBe(0);
  });

  it('asks clients to retry while nothing can be stored, and recovers automatically', async () => {
    await cluster.configure({ spool: undefined });
    await cluster.closeJournal();
    const health = async (): Promise<number> => (await ask(gateway.ports.http, 'GET', '/health')).status;
    await expect.poll(health).toBe(503);
    const refused = await ask(gateway.ports.http, 'POST', '/messages', { to: `+${PHONE}`, text: 'x' });
    expect([refused.status, refused.headers.get('retry-after')]).toEqual([503, '2']);
    expect((await client.submit({ destination_addr: PHONE, short_message: 'x' })).command_status).toBe(0x08);
    const late = await SmppClient.bind(gateway.ports.smpp);
    expect(late.status).toBe(0x08);
    late.close();
    await cluster.openJournal();
    await expect.poll(health).toBe(200);
    const id = await send('after it');
    await expect.poll(() => stateOf(id)).toBe('sent');
    expect(provider.binds).toBe(1);
  });

  it('spreads messages over the binds of a link', async () => {
    const links = cluster.section.links.map((link) => ({ ...link, transport: provider.transport(2, { binds: 3 }) }));
    await cluster.configure({ links });
    await expect.poll(() => provider.binds).toBe(3);
    const used = new Set<unknown>();
    provider.answers = async (_message, _pdu, session) => {
      used.add(session);
      await vi.waitFor(() => expect(used.size).toBe(3));
      return provider.newId();
    };
    await Promise.all(Array.from({ length: 5 }, () => send('spread')));
    await expect.poll(() => provider.sent).toHaveLength(5);
  });
});
