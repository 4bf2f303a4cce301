import type { Schemas } from '#libs/api-client';
import type { MachineSpec } from '../../../../lab/src/index.js';
import { heartbeatAddress as publicAddress, RoleCluster } from '../../redundancy/role-cluster.js';
import { RESPONDER, RESPONDER_PORT } from '../../support/agent.js';
import { startOrTakeDown } from '../../support/cluster-plan.js';
import type { ClusterPlace } from '../../support/cluster.js';
import { CLIENT, MANAGER, member, type ScenarioMember } from '../../support/machines.js';
import { eventually, expect, waitUnless } from '../../../../lab/src/checks/expect.js';

/** A node that lists its public address, on eth1, before its private address, on eth0. */
function publicFirst(one: ScenarioMember): ScenarioMember {
  const addresses = [publicAddress(one), one.ipv4].join();
  return { ...one, settings: { DIRECTORATE_AGENT_ADDRESSES: addresses, DIRECTORATE_AGENT_DEVICE: 'eth1' } };
}

export const FIRST = publicFirst({ ...member('director-1', 21, 'director', 'guest'), roles: ['director', 'storage'] });
export const SECOND = publicFirst(member('director-2', 22, 'director', 'guest'));
/** It has an unused third port, eth2, on the private network. */
export const SERVER = publicFirst(member('node-a', 31, 'app-server', 'guest'));
export const MEMBERS = [FIRST, SECOND, SERVER];
/** The nodes' default gateway. It sends its requests from an address outside their networks. */
export const ROUTER = CLIENT;
const VISITOR = '198.51.100.1';
export const VIRTUAL_IP = '10.86.1.200';
export const WAIT_MS = 90_000;
const POLL_MS = 1000;

function shape({ name, extraNics = [] }: MachineSpec): Partial<MachineSpec> {
  if (name === ROUTER.name)
    return { extraNics: [{ segment: 'heartbeat', addresses: [`${publicAddress(ROUTER)}/24`] }] };
  if (name === MANAGER.name) return {};
  // The lab calls the segment of eth0 `public`, whatever it is used for.
  const spare = name === SERVER.name ? [{ segment: 'public', addresses: [] }] : [];
  return { placement: 'guest', defaultRouteVia: publicAddress(ROUTER), extraNics: [...extraNics, ...spare] };
}

/** A `two-nic` cluster with strict reverse path filters, in which a pair of directors balances to one server. */
export class TwoNetworks {
  private constructor(readonly cluster: RoleCluster) {}

  static async up(place: ClusterPlace): Promise<TwoNetworks> {
    const networks = new TwoNetworks(await RoleCluster.up(place, { name: 'dnet', members: MEMBERS, shape }));
    await startOrTakeDown(networks.cluster, place, () => networks.configure());
    return networks;
  }

  shell(machine: { readonly name: string }, script: string): Promise<string> {
    return this.cluster.run(machine, 'sh', '-ec', script);
  }

  /** Waits until a script succeeds. */
  async until(machine: { readonly name: string }, script: string): Promise<void> {
    await eventually(
      `${script} on ${machine.name}`,
      WAIT_MS,
      () => this.shell(machine, script).then(() => true),
      POLL_MS,
    );
  }

  cli(line: string): Promise<string> {
    return this.cluster.run(CLIENT, ...this.cluster.cliArgv(MANAGER.quorumIp), ...line.split(' '));
  }

  async post(path: string, input?: object): Promise<void> {
    const { status, body } = await this.cluster.api.call('POST', path, input);
    expect(status < 300, `POST ${path}: ${JSON.stringify(body)}`);
  }

  async isServed(): Promise<boolean> {
    const argv = ['curl', '-sm', '3', '--interface', VISITOR, `http://${VIRTUAL_IP}:${RESPONDER_PORT}/`];
    return (await this.cluster.machine(ROUTER).exec(argv)).stdout.trim() === SERVER.name;
  }

  async untilServed(): Promise<number> {
    return (await eventually('the virtual IP to answer', WAIT_MS, () => this.isServed())).ms;
  }

  /** Returns the active and the other director, once the other could take over. */
  async untilProtected(): Promise<readonly [ScenarioMember, ScenarioMember]> {
    const findActive = async (): Promise<string | undefined> => {
      const directors = (await this.cluster.api.get<Schemas['FailoverView']>('/failover')).groups[0]?.directors ?? [];
      const active = directors.filter(({ isCarrier }) => isCarrier);
      const areReady = directors.every(
        ({ isReady, isCarrier, isInSync }) => isReady && (isCarrier || isInSync === true),
      );
      waitUnless(active.length === 1 && areReady, JSON.stringify(directors));
      return active[0]?.name;
    };
    const { value } = await eventually('a director that would take over', WAIT_MS, findActive, POLL_MS);
    return value === FIRST.name ? [FIRST, SECOND] : [SECOND, FIRST];
  }

  async traces(): Promise<string> {
    const script = 'hostname; ip -br link; ip -br addr; ip route; ipvsadm -Sn';
    return (await Promise.all(MEMBERS.map((one) => this.shell(one, script).catch(String)))).join('\n');
  }

  private async configure(): Promise<void> {
    const { api } = this.cluster;
    const nodeId = this.cluster.nodeId(SERVER);
    await this.shell(ROUTER, `ip addr add ${VISITOR}/32 dev lo`);
    for (const one of MEMBERS) await this.shell(one, 'echo 1 > /proc/sys/net/ipv4/conf/all/rp_filter');
    const spec = { topology: 'two-nic', quorumIp: MANAGER.quorumIp };
    await api.run('PUT', '/cluster', { body: { name: 'scenarios', spec }, etag: '*' });
    await this.cli('director-settings update --failover on --failover-advert 1000 --failover-router 51');
    await this.post('/commands', { nodeId, type: 'service.control', payload: { service: RESPONDER, action: 'start' } });
    await this.post('/virtual-services', {
      name: 'shop',
      createAddress: true,
      spec: { protocol: 'tcp', address: VIRTUAL_IP, port: RESPONDER_PORT },
      realServers: [{ spec: { nodeId } }],
    });
    await this.untilProtected();
  }
}
