import { giveOwnFolders } from '../../../../lab/src/machines/own-folders.js';
import { heartbeatAddress as publicAddress } from '../../redundancy/role-cluster.js';
import { expect, expectEqual } from '../../../../lab/src/checks/expect.js';
import type { Scenario } from '../../support/scenario.js';
import { FIRST, MEMBERS, ROUTER, SECOND, SERVER, type TwoNetworks, VIRTUAL_IP } from './two-networks.js';

const DIRECTORS = `{ ${publicAddress(FIRST)}, ${publicAddress(SECOND)} }`;

/**
 * Counts incoming packets. Of what nodes send each other, only VRRP, the directors' pings along its path and requests
 * for a resync may be public.
 */
const capture = (isServer: boolean): string => `table ip capture {
  chain in {
    type filter hook prerouting priority -400;
    iifname eth0 tcp dport 2049 counter comment "NFS"
    iifname eth0 ip daddr ${VIRTUAL_IP} counter comment "requests"
    iifname eth0 ip daddr 224.0.0.81 udp dport 8848 counter comment "sync"
    ip protocol 112 accept
    ip saddr ${DIRECTORS} ip daddr ${DIRECTORS} icmp type { echo-request, echo-reply } accept
    ip daddr 10.86.1.0/24 udp dport 8848 accept
    iifname eth1 ${isServer ? '' : `ip daddr != ${VIRTUAL_IP}`} ip saddr != ${publicAddress(ROUTER)} counter comment "public"
  }
}`;

export const privateNetwork: Scenario<TwoNetworks> = {
  name: 'private-network',
  about: 'with two-nic, a capture shows NFS, balanced requests and connection sync only on the private network',
  async run(networks, measure) {
    const { cluster } = networks;
    for (const one of MEMBERS) await cluster.run(one, 'nft', capture(one === SERVER));
    await networks.untilServed();
    for (const one of [FIRST, SERVER]) await giveOwnFolders(cluster.machine(one));
    await networks.post('/stores', { name: 'main', spec: { nodeId: cluster.nodeId(FIRST), sizeBytes: 64 * 2 ** 20 } });
    await networks.until(SERVER, 'grep "/srv/stores/main nfs4" /proc/mounts');
    const [, backup] = await networks.untilProtected();
    await networks.untilServed();
    await networks.until(backup, `ipvsadm -Lnc | grep ${VIRTUAL_IP}`);

    const tables = await Promise.all(
      MEMBERS.map((one) => networks.shell(one, 'nft list table ip capture; nft delete table ip capture')),
    );
    const count = (kind: string): number =>
      tables.reduce((sum, table) => sum + Number(new RegExp(`packets (\\d+) .*"${kind}"`).exec(table)?.[1]), 0);
    for (const kind of ['NFS', 'requests', 'sync']) {
      measure(`${kind}: ${count(kind)} packets on the private network`);
      expect(count(kind) > 0, `no ${kind} on the private network`);
    }
    expectEqual(count('public'), 0, `the cluster's packets on the public network in ${tables.join('')}`);
  },
};
