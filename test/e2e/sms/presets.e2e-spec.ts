import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { buildPreset } from '#libs/kinds';
import { phoneOf, type SingleGateway, startSingleGateway } from './harness/single-gateway.js';
import { ask } from './harness/sms-api.js';
import { linkTo } from './harness/sms-cluster.js';
import { WebRecorder } from './harness/web-recorder.js';

const [OWN, TEXT] = ['447700900000', 'Код "1&2"'];
const form = (fields: Record<string, string>): RequestInit => ({ body: new URLSearchParams(fields) });
const json = (value: object): RequestInit => ({
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify(value),
});
const vonagePart = (part: string, text: string): RequestInit =>
  form({
    msisdn: phoneOf(1),
    to: OWN,
    messageId: `in${part}`,
    text,
    'concat-ref': '9',
    'concat-total': '2',
    'concat-part': part,
  });

/** The requests and responses follow each provider's API description. */
const PROVIDERS = [
  {
    name: 'twilio',
    authorization: `Basic ${btoa('key')}`,
    request: { To: `+${phoneOf(0)}`, From: `+${OWN}`, Body: TEXT },
    answer: { sid: 'SM1', status: 'queued' },
    receipt: form({
      MessageSid: 'SM1',
      MessageStatus: 'undelivered',
      ErrorCode: '30003',
      From: `+${OWN}`,
      To: `+${phoneOf(0)}`,
    }),
    error: '30003',
    reply: [form({ MessageSid: 'SM2', SmsStatus: 'received', From: `+${phoneOf(0)}`, To: `+${OWN}`, Body: 'Да 👍' })],
  },
  {
    name: 'vonage',
    authorization: undefined,
    request: { api_secret: 'key', to: phoneOf(1), from: OWN, text: TEXT, type: 'unicode' },
    answer: { 'message-count': '1', messages: [{ 'message-id': '0A01', status: '0' }] },
    receipt: form({ msisdn: phoneOf(1), to: OWN, messageId: '0A01', status: 'failed', 'err-code': '99' }),
    error: '99',
    reply: [vonagePart('2', '👍'), vonagePart('1', 'Да ')],
  },
  {
    name: 'infobip',
    authorization: 'App key',
    request: { messages: [{ destinations: [{ to: phoneOf(2) }], text: TEXT, flash: false }] },
    answer: { messages: [{ messageId: 'i1', status: { groupName: 'PENDING', name: 'PENDING_ACCEPTED' } }] },
    receipt: json({
      results: [
        { messageId: 'i1', from: OWN, to: phoneOf(2), status: { groupName: 'UNDELIVERABLE' }, error: { id: 27 } },
      ],
    }),
    error: '27',
    reply: [json({ results: [{ messageId: 'i2', from: phoneOf(2), to: OWN, text: 'Да 👍' }] })],
  },
  {
    name: 'sinch',
    authorization: 'Bearer key',
    request: { to: [`+${phoneOf(3)}`], body: TEXT, delivery_report: 'per_recipient' },
    answer: { id: 'S1' },
    receipt: json({ type: 'recipient_delivery_report_sms', batch_id: 'S1', status: 'Aborted', code: 402 }),
    error: '402',
    reply: [json({ type: 'mo_text', id: 'S2', from: phoneOf(3), to: OWN, body: 'Да 👍' })],
  },
] as const;

const web = new WebRecorder();
let gateway: SingleGateway;

beforeAll(async () => {
  const { url } = await web.start();
  const own = { url, window: 5, secret: 'key', receiptKey: 'a-key-for-receipts' };
  gateway = await startSingleGateway(
    PROVIDERS.map(({ name }) => linkTo({ ...buildPreset(name, 'us', 'https://sms.example'), ...own })),
  );
});
afterAll(async () => {
  await gateway.stop();
  web.stop();
});

describe('the preset', () => {
  it.each(PROVIDERS)('for $name sends a text, and reads its receipt and a reply', async (provider) => {
    const phone = phoneOf(PROVIDERS.indexOf(provider));
    web.answer = JSON.stringify(provider.answer);
    const accepted = await ask(gateway.http, 'POST', '/messages', { from: `+${OWN}`, to: `+${phone}`, text: TEXT });
    const read = async () => (await ask(gateway.http, 'GET', `/messages/${String(accepted.body['id'])}`)).body;
    await expect.poll(read).toMatchObject({ state: 'sent' });

    const { headers, body = '' } = web.requests.at(-1) ?? {};
    const fields: unknown = headers?.['content-type']?.includes('json')
      ? JSON.parse(body)
      : Object.fromEntries(new URLSearchParams(body));
    expect(fields).toMatchObject(provider.request);
    expect(headers?.authorization).toBe(provider.authorization);

    const path = /https:\/\/sms\.example([^"]+)/.exec(JSON.stringify(fields))?.[1] ?? '';
    for (const init of [provider.receipt, ...provider.reply])
      expect((await fetch(gateway.url + path, { ...init, method: 'POST' })).ok).toBe(true);
    expect(await read()).toMatchObject({ state: 'failed' });
    expect(JSON.stringify(await read())).toContain(`code ${provider.error}`);
    await expect
      .poll(async () => (await ask(gateway.http, 'GET', '/inbox')).body['messages'])
      .toContainEqual(expect.objectContaining({ from: phone, text: 'Да 👍' }));
  });
});
