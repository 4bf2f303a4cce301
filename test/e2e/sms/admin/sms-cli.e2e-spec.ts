import { writeFile } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { run } from '../../../../apps/cli/src/run.js';
import { TestCluster } from '../../harness/cluster.js';
import type { TestDatabase } from '../../harness/database.js';
import { insertMachine } from '../../harness/machine-rows.js';
import type { TestManager } from '../../harness/manager.js';
import type { Stores } from '../../harness/stores.js';
import { bringTo, connectedLink, hearGateway } from './journal-by-hand.js';

const GATEWAY = '01J9Z3N8Q4W7Y2T5R6V0X1B3CA';

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let database: TestDatabase;

/** Runs one command against this spec's manager and returns its output. */
async function done(...args: string[]): Promise<string> {
  let [out, err] = ['', ''];
  const { port } = manager.server.address() as AddressInfo;
  const status = await run(args, {
    environment: { DIRECTORATE_URL: `http://127.0.0.1:${port}`, DIRECTORATE_CLI_CONFIG: join(stores.dir, 'cli.yaml') },
    streams: { out: (text) => void (out += text), err: (text) => void (err += text) },
    prompt: {
      isInteractive: false,
      secret: (question) =>
        Promise.resolve(
          question.includes('receipts')
            ? 'a-key-for-receipts'
            : question.includes('provider')
              ? 'pa55word'
              : 'a password for tests only',
        ),
      confirm: () => Promise.resolve(false),
    },
    sleep: async (ms) => sleep(ms),
  });
  expect({ args, status, err: status === 0 ? '' : err }).toEqual({ args, status: 0, err: '' });
  return out + err;
}

const sms = (line: string): Promise<string> => done('sms', ...line.split(' '));
const specOf = async (line: string): Promise<unknown> =>
  (JSON.parse(await sms(`${line} -o json`)) as { spec: unknown }).spec;
const idIn = (text: string): string => /[0-9A-HJKMNP-TV-Z]{26}/.exec(text)?.[0] ?? '';
const linkId = async (name: string): Promise<string> => idIn(await done('-o', 'json', 'sms', 'links', 'show', name));

beforeAll(async () => {
  cluster = await TestCluster.start();
  ({ stores, manager, database } = cluster);
  const addresses = [{ address: '10.77.0.51', prefixLength: 24 }];
  await insertMachine(database, { id: GATEWAY, name: 'sms-1', roles: ['sms'], addresses });
  await done('login');
  await done('cluster', 'setup', '--name', 'main', '--quorum-ip', '10.77.0.1');
});
afterAll(() => cluster.stop());

describe('directorate sms', () => {
  it('creates accounts, links, routes and keywords', async () => {
    await done('sms', 'settings', 'update', '--country', 'gb', '--doubt-bulk', 'ask');
    await done('sms', 'accounts', 'add', 'shop', '--senders', 'SHOP', '--per-second', '50');
    await done(
      'sms',
      'accounts',
      'update',
      'shop',
      '--networks',
      '10.0.0.0/8',
      '--per-second',
      '0',
      '--mail-port',
      '2525',
    );
    expect(await done('sms', 'accounts', 'list')).toMatch(/shop +yes +normal +SHOP +any +10\.0\.0\.0\/8/);
    await done('sms', 'links', 'add', 'provider', '--smpp', 'smsc.example', '--system-id', 'me', '--nodes', 'sms-1');
    await done('sms', 'links', 'update', 'provider', '--window', '20');
    await done('sms', 'links', 'add', 'web', '--http', 'https://sms.example/?to={to}', '--header', 'X-Key: {secret}');
    await done('sms', 'links', 'add', 'trial', '--loopback', '--cost', '0.07');
    expect(await done('sms', 'links', 'list')).toMatch(/provider +yes +smpp +smsc\.example:2775/);
    await done('sms', 'routes', 'add', 'britain', '--to', '+44', '--links', 'provider:3,trial', '--accounts', 'shop');
    expect(await done('sms', 'routes', 'list')).toMatch(/10 +britain +\+44 +shop +any +provider:3, trial +order/);
    await done('sms', 'keywords', 'add', 'stop', '--opt-out');
    expect(await done('sms', 'keywords', 'list')).toMatch(/stop +stop +all +opt-out/);
    await done('sms', 'links', 'move', 'provider', 'sms-1');
    expect(await done('-o', 'json', 'sms', 'links', 'show', 'provider')).toContain(`"heldBy": "${GATEWAY}"`);
    await done('sms', 'links', 'release', 'provider');
  });

  it('configures receipts, a driver and SIM limits for links', async () => {
    const shown = async (name: string): Promise<unknown> =>
      JSON.parse(await done('-o', 'json', 'sms', 'links', 'show', name));
    await done('sms', 'links', 'update', 'web', '--id-pointer', '/sid', '--receipts', '--receipt-id', 'Sid');
    await done('sms', 'links', 'update', 'web', '--delivered', '1');
    const receipts = { idField: 'Sid', stateField: 'status', delivered: ['1'] };
    expect(await shown('web')).toMatchObject({ spec: { transport: { receipts, receiptKey: null } } });
    await done('sms', 'links', 'add', 'sims', '--modem', '/dev/ttyUSB0', '--driver', 'gammu');
    await done('sms', 'links', 'update', 'sims', '--per-sim-day', '200');
    expect(await shown('sims')).toMatchObject({ spec: { transport: { driver: 'gammu', partsPerSimDay: 200 } } });
  });

  it('configures how the responses of providers are parsed', async () => {
    const transportOf = async (name: string): Promise<unknown> =>
      (JSON.parse(await done('-o', 'json', 'sms', 'links', 'show', name)) as { spec: { transport: unknown } }).spec
        .transport;
    await done('sms', 'links', 'update', 'web', '--answer-state', '/messages/*/status', '--accepted', '0');
    await done('sms', 'links', 'update', 'web', '--no-answer-rules');
    expect(await transportOf('web')).toMatchObject({ answer: null });
    await done('sms', 'links', 'update', 'web', '--answer-state', '/code', '--retry', '1');
    await done('sms', 'links', 'update', 'web', '--refused', '6,15');
    expect(await transportOf('web')).toMatchObject({
      answer: { stateField: '/code', retry: ['1'], refused: ['6', '15'] },
    });
    await done('sms', 'links', 'update', 'provider', '--id-form', 'hexadecimal', '--long-text-receipts', 'one');
    await done('sms', 'links', 'update', 'provider', '--refused-statuses', '0x40b,1036');
    expect(await transportOf('provider')).toMatchObject({
      idForm: 'hexadecimal',
      longTextReceipts: 'one',
      refusedStatuses: [1035, 1036],
    });
  });

  it('reads numbers from spreadsheet files', async () => {
    const file = join(stores.dir, 'complaints.csv');
    await writeFile(file, Buffer.from('\uFEFFName;Phone\r\nSmith;07700 900123\r\n', 'utf16le'));
    await done('sms', 'blocked', 'add', 'complaints', '--file', file);
    await done('sms', 'blocked', 'add', 'complaints', '+44 7700 900124', '+44 79*');
    await done('sms', 'blocked', 'remove-numbers', 'complaints', '07700900124');
    expect(await done('sms', 'blocked', 'list')).toMatch(/complaints +2/);
  });

  it('says how many numbers it has read from arguments and a file, also in a dry run', async () => {
    const file = join(stores.dir, 'orders.csv');
    const add = ['sms', 'blocked', 'add', 'complaints', '--file', file];
    await writeFile(file, '');
    expect(await done(...add)).toContain('The file is empty. Read 0 numbers');
    await writeFile(file, 'Order;Phone\n4915112345678;07700 900123\n4915112345679;07700 900125\n');
    const report = 'Read 3 numbers: 2 new, 4 in the list. Skipped the numbers in column "Order"';
    expect(await done(...add, '+447700900126', '--dry-run')).toContain(report);
    expect(await done(...add, '+447700900126')).toContain(report);
  });

  it('sets and removes the country of a link', async () => {
    await done('sms', 'links', 'update', 'provider', '--country', 'de');
    expect(await done('-o', 'json', 'sms', 'links', 'show', 'provider')).toMatch(/"country": ?"DE"/);
    await done('sms', 'links', 'update', 'provider', '--country', 'none');
    expect(await done('-o', 'json', 'sms', 'links', 'show', 'provider')).toMatch(/"country": ?null/);
  });

  it('shows the dispatch status, and where a message would go', async () => {
    await hearGateway(database, { machineId: GATEWAY, epoch: 1 }, [connectedLink(await linkId('provider'))]);
    const status = await done('sms', 'status');
    expect(status).toContain('Queue: 0 messages. In doubt: 0.');
    expect(status).toMatch(/provider +up +sms-1/);
    expect(await done('sms', 'rebalance')).toContain('spread evenly');
    const way = await done('sms', 'route-test', '07700 900555', '--account', 'shop');
    expect(way).toContain('+447700900555 uses the route britain and the link provider.');
  });

  it('sends, finds and decides about messages', async () => {
    const sent = idIn(await done('sms', 'messages', 'send', '07700 900555', 'Your code is 1234', '--account', 'shop'));
    expect(await done('sms', 'messages', 'list', '--number', '900555')).toContain('Your code is 1234');
    await bringTo(database, sent, 'uncertain', { machineId: GATEWAY, epoch: 1, linkId: await linkId('provider') });
    expect(await done('sms', 'messages', 'show', sent)).toMatch(/uncertain +sms-1 +provider/);
    expect(await done('sms', 'messages', 'resend', sent)).toMatch(/decided +1/);
    expect(await done('sms', 'messages', 'cancel', sent)).toMatch(/decided +1/);
    expect(await done('sms', 'totals')).toMatch(/accepted +1\n[\s\S]*cancelled +1\nbalanced +yes/);
    expect(await done('sms', 'failovers')).toContain('STILL OPEN');
    expect(await done('sms', 'messages', 'received')).toContain('KEYWORD');
  });

  it('sends alarm notifications by SMS', async () => {
    await done('alarms', 'notification', 'update', '--phones', '07700 900999', '--min-severity', 'error', '--enable');
    expect(await done('alarms', 'notification', 'show')).toMatch(/Phones +447700900999/);
    expect(await done('alarms', 'notification', 'test')).toMatch(/\+447700900999 +yes +Queued/);
    const notification = (...args: string[]): Promise<string> => done('alarms', 'notification', ...args);
    expect(await notification('test', '--channel', 'mail')).not.toContain('Queued');
    await notification('update', '--disable');
    await notification('provider', 'https://sms.example/send', '--body', 'to={to}&text={text}&key={secret}');
    await notification('snmp', 'monitor.example', '--inform');
    await notification('repeat', '15m');
    await notification('escalate', '1h', '--phones', '07700 900998');
    await notification('mute', '2h');
    expect(JSON.parse(await done('-o', 'json', 'alarms', 'notification', 'show'))).toMatchObject({
      spec: {
        provider: { url: 'https://sms.example/send' },
        snmp: { receivers: ['monitor.example'], inform: true },
        repeatMinutes: 15,
        escalation: { afterMinutes: 60, phones: ['447700900998'] },
      },
    });
    expect(await notification('show')).toMatch(/muted.?until +\d/i);
    for (const verb of ['provider', 'snmp', 'repeat', 'escalate', 'mute']) await notification(verb, 'off');
    expect(await notification('show')).not.toMatch(/example|447700900998/);
  });

  it('exports documents that apply finds unchanged, and can create everything from them', async () => {
    const file = join(stores.dir, 'sms.yaml');
    const kinds = 'sms-settings,sms-account,sms-link,sms-route,sms-keyword,sms-block-list';
    const documents = await done('export', '--kinds', kinds);
    expect(documents).toContain('- sms-1');
    expect(documents).not.toMatch(/(password|secret): (?!null)/);
    await writeFile(file, documents);
    await done('apply', '-f', file, '--dry-run', '--exit-code');
    const more = [
      'kind: sms-link\nname: other\nspec: { nodeIds: [sms-1], transport: { kind: loopback } }',
      'kind: sms-route\nname: rest\nspec: { prefixes: [+49 17], links: [{ link: other }] }',
    ];
    await writeFile(file, more.join('\n---\n'));
    await done('apply', '-f', file, '--yes');
    await done('apply', '-f', file, '--dry-run', '--exit-code');
    expect(await done('sms', 'routes', 'list')).toMatch(/20 +rest +\+4917 +any +any +other/);
  });

  it('adapts links to providers, and accounts to applications', async () => {
    await sms('links update provider --alphabet latin1 --validity none --tlv 0x1400=11 --source-ton 5 --bind-alone');
    expect(await specOf('links show provider')).toMatchObject({
      bindsAlone: true,
      transport: { alphabet: 'latin1', validity: 'none', parameters: [{ tag: 0x1400, hex: '3131' }], sourceTon: 5 },
    });
    for (const name of ['twilio', 'vonage', 'infobip', 'sinch']) {
      await sms(`links add ${name} --preset ${name} --provider-account us.example --gateway-url https://sms.example`);
      expect(await specOf(`links show ${name}`)).toHaveProperty('transport.receipts.replyTextField');
    }
    await sms('accounts update shop --apis kannel,ozeki --callback-hosts shop.example --http-port 13013');
    expect(await specOf('accounts show shop')).toMatchObject({ compatibleApis: ['kannel', 'ozeki'], httpPort: 13_013 });
  });

  it('manages contact groups and host monitors, also by apply', async () => {
    await sms('groups add ops --member 07700900001,Desk --member +447700900002');
    await sms('groups update ops --remove-member +447700900002');
    expect(await specOf('groups show ops')).toEqual({ members: [{ number: '+447700900001', name: 'Desk' }] });
    await sms('monitors add router --host 192.0.2.1 --group ops');
    await sms('monitors add shop --host shop.example --group ops --check https --check-port 443');
    await sms('monitors update router --fall 5');
    expect(await sms('monitors list')).toMatch(/router +192.0.2.1 +icmp +ops +unknown.*\nshop +shop.example +http/);
    const file = join(stores.dir, 'all.yaml');
    const documents = await done('export');
    expect(documents).toContain('kind: sms-monitor');
    await writeFile(file, documents);
    await sms('monitors remove router shop');
    await sms('groups remove ops');
    await done('apply', '-f', file, '--yes');
    await done('apply', '-f', file, '--dry-run', '--exit-code');
  });

  it('previews a file in UTF-16, sends to a group, and reports', async () => {
    const file = join(stores.dir, 'customers.csv');
    await writeFile(file, '\ufeffMobile;City\r\n07700900001;Köln\r\n07700900002;York', 'utf16le');
    await sms('opt-outs opt-out 07700900002');
    expect(await sms(`campaigns send {city} --file ${file} --from Shop --dry-run`)).toMatch(
      /Rows read: 2. Skipped: 1.*Köln/s,
    );
    const id = idIn(await sms('campaigns send {name} --group ops --from Shop'));
    expect(await sms(`campaigns cancel ${id}`)).toContain('Cancelled: 1.');
    expect(await sms('campaigns list')).toContain('1 cancelled');
    expect(await sms('usage --csv')).toContain(',account,shop,');
    expect(await sms('opt-outs list')).toMatch(/\+447700900002.*admin added it/);
    await sms('opt-outs opt-in +447700900002');
    expect(await sms('opt-outs export')).not.toContain('900002');
  });

  it('previews a file from Excel on Windows once its encoding is named', async () => {
    const file = join(stores.dir, 'excel.csv');
    await writeFile(file, 'Mobile;Straße\r\n07700900001;Kölner Weg\r\n', 'latin1');
    const preview = `campaigns send {straße} --file ${file} --from Shop --dry-run`;
    expect(await sms(preview.replace('{straße}', 'Hello'))).toMatch(
      /Line 1 of .* is not valid UTF-8.*--encoding windows-1252/,
    );
    expect(await sms(`${preview} --encoding windows-1252`)).toContain('Kölner Weg');
  });

  it('removes what nothing needs any more', async () => {
    await done('sms', 'routes', 'remove', 'britain', 'rest');
    await done('sms', 'links', 'delete', 'provider', 'web', 'trial', 'other');
    await done('sms', 'accounts', 'remove', 'shop');
    await done('sms', 'blocked', 'remove', 'complaints');
    await done('sms', 'keywords', 'remove', 'stop');
    expect(await done('sms', 'links', 'list')).not.toContain('provider');
  });
});
