import { heartbeatAddress as publicAddress } from '../../redundancy/role-cluster.js';
import { eventually } from '../../../../lab/src/checks/expect.js';
import type { Scenario } from '../../support/scenario.js';
import { FIRST, MEMBERS, ROUTER, SECOND, type TwoNetworks, VIRTUAL_IP, WAIT_MS } from './two-networks.js';

const VLAN = 'trunk.20';

/** The bridge removes the tag, as a switch would, because the router's kernel may not support VLANs. */
const moveToVlan = (address: string): string => `modprobe -a 8021q bridge
  ip link add trunk type bridge vlan_filtering 1; ip link set eth1 master trunk; ip link set trunk up
  bridge vlan add dev eth1 vid 20 pvid untagged; bridge vlan add dev trunk vid 20 self
  ip link add link trunk name ${VLAN} type vlan id 20; ip link set ${VLAN} up
  ip addr del ${address}/24 dev eth1; ip addr add ${address}/24 dev ${VLAN}`;

export const vlan: Scenario<TwoNetworks> = {
  name: 'vlan',
  about: 'the public network moves into a VLAN under running agents: the virtual IP follows, and still fails over',
  spoilsCluster: true,
  async run(networks, measure) {
    await networks.untilServed();
    const route = `ip route replace default via ${publicAddress(ROUTER)} dev ${VLAN}`;
    for (const one of MEMBERS) await networks.shell(one, `${moveToVlan(publicAddress(one))}; ${route}`);
    measure(`served through the VLAN after ${await networks.untilServed()} ms`);
    for (const director of [FIRST, SECOND])
      await networks.until(director, `! ip addr show dev eth1 | grep ${VIRTUAL_IP}`);

    const { value: active } = await eventually('the status to name the holder', WAIT_MS, async () => {
      const [named] = await networks.untilProtected();
      await networks.shell(named, `ip addr show dev ${VLAN} | grep ${VIRTUAL_IP}`);
      return named;
    });
    await networks.shell(active, 'ip link set eth1 down');
    measure(`the link of ${active.name} is cut: served after ${await networks.untilServed()} ms`);
  },
};
