import type { Schemas } from '#libs/api-client';
import { eventually, expect, waitUnless } from '../../../../lab/src/checks/expect.js';
import type { MachineSpec } from '../../../../lab/src/index.js';
import { RoleCluster } from '../../redundancy/role-cluster.js';
import { RESPONDER, RESPONDER_PORT } from '../../support/agent.js';
import { startOrTakeDown } from '../../support/cluster-plan.js';
import type { ClusterPlace } from '../../support/cluster.js';
import { CLIENT, MANAGER, member, type ScenarioMember } from '../../support/machines.js';

const servingDirector = (name: string, host: number): ScenarioMember => ({
  ...member(name, host, 'director', 'guest'),
  roles: ['director', 'app-server'],
});

export const DIRECTORS = [servingDirector('server-1', 21), servingDirector('server-2', 22)] as const;
/** It joins when the overlay exists, and has no default route. */
export const LATECOMER = member('server-3', 23, 'app-server', 'host');
export const MEMBERS = [...DIRECTORS, LATECOMER];
/** The provider's router. The visitors' addresses are on its loopback device. */
export const ROUTER = CLIENT;
export const VISITOR = { ipv4: '192.0.2.77', ipv6: '2001:db8:1::77' } as const;
export const VIRTUAL_IPS = { ipv4: '198.51.100.80', ipv6: '2001:db8:2::80' } as const;
export const FAMILIES = ['ipv4', 'ipv6'] as const;
export const UDP_PORT = 5300;
export const WAIT_MS = 120_000;

/** Machines on one kernel share /run, where the overlay's namespace and the socket of wireguard-go are. */
const PRIVATE_RUN = 'for path in /run/netns /run/wireguard; do mkdir -p $path; mount -t tmpfs tmpfs $path; done';

const shape = ({ name }: MachineSpec): Partial<MachineSpec> =>
  DIRECTORS.some((one) => one.name === name) ? { placement: 'guest', defaultRouteVia: ROUTER.ipv4 } : {};

/** Three app servers behind a router that accepts the virtual IPs as sources only from the host that it routes them to. */
export class OverlayCluster {
  private constructor(readonly cluster: RoleCluster) {}

  static async up(place: ClusterPlace): Promise<OverlayCluster> {
    const plan = { name: 'dovl', members: MEMBERS, latecomers: [LATECOMER], shape };
    const overlay = new OverlayCluster(await RoleCluster.up(place, plan));
    await startOrTakeDown(overlay.cluster, place, () => overlay.configure());
    return overlay;
  }

  shell(machine: { readonly name: string }, script: string): Promise<string> {
    return this.cluster.run(machine, 'bash', '-ec', script);
  }

  cli(line: string): Promise<string> {
    return this.cluster.run(CLIENT, ...this.cluster.cliArgv(MANAGER.quorumIp), ...line.split(' '));
  }

  async routeTo(holder: ScenarioMember): Promise<void> {
    const mac = (await this.shell(holder, 'cat /sys/class/net/eth0/address')).trim();
    await this.shell(
      ROUTER,
      `nft 'flush chain inet provider sources
        add rule inet provider sources ip saddr ${VIRTUAL_IPS.ipv4} ether saddr != ${mac} drop
        add rule inet provider sources ip6 saddr ${VIRTUAL_IPS.ipv6} ether saddr != ${mac} drop'
      ${FAMILIES.map((one) => `ip route replace ${VIRTUAL_IPS[one]} via ${holder[one]} src ${VISITOR[one]}`).join('\n')}`,
    );
  }

  /** Waits until the overlay has this state, and a reason that matches. Returns the milliseconds that it took. */
  async untilState(wanted: Schemas['OverlayView']['state'], because = /./): Promise<number> {
    const hasState = async (): Promise<boolean> => {
      const { state, reason } = await this.cluster.api.get<Schemas['OverlayView']>('/cluster/overlay');
      waitUnless(state === wanted && because.test(reason), `${state}: ${reason}`);
      return true;
    };
    return (await eventually(`the overlay to be ${wanted}`, WAIT_MS, hasState, 1000)).ms;
  }

  async traces(): Promise<string> {
    const script = `set +e; hostname; ip -br addr; ip rule; ip -6 rule; bridge fdb show dev dnet0; nft list ruleset
      ip netns exec directorate-overlay wg; ipvsadm -Sn; true`;
    return (await Promise.all(MEMBERS.map((one) => this.shell(one, script).catch(String)))).join('\n');
  }

  private async configure(): Promise<void> {
    const { cluster } = this;
    await this.shell(
      ROUTER,
      `ip addr add ${VISITOR.ipv4} dev lo; ip addr add ${VISITOR.ipv6} dev lo
      nft 'add table inet provider; add chain inet provider sources { type filter hook prerouting priority 0; }'`,
    );
    for (const one of MEMBERS) await this.shell(one, `${PRIVATE_RUN}; sysctl -qw net.ipv4.conf.all.rp_filter=1`);
    for (const one of DIRECTORS) await this.shell(one, `ip route add default via ${ROUTER.ipv6}`);
    await this.routeTo(DIRECTORS[0]);
    await this.cli('overlay enable --wait');
    await cluster.join(LATECOMER);
    await this.untilState('up');
    const shown = await this.cli('overlay show');
    expect(/server-3 +10\.213\.74\.3 +up/.test(shown), `overlay show printed ${shown}`);
    await this.cli('director-settings update --failover on --failover-advert 1000');
    const nodeIds = MEMBERS.map((one) => cluster.nodeId(one));
    const payload = { service: RESPONDER, action: 'start' };
    for (const nodeId of nodeIds)
      await cluster.api.send('POST', '/commands', { nodeId, type: 'service.control', payload });
    // The responder does not answer datagrams from the address that they were sent to.
    const listen = `UDP4-RECVFROM:${UDP_PORT},ip-freebind,bind=${VIRTUAL_IPS.ipv4},fork`;
    for (const one of MEMBERS)
      await cluster.machine(one).spawn(['socat', listen, `SYSTEM:read line; echo ${one.name}`]);
    const health = { checks: [{ kind: 'tcp', port: RESPONDER_PORT, intervalMs: 5000, timeoutMs: 5000 }] };
    for (const [family, protocol] of [
      ['ipv4', 'tcp'],
      ['ipv6', 'tcp'],
      ['ipv4', 'udp'],
    ] as const) {
      await cluster.api.send('POST', '/virtual-services', {
        name: `${protocol}-${family}`,
        createAddress: true,
        spec: { protocol, address: VIRTUAL_IPS[family], port: protocol === 'udp' ? UDP_PORT : RESPONDER_PORT, health },
        realServers: nodeIds.map((nodeId) => ({ spec: { nodeId } })),
      });
    }
  }
}
