import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { Capture } from './harness/capture.js';
import { Provider } from './harness/provider.js';
import { hex, type RawMessage, readSubmissions, ucs2 } from './harness/raw-message.js';
import { phoneOf, type SingleGateway, startSingleGateway } from './harness/single-gateway.js';
import { SmppClient } from './harness/smpp-client.js';
import { ask } from './harness/sms-api.js';
import { linkTo } from './harness/sms-cluster.js';

const PART = '050003070201';
const PORTS = '0605040b8423f0';
const TLVS = `14000004${hex('1101')}14010004${hex('1107')}`;
const DIALECTS = [
  { alphabet: 'latin1', validity: 'none', longTexts: 'payload', destinationTon: 0, omitsClientParameters: true },
  { alphabet: 'gsm-packed', validity: 'absolute', serviceType: 'OTP', parameters: [{ tag: 0x1400, hex: '01' }] },
  { longTexts: 'sar' },
];
const [LATIN, PACKED, SAR] = [phoneOf(1), phoneOf(2), phoneOf(3)];

const [provider, others, capture] = [new Provider(), new Provider(), new Capture()];
let gateway: SingleGateway;
let client: SmppClient;

const matching = (pattern: RegExp) => expect.stringMatching(pattern) as string;

/** Returns the PDUs that reach the providers as a result of `send`. */
async function captureAfter(send: () => Promise<unknown>, count = 1): Promise<RawMessage[]> {
  capture.pdus.length = 0;
  await send();
  await expect.poll(() => readSubmissions(capture.pdus)).toHaveLength(count);
  await expect.poll(() => gateway.cluster.states()).not.toHaveProperty('sending');
  return readSubmissions(capture.pdus);
}
const submit = (message: Partial<RawMessage>) =>
  captureAfter(async () => expect(await client.submitRaw(message)).toBe(0));
const post = (message: object, count = 1) =>
  captureAfter(async () => {
    const answer = await ask(gateway.http, 'POST', '/messages', { to: `+${phoneOf(0)}`, text: 'Hello', ...message });
    expect(answer).toMatchObject({ status: 202 });
  }, count);
const deliver = async (message: Partial<RawMessage>): Promise<void> =>
  expect(await provider.deliverRaw({ sourceTon: 1, source: phoneOf(0), destination: '447700900000', ...message })).toBe(
    0,
  );
const report = (text: string, esmClass = 4) =>
  deliver({ esmClass, content: hex(text.replace('ID', provider.sent.at(-1)?.id ?? '')) });
const select = async (sql: string) => (await gateway.cluster.pool.query<object>(sql)).rows;

beforeAll(async () => {
  const port = await capture.before((await provider.start()).port);
  const otherPort = await capture.before((await others.start()).port);
  const transports = [
    provider.transport(10, { port }),
    ...DIALECTS.map((one) => others.transport(10, { ...one, port: otherPort })),
  ];
  gateway = await startSingleGateway(
    transports.map((transport) => linkTo(transport)),
    { allowsShortCodes: true },
  );
  await vi.waitFor(() => expect(provider.binds + others.binds).toBe(transports.length), 30_000);
  client = await SmppClient.bind(gateway.smpp);
});
afterAll(async () => {
  client.close();
  await gateway.stop();
  capture.stop();
  await Promise.all([provider.stop(), others.stop()]);
});

describe('what an SMPP client asks for', () => {
  it.each<[string, Partial<RawMessage>]>([
    ['flash as 0xF0', { dataCoding: 0xf0, content: hex('Hello') }],
    ['flash as 0x10', { dataCoding: 0x10, content: hex('Hello') }],
    ['flash in UCS-2', { dataCoding: 0x18, content: ucs2('Привет') }],
    ['a voicemail indication', { dataCoding: 0xc8, content: hex('2') }],
    ['a silent message', { protocolId: 0x40 }],
    ['binary data', { dataCoding: 4, content: '00ff80c3' }],
    ['binary data for the SIM', { dataCoding: 0xf6, protocolId: 0x7f, esmClass: 0x40, content: '02700000ff' }],
    ['a port header', { dataCoding: 4, esmClass: 0x40, content: `${PORTS}0106ff` }],
    ['a national language table', { dataCoding: 0, esmClass: 0x40, content: '032401011b471b53' }],
    ['a full part with a class', { dataCoding: 0xf1, esmClass: 0x40, content: PART + hex('a'.repeat(153)) }],
    ['a flash part in UCS-2', { dataCoding: 0x18, esmClass: 0x40, content: PART + ucs2('Привет') }],
    ['a part that ends within an emoji', { dataCoding: 8, esmClass: 0x40, content: `${PART}0041d83d` }],
    ['vendor TLVs', { tlvs: TLVS }],
    ['a service type, a reply path and replacement', { serviceType: 'CMT', esmClass: 0x80, replace: 1 }],
    ['a national sender', { sourceTon: 2, sourceNpi: 8, source: '7700900000' }],
  ])('reaches the provider unchanged: %s', async (_name, message) => {
    expect(await submit(message)).toMatchObject([message]);
  });

  it('is converted so that it fits: a full part in ASCII', async () => {
    const part = { esmClass: 0x40, content: PART + hex('a'.repeat(153)) };
    expect(await submit({ ...part, dataCoding: 1 })).toMatchObject([{ ...part, dataCoding: 0 }]);
  });

  it('is read as Latin-1 if it cannot be the GSM alphabet', async () => {
    await submit({ content: hex('Grüße a@b.example') });
    expect(provider.sent.at(-1)?.text).toBe('Grüße a@b.example');
  });

  it.each<[string, Partial<RawMessage>, number]>([
    ['a Japanese alphabet', { dataCoding: 5 }, 0x104],
    ['transaction mode', { esmClass: 2 }, 0x43],
    ['an unknown priority', { priority: 9 }, 0x06],
    ['a predefined message', { predefined: 3, content: '' }, 0x63],
    ['a malformed schedule', { schedule: '99999999999999xx' }, 0x61],
    ['a validity in the past', { validity: '200101000000000+' }, 0x62],
    ['too much binary data', { dataCoding: 4, content: 'ff'.repeat(141) }, 0x01],
    ['incomplete SAR parameters', { tlvs: '020e000102' }, 0xc3],
  ])('is refused with the fitting status: %s', async (_name, message, status) => {
    expect(await client.submitRaw(message)).toBe(status);
  });
});

describe('a message by HTTP', () => {
  it.each<[object, Partial<RawMessage>]>([
    [{ flash: true }, { dataCoding: 0x10 }],
    [{ flash: true, text: 'Да' }, { dataCoding: 0x18 }],
    [{ to: '3535' }, { destination: '3535', destinationTon: 0 }],
    [{ from: '1234567' }, { source: '1234567', sourceTon: 0 }],
    [{ from: '+447700900000' }, { source: '447700900000', sourceTon: 1 }],
    [{}, { source: '', sourceTon: 0 }],
  ])('with %j leaves with %j', async (message, fields) => {
    expect(await post(message)).toMatchObject([fields]);
  });
});

describe('a link', () => {
  it('writes Latin-1, and UCS-2 for a character that Latin-1 lacks', async () => {
    const shared = { validity: '', destinationTon: 0 };
    expect(await post({ to: `+${LATIN}`, text: 'ü_@' })).toMatchObject([
      { ...shared, dataCoding: 0, content: 'fc5f40' },
    ]);
    expect(await post({ to: `+${LATIN}`, text: '5 €' })).toMatchObject([{ dataCoding: 8, content: ucs2('5 €') }]);
  });

  it('packs septets, writes an absolute validity, and sets its own parameters', async () => {
    expect(await submit({ destination: PACKED, content: hex('hellohello'), tlvs: TLVS })).toMatchObject([
      {
        content: 'e8329bfd4697d9ec37',
        validity: matching(/^\d{13}00\+$/),
        serviceType: 'OTP',
        tlvs: `140000010114010004${hex('1107')}`,
      },
    ]);
  });

  it('omits the parameters of clients on request', async () => {
    expect(await submit({ destination: LATIN, serviceType: 'CMT', tlvs: TLVS })).toMatchObject([
      { serviceType: '', tlvs: '' },
    ]);
  });

  it('sends a long text in message_payload, or with SAR parameters', async () => {
    const text = 'a'.repeat(200);
    expect(await post({ to: `+${LATIN}`, text })).toMatchObject([{ content: '', tlvs: `042400c8${hex(text)}` }]);
    expect(await post({ to: `+${SAR}`, text }, 2)).toMatchObject([
      { esmClass: 0, content: hex('a'.repeat(153)), tlvs: matching(/^020c0002....020e000102020f000101$/) },
      { esmClass: 0, content: hex('a'.repeat(47)), tlvs: matching(/020f000102$/) },
    ]);
  });
});

describe('a receipt', () => {
  const DATES = 'submit date:2612211200 done date:2612211201';
  const heard = () => client.heard.map(({ text }) => /stat:\w+ err:\w+/.exec(text)?.[0]);

  it.each([
    ['without sub, dlvrd and text', `id:ID ${DATES} stat:DELIVRD err:000`, 'DELIVRD err:000', 4],
    ['with a space before the error code', `id:ID ${DATES} stat:UNDELIV err: 9 text:`, 'UNDELIV err:009', 4],
    ['with four digits in the error code', `id:ID ${DATES} stat:UNDELIV err:0255 text:`, 'UNDELIV err:0255', 4],
    ['with a letter in the error code', `id:ID ${DATES} stat:UNDELIV err:21b text:`, 'UNDELIV err:21b', 4],
    [
      'with seconds and zones',
      'id:ID submit date:261221120000 done date:261221120100012+ stat:EXPIRED err:002',
      'EXPIRED err:002',
      4,
    ],
    ['with a state that has no label', `id:ID ${DATES} DELIVRD err:000 Text:`, 'DELIVRD err:000', 4],
    ['that quotes a misleading text', `id:ID ${DATES} stat:REJECTD err:027 text:stat:DELIVRD`, 'REJECTD err:027', 4],
    ['that is not marked as one', `id:ID ${DATES} stat:DELIVRD err:000`, 'DELIVRD err:000', 0],
  ])('%s reaches the client', async (_name, text, expected, esmClass) => {
    client.heard.length = 0;
    await submit({ registeredDelivery: 1 });
    await report(text, esmClass);
    await expect.poll(heard).toEqual([`stat:${expected}`]);
  });

  it('is passed on only for the states that the client has asked for', async () => {
    client.heard.length = 0;
    for (const state of ['DELIVRD', 'UNDELIV']) {
      await submit({ registeredDelivery: 2 });
      await report(`id:ID stat:${state} err:001`);
    }
    await expect.poll(heard).toEqual(['stat:UNDELIV err:001']);
    await submit({ registeredDelivery: 0x10 });
    await expect.poll(heard).toEqual(['stat:UNDELIV err:001', 'stat:ENROUTE err:000']);
  });

  it('is kept for the admin if it cannot be read', async () => {
    await report('Your message arrived');
    await expect
      .poll(() => select('SELECT provider_id AS text FROM sms.unmatched_receipt'))
      .toEqual([{ text: 'Your message arrived' }]);
  });
});

describe('messages from phones', () => {
  it('keep Latin-1 and binary content, and wait in the inbox of the account', async () => {
    await post({ from: '+447700900000' });
    await deliver({ content: hex('Grüße a@b.example') });
    await deliver({ dataCoding: 0xf4, content: hex('ABCD') });
    const inbox = async (query = '') => (await ask(gateway.http, 'GET', `/inbox${query}`)).body;
    await expect
      .poll(() => inbox())
      .toMatchObject({ messages: [{ from: phoneOf(0), text: 'Grüße a@b.example' }, { text: 'ABCD' }] });
    const { next } = await inbox();
    expect(await inbox(`?after=${String(next)}`)).toEqual({ messages: [], next });
    await deliver({ source: '447700900999', content: hex('For no account') });
    await deliver({ content: hex('More') });
    await expect.poll(() => inbox(`?after=${String(next)}`)).toMatchObject({ messages: [{ text: 'More' }] });
    expect((await fetch(`${gateway.url}/inbox`)).status).toBe(401);
  });
});
