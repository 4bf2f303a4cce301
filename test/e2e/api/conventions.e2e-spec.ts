import { readFile } from 'node:fs/promises';
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { HostKeyWatch } from '../../../apps/manager/src/mail/delivery/host-key-watch.js';
import { AffectedSites } from '../../../apps/manager/src/monitoring/alarms/affected-sites.js';
import { IdempotencyService } from '../../../apps/manager/src/platform/idempotency/idempotency.service.js';
import { DEFAULT_SPEC } from '../../../apps/manager/src/redundancy/groups/group.js';
import { formatJoinKey } from '#libs/join-key';
import { createCa, createSelfSigned, issueServerCertificate } from '#libs/pki';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import type { TestDatabase } from '../harness/database.js';
import { eventually } from '../harness/eventually.js';
import { insertMachine } from '../harness/machine-rows.js';
import type { TestManager } from '../harness/manager.js';
import { QueryCount } from '../harness/query-count.js';

interface Operation {
  readonly parameters?: readonly { readonly name: string; readonly in: string; readonly required?: boolean }[];
  readonly requestBody?: { readonly content: Record<string, object> };
  readonly responses: Record<string, { readonly headers?: object }>;
}
interface Route extends Operation {
  readonly method: 'get' | 'post' | 'put' | 'patch' | 'delete';
  readonly path: string;
}

const NODE = '01J9Z3N8Q4W7Y2T5R6V0X1B3C5';
const PAIR = '01J9Z3N8Q4W7Y2T5R6V0X1B3PA';
const DATABASE_SERVICE = '01J9Z3N8Q4W7Y2T5R6V0X1B3DB';
const MAIL_SERVICE = '01J9Z3N8Q4W7Y2T5R6V0X1B3MA';
const ACCOUNT_IMPORT = '01J9Z3N8Q4W7Y2T5R6V0X1B3AC';
const GROUP = '01J9Z3N8Q4W7Y2T5R6V0X1B3C6';
const NOBODY = '01J9Z3N8Q4W7Y2T5R6V0X1B3C9';
const SWAP_QUERY = '?newNodeAddress=10.77.0.12';
const STALE = { 'if-match': '"999999"' };

let cluster: TestCluster;
let manager: TestManager;
let admin: ApiClient;
let database: TestDatabase;
let routes: Route[];
/** For each route that accepts If-Match: the path of an existing object, and a valid body. */
let guarded: Record<string, readonly [path: string, body?: object]>;

const has = (route: Route, name: string): boolean => route.parameters?.some((one) => one.name === name) ?? false;
const nameOf = ({ method, path }: Route): string => `${method.toUpperCase()} ${path.replace('/api/v1', '')}`;
/** Fills the path with ids that do not exist, and adds the query that a route requires. */
const anywhere = ({ path }: Route): string =>
  path
    .replace('/api/v1', '')
    .replace(/with-address-swap$/, `$&${SWAP_QUERY}`)
    .replaceAll(/\{number\}/g, '1')
    .replaceAll(/\{name\}/g, 'nobody')
    .replaceAll(/\{\w+\}/g, NOBODY);
const idOf = async (path: string, body: object): Promise<string> => {
  const answer = await admin.post(path, body);
  const { object, id } = answer.body as { object?: { id: string }; id?: string };
  const made = object?.id ?? id;
  if (made === undefined) throw new Error(`POST ${path} made nothing: ${JSON.stringify(answer.body)}`);
  return made;
};

beforeAll(async () => {
  const text = await readFile(new URL('../../../docs/api/openapi.json', import.meta.url), 'utf8');
  const { paths } = JSON.parse(text) as { paths: Record<string, Record<Route['method'], Operation>> };
  routes = Object.entries(paths)
    .filter(([path]) => path.startsWith('/api/v1'))
    .flatMap(([path, methods]) =>
      Object.entries(methods).map(([method, one]) => ({ ...one, path, method: method as Route['method'] })),
    );
  cluster = await TestCluster.start({ settings: { DIRECTORATE_API_PORT: '7443' } });
  ({ manager, admin, database } = cluster);
  await insertMachine(database, {
    id: NODE,
    name: 'director-1',
    roles: ['director'],
    addresses: [{ address: '10.77.0.11', prefixLength: 24 }],
  });
  await cluster.setUp();
  const address = await idOf('/addresses', { spec: { address: '192.0.2.80' } });
  const service = await idOf('/virtual-services', {
    name: 'shop',
    spec: { protocol: 'tcp', address: '192.0.2.80', port: 80 },
    realServers: [{ spec: { address: '10.77.0.21' } }],
  });
  const shown = (await admin.get(`/virtual-services/${service}`)).body as { realServers: { id: string }[] };
  const server = `/virtual-services/${service}/real-servers/${shown.realServers[0]?.id ?? ''}`;
  const policy = await idOf('/policies', { name: 'web', spec: {} });
  const user = await idOf('/users', { name: 'anna', password: 'a password of hers', spec: { role: 'viewer' } });
  const token = await idOf('/tokens', {
    name: 'deploy',
    spec: { scopes: ['services:read'], expiresAt: new Date(Date.now() + 86_400_000).toISOString() },
  });
  const webhook = await idOf('/webhooks', { name: 'chat', spec: { url: 'https://hooks.example/x', enabled: false } });
  const files = { source: 'ipvsadm-save', text: '-A -t 192.0.2.90:80 -s wlc\n' };
  const imported = await idOf('/imports', files);
  const changeSet = await idOf('/change-sets', { title: 'Later' });
  const edit = { action: 'update', resource: 'policy', id: policy, body: { tags: ['b'] } };
  const edited = await admin.post(`/change-sets/${changeSet}/items`, edit);
  const item = (edited.body as { items: { id: string }[] }).items[0]?.id ?? '';
  const { realServers } = shown;
  const drain = await idOf('/drains', {
    subject: { virtualServiceId: service, realServerId: realServers[0]?.id ?? '' },
    ignoreCapacity: true,
  });
  const invitation = (await admin.post('/join-tokens', {})).body as { token: string };
  const joinKey = formatJoinKey({
    version: 1,
    nodeId: NOBODY,
    hostname: 'node-9',
    addresses: ['10.77.0.29'],
    port: 7480,
    clusterId: null,
    fingerprint: 'ab'.repeat(32),
    secret: 'A'.repeat(43),
    expiresAt: new Date(Date.now() + 600_000).toISOString(),
  });
  const joinRequest = await idOf('/join-requests', { token: invitation.token, joinKey });
  const external = { kind: 'external', servers: ['10.77.0.30'], path: '/export/sites' };
  const unusedCa = { directoryUrl: 'https://127.0.0.1:1/directory', enabled: false };
  const authority = await idOf('/certificate-authorities', { name: 'unused', spec: unusedCa });
  const firewall = await idOf('/firewalls', { name: 'cluster', spec: { enabled: false } });
  const firewallRule = await idOf('/firewall-rules', { name: 'metrics', spec: { ports: ['tcp/9100'] } });
  const proxy = await idOf('/trusted-proxies', { name: 'balancer', spec: { networks: ['10.0.0.4'] } });
  const serviceDomain = await idOf('/service-domains', { name: 'panel', spec: { domain: 'panel.example' } });
  const store = await idOf('/stores', { name: 'main', spec: external });
  const plan = await idOf('/plans', { name: 'small', spec: {} });
  const account = await idOf('/accounts', { name: 'acme', spec: {} });
  await idOf(`/accounts/${account}/logins`, { name: 'ada' });
  const site = await idOf('/sites', { spec: { domains: ['shop.example'] } });
  const uploadAccount = await idOf('/upload-accounts', { site, name: 'ada', spec: { password: 'for tests only' } });
  const cronJob = await idOf('/cron-jobs', { site, name: 'daily', spec: { schedule: '@daily', command: 'true' } });
  const redirect = await idOf('/redirects', { site, name: 'old', spec: { path: '/old', target: '/new' } });
  const login = { path: '/staff', user: 'ada', password: 'for tests only' };
  const directory = await idOf('/protected-directories', { site, name: 'staff', spec: login });
  const { virtualIp } = ((await admin.get(`/sites/${site}`)).body as { spec: { virtualIp: string } }).spec;
  const nameServers = { addresses: [virtualIp], nameServers: ['ns.example.net'], contact: 'dns@example.net' };
  const dnsService = await idOf('/dns-services', { name: 'main', spec: nameServers });
  const dnsZone = await idOf('/dns-zones', { site, name: 'shop.example', spec: {} });
  const smsAccount = await idOf('/sms/accounts', { name: 'shop', spec: { password: 'a password of its' } });
  const smsLink = await idOf('/sms/links', { name: 'trial', spec: { transport: { kind: 'loopback' } } });
  const smsRoute = await idOf('/sms/routes', { name: 'all', spec: { links: [{ link: smsLink }] } });
  const schedule = await idOf('/backup-schedules', { name: 'nightly', spec: {} });
  const provider = await idOf('/address-providers', {
    name: 'own',
    spec: { type: 'program', program: 'own', addresses: ['198.51.100.77'] },
  });
  const mailRelay = await idOf('/mail-relays', { name: 'provider', spec: { host: 'smtp.example.net' } });
  const smsKeyword = await idOf('/sms/keywords', { name: 'stop', spec: { action: { kind: 'opt-out', text: '' } } });
  const smsGroup = await idOf('/sms/groups', { name: 'sales', spec: {} });
  await idOf('/sms/groups', { name: 'ops', spec: {} });
  const smsMonitor = await idOf('/sms/monitors', { name: 'router', spec: { host: '192.0.2.1', group: 'ops' } });
  const smsBlockList = await idOf('/sms/block-lists', { name: 'nobody', spec: {} });
  // The object is inserted as a database row without identities, because this cluster is too small for an identity.
  await database.rows(`INSERT INTO redundancy_group (id, revision, name, spec) VALUES ($1, 1, 'office', $2)`, [
    GROUP,
    JSON.stringify(DEFAULT_SPEC),
  ]);
  await database.rows(`INSERT INTO sms_pair (id, revision, name, spec) VALUES ($1, 1, 'gateways', $2)`, [
    PAIR,
    { mode: 'standalone', nodeAId: GROUP, nodeBId: PAIR, address: null, stableSeconds: 60 },
  ]);
  const oneNode = { nodeId: GROUP, founderId: GROUP, standbyNodeId: null, address: null, prefixLength: null };
  await database.rows(`INSERT INTO database_service (id, revision, name, spec) VALUES ($1, 1, 'main', $2)`, [
    DATABASE_SERVICE,
    { ...oneNode, acceptsDataLoss: false, port: 7406, memoryMegabytes: 256, external: null },
  ]);
  const siteDatabase = await idOf('/databases', { site, name: 'shop', spec: {} });
  const databaseUser = await idOf('/database-users', { site, name: 'shop', spec: { password: 'a password of its' } });
  await database.rows(`INSERT INTO mail_service (id, revision, name, spec) VALUES ($1, 1, 'main', $2)`, [
    MAIL_SERVICE,
    {
      hostName: 'mail.example.net',
      address: '10.77.0.25',
      prefixLength: 24,
      store,
      queueUid: 30_000,
      sitesPassword: '',
      certificate: await createSelfSigned({ commonName: 'mail.example.net', now: new Date(), days: 2 }),
    },
  ]);
  // This row lacks a DKIM key, which the manager would otherwise add in the middle of a test.
  await manager.app.get(HostKeyWatch, { strict: false }).work();
  await database.rows(
    `INSERT INTO account_import (id, revision, name, state, details) VALUES ($1, 1, 'acme.tar.gz', 'failed', $2)`,
    [
      ACCOUNT_IMPORT,
      {
        source: { backup: 'acme.tar.gz' },
        node: { id: NODE, name: 'director-1' },
        receiverIds: [],
        choices: {},
        reading: { goal: { kind: 'read' }, title: 'Read the backup' },
        survey: null,
        run: null,
        failure: { message: 'The archive is truncated.', hint: null },
      },
    ],
  );
  const mailDomain = await idOf('/mail-domains', { site, name: 'shop.example', spec: {} });
  const mailbox = await idOf('/mailboxes', { site, name: 'ada@shop.example', spec: { password: 'for tests only' } });
  const forwarder = await idOf('/mail-forwarders', {
    site,
    name: '*@shop.example',
    spec: { destinations: ['ada@shop.example'] },
  });
  await eventually('the drain to begin', 15_000, async () => {
    const now = (await admin.get(`/drains/${drain}`)).body as { state: string };
    return now.state !== 'waiting';
  });
  await admin.post(`/nodes/${NODE}/maintenance`, {});
  const fence = `/redundancy/fence-devices/${NODE}`;
  const device = { kind: 'redfish', host: '192.0.2.101', userName: 'admin', password: 'a password of the board' };
  expect((await admin.put(fence, device, { 'if-match': '*' })).status).toBeLessThan(300);
  const issue = { now: new Date(), days: 30, dnsNames: ['panel.example'] } as const;
  const { certificatePem, keyPem } = await issueServerCertificate({
    ...(await createCa({ clusterId: 'x', now: issue.now, years: 1 })),
    ...issue,
  });
  // The manager updates the pending work of an unreachable director once. After that, only requests change anything.
  await eventually('the silent director to be named', 30_000, async () => {
    const [row] = await database.rows<{ waiting: number }>(
      `SELECT count(*)::int AS waiting FROM operation WHERE state = 'running'
         AND id IN (SELECT operation_id FROM command WHERE finished_at IS NULL AND type = 'machine-state.apply')
         AND id NOT IN (SELECT operation_id FROM drain)
         AND id NOT IN (SELECT operation_id FROM operation_step WHERE detail LIKE '%when it reconnects%')`,
    );
    return row?.waiting === 0;
  });
  guarded = {
    'PATCH /users/{id}': [`/users/${user}`, { spec: { displayName: 'Anna' } }],
    'DELETE /users/{id}': [`/users/${user}`],
    'DELETE /users/{id}/second-factor': [`/users/${user}/second-factor`],
    'PUT /users/{id}/grants': [`/users/${user}/grants`, { items: [] }],
    'DELETE /tokens/{id}': [`/tokens/${token}`],
    'PUT /cluster': ['/cluster', { name: 'main', spec: { topology: 'two-nic', quorumIp: '10.77.0.1' } }],
    'PATCH /addresses/{id}': [`/addresses/${address}`, { tags: ['a'] }],
    'DELETE /addresses/{id}': [`/addresses/${address}`],
    'PATCH /virtual-services/{id}': [`/virtual-services/${service}`, { tags: ['a'] }],
    'DELETE /virtual-services/{id}': [`/virtual-services/${service}`],
    'PUT /virtual-services/{id}/nodes/{nodeId}': [`/virtual-services/${service}/nodes/${NODE}`, { enabled: false }],
    'PUT /virtual-services/{id}/real-servers': [`/virtual-services/${service}/real-servers`, { realServers: [] }],
    'PATCH /virtual-services/{id}/real-servers/{serverId}': [server, { spec: { weight: 2 } }],
    'DELETE /virtual-services/{id}/real-servers/{serverId}': [server],
    'DELETE /imports/{id}': [`/imports/${imported}`],
    'PATCH /director-settings': ['/director-settings', { spec: { timeouts: { tcpSeconds: 700 } } }],
    'PATCH /nodes/{id}/director-settings': [`/nodes/${NODE}/director-settings`, { spec: {} }],
    'PUT /policies/default': ['/policies/default', { policy: 'web' }],
    'PATCH /policies/{id}': [`/policies/${policy}`, { tags: ['a'] }],
    'DELETE /policies/{id}': [`/policies/${policy}`],
    'PATCH /drains/{id}': [`/drains/${drain}`, { mode: 'firm' }],
    'DELETE /change-sets/{id}': [`/change-sets/${changeSet}`],
    'DELETE /change-sets/{id}/items/{itemId}': [`/change-sets/${changeSet}/items/${item}`],
    'PATCH /redundancy': ['/redundancy', { spec: { outageToleranceSeconds: 30 } }],
    'PUT /redundancy/fence-devices/{id}': [fence, device],
    'DELETE /redundancy/fence-devices/{id}': [fence],
    'PUT /manager-pair': [
      '/manager-pair',
      { spec: { primaryNodeId: NODE, secondaryNodeId: NODE, quorumIp: '10.77.0.5' } },
    ],
    'DELETE /manager-pair': ['/manager-pair'],
    'PATCH /change-control': ['/change-control', { spec: {} }],
    'DELETE /join-requests/{id}': [`/join-requests/${joinRequest}`],
    'PATCH /nodes/{id}': [`/nodes/${NODE}`, { spec: { maintenance: true } }],
    'DELETE /nodes/{id}': [`/nodes/${NODE}`],
    'PATCH /nodes/{id}/maintenance': [`/nodes/${NODE}/maintenance`, { reason: 'a test' }],
    'DELETE /nodes/{id}/maintenance': [`/nodes/${NODE}/maintenance`],
    'PATCH /manager': ['/manager', { spec: { minTlsVersion: '1.3' } }],
    'PUT /manager/certificate': ['/manager/certificate', { certificate: certificatePem, key: keyPem }],
    'DELETE /manager/certificate': ['/manager/certificate'],
    'PATCH /user-sources': ['/user-sources', { spec: { ldap: { timeoutSeconds: 3 } } }],
    'PATCH /redundancy-groups/{id}': [`/redundancy-groups/${GROUP}`, { tags: ['a'] }],
    'PATCH /redundancy-groups/{id}/with-address-swap': [
      `/redundancy-groups/${GROUP}/with-address-swap${SWAP_QUERY}`,
      { tags: ['a'] },
    ],
    'DELETE /redundancy-groups/{id}': [`/redundancy-groups/${GROUP}`],
    'PATCH /certificate-authorities/{id}': [`/certificate-authorities/${authority}`, { tags: ['a'] }],
    'DELETE /certificate-authorities/{id}': [`/certificate-authorities/${authority}`],
    'PATCH /firewalls/{id}': [`/firewalls/${firewall}`, { tags: ['a'] }],
    'DELETE /firewalls/{id}': [`/firewalls/${firewall}`],
    'PATCH /firewall-rules/{id}': [`/firewall-rules/${firewallRule}`, { tags: ['a'] }],
    'DELETE /firewall-rules/{id}': [`/firewall-rules/${firewallRule}`],
    'PATCH /trusted-proxies/{id}': [`/trusted-proxies/${proxy}`, { tags: ['a'] }],
    'DELETE /trusted-proxies/{id}': [`/trusted-proxies/${proxy}`],
    'PATCH /service-domains/{id}': [`/service-domains/${serviceDomain}`, { tags: ['a'] }],
    'DELETE /service-domains/{id}': [`/service-domains/${serviceDomain}`],
    'PATCH /stores/{id}': [`/stores/${store}`, { tags: ['a'] }],
    'DELETE /stores/{id}': [`/stores/${store}`],
    'PATCH /database-services/{id}': [`/database-services/${DATABASE_SERVICE}`, { tags: ['a'] }],
    'DELETE /database-services/{id}': [`/database-services/${DATABASE_SERVICE}`],
    'PATCH /databases/{id}': [`/databases/${siteDatabase}`, { tags: ['a'] }],
    'DELETE /databases/{id}': [`/databases/${siteDatabase}`],
    'PATCH /database-users/{id}': [`/database-users/${databaseUser}`, { tags: ['a'] }],
    'DELETE /database-users/{id}': [`/database-users/${databaseUser}`],
    'PATCH /plans/{id}': [`/plans/${plan}`, { tags: ['a'] }],
    'DELETE /plans/{id}': [`/plans/${plan}`],
    'PATCH /accounts/{id}': [`/accounts/${account}`, { tags: ['a'] }],
    'DELETE /accounts/{id}': [`/accounts/${account}`],
    'DELETE /accounts/{id}/logins/{name}': [`/accounts/${account}/logins/ada`],
    'PATCH /account-imports/{id}': [`/account-imports/${ACCOUNT_IMPORT}`, { plan: 'small' }],
    'DELETE /account-imports/{id}': [`/account-imports/${ACCOUNT_IMPORT}`],
    'PATCH /sites/{id}': [`/sites/${site}`, { tags: ['a'] }],
    'DELETE /sites/{id}': [`/sites/${site}`],
    'PATCH /upload-accounts/{id}': [`/upload-accounts/${uploadAccount}`, { tags: ['a'] }],
    'DELETE /upload-accounts/{id}': [`/upload-accounts/${uploadAccount}`],
    'PATCH /dns-services/{id}': [`/dns-services/${dnsService}`, { tags: ['a'] }],
    'DELETE /dns-services/{id}': [`/dns-services/${dnsService}`],
    'PATCH /dns-zones/{id}': [`/dns-zones/${dnsZone}`, { tags: ['a'] }],
    'DELETE /dns-zones/{id}': [`/dns-zones/${dnsZone}`],
    'PATCH /mail-services/{id}': [`/mail-services/${MAIL_SERVICE}`, { tags: ['a'] }],
    'DELETE /mail-services/{id}': [`/mail-services/${MAIL_SERVICE}`],
    'PATCH /mail-domains/{id}': [`/mail-domains/${mailDomain}`, { tags: ['a'] }],
    'DELETE /mail-domains/{id}': [`/mail-domains/${mailDomain}`],
    'PATCH /mailboxes/{id}': [`/mailboxes/${mailbox}`, { tags: ['a'] }],
    'DELETE /mailboxes/{id}': [`/mailboxes/${mailbox}`],
    'PATCH /mail-forwarders/{id}': [`/mail-forwarders/${forwarder}`, { tags: ['a'] }],
    'DELETE /mail-forwarders/{id}': [`/mail-forwarders/${forwarder}`],
    'PATCH /redirects/{id}': [`/redirects/${redirect}`, { tags: ['a'] }],
    'DELETE /redirects/{id}': [`/redirects/${redirect}`],
    'PATCH /protected-directories/{id}': [`/protected-directories/${directory}`, { tags: ['a'] }],
    'DELETE /protected-directories/{id}': [`/protected-directories/${directory}`],
    'PATCH /cron-jobs/{id}': [`/cron-jobs/${cronJob}`, { tags: ['a'] }],
    'DELETE /cron-jobs/{id}': [`/cron-jobs/${cronJob}`],
    'PATCH /sms/accounts/{id}': [`/sms/accounts/${smsAccount}`, { tags: ['a'] }],
    'DELETE /sms/accounts/{id}': [`/sms/accounts/${smsAccount}`],
    'PATCH /sms/links/{id}': [`/sms/links/${smsLink}`, { tags: ['a'] }],
    'DELETE /sms/links/{id}': [`/sms/links/${smsLink}`],
    'PATCH /sms/routes/{id}': [`/sms/routes/${smsRoute}`, { tags: ['a'] }],
    'DELETE /sms/routes/{id}': [`/sms/routes/${smsRoute}`],
    'PUT /backup-destination': ['/backup-destination', { place: '/mnt/backup' }],
    'DELETE /backup-destination': ['/backup-destination'],
    'PATCH /backup-schedules/{id}': [`/backup-schedules/${schedule}`, { tags: ['a'] }],
    'DELETE /backup-schedules/{id}': [`/backup-schedules/${schedule}`],
    'PATCH /address-providers/{id}': [`/address-providers/${provider}`, { tags: ['a'] }],
    'DELETE /address-providers/{id}': [`/address-providers/${provider}`],
    'PATCH /mail-relays/{id}': [`/mail-relays/${mailRelay}`, { tags: ['a'] }],
    'DELETE /mail-relays/{id}': [`/mail-relays/${mailRelay}`],
    'PATCH /sms-pairs/{id}': [`/sms-pairs/${PAIR}`, { tags: ['a'] }],
    'DELETE /sms-pairs/{id}': [`/sms-pairs/${PAIR}`],
    'PATCH /sms/keywords/{id}': [`/sms/keywords/${smsKeyword}`, { tags: ['a'] }],
    'DELETE /sms/keywords/{id}': [`/sms/keywords/${smsKeyword}`],
    'PATCH /sms/groups/{id}': [`/sms/groups/${smsGroup}`, { tags: ['a'] }],
    'DELETE /sms/groups/{id}': [`/sms/groups/${smsGroup}`],
    'PATCH /sms/monitors/{id}': [`/sms/monitors/${smsMonitor}`, { tags: ['a'] }],
    'DELETE /sms/monitors/{id}': [`/sms/monitors/${smsMonitor}`],
    'PATCH /sms/block-lists/{id}': [`/sms/block-lists/${smsBlockList}`, { tags: ['a'] }],
    'DELETE /sms/block-lists/{id}': [`/sms/block-lists/${smsBlockList}`],
    'PATCH /alarms/notification': ['/alarms/notification', { spec: { enabled: false } }],
    'PATCH /sms/settings': ['/sms/settings', { spec: { keepDays: 30 } }],
    'PATCH /webhooks/{id}': [`/webhooks/${webhook}`, { tags: ['a'] }],
    'DELETE /webhooks/{id}': [`/webhooks/${webhook}`],
  };
});
afterAll(() => cluster.stop());

describe('every route that changes an object', () => {
  /** A session or a running command has no revision that a client could have seen, and it can end only once. */
  const WITHOUT = /^DELETE \/(sessions|sites\/\{id\}\/runs)\//;
  /** An upload without If-Match creates a file. Their versions need a node, and are tested in `sites/files`. */
  const UPLOADS = ['PUT /sites/{id}/files/content', 'PUT /nodes/{id}/import-files/content'];

  it('needs If-Match', () => {
    const changing = routes.filter(({ method }) => method === 'put' || method === 'patch' || method === 'delete');
    const lacking = changing.filter((route) => !has(route, 'If-Match')).map(nameOf);
    expect(lacking.filter((name) => !WITHOUT.test(name))).toEqual([]);
    expect(
      routes
        .filter((route) => has(route, 'If-Match'))
        .map(nameOf)
        .sort(),
    ).toEqual([...Object.keys(guarded), ...UPLOADS].sort());
  });

  it('answers 428 without If-Match and 412 with an old revision, and changes nothing', async () => {
    const before = await database.digests();
    for (const [name, [path, body]] of Object.entries(guarded)) {
      const method = name.split(' ')[0]?.toLowerCase() as 'put' | 'patch' | 'delete';
      const send = async (headers: Record<string, string>) =>
        body === undefined ? admin.call(method, path, headers) : admin.call(method, path, headers).send(body);
      const [missing, old] = [await send({}), await send(STALE)];
      expect([name, missing.status, problemOf(missing).code]).toEqual([name, 428, 'precondition-required']);
      expect([name, old.status, problemOf(old).code]).toEqual([name, 412, 'precondition-failed']);
    }
    expect(await database.digests()).toEqual(before);
  });

  it('changes nothing with dryRun=true, where that is supported', async () => {
    const before = await database.digests();
    for (const route of routes.filter((one) => has(one, 'If-Match') && has(one, 'dryRun'))) {
      const name = nameOf(route);
      const [path, body] = guarded[name] ?? [''];
      const test = admin.call(route.method, path, { 'if-match': '*' }).query({ dryRun: true });
      const answer = await (body === undefined ? test : test.send(body));
      // Some requests are refused for their own reasons: the address is in use, or the node is balancing.
      expect([name, [200, 204, 409].includes(answer.status)]).toEqual([name, true]);
    }
    expect(await database.digests()).toEqual(before);
  });
});

describe('every POST', () => {
  it('accepts an Idempotency-Key, except logins, join requests and the removal of a second factor', () => {
    const lacking = routes.filter((route) => route.method === 'post' && !has(route, 'Idempotency-Key')).map(nameOf);
    expect(lacking.sort()).toEqual([
      'POST /database-sessions',
      'POST /database-sessions/check',
      'POST /join-requests',
      'POST /own-mailbox',
      'POST /password-resets',
      'POST /password-resets/completion',
      'POST /sessions',
      'POST /sessions/link',
      'POST /users/me/second-factor/removal',
    ]);
  });

  it('answers 422 when the key belongs to another request, and 409 while the first request runs', async () => {
    const service = manager.app.get(IdempotencyService, { strict: false });
    const { id: actorId } = (await admin.get('/users/me')).body as { id: string };
    for (const route of routes.filter((one) => has(one, 'Idempotency-Key'))) {
      const [path, name] = [anywhere(route), nameOf(route)];
      const [key, other] = [randomUUID(), randomUUID()];
      // The body of an upload is streamed, so only its URL identifies the request.
      const body = path === '/upgrade-packages' ? null : {};
      const first = { actorId, method: 'POST', url: `/api/v1${path}`, body };
      await service.claim({ ...first, key });
      await service.claim({ ...first, key: other, body: { other: true } });
      const [running, mismatched] = [
        await admin.post(path, {}, { 'idempotency-key': key }),
        await admin.post(path, {}, { 'idempotency-key': other }),
      ];
      expect([name, running.status, problemOf(running).code]).toEqual([name, 409, 'idempotency-in-progress']);
      expect([name, mismatched.status, problemOf(mismatched).code]).toEqual([name, 422, 'idempotency-mismatch']);
    }
  });
});

describe('every body', () => {
  it('with an unknown field is refused, and the error names the field', async () => {
    // The body of an upload is the file, which has no fields.
    for (const route of routes.filter(
      ({ requestBody, path }) => requestBody !== undefined && !/(files\/content|upgrade-packages)$/.test(path),
    )) {
      const test = admin.call(route.method, anywhere(route), { 'if-match': '*' });
      const answer = await test.send({ fieldThatNobodyKnows: 1 });
      const name = nameOf(route);
      expect([name, answer.status, problemOf(answer).code]).toEqual([name, 400, 'invalid-input']);
      const pointers = problemOf(answer).errors?.map(({ pointer }) => pointer) ?? [];
      expect([name, pointers]).toEqual([name, expect.arrayContaining(['/fieldThatNobodyKnows'])]);
    }
  });
});

describe('every read', () => {
  /** The read routes without ids. Connection lists are left out, because they need a director and there is none. */
  const plain = (): Route[] =>
    routes.filter(
      ({ method, path, parameters = [] }) =>
        method === 'get' &&
        !path.includes('{') &&
        !/\/(stream|connections)$/.test(path) &&
        !parameters.some((one) => one.required),
    );

  it('says how many requests are left, as the OpenAPI document describes', async () => {
    for (const route of plain()) {
      // Some routes redirect a browser.
      const good = route.responses['200'] ?? route.responses['302'];
      expect(Object.keys(good?.headers ?? {}), nameOf(route)).toContain('RateLimit-Remaining');
      const { headers } = await admin.get(anywhere(route));
      expect(Number(headers['ratelimit-remaining']), nameOf(route)).toBeGreaterThan(0);
      expect(Number(headers['ratelimit-reset']), nameOf(route)).toBeGreaterThan(0);
    }
  });

  it('accepts the fields parameter, and lists the valid fields when one is unknown', async () => {
    for (const route of plain().filter((one) => has(one, 'fields'))) {
      const [path, name] = [anywhere(route), nameOf(route)];
      const read = await admin.get(path);
      expect([name, read.status]).toEqual([name, 200]);
      const whole = read.body as Record<string, unknown>;
      const objects = Array.isArray(whole['items']) ? (whole['items'] as object[]) : [whole];
      const [first] = objects;
      if (first === undefined) continue;
      const field = Object.keys(first)[0] ?? '';
      const chosen = (await admin.get(`${path}?fields=${field}`)).body as Record<string, unknown>;
      const left = Array.isArray(chosen['items']) ? (chosen['items'] as object[]) : [chosen];
      expect([name, left.map((one) => Object.keys(one))]).toEqual([name, left.map(() => [field])]);
      const refused = await admin.get(`${path}?fields=nobodyKnowsThis`);
      expect([name, refused.status]).toEqual([name, 400]);
      expect(problemOf(refused).errors?.[0]).toMatchObject({
        pointer: '/query/fields',
        message: expect.stringContaining(field) as string,
      });
    }
  });

  it('of named objects can be filtered by tags and by name', async () => {
    const lists = plain().filter((route) => has(route, 'tags-any'));
    expect(lists.length).toBeGreaterThan(8);
    for (const route of lists) {
      const path = anywhere(route);
      for (const query of ['q=shop', 'tags=a', 'tags-any=a,b', 'not-tags=a']) {
        const answer = await admin.get(`${path}?${query}`);
        // A list of objects without tags says that it has none.
        const isRefused =
          answer.status === 400 && problemOf(answer).errors?.[0]?.message === 'these objects have no tags';
        expect([path, query, answer.status === 200 || isRefused]).toEqual([path, query, true]);
      }
    }
  });

  it('makes only a few database queries, however many objects there are', async () => {
    await database.rows(
      `INSERT INTO virtual_service SELECT (jsonb_populate_record(s, jsonb_build_object(
         'id', '01J9Z3N8Q4W7Y2T5R6V0X1SV' || lpad(n::text, 2, '0'), 'name', 'more-' || n, 'port', 8000 + n))).*
       FROM virtual_service s, generate_series(1, 20) n WHERE s.name = 'shop'`,
    );
    await database.rows(
      `INSERT INTO real_server SELECT (jsonb_populate_record(r, jsonb_build_object(
         'id', '01J9Z3N8Q4W7Y2T5R6V0X1R' || lpad(n::text, 3, '0'), 'address', '10.77.9.' || n))).*
       FROM real_server r, generate_series(1, 50) n`,
    );
    const [service] = ((await admin.get('/virtual-services?q=shop')).body as { items: { id: string }[] }).items;
    const [server] = await database.rows<{ id: string }>('SELECT min(id) AS id FROM real_server');
    const shop = `/virtual-services/${service?.id ?? ''}`;
    // During an outage, the alarms also name the affected sites.
    await database.rows(`UPDATE machine SET joined_at = now() - interval '1 day'`);
    const outages = `SELECT FROM alarm WHERE code IN ('node-state', 'service-state') AND cleared_at IS NULL`;
    await expect.poll(() => database.rows(outages), { timeout: 120_000 }).not.toEqual([]);
    await manager.app.get(AffectedSites, { strict: false }).work();
    // One of the queries authenticates the caller.
    const most = {
      [shop]: 4,
      '/virtual-services/by-name/shop': 4,
      '/virtual-services?limit=50': 4,
      [`${shop}/why`]: 4,
      [`${shop}/real-servers?limit=50`]: 4,
      [`${shop}/real-servers/${server?.id ?? ''}`]: 3,
      '/nodes?limit=50': 3,
      [`/nodes/${NODE}`]: 3,
      '/addresses?limit=50': 3,
      '/health': 5,
      '/cluster': 4,
      '/operations?limit=50': 3,
      '/events?limit=50': 2,
      '/alarms?limit=50': 2,
      '/audit?limit=50': 2,
      '/users/me': 2,
    };
    const queries = new QueryCount(manager.server);
    try {
      for (const [path, limit] of Object.entries(most)) {
        const statements = await queries.during(async () => {
          expect([path, (await admin.get(path)).status]).toEqual([path, 200]);
        });
        expect(statements.length, path).toBeGreaterThan(0);
        expect(statements.slice(limit), `${path} asks more than ${limit} times`).toEqual([]);
      }
    } finally {
      queries.stop();
    }
  });
});
