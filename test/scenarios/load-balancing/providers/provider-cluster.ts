import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import { eventually, waitUnlessEqual } from '../../../../lab/src/checks/expect.js';
import { HetznerModel } from '../../../shared/servers/hetzner/hetzner-model.js';
import { PATIENCE_MS, until, WITNESS } from '../../redundancy/group.js';
import { RoleCluster } from '../../redundancy/role-cluster.js';
import type { ClusterPlace } from '../../support/cluster.js';
import { CLIENT, member, type ScenarioMember } from '../../support/machines.js';

/** These agents keep their IPVS table in memory, so they need no guest. keepalived and the addresses are real. */
const director = (name: string, host: number): ScenarioMember => ({
  ...member(name, host, 'director', 'host'),
  roles: ['director', 'standby'],
  // Without a router to answer it, a director that has lost its partner would believe that it is cut off.
  defaultRouteVia: CLIENT.ipv4,
  program: 'dist/test/manual/agent.js',
});
export const FIRST = director('first', 31);
export const SECOND = director('second', 32);
export const VIRTUAL_IP = '198.51.100.7';
export const ROLE_IP = '198.51.100.8';
export const DELAY_MS = 1000;
const API_PORT = 8099;

export const otherThan = (node: ScenarioMember): ScenarioMember => (node === FIRST ? SECOND : FIRST);

/** Two nodes with a model of Hetzner Cloud. The client reaches their floating IPs only by the routes that the model sets. */
export class ProviderCluster {
  readonly model = new HetznerModel({
    servers: [FIRST, SECOND, { name: 'stranger', ipv4: '10.86.0.99' }].map(({ name, ipv4 }) => ({ name, ipv4 })),
    addresses: [VIRTUAL_IP, ROLE_IP],
    delayMs: DELAY_MS,
    onRoute: (address, server) =>
      server && this.cluster.run(CLIENT, 'ip', 'route', 'replace', address, 'via', server.ipv4),
  });

  private constructor(
    readonly cluster: RoleCluster,
    private readonly directory: string,
  ) {}

  static async up(place: ClusterPlace): Promise<ProviderCluster> {
    const cluster = await RoleCluster.up(place, { name: 'dprv', members: [FIRST, SECOND, WITNESS] });
    const rented = new ProviderCluster(cluster, await mkdtemp(join(tmpdir(), 'provider-')));
    await rented.addProvider().catch(async (error: unknown) => {
      await rented.down();
      throw error;
    });
    return rented;
  }

  private async addProvider(): Promise<void> {
    const { cluster, model } = this;
    const path = join(this.directory, 'api.sock');
    await model.listen({ path });
    await cluster.machine(CLIENT).spawn(['socat', `TCP-LISTEN:${API_PORT},fork,reuseaddr`, `UNIX-CONNECT:${path}`]);
    const { addresses } = model.options;
    // The witness answers every ARP request for the floating IPs, like a router with proxy ARP.
    for (const address of addresses) await cluster.run(WITNESS, 'ip', 'address', 'add', address, 'dev', 'lo');
    const spec = {
      type: 'hetzner-cloud',
      addresses,
      secret: model.secret,
      endpoint: `http://${CLIENT.ipv4}:${API_PORT}/v1`,
    };
    await this.post('/address-providers', { name: 'hetzner', spec });
    await this.untilState(VIRTUAL_IP, 'ready');
  }

  async down(): Promise<void> {
    this.model.close();
    await this.cluster.down();
    await rm(this.directory, { recursive: true });
  }

  async post(path: string, body: object): Promise<void> {
    await this.cluster.api.finish(await this.cluster.api.call('POST', path, body));
  }

  async list<Item>(path: string): Promise<Item[]> {
    return (await this.cluster.api.get<{ items: Item[] }>(path)).items;
  }

  untilState(address: string, ...states: readonly string[]): Promise<void> {
    return until(`${address} to be ${states.join(' or ')}`, async () => {
      const [provider] = await this.list<Schemas['AddressProviderView']>('/address-providers');
      const status = provider?.status.addresses.find((one) => one.address === address);
      waitUnlessEqual(states.includes(status?.state ?? ''), true, JSON.stringify(status));
    });
  }

  /** Returns how long it took until the address was routed to the node, and answered the client. */
  async untilServed(address: string, { name }: ScenarioMember): Promise<number> {
    const beganMs = performance.now();
    const ping = ['ping', '-c', '1', '-W', '1', address];
    const isServed = async (): Promise<boolean> =>
      this.model.holderOf(address) === name && (await this.cluster.machine(CLIENT).exec(ping)).exitCode === 0;
    await eventually(`${name} to answer at ${address}`, PATIENCE_MS, isServed, 50);
    return Math.round(performance.now() - beganMs);
  }

  /** Waits until both directors are ready, and returns the one that holds the virtual IP. */
  async untilDirectorsReady(): Promise<ScenarioMember> {
    await until('both directors to be ready', async () => {
      const directors = (await this.cluster.api.get<Schemas['FailoverView']>('/failover')).groups[0]?.directors ?? [];
      waitUnlessEqual(
        directors.map(({ reason, isInSync }) => reason ?? isInSync !== false),
        [true, true],
        'the directors',
      );
      waitUnlessEqual(
        directors.flatMap(({ name, isCarrier }) => (isCarrier ? name : [])),
        [this.model.holderOf(VIRTUAL_IP)],
        'the holders',
      );
    });
    return this.model.holderOf(VIRTUAL_IP) === FIRST.name ? FIRST : SECOND;
  }
}
