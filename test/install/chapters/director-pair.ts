import type { Schemas } from '#libs/api-client';
import { eventually, expectEqual, sleep, waitUnless } from '../../../lab/src/checks/expect.js';
import type { Chapter } from '../../../lab/src/install/installation.js';
import { type Machine, SWITCH_ADDRESS } from '../../../lab/src/install/machine.js';

const SHARED_IP = '10.77.0.81';
/**
 * The length of a short outage. It is long enough for the other director to notice, but too short for the affected
 * director to conclude that it is isolated.
 */
const SHORT_CUT_MS = 3000;
const SETTLE_MS = 7000;

/**
 * Tests only the failover of addresses, because containers may lack IPVS. The lab's scenarios test that connections
 * survive.
 */
export const directorPair: Chapter = {
  name: 'director-pair',
  about: 'two directors share a virtual IP through a restart of their agents and short cuts',
  isByName: true,
  async run(installation, measure) {
    const { manager, nodes } = installation;
    const carriers = async (): Promise<Machine[]> => {
      const listings = await Promise.all(nodes.map((node) => node.run('ip -brief address show dev eth0')));
      return nodes.filter((_, at) => listings[at]?.includes(`${SHARED_IP}/`));
    };
    const expectOn = async ({ name }: Machine, when: string): Promise<void> => {
      await sleep(SETTLE_MS);
      expectEqual(
        (await carriers()).map((one) => one.name),
        [name],
        `who has ${SHARED_IP} after ${when}`,
      );
      measure(`${name} has the address after ${when}`);
    };
    for (const node of nodes) {
      await node.run(`ip route add default via ${SWITCH_ADDRESS}`);
      await manager.run(`directorate nodes update ${node.name} --roles director,app-server`);
    }
    await manager.run('directorate director-settings update --failover on');
    await installation.balance('shared', SHARED_IP);
    const isShared = async (): Promise<boolean> => {
      const text = await manager.run('directorate directors list -o json');
      const directors = (JSON.parse(text) as Schemas['FailoverView']).groups[0]?.directors ?? [];
      waitUnless(directors.length === 2 && directors.filter(({ isCarrier }) => isCarrier).length === 1, text);
      return true;
    };
    await eventually('one of two directors has the address', 60_000, isShared, 2000);
    const [lower, higher] = nodes;
    await lower.unplugFor(SHORT_CUT_MS);
    await expectOn(higher, `a short cut of ${lower.name}`);
    await higher.run('systemctl restart directorate-agent');
    await expectOn(higher, 'a restart of its agent');
    // VRRP alone would give the virtual IP to the director with the higher address after both outages.
    for (const which of ['the carrier', 'the standby']) {
      await higher.unplugFor(SHORT_CUT_MS);
      await expectOn(lower, `a short cut of ${which}`);
    }
  },
};
