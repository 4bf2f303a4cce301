import { describe, expect, it } from 'vitest';
import { DEFAULT_SITE_SETTINGS } from '#libs/kinds';
import { documentSections } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import type { ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { SiteEntity } from '../model/site.entity.js';
import type { Replica } from '../../storage/model/replica.js';
import { StoreEntity } from '../../storage/model/store.entity.js';
import type { SiteMove } from '../../storage/model/site-move.js';
import { hostingSections, type HostingView } from './hosting-sections.js';

const idOf = (name: string): string =>
  name
    .toUpperCase()
    .replaceAll(/[^A-HJKMNP-TV-Z0-9]/g, '0')
    .padEnd(26, '0')
    .slice(0, 26);

const machine = (name: string, roles: MachineRole[], ...addresses: string[]): ViewedMachine => ({
  id: idOf(name),
  name,
  roles,
  agentPort: 7480,
  messages: 4,
  isInMaintenance: false,
  addresses: addresses.map((address) => ({ address, prefixLength: address.includes(':') ? 64 : 24 })),
});
const store = (change: Partial<StoreEntity> = {}): StoreEntity =>
  Object.assign(new StoreEntity(), {
    id: idOf('main'),
    name: 'main',
    kind: 'machine',
    nodeId: idOf('filer'),
    sizeBytes: 1024 ** 3,
    device: null,
    servers: null,
    path: null,
    nfsVersion: null,
    fsid: 7,
    isDefault: false,
    ...change,
  });
const site = (name: string, change: Partial<SiteEntity> = {}): SiteEntity =>
  Object.assign(new SiteEntity(), {
    id: idOf(name),
    name,
    uid: 30_000,
    accountId: null,
    domains: [`${name}.example`],
    storeId: idOf('main'),
    quotaBytes: 0,
    ...DEFAULT_SITE_SETTINGS,
    cachesLinks: false,
    certificate: null,
    certificateKey: null,
    redirectsToHttps: false,
    requestSettings: {},
    phpSettings: {},
    limits: {},
    state: 'active',
    ...change,
  });

const FILER = machine('filer', ['storage'], '192.0.2.30', '10.0.0.30', 'fe80::30');
const NODE = machine('node', ['app-server'], '10.0.0.21', '192.0.2.80');
const VIEW: HostingView = {
  stores: [store()],
  sites: [site('shop')],
  purged: [],
  machines: [FILER, NODE],
  borrowed: new Set(['192.0.2.80']),
};

describe(hostingSections.name, () => {
  it('is empty for every node when there is no store', () => {
    expect(hostingSections({ ...VIEW, stores: [], sites: [] }).size).toBe(0);
  });

  it('matches the schema that agents use', () => {
    for (const sections of hostingSections(VIEW).values())
      expect(documentSections.safeParse(sections).error).toBeUndefined();
  });

  it('identifies nodes only by their own addresses, preferring a shared network', () => {
    const sections = hostingSections(VIEW);
    expect(sections.get(FILER.id)?.stores?.[0]?.clients).toEqual([{ address: '10.0.0.21', isStore: false }]);
    expect(sections.get(NODE.id)?.mounts?.[0]?.source).toMatchObject({ servers: ['10.0.0.30', '192.0.2.30'] });
  });

  it('names the account of a site, whose other domains the site may use in its mail', () => {
    const sites = [site('shop', { accountId: idOf('anna') }), site('blog')];
    const served = hostingSections({ ...VIEW, sites }).get(NODE.id)?.sites?.served;
    expect(served?.map(({ accountId }) => accountId)).toEqual([idOf('anna'), undefined]);
  });

  it('gives other storage nodes no root access', () => {
    const other = machine('other', ['storage'], '10.0.0.31');
    const clients = hostingSections({ ...VIEW, machines: [FILER, other] }).get(FILER.id)?.stores?.[0]?.clients;
    expect(clients).toEqual([{ address: '10.0.0.31', isStore: false }]);
  });

  it('uses no network mount on the node that holds the store', () => {
    const both = { ...FILER, roles: ['manager', 'app-server'] as const };
    const sections = hostingSections({ ...VIEW, machines: [both] }).get(both.id);
    expect(sections?.mounts).toEqual([{ id: idOf('main'), name: 'main', source: { kind: 'own' } }]);
    expect(sections?.sites?.served).toHaveLength(1);
  });

  it('omits a store whose node was removed', () => {
    expect(hostingSections({ ...VIEW, machines: [NODE] }).get(NODE.id)?.mounts).toEqual([]);
  });

  it.each(['kept', 'arriving'] as const)('marks the %s copy', (state) => {
    const other = store({ id: idOf('second'), name: 'second', fsid: 8 });
    const copies = [{ name: 'shop', uid: 30_000, storeId: other.id, state, since: new Date(0), until: null }];
    const machines = [FILER];
    const sections = hostingSections({ ...VIEW, stores: [store(), other], machines, moving: { moves: [], copies } });
    const { stores = [] } = documentSections.parse(sections.get(FILER.id));
    expect(stores.map(({ folders }) => folders.map((folder) => folder.isCopy))).toEqual([[undefined], [true]]);
  });

  it.each([
    ['kept', new Date(9000), [{ isOldCopy: true }], undefined],
    ['arriving', null, [{ isOldCopy: undefined }], undefined],
    ['released', new Date(9000), [], [{ name: 'shop', uid: 30_000, movedAt: '1970-01-01T00:00:05.000Z' }]],
    ['released', null, [], [{ name: 'shop', uid: 30_000 }]],
  ] as const)('has only a copy that the site left locked and checked (%s until %s)', (state, until, marks, purged) => {
    const copies = [{ name: 'shop', uid: 30_000, storeId: idOf('main'), state, since: new Date(5000), until }];
    const machines = [FILER];
    const sections = hostingSections({ ...VIEW, sites: [], machines, moving: { moves: [], copies } });
    const [kept] = documentSections.parse(sections.get(FILER.id)).stores ?? [];
    expect([kept?.folders.map(({ isOldCopy }) => ({ isOldCopy })), kept?.purged]).toEqual([marks, purged]);
  });

  it.each([
    ['copying', undefined],
    ['pausing', true],
  ] as const)('stops the mail of a suspended site only for the end of its move (%s)', (phase, isMoving) => {
    const suspended = site('shop', { state: 'suspended' });
    const moves = [{ siteId: suspended.id, phase } as SiteMove];
    const sections = hostingSections({ ...VIEW, sites: [suspended], moving: { moves, copies: [] } });
    expect(sections.get(NODE.id)?.sites?.served.map((one) => [one.state, one.isMoving])).toEqual([
      ['suspended', isMoving],
    ]);
  });

  it('gives the mail queue a directory with a quota on its store', () => {
    const sections = hostingSections({ ...VIEW, sites: [], mailQueue: { storeId: idOf('main'), uid: 30_002 } });
    expect(documentSections.parse(sections.get(FILER.id)).stores?.[0]?.folders).toMatchObject([
      { name: 'directorate-mail', uid: 30_002, quotaBytes: 4 * 2 ** 30 },
    ]);
  });

  it('does not serve an archived site, and sets its directory aside', () => {
    const sections = hostingSections({
      ...VIEW,
      sites: [site('gone', { state: 'archived' })],
      purged: [{ storeId: idOf('main'), name: 'old', uid: 30_001 }],
    });
    expect(sections.get(NODE.id)?.sites).toEqual({ served: [] });
    expect(sections.get(FILER.id)?.stores?.[0]).toMatchObject({
      folders: [{ name: 'gone', state: 'archived' }],
      purged: [{ name: 'old', uid: 30_001 }],
    });
  });
});

describe('the app servers that hold a replicated store', () => {
  const copyOn = ({ id }: ViewedMachine) => ({ nodeId: id, device: null, linkAddress: '10.0.0.1' });
  function build(change: Partial<Replica>) {
    const replica: Replica = {
      id: idOf('replica'),
      phase: 'wanted',
      copies: [copyOn(FILER), copyOn(NODE)],
      address: '10.0.0.35',
      prefixLength: 24,
      holderId: FILER.id,
      formerId: null,
      ...change,
    };
    const machines = [FILER, NODE].map((one): ViewedMachine => ({
      ...one,
      roles: ['storage', 'app-server'],
      sections: ['storeReplica'],
    }));
    return hostingSections({ ...VIEW, machines, stores: [store({ replica })] }).get(FILER.id);
  }

  it.each([
    ['wanted', ['10.0.0.35']],
    ['ended', ['192.0.2.30', '10.0.0.30']],
  ] as const)('mount it by NFS when the replica is %s', (phase, servers) => {
    const sections = build({ phase });
    expect(sections?.mounts).toMatchObject([{ source: { kind: 'nfs', servers } }]);
    expect(sections?.stores?.[0]?.clients).toContainEqual({ address: '10.0.0.30', isStore: false });
  });

  it('are refused with IPv6, and while the first replica starts', () => {
    expect(() => build({ address: 'fd00::35' })).toThrow('role app-server');
    expect(() => build({ holderId: null })).toThrow('role app-server');
    expect(build({ holderId: null, formerId: idOf('former') })?.storeReplica?.isFounder).toBe(true);
  });
});
