import type { Schemas } from '#libs/api-client';
import { OVERLAY_PORT } from '#libs/contracts';
import { eventually, expect, expectEqual, waitUnlessEqual } from '../../../../lab/src/checks/expect.js';
import type { Scenario } from '../../support/scenario.js';
import { DIRECTORS, LATECOMER, MEMBERS, type OverlayCluster, ROUTER, WAIT_MS } from './overlay-cluster.js';
import { untilServed } from './visits.js';

const [HOLDER] = DIRECTORS;
const DAMAGES = [
  [HOLDER, 'nft flush ruleset'],
  [LATECOMER, 'nft flush ruleset'],
  [LATECOMER, 'ip rule flush priority 7478; ip rule delete priority 32800'],
  [LATECOMER, 'ip link set dnet0 down'],
  [LATECOMER, 'ip link delete dnet0'],
  [HOLDER, 'ip netns delete directorate-overlay'],
] as const;

async function whileDropping(overlay: OverlayCluster, packets: string, check: () => Promise<unknown>): Promise<void> {
  const chain = `chain wire { type filter hook prerouting priority -500; ${packets} udp dport ${OVERLAY_PORT} drop; };`;
  await overlay.cluster.run(LATECOMER, 'nft', `table inet fault { ${chain} }`);
  await check();
  await overlay.cluster.run(LATECOMER, 'nft', 'delete table inet fault');
  await overlay.untilState('up');
}

async function untilAlarmed({ cluster }: OverlayCluster): Promise<void> {
  await eventually('the alarm', WAIT_MS, async () => {
    const { items } = await cluster.api.get<{ items: Schemas['AlarmView'][] }>('/alarms');
    return items.some(({ code }) => code === 'overlay-link');
  });
}

async function removeLatecomer(overlay: OverlayCluster): Promise<void> {
  await overlay.cli(`nodes remove ${LATECOMER.name} --drain-seconds 1 --wait`);
  const leftovers = `ip -o link | grep -E 'dnet|dwg'; ip rule | grep ' 77'; ip netns; nft list tables; true`;
  expectEqual(await overlay.shell(LATECOMER, `set +e; ${leftovers}`), '', 'what is left of the overlay');
  await eventually('its key to be forgotten', WAIT_MS, async () => {
    const count = await overlay.shell(HOLDER, 'ip netns exec directorate-overlay wg show dwg0 peers | wc -l');
    waitUnlessEqual(Number(count), 1, 'the number of peers');
    return true;
  });
  await untilServed(overlay, DIRECTORS);
}

export const overlayFaults: Scenario<OverlayCluster> = {
  name: 'overlay-faults',
  about:
    'the overlay repairs itself, finds another way, names a closed port and a small MTU, and forgets a removed node',
  spoilsCluster: true,
  async run(overlay, measure) {
    await untilServed(overlay);
    for (const [node, command] of DAMAGES) {
      await overlay.shell(node, command);
      measure(`${command} on ${node.name}: all servers answer after ${await untilServed(overlay)} ms`);
    }
    await overlay.shell(LATECOMER, `: >${overlay.cluster.agent(LATECOMER).folder}/overlay.key; ip link delete dnet0`);
    measure(`after the loss of its key, ${LATECOMER.name} answers after ${await untilServed(overlay)} ms`);
    await overlay.shell(HOLDER, 'ip -6 route delete default');
    await overlay.untilState('degraded', /Replies from 2001:db8:2::80 need a default route/);
    await overlay.shell(HOLDER, `ip route add default via ${ROUTER.ipv6}`);
    await whileDropping(overlay, 'iifname eth0', async () =>
      measure(`the second network carries the overlay after ${await untilServed(overlay)} ms`),
    );
    await whileDropping(overlay, '', async () => {
      await overlay.untilState('degraded', /does not reach server-\d.* UDP port 7485/);
      await untilAlarmed(overlay);
    });
    await whileDropping(overlay, 'meta length > 1400', async () => {
      await overlay.untilState('degraded', /^Large packets/);
      for (const one of MEMBERS) await overlay.shell(one, 'ip link set eth0 mtu 1400; ip link set eth1 mtu 1400');
      await overlay.untilState('up');
    });
    const refusal = await overlay.cli('overlay disable').catch(String);
    expect(refusal.includes('in use: the service tcp-ipv4'), `overlay disable: ${refusal}`);
    await removeLatecomer(overlay);
  },
};
