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

/** The output of `nft -j list table` on Debian 12 for a table that was just written. */
function listing(elements: readonly unknown[], rules = 2): string {
  const chains = ['prerouting', 'output'];
  return JSON.stringify({
    nftables: [
      { metainfo: { version: '1.0.6', json_schema_version: 1 } },
      { table: { family: 'inet', name: 'directorate', handle: 1 } },
      { map: { family: 'inet', name: 'ipv4', map: 'mark', flags: ['interval'], elem: elements } },
      { map: { family: 'inet', name: 'ipv6', map: 'mark', flags: ['interval'] } },
      ...chains.map((name) => ({ chain: { name, type: 'filter', hook: name, prio: -150, policy: 'accept' } })),
      ...chains.flatMap((chain) =>
        ['ipv4', 'ipv6']
          .slice(0, rules)
          .map((family) => ({ rule: { chain, comment: `marks ${family} packets of virtual services`, expr: [] } })),
      ),
    ],
  });
}
const element = (address: string, ports: unknown, mark: number): unknown => [{ concat: [address, 'tcp', ports] }, mark];
const written = (marks: readonly PacketMark[]): MarkingTable => {
  const elements = marks.map(({ address, from, to, mark }) =>
    element(address, from === to ? from : { range: [from, to] }, mark),
  );
  return parseMarkingTable(listing(elements));
};

describe(planPacketMarks.name, () => {
  it('plans nothing when the marks are as desired, in any order and notation', () => {
    expect(planPacketMarks([web, passive], written([{ ...passive, address: '2001:db8::80' }, web]))).toEqual([]);
    expect(planPacketMarks([], null)).toEqual([]);
  });

  it.each([
    ['no table', null],
    ['an entry too few', written([])],
    ['an entry too many', written([web, passive])],
    ['another mark', written([{ ...web, mark: 7 }])],
    ['rules that are gone', parseMarkingTable(listing([element(web.address, 80, web.mark)], 0))],
    ['an entry of a kind that is never written', parseMarkingTable(listing([[{ concat: ['192.0.2.80'] }, 1]]))],
  ])('writes the whole table when there is %s', (_what, observed) => {
    expect(planPacketMarks([web], observed)).toMatchObject([{ kind: 'write-marks', marks: [web] }]);
  });

  it('removes the table when nothing is marked any more', () => {
    expect(planPacketMarks([], written([web])).map(describeMarkingStep)).toEqual([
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
        map ipv4 {
          typeof ip daddr . meta l4proto . th dport : meta mark
          flags interval
          elements = { 192.0.2.80 . tcp . 80 : 1140916224 }
        }
        map ipv6 {
          typeof ip6 daddr . meta l4proto . th dport : meta mark
          flags interval
          elements = { 2001:db8::80 . tcp . 50000-50100 : 1140916225 }
        }
        chain prerouting {
          type filter hook prerouting priority -150; policy accept;
          meta mark 0 meta mark set ip daddr . meta l4proto . th dport map @ipv4 comment "marks ipv4 packets of virtual services"
          meta mark 0 meta mark set ip6 daddr . meta l4proto . th dport map @ipv6 comment "marks ipv6 packets of virtual services"
        }
        chain output {
          type filter hook output priority -150; policy accept;
          meta mark 0 meta mark set ip daddr . meta l4proto . th dport map @ipv4 comment "marks ipv4 packets of virtual services"
          meta mark 0 meta mark set ip6 daddr . meta l4proto . th dport map @ipv6 comment "marks ipv6 packets of virtual services"
        }
      }
      "
    `);
  });
});
