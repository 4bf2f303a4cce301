import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { SERVICE_MARKS } from '#libs/domain';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import type { TestDatabase } from '../harness/database.js';
import { insertMachine } from '../harness/machine-rows.js';

const DIRECTOR = '01J9Z3N8Q4W7Y2T5R6V0X1B3C5';

interface ServiceBody {
  readonly id: string;
  readonly key: string;
  readonly kernelKey: string;
  readonly spec: Record<string, unknown>;
}
interface DirectedService {
  readonly name: string;
  readonly key: object;
  readonly packets?: object;
}

let cluster: TestCluster;
let admin: ApiClient;
let database: TestDatabase;

const create = async (name: string, spec: object, more: object = {}): Promise<ServiceBody> => {
  const answer = await admin.post('/virtual-services', { name, spec, ...more });
  if (answer.status !== 202) throw new Error(JSON.stringify(answer.body));
  return (answer.body as { object: ServiceBody }).object;
};
const refusal = async (spec: object, more: object = {}): Promise<ReturnType<typeof problemOf>> =>
  problemOf(await admin.post('/virtual-services', { name: 'refused', spec, ...more }));
const directed = async (name: string): Promise<DirectedService | undefined> => {
  const sql = 'SELECT document FROM machine_state WHERE machine_id = $1 ORDER BY revision DESC LIMIT 1';
  const [row] = await database.rows<{ document: { director: { virtualServices: DirectedService[] } } }>(sql, [
    DIRECTOR,
  ]);
  return row?.document.director.virtualServices.find((service) => service.name === name);
};

beforeAll(async () => {
  cluster = await TestCluster.start();
  ({ admin, database } = cluster);
  const addresses = [{ address: '10.77.0.11', prefixLength: 24 }];
  await insertMachine(database, { id: DIRECTOR, name: 'director-1', roles: ['director'], addresses });
  await release('0.4.0');
  await cluster.setUp();
  for (const address of ['192.0.2.80', '192.0.2.81', '192.0.2.82', '2001:db8::80'])
    await admin.post('/addresses', { spec: { address } });
});
afterAll(() => cluster.stop());

const release = (agentVersion: string): Promise<unknown> =>
  database.rows(`UPDATE machine SET facts = coalesce(facts, '{}') || jsonb_build_object('agentVersion', $1::text)`, [
    agentVersion,
  ]);

describe('a service with several ports', () => {
  it('is one service with its own firewall mark, and its director learns which packets to mark', async () => {
    const made = await create('shop', { address: '192.0.2.80', ports: ['tcp/80', 'tcp/443-443', 'udp/443'] });
    expect(made).toMatchObject({
      key: '192.0.2.80 tcp/80,443 udp/443',
      kernelKey: `fwmark ${SERVICE_MARKS.first} ipv4`,
      spec: {
        kind: 'ports',
        family: 'ipv4',
        address: '192.0.2.80',
        addresses: ['192.0.2.80'],
        ports: ['tcp/80', 'tcp/443', 'udp/443'],
        protocol: null,
        port: null,
        mark: null,
        health: { checks: [{ kind: 'tcp', port: null }] },
      },
    });
    expect(await directed('shop')).toMatchObject({
      key: { kind: 'firewall-mark', family: 'ipv4', mark: SERVICE_MARKS.first },
      packets: { addresses: ['192.0.2.80'], ports: [{ protocol: 'tcp', from: 80, to: 80 }, { from: 443 }, {}] },
    });
    expect((await admin.get('/addresses?address=192.0.2.80')).body).toMatchObject({
      items: [{ status: { state: 'in-use' } }],
    });
  });

  it('keeps its kernel key when its ports and addresses change', async () => {
    const { id, kernelKey } = await create('moving', { address: '192.0.2.81', ports: ['tcp/8000-8999'] });
    const spec = { addresses: ['192.0.2.81', '192.0.2.82'], ports: ['tcp/8000-9999'] };
    const answer = await admin.patch(`/virtual-services/${id}`, { spec });
    expect(answer.body).toMatchObject({ object: { kernelKey, spec: { ...spec, address: '192.0.2.81' } } });
    expect(await directed('moving')).toMatchObject({ packets: { addresses: spec.addresses } });
    const busy = problemOf(await admin.delete(`/addresses/${await addressId('192.0.2.82')}`));
    expect(busy.detail).toContain('moving');
    const repeated = await admin.patch(`/virtual-services/${id}`, { spec: { address: '192.0.2.81', kind: 'ports' } });
    expect(repeated.body).toMatchObject({ object: { spec } });
  });

  it('can change its name and ports in one request, and keeps the virtual IPs that the request omits', async () => {
    const { id } = await create('several', { addresses: ['192.0.2.81', '192.0.2.82'], ports: ['tcp/7000'] });
    const patch = (body: object): ReturnType<ApiClient['patch']> =>
      admin.patch(`/virtual-services/${id}`, body, { 'if-match': '*' });
    expect((await patch({ name: 'renamed', spec: { ports: ['tcp/7000', 'tcp/7001'] } })).status).toBe(202);
    expect(problemOf(await patch({ spec: { address: '192.0.2.80' } })).errors).toMatchObject([
      { pointer: '/spec/address', message: 'cannot be changed alone, because the service has several virtual IPs' },
    ]);
    await admin.delete(`/virtual-services/${id}`);
  });

  it('gets a further address that is no virtual IP yet, if asked to add it', async () => {
    const { id } = await create('growing', { address: '192.0.2.81', ports: ['tcp/6000', 'tcp/6001'] });
    const [path, spec] = [`/virtual-services/${id}`, { addresses: ['192.0.2.81', '192.0.2.99'] }];
    expect((await admin.patch(path, { spec })).text).toContain('createAddress');
    expect((await admin.patch(path, { spec, createAddress: true })).body).toMatchObject({ object: { spec } });
    await admin.delete(path);
    await admin.delete(`/addresses/${await addressId('192.0.2.99')}`);
  });

  it('never shares a port at an address with another service, whichever came first', async () => {
    await create('ssh', { protocol: 'tcp', address: '192.0.2.82', port: 22 });
    const wide = await refusal({ addresses: ['192.0.2.80', '192.0.2.82'], ports: ['udp/1-65535', 'tcp/20-25'] });
    expect(wide).toMatchObject({ status: 409, code: 'service-exists', errors: [{ pointer: '/spec/ports' }] });
    const single = await refusal({ protocol: 'udp', address: '192.0.2.80', port: 443 });
    expect(single).toMatchObject({ status: 409, errors: [{ pointer: '/spec/port' }] });
    expect(single.detail).toContain('udp/443 at 192.0.2.80 already belongs to shop');
    // As in the kernel, a service with a specific port takes precedence over a service for all ports.
    await create('rest', { protocol: 'tcp', address: '192.0.2.80', port: 0, persistence: {}, health: { checks: [] } });
  });

  it.each<[string, object, string]>([
    ['no port', { ports: [] }, '/spec/ports'],
    ['a port that is none', { ports: ['tcp/0'] }, '/spec/ports/0'],
    ['a range from behind', { ports: ['tcp/90-80'] }, '/spec/ports/0'],
    ['a port twice', { ports: ['tcp/1000-2000', 'tcp/1500'] }, '/spec/ports/1'],
    ['both families', { addresses: ['192.0.2.81', '2001:db8::80'] }, '/spec/addresses/1'],
    ['an address twice', { addresses: ['192.0.2.81', '192.0.2.81'] }, '/spec/addresses/1'],
    ['an unknown address', { addresses: ['192.0.2.81', '192.0.2.99'] }, '/spec/addresses/1'],
    ['a port of the other kind', { port: 80 }, '/spec/port'],
    ['a mark', { mark: 7 }, '/spec/mark'],
    ['FTP without persistence', { ports: ['tcp/21', 'tcp/50000-50100'] }, '/spec/persistence'],
    ['one packet by TCP', { onePacket: true }, '/spec/onePacket'],
    ['a UDP check without a UDP port', { health: { checks: [{ kind: 'udp' }] } }, '/spec/health/checks/0/port'],
  ])('refuses %s', async (_what, spec, pointer) => {
    const realServers = [{ spec: { address: '10.0.0.2' } }];
    const { status, errors } = await refusal(
      { addresses: ['192.0.2.81'], ports: ['tcp/99'], ...spec },
      { realServers },
    );
    expect([status, errors?.[0]?.pointer]).toEqual([400, pointer]);
  });

  it('allows masqueraded servers their own port only where the kernel uses it', async () => {
    const spec = { address: '192.0.2.81', ports: ['tcp/70', 'tcp/71'] };
    const to = (forwardingMethod: string, port: number) => ({
      realServers: [{ spec: { address: '10.0.0.2', port, forwardingMethod } }],
    });
    expect((await refusal(spec, to('direct-routing', 80))).errors).toMatchObject([
      { pointer: '/realServers/0/spec/port' },
    ]);
    const persistent = await refusal({ ...spec, persistence: {} }, to('masquerading', 80));
    expect(persistent.errors).toMatchObject([{ pointer: '/realServers/0/spec/port' }]);
    await create('one-target', spec, to('masquerading', 80));
  });

  it('accepts 10,000 ports as a range, but only a limited number of single ports', async () => {
    await create('range', { address: '2001:db8::80', ports: ['tcp/10000-19999'] });
    const addresses = ['192.0.2.80', '192.0.2.81', '192.0.2.82'];
    for (let last = 83; addresses.length < 5; last += 1) addresses.push(`192.0.2.${last}`);
    const ports = Array.from({ length: 256 }, (_, index) => `sctp/${1000 + 2 * index}`);
    const many = await refusal({ addresses, ports }, { createAddress: true });
    expect(many.errors).toMatchObject([{ pointer: '/spec/ports' }]);
    await create('single', { addresses: addresses.slice(0, 4), ports }, { createAddress: true });
  });

  it('comes back with its mark when a former configuration is restored', async () => {
    const { id, kernelKey } = await create('kept', { address: '192.0.2.81', ports: ['tcp/63', 'tcp/64'] });
    const { items } = (await admin.get('/revisions?limit=1')).body as { items: { number: number }[] };
    await admin.delete(`/virtual-services/${id}`);
    await create('later', { address: '192.0.2.81', ports: ['tcp/65', 'tcp/66'] });
    const restored = await admin.post(`/revisions/${items[0]?.number ?? 0}/restore`, {});
    expect(restored.status).toBeLessThan(300);
    expect((await admin.get(`/virtual-services/${id}`)).body).toMatchObject({ kernelKey, name: 'kept' });
  });
});

describe('templates', () => {
  it.each([
    ['web', '192.0.2.82', ['tcp/80', 'tcp/443'], 300, 'http'],
    ['ftp-passive', '192.0.2.82', ['tcp/21', 'tcp/50000-50999'], 1800, 'ftp'],
  ])('%s creates one service through either route', async (template, address, ports, timeoutSeconds, kind) => {
    const made = await admin.post('/virtual-services', { name: template, template, spec: { address } });
    const { object } = made.body as { object: ServiceBody };
    const wanted = { ports, persistence: { timeoutSeconds }, health: { checks: [{ kind }] } };
    expect(object.spec).toMatchObject(wanted);
    await admin.delete(`/virtual-services/${object.id}`);
    const again = await admin.post('/virtual-services/from-template', { name: template, template, address });
    const { items } = again.body as { items: { id: string }[] };
    expect((await admin.get(`/virtual-services/${items[0]?.id ?? ''}`)).body).toMatchObject({ spec: wanted });
  });
});

async function addressId(address: string): Promise<string> {
  const { items } = (await admin.get(`/addresses?address=${address}`)).body as { items: { id: string }[] };
  return items[0]?.id ?? '';
}
