import type { Schemas } from '#libs/api-client';
import { MANAGER } from '../../support/machines.js';
import { eventually, expectEqual } from '../../../../lab/src/checks/expect.js';
import type { Scenario } from '../../support/scenario.js';
import { SERVER, type TwoNetworks, WAIT_MS } from './two-networks.js';

const ADDED = '10.86.0.131/24';
const BOND = `--bond bond0=eth0,eth2 --add-address bond0=${ADDED}`;
const ROUTE = `203.0.113.0/24 via ${MANAGER.ipv4}`;
const DESCRIBE = 'ip -br addr show scope global | sort; ip route | sort; cat /sys/class/net/eth0/address';
const IS_BONDED = `ip addr show bond0 | grep ${ADDED}; ip addr show bond0 | grep ${SERVER.ipv6}; ip route | grep "${ROUTE} dev bond0"`;
/** Leaves the ports as the operating system configures them. */
const BOOT = `ip link del bond0; ip link set eth0 up; ip addr add ${SERVER.ipv4}/24 dev eth0
  ip addr add ${SERVER.ipv6}/64 dev eth0 nodad; ip route add ${ROUTE}`;

export const networkChanges: Scenario<TwoNetworks> = {
  name: 'network-changes',
  about: "a node's port becomes a bond: rolled back without its agent, kept once confirmed, and restored at a start",
  spoilsCluster: true,
  async run(networks, measure) {
    const { cluster } = networks;
    const agent = cluster.agent(SERVER);
    const order = (words: string): Promise<string> => networks.cli(`nodes network ${words} ${SERVER.name}`);
    const untilIdle = (): Promise<unknown> =>
      eventually(
        'the node to accept changes',
        WAIT_MS,
        async () => {
          const view = await cluster.api.get<Schemas['NodeNetworkView']>(`/nodes/${cluster.nodeId(SERVER)}/network`);
          return view.pending === null && view.obstacle === null;
        },
        1000,
      );
    await networks.untilServed();
    await networks.shell(SERVER, `ip link set eth2 down; ip route add ${ROUTE}`);
    const before = await networks.shell(SERVER, DESCRIBE);
    const expectAsBefore = async (): Promise<void> => {
      await networks.until(SERVER, `ip route | grep "${ROUTE} dev eth0 *$"`);
      expectEqual(await networks.shell(SERVER, DESCRIBE), before, 'the network');
    };

    await order(`update ${BOND} --confirm-within 20`);
    await agent.kill();
    await networks.shell(SERVER, IS_BONDED);
    await expectAsBefore();
    measure('an unconfirmed bond was rolled back while the agent was dead');

    await agent.start();
    await untilIdle();
    await order(`update ${BOND}`);
    await order('confirm');
    await agent.kill();
    await networks.shell(SERVER, BOOT);
    await agent.start();
    await networks.shell(SERVER, IS_BONDED);
    await networks.untilServed();
    await networks.shell(SERVER, 'ip link set eth0 down');
    measure(
      `the confirmed bond is back after a start; without its first port, served after ${await networks.untilServed()} ms`,
    );

    await untilIdle();
    const removal = `update --remove-bond bond0 --remove-address ${ADDED.replace('/24', '')}`;
    await networks.shell(SERVER, 'ip link set eth0 up');
    await order(removal);
    await expectAsBefore();
    await order('undo');
    await networks.shell(SERVER, IS_BONDED);
    measure('the bond was removed, and the removal undone');

    await order(`update --remove-address ${SERVER.ipv4} --add-address bond0=10.86.0.132/24`);
    await order('confirm');
    const [director] = await networks.untilProtected();
    await networks.until(director, 'ipvsadm -Sn | grep 10.86.0.132');
    await networks.untilServed();
    measure('the address with which the node reaches the manager was replaced, and its real server followed');
  },
};
