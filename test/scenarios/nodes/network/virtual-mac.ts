import type { Schemas } from '#libs/api-client';
import { heartbeatAddress as publicAddress } from '../../redundancy/role-cluster.js';
import { eventually, expect, expectEqual } from '../../../../lab/src/checks/expect.js';
import type { Scenario } from '../../support/scenario.js';
import { FIRST, ROUTER, SECOND, type TwoNetworks, VIRTUAL_IP, WAIT_MS } from './two-networks.js';

const VIRTUAL_MAC = '00:00:5e:00:01:33';
const FORGET = `ip neigh flush to ${VIRTUAL_IP} dev eth1 nud all`;

/** Lets the router resolve the virtual IP once, and makes it ignore all later ARP for it. Returns the MAC. */
async function learnForGood(networks: TwoNetworks): Promise<string> {
  await networks.shell(ROUTER, FORGET);
  await networks.untilServed();
  const mac = /lladdr (\S+)/.exec(await networks.shell(ROUTER, `ip neigh show ${VIRTUAL_IP}`))?.[1] ?? '';
  await networks.shell(ROUTER, `ip neigh replace ${VIRTUAL_IP} dev eth1 lladdr ${mac} nud permanent`);
  return mac;
}

/** The virtual IP must answer only with the virtual MAC, and the directors' own addresses must keep working without it. */
async function expectSeparateMacs(networks: TwoNetworks): Promise<void> {
  const askForMacs = async (address: string): Promise<string[]> => {
    const replies = await networks.shell(ROUTER, `arping -b -c 2 -I eth1 ${address}`);
    return [...new Set(replies.toLowerCase().match(/(?<=\[)[\da-f:]{17}/g))];
  };
  expectEqual(await askForMacs(VIRTUAL_IP), [VIRTUAL_MAC], 'the MACs that answer for the virtual IP');
  for (const director of [FIRST, SECOND]) {
    const mac = (await networks.shell(director, 'cat /sys/class/net/eth1/address')).trim();
    expectEqual(await askForMacs(publicAddress(director)), [mac], `the MACs that answer for ${director.name}`);
    await networks.shell(director, `ip neigh flush dev eth1; ping -c 1 -w 10 ${publicAddress(ROUTER)}`);
  }
}

const untilAlarm = ({ cluster }: TwoNetworks, isRaised: boolean): Promise<{ ms: number }> =>
  eventually(
    `the alarm to be ${isRaised ? 'raised' : 'cleared'}`,
    WAIT_MS,
    async () => {
      const { items } = await cluster.api.get<{ items: Schemas['AlarmView'][] }>('/alarms');
      return items.some(({ code, clearedAt }) => code === 'router-check' && clearedAt === null) === isRaised;
    },
    1000,
  );

export const virtualMac: Scenario<TwoNetworks> = {
  name: 'virtual-mac',
  about: 'behind a router that ignores gratuitous ARP, a failover raises an alarm, and works with a virtual MAC',
  async run(networks, measure) {
    const handOver = async (): Promise<void> => {
      const [active] = await networks.untilProtected();
      await networks.post(`/nodes/${networks.cluster.nodeId(active)}/hand-over`);
    };
    await networks.cli('director-settings update --failover-check on --wait');
    await learnForGood(networks);
    await handOver();
    measure(`without a virtual MAC: an alarm after ${(await untilAlarm(networks, true)).ms} ms`);
    expect(!(await networks.isServed()), 'the router followed the handover, so it does not ignore gratuitous ARP');

    await networks.cli('director-settings update --failover-virtual-mac on --wait');
    await networks.until(ROUTER, `arping -c 1 -w 2 -I eth1 ${VIRTUAL_IP} | grep -i ${VIRTUAL_MAC}`);
    expectEqual(await learnForGood(networks), VIRTUAL_MAC, 'the MAC that the router has learned');
    await untilAlarm(networks, false);
    await expectSeparateMacs(networks);
    const [dead] = await networks.untilProtected();
    await networks.shell(dead, 'ip link set eth1 down');
    measure(`with it, the link of ${dead.name} is cut: served after ${await networks.untilServed()} ms`);
    await networks.shell(dead, `ip link set eth1 up; ip route add default via ${publicAddress(ROUTER)}`);
    await eventually('the manager to see the move', WAIT_MS, async () => (await networks.untilProtected())[0] !== dead);
    expect(await networks.isServed(), 'the returning director drew the traffic to itself');
    await handOver();
    measure(`handed back: served after ${await networks.untilServed()} ms`);

    await networks.cli('director-settings update --failover-virtual-mac off --failover-check off --wait');
    for (const director of [FIRST, SECOND]) await networks.until(director, '! ip link | grep dvmac');
    await networks.shell(ROUTER, FORGET);
    await networks.untilServed();
  },
};
