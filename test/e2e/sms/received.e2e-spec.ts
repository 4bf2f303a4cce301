import 'reflect-metadata';
import { Logger } from '@nestjs/common';
import { ulid } from 'ulid';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import type { SmsKeyword } from '#libs/contracts';
import { Gateway } from '../../../apps/sms-gateway/src/gateway.js';
import { Provider } from './harness/provider.js';
import { linkTo, SmsCluster } from './harness/sms-cluster.js';
import { SmppClient } from './harness/smpp-client.js';

const PHONE = '447700900508';
const OPTED_OUT = 0x0b;
const SLOW = { timeout: 30_000 };
const STOP: SmsKeyword = {
  id: ulid(),
  name: 'stop',
  order: 1,
  word: 'stop',
  numbers: [],
  action: { kind: 'opt-out', text: '' },
};
let cluster: SmsCluster;
let gateways: Gateway[];
/**
 * Each provider is bound by a different gateway. The link to the second has the country DE, and the settings have GB.
 */
let british: Provider;
let german: Provider;
let client: SmppClient;

beforeAll(async () => {
  Logger.overrideLogger(['error', 'fatal']);
  [british, german] = [await new Provider().start(), await new Provider().start()];
  cluster = await SmsCluster.start({ links: [] });
  const files = [await cluster.join('one'), await cluster.join('two')];
  const links = [
    linkTo(british.transport(10), { nodeIds: [cluster.machineId('one')] }),
    linkTo(german.transport(10), { nodeIds: [cluster.machineId('two')], country: 'DE' }),
  ];
  const ways = links.map(({ id }) => ({ linkId: id, weight: 1 }));
  const routes = cluster.section.routes.map((route) => ({ ...route, links: ways }));
  await cluster.configure({ links, routes, keywords: [STOP] });
  gateways = files.map((file) => new Gateway(file));
  for (const gateway of gateways) await gateway.start(false);
  await vi.waitFor(() => expect([british.binds, german.binds]).toEqual([1, 1]), SLOW);
  client = await SmppClient.bind(gateways[0]?.ports.smpp ?? 0);
});

afterAll(async () => {
  client.close();
  await Promise.all(gateways.map((gateway) => gateway.stop()));
  await Promise.all([british.stop(), german.stop()]);
  await cluster.stop();
});

beforeEach(async () => {
  await cluster.pool.query('DELETE FROM sms.received; DELETE FROM sms.opt_out');
});

async function column(sql: string): Promise<unknown[]> {
  return (await cluster.pool.query<unknown[]>({ text: sql, rowMode: 'array' })).rows.flat();
}
const texts = (): Promise<unknown[]> => column('SELECT body FROM sms.received ORDER BY id');
const optOuts = (): Promise<unknown[]> => column('SELECT number FROM sms.opt_out');
const submit = async (to: string, more: object = {}): Promise<number> =>
  (await client.submit({ destination_addr: `+${to}`, short_message: 'Offer', ...more })).command_status;

describe('the sender of a received message', () => {
  it.each([
    ['07700900508', 2],
    ['7700900508', 2],
    ['07700900508', 0],
    ['07700900508', 1],
    ['00447700900508', 0],
    ['447700900508', 2],
  ])('opts out as %s with the type of number %i', async (from, ton) => {
    expect(await british.phone(from, 'STOP', { source_addr_ton: ton })).toBe(0);
    expect(await submit(PHONE)).toBe(OPTED_OUT);
  });

  it('is read with the country of its link before that of the settings', async () => {
    await german.phone('01701234567', 'STOP', { source_addr_ton: 2 });
    expect(await optOuts()).toEqual(['491701234567']);
  });

  it('routes a reply to its account when both numbers are national', async () => {
    expect(await submit(PHONE, { source_addr: '447700900000' })).toBe(0);
    const national = { source_addr_ton: 2, dest_addr_ton: 2, destination_addr: '07700900000' };
    await british.phone('07700900508', 'Yes please', national);
    await expect.poll(() => client.heard.map(({ text }) => text), SLOW).toContain('Yes please');
  });

  it('is kept as it came when it is a name, a short code or unreadable', async () => {
    await british.phone('My Bank', 'a', { source_addr_ton: 5 });
    await british.phone('000100', 'b');
    await british.phone('0770090050812345', 'c', { source_addr_ton: 2 });
    expect(await column(`SELECT sender || ' ' || sender_kind FROM sms.received ORDER BY body`)).toEqual([
      'My Bank name',
      '000100 short-code',
      '0770090050812345 unresolved',
    ]);
  });
});

describe('a long text from a phone', { timeout: 90_000 }, () => {
  /** Resolves when the gateway has answered, as a provider with a window of 1 waits. */
  async function sendPart(
    [reference, number, total]: [number, number, number],
    text: string | Buffer,
    provider = british,
  ): Promise<void> {
    const octets = Buffer.concat([Buffer.from([5, 0, 3, reference, total, number]), Buffer.from(text)]);
    const fields = { source_addr_ton: 1, esm_class: 0x40, data_coding: typeof text === 'string' ? 0 : 8 };
    expect(await provider.phone(PHONE, octets, fields)).toBe(0);
  }
  const passMinutes = (minutes: number): Promise<unknown> =>
    cluster.pool.query(`UPDATE sms.multipart SET due_at = due_at - $1 * interval '1 minute'`, [minutes]);

  it('is one message, and a later part triggers no keyword', async () => {
    await sendPart([1, 1, 2], 'I will be at the bus ');
    await sendPart([1, 2, 2], 'stop at nine');
    expect([await texts(), await optOuts()]).toEqual([['I will be at the bus stop at nine'], []]);
  });

  it('is joined from two gateways, out of order, with repeats and across a restart of the journal', async () => {
    await sendPart([2, 3, 3], 'please', german);
    await sendPart([2, 1, 3], 'Stop ');
    await sendPart([2, 1, 3], 'Stop ', german);
    await cluster.closeJournal();
    await cluster.openJournal();
    await passMinutes(20);
    await vi.waitFor(() => expect(british.binds).toBe(1), SLOW);
    await sendPart([2, 2, 3], 'this ');
    await sendPart([2, 2, 3], 'this ');
    // The gateway may not have reconnected yet. In that case, the parts are in its spool.
    await expect.poll(async () => [await texts(), await optOuts()], SLOW).toEqual([['Stop this please'], [PHONE]]);
    await cluster.pool.query('UPDATE sms.gateway SET status = NULL');
    await expect.poll(() => column('SELECT machine_id FROM sms.gateway WHERE status IS NULL'), SLOW).toEqual([]);
  });

  it('keeps a character that is split between parts, and parts in different alphabets', async () => {
    await sendPart([3, 1, 3], 'Fine ');
    await sendPart([3, 2, 3], Buffer.from('0414d83d', 'hex'));
    await sendPart([3, 3, 3], Buffer.from('dc4d', 'hex'));
    expect(await texts()).toEqual(['Fine Д👍']);
  });

  it('is kept apart from another with the same reference', async () => {
    await sendPart([4, 1, 2], 'first ');
    await sendPart([4, 1, 2], 'second ');
    await sendPart([4, 2, 2], 'two');
    await sendPart([4, 2, 2], 'one');
    expect(await texts()).toEqual(['first one', 'second two']);
  });

  it('is stored with its gaps marked when parts never come, and a repeated part is not stored again', async () => {
    await sendPart([5, 1, 2], 'whole ');
    await sendPart([5, 2, 2], 'text');
    await sendPart([5, 2, 2], 'text');
    await sendPart([6, 2, 3], 'stop at nine');
    await passMinutes(31);
    await expect.poll(() => column('SELECT id FROM sms.multipart WHERE due_at < now()'), SLOW).toEqual([]);
    await expect.poll(texts, SLOW).toEqual(['whole text', '[...]stop at nine[...]']);
    expect(await optOuts()).toEqual([]);
  });

  it('opts out by its first part when the rest never comes', async () => {
    await sendPart([7, 1, 2], 'STOP sending me ');
    await passMinutes(31);
    await expect.poll(optOuts, SLOW).toEqual([PHONE]);
  });

  it('may have 54 parts that come all at once', async () => {
    const words = Array.from({ length: 54 }, (_, index) => `word${index} `);
    const sends = words.map((word, index) => () => sendPart([8, index + 1, 54], word, index % 2 ? british : german));
    await Promise.all(sends.toReversed().map((send) => send()));
    expect(await texts()).toEqual([words.join('')]);
  });
});
