import type { Schemas } from '#libs/api-client';
import { SMS_PORTS, type SmsPairMode } from '#libs/contracts';
import type { ClusterPlace } from '../support/cluster.js';
import { CLIENT, type ScenarioMember } from '../support/machines.js';
import { eventually, expect, waitUnlessEqual } from '../../../lab/src/checks/expect.js';
import { SmsTraffic } from '../support/sms-traffic.js';
import { RoleCluster } from '../redundancy/role-cluster.js';

const member = (name: string, host: number, role: 'sms' | 'witness'): ScenarioMember => ({
  name,
  ipv4: `10.86.0.${host}`,
  ipv6: `fd86::${host}`,
  roles: [role],
  placement: 'host',
});

export const [A, B] = [member('sms-a', 41, 'sms'), member('sms-b', 42, 'sms')];
export const ADDRESS = '10.86.0.45';
const LIMIT_MS = 90_000;

/** Two gateways, A and B, and a witness. The only link to the provider lists only gateway A. */
export class GatewayPair {
  readonly traffic: SmsTraffic;
  #path = '';

  private constructor(readonly roles: RoleCluster) {
    this.traffic = new SmsTraffic(roles.machine(CLIENT), roles.api);
  }

  static async up(place: ClusterPlace): Promise<GatewayPair> {
    const pair = new GatewayPair(
      await RoleCluster.up(place, { name: 'dsms', members: [A, B, member('witness', 43, 'witness')] }),
    );
    await pair.#prepare().catch(async (error: unknown) => {
      await pair.roles.down();
      throw error;
    });
    return pair;
  }

  async setMode(mode: SmsPairMode): Promise<void> {
    const { api } = this.roles;
    await this.until('/sms/status', ({ gateways }: Schemas['SmsStatusView']) => gateways.map(({ state }) => state), [
      'serving',
      'serving',
    ]);
    const answer = await api.change('PATCH', this.#path, { spec: { mode } });
    if (answer.body['operation'] !== null) await api.finish(answer);
    await this.untilInMode(mode);
  }

  /** Waits until the address and the bind are on the gateways that the mode requires. */
  async untilInMode(mode: SmsPairMode): Promise<void> {
    const first = mode === 'secondary' ? B : A;
    await this.untilAddressOn(mode === 'primary' || mode === 'secondary' ? [first] : []);
    await this.traffic.untilBoundBy(first);
    await this.until(
      '/writer-roles',
      ({ items }: { items: Schemas['WriterRoleView'][] }) => items.flatMap((role) => role.unprotectedReasons),
      [],
    );
  }

  untilAddressOn(members: readonly ScenarioMember[]): Promise<void> {
    const holders = ({ status }: Schemas['SmsPairView']) =>
      status.servers.flatMap((one) => (one.hasAddress ? one.name : []));
    return this.until(
      this.#path,
      holders,
      members.map(({ name }) => name),
    );
  }

  /** Waits until gateway B receives exactly these kinds of heartbeat from gateway A. */
  untilHeardBy(kinds: readonly string[]): Promise<void> {
    return this.until(
      this.#path,
      ({ status }: Schemas['SmsPairView']) => heardKinds(status.servers[1]?.heartbeats),
      kinds,
    );
  }

  async until(path: string, pick: (body: never) => unknown, wanted: unknown): Promise<void> {
    const look = async (): Promise<true> => {
      waitUnlessEqual(pick(await this.roles.api.get<never>(path)), wanted, 'its answer');
      return true;
    };
    await eventually(path, LIMIT_MS, look, 1000);
  }

  async signalGateway(of: ScenarioMember, signal: NodeJS.Signals): Promise<void> {
    const [, pid] = /pid=(\d+)/.exec(await this.roles.run(of, 'ss', '-Htlnp', `sport = :${SMS_PORTS.smpp}`)) ?? [];
    expect(pid !== undefined, `${of.name} runs no gateway`);
    await this.roles.run(of, 'sh', '-c', `kill -s ${signal.slice('SIG'.length)} ${pid}`);
  }

  async #prepare(): Promise<void> {
    const { api } = this.roles;
    const [nodeAId, nodeBId] = [this.roles.nodeId(A), this.roles.nodeId(B)];
    await api.finish(await api.change('PATCH', '/redundancy', { spec: { outageToleranceSeconds: 8 } }));
    await this.traffic.start([nodeAId]);
    const spec = { mode: 'standalone', nodeAId, nodeBId, address: ADDRESS, stableSeconds: 2 };
    const { status, body } = await api.call<{ object: { id: string } }>('POST', '/sms-pairs', {
      name: 'gateways',
      spec,
    });
    expect(status < 300, JSON.stringify(body));
    this.#path = `/sms-pairs/${body.object.id}`;
  }
}

export const heardKinds = (beats: readonly Schemas['HeartbeatView'][] = []): string[] =>
  [...new Set(beats.filter(({ isHeard }) => isHeard).map(({ kind }) => kind))].sort();
