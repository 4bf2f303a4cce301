import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { documentSections, type SmsSection } from '#libs/contracts';
import { isPasswordOf } from '#libs/sms';
import { SecretCipher } from '../../../../apps/manager/src/platform/secrets/secret-cipher.js';
import { problemOf } from '../../harness/api-client.js';
import { TestCluster } from '../../harness/cluster.js';
import { newCertificate } from '../harness/certificate.js';

const [FIRST, SECOND, OTHER] = ['A', 'B', 'C'].map((letter) => `01J9Z3N8Q4W7Y2T5R6V0X1B3C${letter}`) as [
  string,
  string,
  string,
];

interface Body {
  readonly id: string;
  readonly revision: number;
  readonly spec: Readonly<Record<string, unknown>>;
}

let cluster: TestCluster;

const create = async (kind: string, name: string, spec: object): Promise<Body> => {
  const answer = await cluster.admin.post(`/sms/${kind}`, { name, spec });
  if (answer.status !== 202) throw new Error(answer.text);
  return (answer.body as { object: Body }).object;
};
const sectionOf = async (machineId: string): Promise<SmsSection | undefined> => {
  const sql = 'SELECT document FROM machine_state WHERE machine_id = $1 ORDER BY revision DESC LIMIT 1';
  const [row] = await cluster.database.rows<{ document: { sections?: { sms?: SmsSection } } }>(sql, [machineId]);
  return row?.document.sections?.sms;
};
const opened = async (sealed: string): Promise<string | null> =>
  cluster.manager.app.get(SecretCipher, { strict: false }).decrypt(sealed.replace('sealed:', ''));
const faultsOf = async (kind: string, spec: object): Promise<unknown> =>
  problemOf(await cluster.admin.post(`/sms/${kind}`, { name: 'refused', spec })).errors;

beforeAll(async () => {
  cluster = await TestCluster.startWithNodes([
    { id: FIRST, name: 'sms-1', role: 'sms', address: '10.77.0.51' },
    { id: SECOND, name: 'sms-2', role: 'sms', address: '10.77.0.52' },
    { id: OTHER, name: 'node-1', role: 'app-server', address: '10.77.0.21' },
  ]);
  await cluster.database.rows(`UPDATE machine SET facts = '{"agentVersion":"0.4.0","sections":["sms"]}'`);
});
afterAll(() => cluster.stop());

describe('the SMS configuration', () => {
  it('is sent to the nodes with the role sms, with defaults filled in', async () => {
    const account = await create('accounts', 'shop', { password: 'a secret', senders: ['SHOP'] });
    const link = await create('links', 'trial', { transport: { kind: 'loopback' } });
    await create('routes', 'all', { prefixes: ['+44', '0049 17'], links: [{ link: 'trial' }] });
    await create('keywords', 'stop', { word: 'STOP', action: { kind: 'opt-out', text: '' } });
    const section = await sectionOf(FIRST);
    expect(section).toEqual(await sectionOf(SECOND));
    expect(await sectionOf(OTHER)).toBeUndefined();
    expect(section).toMatchObject({
      journal: { port: 7444 },
      gateways: [
        { machineId: FIRST, name: 'sms-1' },
        { machineId: SECOND, name: 'sms-2' },
      ],
      settings: { country: null, doubt: { urgent: 'resend' } },
      accounts: [{ id: account.id, name: 'shop', senders: ['SHOP'], class: 'normal', mostBinds: 4 }],
      links: [{ id: link.id, transport: { kind: 'loopback', delayMs: 0 }, takeover: 'automatic', nodeIds: [] }],
      routes: [{ prefixes: ['44', '4917'], links: [{ linkId: link.id, weight: 1 }], order: 10 }],
      keywords: [{ word: 'STOP', order: 10 }],
    });
    expect(documentSections.shape.sms.safeParse(section).error).toBeUndefined();
  });

  it('shows no secret to anybody, and gives gateways what they need', async () => {
    const transport = { kind: 'smpp', host: 'smsc.example', systemId: 'me', password: 'pa55word' };
    const { id, spec } = await create('links', 'provider', { transport });
    expect(spec).toMatchObject({ transport: { port: 2775, password: null, window: 10 } });
    const seen = async (): Promise<SmsSection['links'][number] | undefined> =>
      (await sectionOf(FIRST))?.links.find((link) => link.id === id);
    const sealedIn = (link: SmsSection['links'][number] | undefined): string =>
      link?.transport.kind === 'smpp' ? link.transport.password : '';
    const before = sealedIn(await seen());
    expect(await opened(before)).toBe('pa55word');
    await cluster.admin.patch(`/sms/links/${id}`, { spec: { transport: { kind: 'smpp', window: 20 } } });
    expect(await seen()).toMatchObject({ transport: { host: 'smsc.example', window: 20, password: before } });
    const receiptKey = 'a-key-for-receipts';
    const web = await create('links', 'with-receipts', {
      transport: { kind: 'http', url: 'https://sms.example/{to}/{id}', receipts: {}, receiptKey },
    });
    const told = (await sectionOf(FIRST))?.links.find((link) => link.id === web.id)?.transport;
    const sealedKey = told?.kind === 'http' ? (told.receiptKey ?? '') : '';
    expect(await opened(sealedKey)).toBe(receiptKey);
    const hash = (await sectionOf(FIRST))?.accounts[0]?.passwordHash ?? '';
    expect(await isPasswordOf('a secret', (await opened(hash)) ?? '')).toBe(true);
    for (const path of [
      '/sms/links',
      '/sms/accounts',
      '/revisions/current',
      '/audit?limit=100',
      '/commands?limit=100',
    ]) {
      const { text } = await cluster.admin.get(path);
      expect(text).not.toContain('pa55word');
      expect(text).not.toContain('scrypt$');
      expect(text).not.toContain(before);
      for (const key of [receiptKey, sealedKey]) expect(text).not.toContain(key);
    }
    await cluster.admin.delete(`/sms/links/${web.id}`);
  });

  it('gives gateways the mail port of an account, and refuses a port that they already use', async () => {
    const { id, spec } = await create('accounts', 'door', { password: 'a secret', mailPort: 2525 });
    expect(spec['mailPort']).toBe(2525);
    const seen = async (): Promise<unknown> =>
      (await sectionOf(FIRST))?.accounts.find((account) => account.id === id)?.mailPort;
    expect(await seen()).toBe(2525);
    await cluster.admin.patch(`/sms/accounts/${id}`, { spec: { mailPort: null } });
    expect(await seen()).toBeUndefined();
    expect(await faultsOf('accounts', { password: 'a secret', mailPort: 2775 })).toMatchObject([
      { pointer: '/spec/mailPort' },
    ]);
    expect((await cluster.admin.delete(`/sms/accounts/${id}`)).status).toBe(202);
  });

  it('withholds disabled objects from gateways, and everything that leads only to them', async () => {
    const { id } = await create('links', 'old', { enabled: false, transport: { kind: 'loopback' } });
    await create('routes', 'to-old', { links: [{ link: 'old' }] });
    expect((await sectionOf(FIRST))?.routes.map(({ name }) => name)).toEqual(['all']);
    await cluster.admin.patch(`/sms/links/${id}`, { spec: { enabled: true } });
    expect((await sectionOf(FIRST))?.routes.map(({ name }) => name)).toEqual(['all', 'to-old']);
  });

  it('says what to do before deleting an object that others need', async () => {
    const [link] = ((await cluster.admin.get('/sms/links?q=old')).body as { items: Body[] }).items;
    expect(problemOf(await cluster.admin.delete(`/sms/links/${link?.id ?? ''}`))).toMatchObject({
      code: 'conflict',
      detail: 'The SMS link old is used by the route to-old.',
      hint: expect.stringContaining('another link') as string,
    });
  });

  it('moves a link to another node by hand, and back', async () => {
    const { id } = await create('links', 'moving', { nodeIds: [FIRST, SECOND], transport: { kind: 'loopback' } });
    const holder = async (): Promise<string | null | undefined> =>
      (await sectionOf(SECOND))?.links.find((link) => link.id === id)?.heldBy;
    await cluster.admin.patch(`/sms/links/${id}`, { spec: { heldBy: SECOND } });
    expect(await holder()).toBe(SECOND);
    await cluster.admin.patch(`/sms/links/${id}`, { spec: { heldBy: null } });
    expect(await holder()).toBeNull();
    const { errors } = problemOf(await cluster.admin.patch(`/sms/links/${id}`, { spec: { heldBy: OTHER } }));
    expect(errors).toMatchObject([{ pointer: '/spec/heldBy', message: 'node-1 does not have the role sms' }]);
  });

  it('accepts block lists in common formats', async () => {
    const changed = await cluster.admin.patch('/sms/settings', { spec: { country: 'GB' } });
    expect([changed.status, changed.headers['etag']]).toEqual([202, '"1"']);
    const added = '\uFEFFName;Number\r\nSmith;07700 900123\r\n"Jones; Ann";+44 7700 900124\r\n\r\n';
    const { id, spec } = await create('block-lists', 'complaints', { added, entries: ['+44 79*'] });
    expect(spec).toEqual({ entries: ['4479*', '447700900123', '447700900124'] });
    await cluster.admin.patch(`/sms/block-lists/${id}`, { spec: { removed: ['(07700) 900-124'] } });
    expect((await cluster.admin.get(`/sms/block-lists/${id}`)).body).toMatchObject({
      spec: { entries: ['4479*', '447700900123'] },
      status: { count: 2 },
    });
    const spoilt = await cluster.admin.patch(`/sms/block-lists/${id}`, { spec: { added: 'Number\n4.4791E+11\n' } });
    expect(problemOf(spoilt).errors).toMatchObject([
      { pointer: '/spec/added', message: expect.stringMatching(/^line 2: "4\.4791E\+11" .*spreadsheet/) as string },
    ]);
  });

  it.each([
    ['accounts', {}, '/spec/password', 'is missing'],
    ['accounts', { password: 'long enough', networks: ['10.0.0.1/8'] }, '/spec/networks/0', 'must be an address'],
    [
      'accounts',
      { password: 'long enough', callback: { url: 'ftp://x.example' } },
      '/spec/callback/url',
      'begins with',
    ],
    ['links', {}, '/spec/transport', 'is missing'],
    ['links', { transport: { kind: 'smpp', systemId: 'me' } }, '/spec/transport/host', 'is missing'],
    ['links', { transport: { kind: 'pigeon' } }, '/spec/transport/kind', 'must be one of'],
    [
      'links',
      { transport: { kind: 'http', url: 'https://sms.example/{too}', body: '{to}' } },
      '/spec/transport/url',
      'has the unknown placeholder {too}',
    ],
    [
      'links',
      { transport: { kind: 'http', url: 'https://sms.example/?key={secret}&to={to}' } },
      '/spec/transport/secret',
      'is missing',
    ],
    ['accounts', { password: 'long enough', senders: ['Магазин'] }, '/spec/senders/0', 'GSM alphabet'],
    ...[
      [{ idPattern: 'ID: (' }, 'idPattern', 'not a regular expression'] as const,
      [{ accepted: ['0'] }, 'stateField', 'is missing'] as const,
      [{ stateField: 'status' }, 'accepted', 'is missing'] as const,
      [{ stateField: 'status', accepted: ['ok'], refused: ['OK'] }, 'refused', 'another list'] as const,
    ].map(([answer, field, message]): [string, object, string, string] => [
      'links',
      { transport: { kind: 'http', url: 'https://sms.example/?to={to}', answer } },
      `/spec/transport/answer/${field}`,
      message,
    ]),
    ['routes', { links: [] }, '/spec/links', 'must not be shorter'],
    ['routes', { links: [{ link: 'nowhere' }] }, '/spec/links/0/link', 'is not an SMS link'],
    ['keywords', { word: 'HELP' }, '/spec/action', 'is missing'],
    ['block-lists', { entries: ['12ab'] }, '/spec/entries/0', 'not a phone number'],
  ])('refuses %s with %j', async (kind, spec, pointer, message) => {
    expect(await faultsOf(kind, spec)).toMatchObject([
      { pointer, message: expect.stringContaining(message) as string },
    ]);
  });

  it.each([
    ['routes', { links: [{ link: 'trial' }] }, { prefixes: ['+3'] }, { prefixes: ['+33 6'], classes: ['bulk'] }],
    ['keywords', { numbers: ['8000'], action: { kind: 'answer', text: 'a' } }, {}, { word: 'Info' }],
  ])('warns of %s that a wider one hides', async (kind, common, wide, narrow) => {
    const { admin } = cluster;
    const add = async (name: string, spec: object) =>
      (await admin.post(`/sms/${kind}`, { name, spec: { ...common, ...spec } })).body as {
        object: Body;
        hint?: string;
      };
    const front = await add('wide', { ...wide, order: 2 });
    const { object, hint } = await add('narrow', narrow);
    expect(hint).toMatch(/wide comes first and matches all messages of narrow.*which has 2\./);
    const path = `/sms/${kind}/${object.id}`;
    expect((await admin.get(path)).body).toMatchObject({ status: { warning: hint } });
    const moved = (await admin.patch(path, { spec: { order: 1 } })).body as object;
    expect(moved).toMatchObject({ object: { status: { warning: null } } });
    expect(moved).not.toHaveProperty('hint');
    const frontPath = `/sms/${kind}/${front.object.id}`;
    expect((await admin.patch(frontPath, { spec: { order: 0 } })).body).toMatchObject({
      hint: expect.stringContaining('matches all messages of narrow') as string,
    });
    for (const one of [path, frontPath]) await admin.delete(one);
  });

  it('is restored by an undo, and a dry run shows what the gateways would do', async () => {
    const { id } = await create('keywords', 'help', { word: 'help', action: { kind: 'answer', text: 'Call us.' } });
    const dry = await cluster.admin.delete(`/sms/keywords/${id}?dryRun=true`);
    expect(JSON.stringify(dry.body)).toContain('remove the SMS keyword help');
    const { revision } = (await cluster.admin.delete(`/sms/keywords/${id}`)).body as { revision: number };
    expect((await cluster.admin.post(`/revisions/${revision}/undo`, {})).status).toBe(202);
    expect((await cluster.admin.get(`/sms/keywords/${id}`)).body).toMatchObject({ name: 'help' });
    const again = await cluster.admin.patch(`/sms/keywords/${id}`, { spec: { word: 'help' } });
    expect(again.headers['x-changed']).toBe('false');
  });

  it('can be changed in one change set, including the settings', async () => {
    const settings = (await cluster.admin.get('/sms/settings')).body as Body;
    const items = [
      { action: 'update', resource: 'sms-settings', id: settings.id, body: { spec: { keepDays: 30 } } },
      {
        action: 'create',
        resource: 'sms-account',
        body: { name: 'bulk', spec: { password: 'long enough', class: 'bulk' } },
      },
    ];
    const answer = await cluster.admin.post('/change-sets/apply', { title: 'SMS', items });
    expect(answer.status).toBe(202);
    expect(await sectionOf(FIRST)).toMatchObject({
      settings: { keepDays: 30, country: 'GB' },
      accounts: [{ name: 'shop' }, { name: 'bulk', class: 'bulk' }],
    });
  });
});

describe('the certificate of the gateways', () => {
  it('is validated, and only gateways get its key', async () => {
    const [{ certificate }, other] = [await newCertificate(), await newCertificate()];
    const set = (written: object | null) => cluster.admin.patch('/sms/settings', { spec: { certificate: written } });
    const told = async () => (await sectionOf(FIRST))?.settings.certificate;
    expect(problemOf(await set({ ...certificate, key: other.certificate.key })).errors).toMatchObject([
      { pointer: '/spec/certificate/key', message: 'does not belong to the certificate' },
    ]);
    const answers = [await set(certificate)];
    const { chain = '', key = '' } = (await told()) ?? {};
    expect((await opened(key))?.trim()).toBe(certificate.key.trim());
    for (const path of ['/sms/settings', '/revisions/current', '/audit?limit=100', '/commands?limit=100'])
      answers.push(await cluster.admin.get(path));
    expect(answers.filter(({ text }) => text.includes(key) || text.includes('PRIVATE KEY'))).toEqual([]);
    expect((await set({ chain, key: null })).status).toBe(202);
    expect(await told()).toEqual({ chain, key });
    await set(null);
    expect(await told()).toBeNull();
  });
});
