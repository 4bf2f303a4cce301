import type { Schemas } from '#libs/api-client';
import type { LabMachine } from '../../../../lab/src/index.js';
import { RESPONDER_PORT } from '../../support/agent.js';
import type { ApiAnswer } from '../../support/api.js';
import { type ClusterPlace, ScenarioCluster } from '../../support/cluster.js';
import { DIRECTOR, member, type ScenarioMember, virtualIp } from '../../support/machines.js';
import { eventually, expect, waitUnless } from '../../../../lab/src/checks/expect.js';
import { untilUp } from '../../support/service.js';
import { echo } from '../../support/traffic.js';

type Certificate = Schemas['RoleSwitchView'];

const SECOND = member('director-2', 21, 'director', 'guest');
export const SERVERS = [member('node-a', 31, 'app-server', 'host'), member('node-b', 32, 'app-server', 'host')];
export const VIRTUAL_IPS = {
  ipv4: virtualIp('ipv4', 70),
  ipv6: virtualIp('ipv6', 70),
  inTurn: virtualIp('ipv6', 71),
  persistent: virtualIp('ipv6', 72),
  marked: virtualIp('ipv4', 73),
};
const AT_PORT = { protocol: 'tcp', port: RESPONDER_PORT };
const PERSISTENT = { scheduler: 'rr', persistence: { timeoutSeconds: 600 } };
/** The services under test. The first two use the scheduler that the manager chooses by default for a director pair. */
const SERVICES = [
  { address: VIRTUAL_IPS.ipv4, ...AT_PORT },
  { address: VIRTUAL_IPS.ipv6, ...AT_PORT },
  { address: VIRTUAL_IPS.inTurn, ...AT_PORT, scheduler: 'rr' },
  { address: VIRTUAL_IPS.persistent, ...AT_PORT, ...PERSISTENT },
  { address: VIRTUAL_IPS.marked, kind: 'ports', ports: [`tcp/${RESPONDER_PORT}`], ...PERSISTENT },
];
/**
 * The VRRP advert interval. It is longer than the default, because an emulated kernel can stall for longer than three
 * default intervals.
 */
export const ADVERT_MS = 500;
const READY_MS = 90_000;
const POLL_MS = 700;
/** The milliseconds between two requests that `outage` sends. */
const BEAT_MS = 20;

const taken = ({ status, body }: ApiAnswer): void => expect(status < 300, JSON.stringify(body));

/** Two directors that take virtual IPs over from each other. Only they need IPVS; their two servers live on the host. */
export class DirectorPair {
  private constructor(readonly cluster: ScenarioCluster) {}

  static async up(place: ClusterPlace): Promise<DirectorPair> {
    const only = { name: 'ddir', members: [DIRECTOR, SECOND, ...SERVERS] };
    const pair = new DirectorPair(await ScenarioCluster.up({ ...place, only }));
    const { api } = pair.cluster;
    place.say('  All have joined');
    try {
      const failover = { isEnabled: true, advertMilliseconds: ADVERT_MS };
      taken(await api.change('PATCH', '/director-settings', { spec: { failover } }));
      const ids: string[] = [];
      for (const spec of SERVICES) ids.push(await pair.#serve(`pair-${ids.length}`, spec));
      for (const id of ids) await untilUp(pair.cluster, id, READY_MS);
      await pair.untilProtected();
    } catch (error) {
      await pair.cluster.down();
      throw error;
    }
    return pair;
  }

  async group(): Promise<Schemas['SharedVirtualIpsView'] | undefined> {
    return (await this.cluster.api.get<Schemas['FailoverView']>('/failover')).groups[0];
  }

  async switches(): Promise<Certificate[]> {
    return (await this.cluster.api.get<{ items: Certificate[] }>('/redundancy/switches')).items;
  }

  /** Returns the active director once the other one is ready and has synced the connections. */
  async untilProtected(): Promise<ScenarioMember> {
    const look = async (): Promise<ScenarioMember> => {
      const directors = (await this.group())?.directors ?? [];
      const carriers = directors.filter(({ isCarrier }) => isCarrier);
      const isWell = directors.every(({ isReady, isCarrier, isInSync }) => isReady && (isCarrier || isInSync === true));
      waitUnless(carriers.length === 1 && isWell, JSON.stringify(directors));
      const carrier = carriers[0]?.name === DIRECTOR.name ? DIRECTOR : SECOND;
      waitUnless(await this.carries(carrier), `${carrier.name} only says that it has them`);
      return carrier;
    };
    return (await eventually('a director that would take over', READY_MS, look, POLL_MS)).value;
  }

  /** Returns the report of the failover to `heir` that `cause` triggers. */
  async certificateOf(heir: ScenarioMember, cause: () => Promise<void>): Promise<Certificate> {
    const before = new Set((await this.switches()).map(({ id }) => id));
    await cause();
    const look = async () => (await this.switches()).find(({ id, to }) => !before.has(id) && to.name === heir.name);
    return (await eventually(`a certificate for ${heir.name}`, 30_000, look, POLL_MS)).value;
  }

  otherThan(director: ScenarioMember): ScenarioMember {
    return director === DIRECTOR ? SECOND : DIRECTOR;
  }

  machine({ name }: ScenarioMember): LabMachine {
    return this.cluster.lab.machine(name);
  }

  /** Runs a shell script on a director, and returns its output. The script must succeed. */
  async run(director: ScenarioMember, script: string): Promise<string> {
    const { exitCode, stdout, stderr } = await this.machine(director).exec(['sh', '-ec', script]);
    if (exitCode !== 0) throw new Error(`${script}: ${stderr}`);
    return stdout;
  }

  async cut(director: ScenarioMember): Promise<void> {
    await this.run(director, 'ip link set eth0 down');
  }

  /**
   * Brings a director's link back up. The IPv6 address is added again, because the kernel drops it when the link goes
   * down, and no boot script restores it here.
   */
  async reconnect(director: ScenarioMember): Promise<void> {
    await this.run(director, `ip addr replace ${director.ipv6}/64 dev eth0 nodad; ip link set eth0 up`);
  }

  async proveBothFamilies(): Promise<void> {
    await echo(this.cluster, VIRTUAL_IPS.ipv4, RESPONDER_PORT);
    await echo(this.cluster, VIRTUAL_IPS.ipv6, RESPONDER_PORT);
  }

  async carries(director: ScenarioMember): Promise<boolean> {
    const { stdout } = await this.machine(director).exec(['ip', '-o', 'addr', 'show', 'dev', 'eth0']);
    return Object.values(VIRTUAL_IPS).every((address) => stdout.includes(` ${address}/`));
  }

  async untilCarriedBy(director: ScenarioMember): Promise<number> {
    return (await eventually(`${director.name} to have the addresses`, READY_MS, () => this.carries(director), POLL_MS))
      .ms;
  }

  /** Returns the longest time in milliseconds for which the IPv4 address did not answer while `during` ran. */
  async outage(during: () => Promise<unknown>): Promise<number> {
    const answers: number[] = [];
    const argv = ['ping', '-n', '-i', String(BEAT_MS / 1000), '-W', '1', VIRTUAL_IPS.ipv4];
    const asking = await this.cluster.client.spawn(argv, {
      onLine: (line) => {
        const sequence = /icmp_seq=(\d+) ttl/.exec(line)?.[1];
        if (sequence !== undefined) answers.push(Number(sequence));
      },
    });
    try {
      await eventually('the address to answer', 10_000, () => Promise.resolve(answers.length > 10));
      await during();
      const present = answers.length;
      await eventually('the address to answer again', 30_000, () => Promise.resolve(answers.length > present + 10));
    } finally {
      await asking.kill('SIGKILL');
      await asking.exited;
    }
    answers.sort((one, other) => one - other);
    const missed = answers.map((sequence, at) => sequence - (answers[at - 1] ?? sequence - 1) - 1);
    return Math.max(...missed) * BEAT_MS;
  }

  async handOver(director: ScenarioMember): Promise<void> {
    const answer = await this.cluster.api.call('POST', `/nodes/${this.cluster.nodeId(director)}/hand-over`);
    expect(answer.status === 200, `hand over: ${answer.status} ${JSON.stringify(answer.body)}`);
  }

  async #serve(name: string, spec: { readonly address: string }): Promise<string> {
    const { api } = this.cluster;
    const realServers = SERVERS.map(({ ipv4, ipv6 }) => ({
      spec: { address: spec.address.includes(':') ? ipv6 : ipv4, forwardingMethod: 'direct-routing' },
    }));
    taken(await api.call('POST', '/virtual-services', { name, createAddress: true, spec, realServers }));
    return (await api.get<{ id: string }>(`/virtual-services/by-name/${name}`)).id;
  }
}
