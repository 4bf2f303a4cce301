import { describe, expect, it } from 'vitest';
import {
  describeMarkingStep,
  parseMarkingTable,
  planPacketMarks,
  renderMarkingStep,
  type MarkingTable,
  type PacketMark,
} from './packet-marks.js';

const web: PacketMark = { address: '192.0.2.80', protocol: 'tcp', from: 80, to: 80, mark: 0x4401_0000 };
const passive: PacketMark = { address: '2001:DB8:0::80', protocol: 'tcp', from: 50_000, to: 50_100, mark: 0x4401_0001 };

const MAPS_OF_RELEASE_04 = ['ipv4_tcp', 'ipv4_udp', 'ipv4_sctp', 'ipv6_tcp', 'ipv6_udp', 'ipv6_sctp'];

/** The output of `nft -j list table` on Debian 12, for the elements of each map and the maps that rules use. */
function listing(maps: Readonly<Record<string, readonly unknown[]>>, used = Object.keys(maps)): string {
  const chains = ['prerouting', 'output'];
  return JSON.stringify({
    nftables: [
      { metainfo: { version: '1.0.6', json_schema_version: 1 } },
      { table: { family: 'inet', name: 'directorate', handle: 1 } },
      ...Object.entries(maps).map(([name, elem]) => ({ map: { family: 'inet', name, map: 'mark', elem } })),
      ...chains.map((name) => ({ chain: { name, type: 'filter', hook: name, prio: -150, policy: 'accept' } })),
      { rule: { chain: 'output', comment: 'skips open connections', expr: [] } },
      ...chains.flatMap((chain) =>
        used.map((map) => ({ rule: { chain, comment: `marks ${map} packets of virtual services`, expr: [] } })),
      ),
    ],
  });
}
const element = (address: string, ports: unknown, mark: number): unknown => [{ concat: [address, ports] }, mark];
const WEB = element(web.address, 80, web.mark);
const PASSIVE = element('2001:db8::80', { range: [passive.from, passive.to] }, passive.mark);
const withPorts = (...elements: unknown[]): MarkingTable => parseMarkingTable(listing({ ipv4_tcp_ports: elements }));

describe(planPacketMarks.name, () => {
  it('plans nothing when the marks are as desired, in any order and notation', () => {
    const observed = parseMarkingTable(listing({ ipv4_tcp_ports: [WEB], ipv6_tcp: [PASSIVE] }));
    expect(planPacketMarks([passive, web], observed)).toEqual([]);
    expect(planPacketMarks([], null)).toEqual([]);
  });

  it.each([
    ['no table', null],
    ['an entry too few', withPorts()],
    ['an entry too many', withPorts(WEB, element(web.address, 81, web.mark))],
    ['another mark', withPorts(element(web.address, 80, 7))],
    ['rules that are gone', parseMarkingTable(listing({ ipv4_tcp_ports: [WEB] }, []))],
    ['an entry whose key has a part too many', withPorts([{ concat: [web.address, 'tcp', 80] }, web.mark])],
    ['the table of release 0.4', parseMarkingTable(listing({ ipv4_tcp: [WEB] }, MAPS_OF_RELEASE_04))],
    ['an entry of a kind that is never written', withPorts([{ concat: ['192.0.2.80'] }, 1])],
  ])('writes the whole table when there is %s', (_what, observed) => {
    expect(planPacketMarks([web], observed)).toMatchObject([{ kind: 'write-marks', marks: [web] }]);
  });

  it('removes the table when nothing is marked any more', () => {
    expect(planPacketMarks([], withPorts(WEB)).map(describeMarkingStep)).toEqual([
      'remove the nftables table inet directorate: no service needs marked packets',
    ]);
  });
});

describe(renderMarkingStep.name, () => {
  it('marks packets that nobody has marked, before IPVS sees them, also those of the machine itself', () => {
    const text = renderMarkingStep({ kind: 'write-marks', marks: [web, passive], reason: '' });
    expect(text).toMatchInlineSnapshot(`
      "add table inet directorate
      delete table inet directorate
      table inet directorate {
        map ipv4_tcp_ports {
          typeof ip daddr . th dport : meta mark
          elements = { 192.0.2.80 . 80 : 1140916224 }
        }
        map ipv6_tcp {
          typeof ip6 daddr . th dport : meta mark
          flags interval
          elements = { 2001:db8::80 . 50000-50100 : 1140916225 }
        }
        chain prerouting {
          type filter hook prerouting priority -150; policy accept;
          meta l4proto tcp meta mark 0 meta mark set ip daddr . th dport map @ipv4_tcp_ports comment "marks ipv4_tcp_ports packets of virtual services"
          meta l4proto tcp meta mark 0 meta mark set ip6 daddr . th dport map @ipv6_tcp comment "marks ipv6_tcp packets of virtual services"
        }
        chain output {
          type filter hook output priority -150; policy accept;
          tcp flags & (syn | ack) != syn accept comment "skips open connections"
          meta l4proto tcp meta mark 0 meta mark set ip daddr . th dport map @ipv4_tcp_ports comment "marks ipv4_tcp_ports packets of virtual services"
          meta l4proto tcp meta mark 0 meta mark set ip6 daddr . th dport map @ipv6_tcp comment "marks ipv6_tcp packets of virtual services"
        }
      }
      "
    `);
  });
});
