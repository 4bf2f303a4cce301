import { createHash } from 'node:crypto';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { createApiClient } from '#libs/api-client';
import type { MachineReport, MachineState } from '#libs/contracts';
import { OVERLAY_DEVICE, OVERLAY_PREFIX_LENGTHS, overlayAddressOf } from '#libs/net';
import { CertificateStore } from '../../../apps/manager/src/https/certificate-store.js';
import { NotificationService } from '../../../apps/manager/src/monitoring/notification/notification.service.js';
import { token } from '../../../apps/manager/src/init/token.js';
import { NetworkTest } from '../../../apps/manager/src/nodes/joining/network-test.js';
import { setUpFirstServer } from '../../../apps/manager/src/setup/first-server.js';
import type { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import { Stores } from '../harness/stores.js';
import { runCli } from '../redundancy/command-line.js';
import { planVirtualIp, type PlayedServer, PlayedServers, startManager } from '../redundancy/played-server.js';

const [OLD, SITES, MAIL, OTHER] = ['10.77.0.1', '198.51.100.7', '198.51.100.25', '198.51.100.9'];
const PUBLIC = `--site-address ${SITES} --mail-address ${MAIL}`;
let stores: Stores;
let manager: TestManager;
let servers: PlayedServers;
let first: PlayedServer;
let second: PlayedServer;
let witness: PlayedServer;
const provider = { passesOverlay: false, routesSites: false, refused: undefined as PlayedServer | undefined };

const cli = (line: string, expected = 0): Promise<string> => runCli(manager, stores, line, expected);
const soon = (check: () => unknown): Promise<unknown> => vi.waitFor(check, { timeout: 580_000, interval: 1000 });
const enable = (flags: string, expected = 0): Promise<string> =>
  cli(`ha enable ${second.joinKey} --witness ${witness.joinKey} ${flags}`, expected);
async function expectWait(words: string): Promise<void> {
  await soon(async () => expect(await cli('ha status')).toMatch(new RegExp(`${words}|: failed`)));
  expect(await cli('ha status')).toContain(words);
}
const listServers = async (): Promise<unknown> =>
  manager.query(`SELECT s.name, string_agg(r.address, ' ' ORDER BY r.address) AS servers
    FROM virtual_service s JOIN real_server r ON r.virtual_service_id = s.id GROUP BY 1 ORDER BY 1`);

function describeOverlay({ sections, machineId }: MachineState): Pick<MachineReport, 'overlay' | 'addresses'> {
  if (sections?.overlay === undefined) return { addresses: [] };
  const { networks, hostNumber, peers } = sections.overlay;
  return {
    addresses: (['ipv4', 'ipv6'] as const).map((family) => ({
      device: OVERLAY_DEVICE,
      address: overlayAddressOf(networks, family, hostNumber),
      prefixLength: OVERLAY_PREFIX_LENGTHS[family],
      mac: null,
      managed: false,
    })),
    overlay: {
      publicKey: createHash('sha256').update(machineId).digest('base64'),
      fault: null,
      links: peers.map(({ nodeId, name }) => ({ nodeId, name, state: provider.passesOverlay ? 'up' : 'down' })),
    },
  };
}

function describeRentedServer(server: PlayedServer, state: MachineState): Partial<MachineReport> {
  const { addressProviders = [], failover, mail, singleMail } = state.sections ?? {};
  const { overlay, addresses } = describeOverlay(state);
  const now = new Date().toISOString();
  const isSingle = singleMail !== undefined;
  const held = [
    ...(servers.director === server ? (failover?.groups ?? []) : []).flatMap((group) =>
      group.addresses.map(({ address }) => address),
    ),
    ...(isSingle && mail?.address === MAIL ? [MAIL] : []),
  ];
  return {
    overlay,
    addresses: [
      ...addresses,
      ...held.map((address) => ({ device: 'eth0', address, prefixLength: 32, mac: null, managed: true })),
    ],
    mailServer: mail && {
      state: isSingle || server.holds(mail.id) ? 'serving' : 'standby',
      detail: '',
      queuedCount: 0,
      isSingle,
    },
    routing: addressProviders.flatMap(({ id, networks }) =>
      networks.map(({ address, prefixLength }) => ({
        address,
        prefixLength,
        providerId: id,
        heldSince: now,
        checkedAt: now,
        routedTo: null,
        correctedFrom: null,
        confirmedAt: address !== SITES || provider.routesSites ? now : null,
        fault: provider.refused === server ? { code: 'bad-credentials', message: 'The token was refused.' } : null,
      })),
    ),
  };
}

beforeAll(async () => {
  stores = await Stores.start({ redisTls: queueTls });
  manager = await startManager(stores);
  await (await manager.logIn()).put('/cluster', { name: 'main', spec: { topology: 'one-nic', quorumIp: OLD } });
  servers = new PlayedServers(() => manager, stores);
  servers.describeMore = describeRentedServer;
  first = await servers.add('server-1', OLD);
  second = await servers.add('server-2', '10.78.0.12');
  witness = await servers.add('witness', '10.79.0.13');
  const url = `http://127.0.0.1:${(manager.server.address() as AddressInfo).port}`;
  const api = createApiClient({ url, caPem: null, ...(await token(manager.config, 'setup', new Date())) });
  await setUpFirstServer(api, first.joinKey, planVirtualIp(OTHER), () => undefined);
  // Played hosts send no packets. network-kinds.system.spec.ts shows that such a provider gives this result.
  const path = {
    address: '10.78.0.12',
    directorId: first.id,
    directorAddress: OLD,
    isUplink: true,
    kind: 'drops-foreign-sources',
    passesFrames: false,
    passesTunnels: true,
    passesForeignSources: false,
    passesOverlay: true,
  } as const;
  vi.spyOn(manager.app.get(NetworkTest, { strict: false }), 'testHost').mockResolvedValue({ paths: [path], gaps: [] });
  for (const line of [
    'login',
    'nodes update server-1 --roles director,storage,app-server,sms,dns,mail',
    `addresses add ${OLD} --node server-1`,
    `sites add shop.example --user shop --address ${OLD} --wait`,
    `sites add blog.example --user blog --address ${OLD} --wait`,
    'databases add shop shop',
    `dns services add main --addresses ${OLD} --name-servers ns.blog.example --contact admin@blog.example`,
    'dns add blog blog.example',
    'mail services add main --host-name mail.hosting.example --store main',
    `services add chat tcp/${OTHER}:5222`,
  ])
    await cli(line);
}, 300_000);
afterAll(async () => {
  await servers.stop();
  await manager.stop();
  await stores.stop();
});

describe('a server with one address, at a provider that routes', { timeout: 600_000 }, () => {
  it('gets tunnelled requests by default if only tunnels reach it', async () => {
    const path = {
      address: OLD,
      directorId: first.id,
      passesFrames: false,
      passesTunnels: true,
      passesForeignSources: true,
    };
    await manager.query(`UPDATE machine SET facts = facts || '${JSON.stringify({ networkPaths: [path] })}'`);
    await cli('servers add chat --node server-1');
    await manager.query(`UPDATE machine SET facts = facts - 'networkPaths'`);
    expect(await cli('servers list chat')).toContain('tunneling');
  });

  it('needs new addresses, and a provider that moves them', async () => {
    expect(await enable('--wait', 5)).toMatch(/--site-address.*--mail-address/s);
    expect(await enable(PUBLIC, 5)).toContain(`--addresses ${SITES},${OTHER},${MAIL}`);
    provider.refused = first;
    await cli(`address-providers add own --type program --program own --addresses ${SITES},${OTHER},${MAIL}`);
    await soon(async () => expect(await enable(`${PUBLIC} --dry-run`, 1)).toContain('The token was refused.'));
    provider.refused = second;
    await soon(() => enable(`${PUBLIC} --dry-run`));
    for (const [flags, words] of [
      [`--site-address ${SITES} --mail-address ${SITES}`, 'is given twice'],
      [`--site-address ${SITES},${OTHER} --mail-address ${MAIL}`, 'only one IPv4 address'],
      [`--site-address ${OLD} --mail-address ${MAIL}`, 'cannot move'],
      [`${PUBLIC} --no-overlay`, 'Give one free address'],
      [`${PUBLIC} --overlay --addresses 10.213.74.2`, 'not free in the overlay'],
    ] as const)
      expect(await enable(flags, 5)).toContain(words);
  });

  it('gets a plan that names the network and the records to change', async () => {
    const plan = await enable(`${PUBLIC} --dry-run`);
    for (const words of [
      'drops foreign source addresses',
      'Pair the managers at 10.213.74.200',
      `DNS for shop.example, www.shop.example: change A from ${OLD} to ${SITES}.`,
      `DNS for mail.hosting.example: change A from ${OLD} to ${MAIL}.`,
      `(PTR) of ${MAIL}`,
      'Glue',
    ])
      expect(plan).toContain(words);
    expect(plan).not.toMatch(/Warning|DNS for (ns\.)?blog/);
  });

  it('pairs nothing before the overlay and the credentials work', async () => {
    await enable(`${PUBLIC} --outage-tolerance 120s --failover-advert 1000`);
    await expectWait('7485');
    provider.passesOverlay = true;
    await expectWait('server-2: The token was refused.');
    expect(await manager.query('SELECT manager_pair FROM cluster')).toEqual([{ manager_pair: null }]);
    expect(await cli('nodes network show server-2')).toContain('drops-foreign-sources');
    provider.refused = undefined;
  });

  it('keeps the sites at the old address until the provider routes the new one', async () => {
    await expectWait(`The provider has not moved ${SITES} yet`);
    expect(await manager.query('SELECT DISTINCT virtual_ip FROM site')).toEqual([{ virtual_ip: OLD }]);
    const whileStopped = first.documents
      .filter(({ roles }) => !roles.includes('app-server'))
      .map(({ director }) => director?.virtualServices.find(({ name }) => name.startsWith('pairing-443'))?.realServers)
      .map((all) =>
        all
          ?.filter(({ adminState }) => adminState === 'enabled')
          .map(({ address }) => address)
          .join(),
      );
    expect(new Set(whileStopped)).toEqual(new Set(['10.213.74.2']));
  });

  it('ends with every service at the new addresses, and with mail also at the old one', async () => {
    provider.routesSites = true;
    expect(await cli('ha status --wait 580')).toContain(`The panel and the API are now at ${SITES}.`);
    const both = '10.213.74.1 10.213.74.2';
    expect(await listServers()).toEqual([
      { name: 'chat', servers: '10.213.74.1' },
      { name: 'dns-tcp-198-51-100-7', servers: both },
      { name: 'dns-udp-198-51-100-7', servers: both },
      { name: 'panel-198-51-100-7', servers: '10.213.74.200' },
      { name: 'sms-198-51-100-7', servers: both },
      { name: 'web-198-51-100-7', servers: both },
    ]);
    const readZones = (): string => JSON.stringify(first.node?.state?.sections?.dns?.zones);
    await soon(() => expect(readZones()).not.toContain(OLD));
    expect(readZones()).toContain(SITES);
    // Resolvers keep the old glue record for a while.
    expect(first.node?.state?.sections?.dns?.addresses).toContain(OLD);
    expect(first.node?.state?.sections).toMatchObject({
      mail: { address: MAIL, formerAddress: OLD },
      storeReplica: { address: '10.213.74.1' },
    });
    expect(second.node?.state?.sections?.mail).not.toHaveProperty('formerAddress');
    expect(first.node?.more.mailServer?.state).toBe('serving');
  });

  it('no longer counts the old address as an outage', async () => {
    const answer = await (await manager.logIn()).get(`/redundancy/what-if?nodeId=${first.id}`);
    expect(answer.body).toHaveProperty(
      'consequences',
      expect.arrayContaining([expect.objectContaining({ name: OLD, outcome: 'degraded' })]),
    );
  });

  it("names the floating IP for the panel's DNS record and in the links of alarms", async () => {
    await cli('service-domains add panel --domain panel.hosting.example');
    const due = await manager.app.get(CertificateStore, { strict: false }).readDue('', [], 10);
    expect(due).toContainEqual(expect.objectContaining({ purpose: 'panel', address: SITES }));
    const link = await manager.app.get(NotificationService, { strict: false }).linkToAlarms({ panelUrl: null });
    expect(link).toContain(`https://${SITES}:`);
    await cli('service-domains remove panel');
  });

  it('stays as it is when the command is repeated', async () => {
    const before = await listServers();
    await enable(`${PUBLIC} --skip-drill --wait 580`);
    expect(await listServers()).toEqual(before);
  });

  it('is replaced without any address', async () => {
    const fresh = await servers.add('server-3', '10.80.0.14');
    const replace = `ha replace server-1 ${fresh.joinKey} --skip-drill`;
    await first.powerOff();
    expect(await soon(() => cli(`${replace} --dry-run`))).toContain(`${OLD} was the own address`);
    await cli(`${replace} --wait 500`);
    expect(fresh.node?.state?.realServer).toContainEqual({ method: 'direct-routing', virtualIp: SITES });
    expect(fresh.node?.state?.sections?.storeReplica?.address).toMatch(/^10\.213\.74\./);
  });
});
