import { eventually, expect, expectEqual, waitUnless } from '../../../../lab/src/checks/expect.js';
import type { Scenario } from '../../support/scenario.js';
import {
  DIRECTORS,
  FAMILIES,
  MEMBERS,
  type OverlayCluster,
  ROUTER,
  UDP_PORT,
  VIRTUAL_IPS,
  VISITOR,
  WAIT_MS,
} from './overlay-cluster.js';
import { CONNECTIONS, connectTo, untilAllAnswer, untilServed } from './visits.js';

/** Sends many full segments in both directions, compares them, and then prints the server's name. */
const EXCHANGE = `seq 5000 8999 >&3; head -c 20000 <&3 | cmp - <(seq 5000 8999); echo WHO >&3; read name <&3`;

/** Docker and ufw drop forwarded packets. */
const FIREWALL =
  'add table inet admin; add chain inet admin forward { type filter hook forward priority 0; policy drop; }';
/** Many networks drop the ICMP messages on which path MTU discovery depends. */
const NO_MTU_DISCOVERY = `add chain inet provider messages { type filter hook prerouting priority 0; }
  add rule inet provider messages icmp type destination-unreachable drop
  add rule inet provider messages icmpv6 type packet-too-big drop`;

/** The route moves without VRRP, as it does when a provider is slow. */
async function moveWithOpenConnections(overlay: OverlayCluster): Promise<number> {
  const servers = new Map<string, string>();
  const talk = FAMILIES.map(
    (family) =>
      `for id in {1..${CONNECTIONS / 2}}; do (${connectTo(family)}; for _ in {1..100}; do ${EXCHANGE}; echo ${family}-$id $name; sleep 3; done) & done`,
  );
  const onLine = (line: string): unknown => /^ipv/.test(line) && servers.set(...(line.split(' ') as [string, string]));
  const visitors = await overlay.cluster.machine(ROUTER).spawn(['bash', '-ec', `${talk.join('\n')}\nwait`], { onLine });
  const untilEachAnswers = async (): Promise<void> => {
    servers.clear();
    await eventually('every connection to answer', WAIT_MS, () => {
      waitUnless(servers.size === CONNECTIONS, `only ${[...servers].join(' ')}`);
      return Promise.resolve(true);
    });
  };
  try {
    await untilEachAnswers();
    for (const server of MEMBERS) {
      const fromVisitor = `( dst ${VISITOR.ipv4} or dst [${VISITOR.ipv6}] )`;
      const count = await overlay.shell(server, `ss -Htn state established '${fromVisitor}' | wc -l`);
      const wanted = [...servers.values()].filter((name) => name === server.name).length;
      expect(Number(count) >= wanted, `${server.name} sees the visitor's address in ${count} of ${wanted} connections`);
    }
    for (const holder of DIRECTORS.toReversed()) {
      await overlay.routeTo(holder);
      // The first answer may have been on its way before the move.
      await untilEachAnswers();
      await untilEachAnswers();
    }
    return servers.size;
  } finally {
    await visitors.kill('SIGKILL');
  }
}

export const overlayBalancing: Scenario<OverlayCluster> = {
  name: 'overlay-balancing',
  about: 'replies return through the director to which the provider routes, also in the middle of a connection',
  async run(overlay, measure) {
    for (const one of DIRECTORS) await overlay.cluster.run(one, 'nft', FIREWALL);
    await overlay.cluster.run(ROUTER, 'nft', NO_MTU_DISCOVERY);
    for (const holder of DIRECTORS.toReversed()) {
      await overlay.routeTo(holder);
      await untilServed(overlay);
      for (const family of FAMILIES) await untilAllAnswer(overlay, `${connectTo(family)}; ${EXCHANGE}; echo $name`);
      await untilAllAnswer(overlay, `exec 3<>/dev/udp/${VIRTUAL_IPS.ipv4}/${UDP_PORT}; echo >&3; head -n 1 <&3`);
    }
    measure(`${await moveWithOpenConnections(overlay)} connections outlived two moves of the route`);
    // Anyone who reaches a VXLAN socket can inject frames.
    for (const one of MEMBERS) expectEqual(await overlay.shell(one, 'ss -Hlun sport 4789'), '', 'the VXLAN sockets');
  },
};
