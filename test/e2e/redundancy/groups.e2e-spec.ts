import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { type DocumentSections, KNOWN_SECTIONS } from '#libs/contracts';
import { ClusterViewReader } from '../../../apps/manager/src/fleet/machine-documents/cluster-view.reader.js';
import { MachineStateRepository } from '../../../apps/manager/src/fleet/machine-documents/machine-state.repository.js';
import { sealedSecretsOf, withOpened } from '../../../apps/manager/src/platform/secrets/document-secrets.js';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import { type RoleDefinition, RoleSources } from '../../../apps/manager/src/redundancy/sources/role-sources.js';
import { SmsSectionReader } from '../../../apps/manager/src/sms/configuration/documents/sms-section.reader.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import type { TestDatabase } from '../harness/database.js';
import { insertMachine } from '../harness/machine-rows.js';
import type { TestManager } from '../harness/manager.js';
import type { Stores } from '../harness/stores.js';
import { runCli } from './command-line.js';

const PATH = '/redundancy-groups';
const [FAR, JOINING, NOBODY] = [6, 7, 9];
let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let database: TestDatabase;

const node = (number: number): string => `01J9Z3N8Q4W7Y2T5R6V0X1B3C${number}`;
const MAIL = { name: 'mail', nodeId: node(1), addresses: ['10.77.0.50'] };
const FAX = { name: 'fax', nodeId: node(4), addresses: ['10.77.0.54'] };
const second = (identity: object, spec: object = {}): object => ({
  name: 'second',
  spec: { identities: [{ ...FAX, ...identity }], standbyIds: [node(5)], ...spec },
});

async function addNode(number: number): Promise<void> {
  const addresses = [
    { address: `10.77.${number === FAR ? 9 : 0}.1${number}`, prefixLength: 24 },
    { address: `fd77::1${number}`, prefixLength: 64 },
  ];
  await insertMachine(database, { id: node(number), name: `node-${number}`, roles: [], addresses });
  const facts = { agentVersion: '0.4.0', links: [], sections: KNOWN_SECTIONS };
  await database.rows('UPDATE machine SET facts = $2 WHERE id = $1', [node(number), JSON.stringify(facts)]);
}

const cli = (line: string, expected = 0): Promise<string> => runCli(manager, stores, line, expected);

async function roles(): Promise<RoleDefinition[]> {
  const { reader } = manager.app.get(Transactor, { strict: false });
  const context = await manager.app.get(ClusterViewReader, { strict: false }).context(reader);
  return manager.app.get(RoleSources, { strict: false }).read(reader, context);
}

async function office(): Promise<string> {
  const { items } = (await admin.get(`${PATH}?q=office`)).body as { items: Schemas['RedundancyGroupView'][] };
  return `${PATH}/${items[0]?.id ?? ''}`;
}

beforeAll(async () => {
  cluster = await TestCluster.start({ settings: { DIRECTORATE_MANAGER_ADDRESSES: '10.77.0.1,10.77.0.2' } });
  ({ stores, manager, admin, database } = cluster);
  for (const number of [1, 2]) await addNode(number);
  await cli('login');
  await cli('cluster setup --name main --quorum-ip 10.77.0.1');
  await admin.post('/addresses', { spec: { address: '10.77.0.80' } });
});
afterAll(() => cluster.stop());

describe('a redundancy group', () => {
  it('is possible in a cluster of two', async () => {
    const answer = await admin.post(`${PATH}?dryRun=true`, {
      name: 'office',
      spec: { identities: [MAIL], standbyIds: [node(2)] },
    });
    expect(JSON.stringify(answer.body)).toContain('use the voters node-1, node-2');
  });

  it('shows its preflight in a dry run, and gives each identity a writer role', async () => {
    for (const number of [3, 4, 5, FAR, JOINING]) await addNode(number);
    const add =
      'redundancy-groups add office --identity mail --node node-1 --addresses 10.77.0.50,FD77:0::50 --standbys node-3';
    expect(await cli(`${add} --dry-run`)).toContain('node-3 does not report');
    expect(await roles()).toEqual([]);
    await cli(add);
    await cli(
      'redundancy-groups set-identity office web --node node-2 --addresses 10.77.0.51 --services nginx --priority 5',
    );
    expect(await roles()).toMatchObject([
      {
        name: 'mail',
        addresses: [
          { address: '10.77.0.50', prefixLength: 24 },
          { address: 'fd77::50', prefixLength: 64 },
        ],
        candidates: [
          { machineId: node(1), rank: 'regular' },
          { machineId: node(3), rank: 'standby' },
        ],
      },
      { name: 'web', services: ['nginx'], priority: 5, fallback: 'manual', isPreloaded: false },
    ]);
  });

  it('is changed in place, and keeps its writer roles', async () => {
    const [mail, web] = await roles();
    await cli('redundancy-groups update office --preloaded --spread --fallback automatic');
    await cli('redundancy-groups set-identity office web --name www');
    expect(await roles()).toMatchObject([
      { id: mail?.id, isPreloaded: true, candidates: [{}, {}, { machineId: node(2), rank: 'survivor' }] },
      { id: web?.id, name: 'www', services: ['nginx'], fallback: 'automatic' },
    ]);
    expect(await cli('redundancy-groups list')).toMatch(/office +mail, www +1 \(preloaded\) +automatic/);
    expect(await cli('redundancy-groups update office --spread')).toContain('No change was needed');
  });

  it.each([
    ['is a virtual IP', second({ addresses: ['10.77.0.80'] })],
    ['is the quorum IP', second({ addresses: ['10.77.0.1'] })],
    ['address of the node node-4', second({ addresses: ['10.77.0.14'] })],
    ['address of the manager', second({ addresses: ['10.77.0.2'] })],
    ['alias of mail', second({ addresses: ['fd77::0:50/64'] })],
    ['alias of fax', second({ addresses: ['10.77.0.54', '10.77.0.54/24'] })],
    ['broadcast', second({ addresses: ['10.77.0.255'] })],
    ['IPv4 or IPv6', second({ addresses: ['fax.example'] })],
    ['letters, digits', second({ services: ['two words'] })],
    ['letters, digits', second({ directories: ['/etc'] })],
    ['1440', second({ directories: ['spool'], syncMinutes: 1441 })],
    ['cannot be program', second({ health: { checks: [{ kind: 'program', argv: ['/bin/true'] }] } })],
    ['cannot be file', second({ health: { checks: [{ kind: 'file', file: '/run/up' }] } })],
    ['no port of its own', second({ health: { checks: [{ kind: 'tcp' }] } })],
    ['identity of the group office', second({ name: 'mail' })],
    ['belongs to the group office', second({ nodeId: node(3) })],
    ['not a member', second({ nodeId: node(NOBODY) })],
    ['a second time', second({ nodeId: node(5) })],
    ['no network of node-6', second({}, { standbyIds: [node(FAR)] })],
    ['must name a node', second({}, { standbyIds: [], spreadsOverSurvivors: true })],
    ['at least one identity', second({}, { identities: [] })],
  ])('is refused with "%s"', async (text, body) => {
    const { errors } = problemOf(await admin.post(PATH, body));
    expect(errors?.map(({ message }) => message)).toEqual([expect.stringContaining(text)]);
  });

  it('is refused while a node has not reported its capabilities', async () => {
    await database.rows(`UPDATE machine SET facts = facts - 'sections' WHERE id = $1`, [node(JOINING)]);
    const { errors } = problemOf(await admin.post(PATH, second({ nodeId: node(JOINING) })));
    expect(errors?.[0]?.message).toContain('has not finished joining');
  });

  it('keeps its aliases from becoming virtual IPs', async () => {
    expect(problemOf(await admin.post('/addresses', { spec: { address: '10.77.0.50' } })).code).toBe('address-in-use');
  });

  it('has health checks, whose secrets stay hidden', async () => {
    const healthIn = async (number: number): Promise<unknown> => {
      const documents = await manager.app.get(MachineStateRepository, { strict: false }).newest();
      return documents.get(node(number))?.sections?.writerRoles?.roles[0]?.health;
    };
    const check = { kind: 'imap', port: 143, username: 'probe', password: 'pa55word' };
    await cli(`redundancy-groups set-identity office mail --check-spec ${JSON.stringify(check)}`);
    await cli('redundancy-groups set-identity office mail --fall 5 --warm-up 10');
    expect(await cli('redundancy-groups set-identity office mail --fall 5')).toContain('No change was needed');
    const { spec } = (await admin.get(await office())).body as Schemas['RedundancyGroupView'];
    expect(spec.identities[0]?.health).toMatchObject({
      checks: [{ ...check, fall: 5, password: null }],
      warmUpMs: 10_000,
    });
    const stored = await healthIn(1);
    expect(stored).toMatchObject({ checks: [{ fall: 5, password: expect.stringMatching(/^sealed:/) as string }] });
    expect(await healthIn(3)).toEqual(stored);
    const document = (await manager.app.get(MachineStateRepository, { strict: false }).newest()).get(node(1))!;
    const opened = withOpened(document, new Map([...sealedSecretsOf(document)].map((one) => [one, 'opened'])));
    expect(opened.sections?.writerRoles?.roles[0]?.health).toMatchObject({ checks: [{ password: 'opened' }] });
    expect(JSON.stringify(await database.rows('SELECT * FROM audit_entry'))).not.toMatch(/pa55word|sealed:/);
    expect(await cli('redundancy-groups set-identity office www --check http', 1)).toContain('--check-port');
  });

  it('names directories, unless one node would need them twice', async () => {
    const sectionOf = async (number: number): Promise<unknown> =>
      (await manager.app.get(MachineStateRepository, { strict: false }).newest()).get(node(number))?.sections
        ?.identityData;
    const setMail = 'redundancy-groups set-identity office mail --directories spool';
    expect(await cli('redundancy-groups sync office mail', 5)).toContain('has no directories');
    expect(await sectionOf(3)).toBeUndefined();
    await cli(setMail);
    await cli('redundancy-groups set-identity office mail --sync-minutes 5');
    const [mail] = await roles();
    expect(await sectionOf(3)).toEqual([{ roleId: mail?.id, directories: ['spool'], syncMinutes: 5 }]);
    expect(await sectionOf(4)).toBeUndefined();
    expect(await cli('redundancy-groups set-identity office www --directories spool', 1)).toContain(
      'names a directory of mail',
    );
    expect(await cli('redundancy-groups sync office mail', 5)).toContain('No node reports that it has the newest');
    expect(await cli('redundancy-groups sync office nobody', 4)).toContain('no identity nobody');
  });

  it("has an identity's store exported to its nodes and mounted there, and keeps the store from being removed", async () => {
    const sectionsOf = async (number: number): Promise<DocumentSections | undefined> =>
      (await manager.app.get(MachineStateRepository, { strict: false }).newest()).get(node(number))?.sections;
    const add = 'redundancy-groups add fax --node node-4 --addresses 10.77.0.54 --standbys node-5 --store main';
    expect(await cli(add, 1)).toContain('is not the name of a store');
    await database.rows(`UPDATE machine SET roles = '{storage}' WHERE id = $1`, [node(FAR)]);
    for (const name of ['main', 'other']) await cli(`stores add ${name} --node node-${FAR} --size 1G`);
    expect(await cli(`${add} --preloaded`, 1)).toContain('cannot be used in a preloaded group');
    await cli(add);
    await cli('redundancy-groups set-identity fax fax --priority 5');
    const roleId = (await roles()).find(({ name }) => name === 'fax')?.id;
    for (const number of [4, 5]) {
      const sections = await sectionsOf(number);
      expect(sections).toMatchObject({ mounts: [{ name: 'main' }], identityStores: [{ roleId, store: 'main' }] });
      expect(sections?.sites).toBeUndefined();
    }
    expect((await sectionsOf(FAR))?.stores?.map(({ clients }) => clients.map(({ address }) => address))).toEqual([
      ['10.77.0.14', 'fd77::14', '10.77.0.15', 'fd77::15'],
      [],
    ]);
    expect(await cli('export --kinds redundancy-group')).toContain('store: main');
    expect(await cli('stores remove main', 5)).toContain('The identity fax needs the store main');
    await cli('redundancy-groups set-identity fax fax --store none');
    expect((await sectionsOf(4))?.mounts).toBeUndefined();
    await cli('stores remove main other');
    await cli('redundancy-groups remove fax');
  });

  it('is exported and applied with the names of its nodes', async () => {
    const file = join(stores.dir, 'groups.yaml');
    const exported = await cli('export --kinds redundancy-group');
    expect(exported).toContain('nodeId: node-1');
    expect(exported).toContain('syncMinutes: 5');
    await writeFile(file, exported);
    await cli(`apply -f ${file} --dry-run --exit-code`);
    await writeFile(
      file,
      JSON.stringify({ kind: 'redundancy-group', ...second({ nodeId: 'node-4' }, { standbyIds: ['node-5'] }) }),
    );
    await cli(`apply -f ${file} --yes`);
    await cli(`apply -f ${file} --dry-run --exit-code`);
    expect((await roles()).map(({ name }) => name)).toEqual(['mail', 'www', 'fax']);
  });

  it('is restored by an undo, unless another group has taken its node', async () => {
    await cli('redundancy-groups remove-identity office www');
    expect(await cli('redundancy-groups remove-identity office mail', 2)).toContain('needs at least one identity');
    const [mail] = await roles();
    const { revision } = (await admin.delete(await office())).body as { revision: number };
    await cli('redundancy-groups update second --standbys node-3');
    expect(problemOf(await admin.post(`/revisions/${revision}/undo`, {})).detail).toContain('office and second');
    await cli('redundancy-groups remove second');
    await admin.post(`/revisions/${revision}/undo`, {});
    expect(await roles()).toEqual([mail]);
  });

  it('keeps an identity whose regular has left the cluster', async () => {
    await database.rows(`UPDATE machine SET state = 'leaving' WHERE id = $1`, [node(1)]);
    expect(await roles()).toMatchObject([{ candidates: [{ machineId: node(3), rank: 'regular' }] }]);
    expect(await cli('redundancy-groups show office')).toContain('has left the cluster');
  });
});

describe('an SMS pair', () => {
  const [A, B] = [node(4), node(5)];

  /** Returns which nodes may hold each link and the address, and whether the nodes monitor each other. */
  async function effects(): Promise<object> {
    const { reader } = manager.app.get(Transactor, { strict: false });
    const context = await manager.app.get(ClusterViewReader, { strict: false }).context(reader);
    const { links, monitoredPairs } = await manager.app
      .get(SmsSectionReader, { strict: false })
      .section(reader, context);
    const role = (await roles()).find(({ name }) => name === 'gateways');
    return {
      ...Object.fromEntries(links.map(({ name, nodeIds }) => [name, nodeIds])),
      address: role?.candidates.map(({ machineId }) => machineId) ?? [],
      isMonitored: monitoredPairs !== undefined,
    };
  }

  beforeAll(async () => {
    await database.rows(`UPDATE machine SET roles = '{sms}' WHERE id = ANY($1)`, [[A, B, node(3), node(FAR)]]);
    const transport = { kind: 'smpp', host: 'smsc.example', systemId: 'me' };
    await admin.post('/sms/links', { name: 'provider', spec: { transport, nodeIds: [B] } });
    await cli('sms links add sims --modem /dev/ttyUSB0 --nodes node-4');
  });

  it.each([
    [{ nodeAId: node(2) }, '/spec/nodeAId', 'role sms'],
    [{ nodeBId: A }, '/spec/nodeBId', 'a different node'],
    [{ nodeBId: node(3), mode: 'secondary' }, '/spec/nodeBId', 'the group office'],
    [{ address: null }, '/spec/address', 'is missing'],
    [{ address: '10.77.0.300' }, '/spec/address', 'an IP address'],
    [{ address: '10.77.0.80' }, '/spec/address', 'a virtual IP'],
    [{ nodeBId: node(FAR) }, '/spec/address', 'in no network'],
  ])('is refused with %j', async (change, pointer, words) => {
    const spec = { nodeAId: A, nodeBId: B, address: '10.77.0.60', ...change };
    const { errors } = problemOf(await admin.post('/sms-pairs', { name: 'gateways', spec }));
    expect(errors).toMatchObject([{ pointer }]);
    expect(JSON.stringify(errors)).toContain(words);
  });

  it('spans networks only with Data Sync, and does not share its nodes', async () => {
    await database.rows(`UPDATE machine SET addresses = addresses - 1 WHERE id = $1`, [node(FAR)]);
    const add = 'sms pairs add gateways --server-a node-4 --server-b node-6 --mode';
    expect(await cli(`${add} full-data-sync`, 1)).toContain('needs a network that node-4 and node-6 share');
    await cli(`${add} data-sync`);
    const other = await admin.post('/sms-pairs', {
      name: 'other',
      spec: { mode: 'data-sync', nodeAId: B, nodeBId: A },
    });
    expect(problemOf(other).detail).toContain('gateways and other');
  });

  it.each([
    ['standalone', 'standalone', { provider: [B], sims: [A], address: [], isMonitored: false }],
    ['data-sync', 'data-sync', { provider: [B, A], sims: [A], address: [], isMonitored: false }],
    ['full-data-sync', 'full-data-sync', { provider: [B, A], sims: [A], address: [], isMonitored: true }],
    ['secondary', 'primary', { provider: [B, A], sims: [A], address: [B, A], isMonitored: true }],
    ['primary', 'secondary', { provider: [A, B], sims: [A, B], address: [A, B], isMonitored: true }],
  ])('with A as %s has B as %s', async (mode, ofB, expected) => {
    await cli(`sms pairs update gateways --server-b node-5 --address 10.77.0.60 --mode ${mode}`);
    expect(await effects()).toEqual(expected);
    expect(await cli('sms pairs list')).toContain(`B: node-5 (${ofB})`);
  });

  it('gives no modem to two links, and its address to nothing else', async () => {
    await cli('sms links add own --modem /dev/ttyUSB0 --nodes node-5');
    expect(await effects()).toMatchObject({ sims: [A], own: [B] });
    expect(problemOf(await admin.post('/addresses', { spec: { address: '10.77.0.60' } })).code).toBe('address-in-use');
  });

  it('is exported with the names of its nodes', async () => {
    const [file, before] = [join(stores.dir, 'pair.yaml'), await effects()];
    const document = await cli('export --kinds sms-pair');
    expect(document).toContain('nodeAId: node-4');
    await writeFile(file, document);
    await cli('sms pairs remove gateways');
    expect(await effects()).toMatchObject({ provider: [B], address: [] });
    await cli(`apply -f ${file} --yes`);
    expect(await effects()).toEqual(before);
  });
});
