import type { Schemas } from '#libs/api-client';
import { eventually, expect, expectEqual } from '../../../../lab/src/checks/expect.js';
import { heartbeatAddress as publicAddress } from '../../redundancy/role-cluster.js';
import type { Scenario } from '../../support/scenario.js';
import { ROUTER, type TwoNetworks, WAIT_MS } from './two-networks.js';

const ADDRESS = '203.0.113.80';

export const outsideSubnet: Scenario<TwoNetworks> = {
  name: 'outside-subnet',
  about: 'a virtual IP outside the subnet is protected only after a drill has shown that the router follows it',
  spoilsCluster: true,
  async run(networks, measure) {
    const { api } = networks.cluster;
    const readReason = async (): Promise<string | null | undefined> =>
      (await api.get<Schemas['FailoverView']>('/failover')).groups[0]?.reason;
    const untilReason = (text: string): Promise<unknown> =>
      eventually(`the reason "${text}"`, WAIT_MS, async () => (await readReason())?.includes(text), 1000);
    const [holder] = await networks.untilProtected();
    await networks.shell(ROUTER, `ip route add ${ADDRESS} via ${publicAddress(holder)}`);
    await networks.post('/addresses', { spec: { address: ADDRESS } });
    await networks.until(ROUTER, `ping -c 1 -w 2 ${ADDRESS}`);
    await untilReason('is in no network of');
    await networks.untilProtected();

    const { body } = await api.call('POST', '/redundancy/director-drill');
    expect(String(body['detail']).includes(`did not deliver ${ADDRESS}`), `the drill: ${JSON.stringify(body)}`);
    await untilReason('did not deliver');
    await networks.shell(ROUTER, `ping -c 1 -w 10 ${ADDRESS}`);
    measure('routed to one director: the drill fails, and the address is back where it answers');

    await networks.shell(ROUTER, `ip route replace ${ADDRESS} dev eth1`);
    await networks.cli('directors drill');
    expectEqual(await readReason(), null, 'why the address is not protected');
    measure('on the segment: the drill passes, and the address is protected');
  },
};
