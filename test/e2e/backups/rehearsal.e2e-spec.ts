import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { KNOWN_SECTIONS, type MachineState } from '#libs/contracts';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import type { AlarmCode } from '../../../apps/manager/src/records/alarms/alarm.js';
import { AlarmsService } from '../../../apps/manager/src/records/alarms/alarms.service.js';
import { TestCluster } from '../harness/cluster.js';
import { newestDocuments } from '../harness/documents.js';
import { insertMachine } from '../harness/machine-rows.js';

const [NODE, OLD_NODE] = ['01J9Z3N8Q4W7Y2T5R6V0X1B3CA', '01J9Z3N8Q4W7Y2T5R6V0X1B3CB'];
/** The addresses that the original cluster holds or contacts. They appear only in documents, which no agent fetches. */
const ORIGINAL = {
  sites: '192.0.2.80',
  mail: '192.0.2.25',
  nfs: '192.0.2.40',
  database: '192.0.2.41',
  relay: '192.0.2.42',
};
let cluster: TestCluster;
let original: MachineState | undefined;
let [webhookId, siteId] = ['', ''];
let connections = 0;
/** Plays the CA, the receiver of webhooks and the SMS provider. */
const outside = createServer((socket) => {
  connections += 1;
  socket.destroy();
});

async function create(path: string, name: string | undefined, spec: object, site?: string): Promise<string> {
  const answer = await cluster.admin.post(path, { name, spec, site });
  if (answer.status >= 300) throw new Error(`${path}: ${answer.text}`);
  const { id, object } = answer.body as { id: string; object?: { id: string } };
  return object?.id ?? id;
}

async function addNode(id: string, number: number, roles: string[], sections: readonly string[]): Promise<void> {
  const addresses = [{ address: `192.0.2.${number}`, prefixLength: 24 }];
  await insertMachine(cluster.database, { id, name: `node-${number}`, roles, addresses });
  await cluster.database.rows('UPDATE machine SET facts = $2 WHERE id = $1', [id, { agentVersion: '0.4.0', sections }]);
}

async function raise(code: AlarmCode): Promise<void> {
  const { app } = cluster.manager;
  const subject = { type: 'manager', id: 'test', name: 'test' } as const;
  const alarm = { code, severity: 'warning', subject, message: 'A test.', hint: '' } as const;
  await app.get(Transactor, { strict: false }).run((tx) => app.get(AlarmsService, { strict: false }).raise(tx, alarm));
}

const readDocument = async (id: string) => (await newestDocuments(cluster.manager)).get(id);
const findOriginals = (document: unknown): string[] =>
  Object.values(ORIGINAL).filter((address) => JSON.stringify(document).includes(`"${address}"`));

beforeAll(async () => {
  await once(outside.listen(0, '127.0.0.1'), 'listening');
  const url = `https://127.0.0.1:${(outside.address() as AddressInfo).port}/`;
  cluster = await TestCluster.start({ settings: { DIRECTORATE_WEBHOOK_NETWORKS: '127.0.0.1/32' } });
  await addNode(NODE, 11, ['director', 'app-server', 'storage', 'mail', 'sms'], KNOWN_SECTIONS);
  await addNode(
    OLD_NODE,
    12,
    ['app-server'],
    KNOWN_SECTIONS.filter((name) => name !== 'rehearsal'),
  );
  await cluster.setUp();
  await create('/addresses', undefined, { address: ORIGINAL.sites });
  await create('/stores', 'main', { nodeId: NODE, sizeBytes: 2 ** 32 });
  siteId = await create('/sites', 'shop', { domains: ['shop.example'] });
  await create('/stores', 'nas', { kind: 'external', servers: [ORIGINAL.nfs], path: '/www' });
  await create('/cron-jobs', 'invoices', { schedule: '* * * * *', command: 'php invoices.php' }, 'shop');
  const external = { host: ORIGINAL.database, user: 'admin', password: 'a password' };
  await create('/database-services', 'outside', { nodeId: NODE, external });
  await create('/mail-relays', 'relay', { host: ORIGINAL.relay });
  await create('/mail-services', 'mail', { hostName: 'mail.hosting.example', address: ORIGINAL.mail, store: 'main' });
  await create('/certificate-authorities', 'ca', { directoryUrl: url });
  webhookId = await create('/webhooks', 'billing', { url });
  const provider = { url, body: 'to={to}&text={text}' };
  await cluster.admin.patch('/alarms/notification', { spec: { enabled: true, phones: ['+447700900123'], provider } });
  if (connections === 0) await once(outside, 'connection');
  original = await readDocument(NODE);
  await cluster.restart(async () => {
    // A recovery does both.
    await cluster.database.rows('UPDATE cluster SET is_rehearsal = true; UPDATE alarm SET cleared_at = now()');
    connections = 0;
  });
  await create('/cron-jobs', 'reminders', { schedule: '* * * * *', command: 'php reminders.php' }, 'shop');
});
afterAll(async () => {
  outside.close();
  await cluster.stop();
});

describe('a rehearsal', () => {
  it('gives its node the sites and the mail, but no address, job or server of the original', async () => {
    expect(findOriginals(original)).toEqual(Object.values(ORIGINAL));
    expect(original?.sections).toMatchObject({ sms: {}, sites: { served: [{ cronJobs: [{}] }] } });
    const document = await readDocument(NODE);
    expect(findOriginals(document)).toEqual([]);
    expect(JSON.stringify(document?.sections)).not.toMatch(/cronJobs|"sms"|lookout/);
    expect(document?.sections).toMatchObject({
      rehearsal: true,
      mounts: [{ name: 'main' }],
      sites: { served: [{ user: 'shop' }] },
      mail: { address: '192.0.2.11' },
      singleMail: { prefixLength: null },
    });
  });

  it('runs nothing on an agent that cannot block the network', async () => {
    const document = await readDocument(OLD_NODE);
    expect([document?.sections, document?.realServer, document?.leftOut]).toEqual([undefined, [], ['rehearsal']]);
  });

  it('shows what it is, and has no alarms about what it turns off', async () => {
    const health = (await cluster.admin.get('/health')).body as { isRehearsal: boolean; parts: { name: string }[] };
    expect([health.isRehearsal, health.parts.filter(({ name }) => ['services', 'sms'].includes(name))]).toEqual([
      true,
      [],
    ]);
    for (const code of ['ha-stopped', 'hostile-script'] as const) await raise(code);
    const raised = await cluster.database.rows(
      `SELECT code FROM alarm WHERE subject_id = 'test' AND cleared_at IS NULL`,
    );
    expect(raised).toEqual([{ code: 'hostile-script' }]);
  });

  it('contacts nobody, even when asked to', async () => {
    for (const path of [
      `/webhooks/${webhookId}/test`,
      '/alarms/notification/test',
      `/sites/${siteId}/proof`,
      `/sites/${siteId}/import/compare`,
    ]) {
      expect((await cluster.admin.post(path, {})).text).toContain('This cluster is a rehearsal');
    }
    expect(connections).toBe(0);
  });
});
