import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { type PacketMark, parseMarkingTable, planPacketMarks, renderMarkingStep } from '#libs/net';

const marks: PacketMark[] = [
  { address: '127.0.0.1', protocol: 'tcp', from: 80, to: 80, mark: 1 },
  { address: '127.0.0.1', protocol: 'udp', from: 70, to: 300, mark: 2 },
  { address: '::1', protocol: 'tcp', from: 80, to: 90, mark: 3 },
  { address: '::1', protocol: 'sctp', from: 80, to: 80, mark: 4 },
];

const RECORD_MARKS = `table inet probe {
  set seen { typeof meta mark; flags dynamic; }
  chain output { type filter hook output priority 0; meta mark != 0 add @seen { meta mark }; }
}\n`;

/** Loads the marks into a new network namespace, and runs a script there. */
const runWithMarks = (script: string): string =>
  execFileSync('unshare', ['--net', 'bash', '-ec', `ip link set lo up; cat | nft -f -; ${script}`], {
    input: renderMarkingStep({ kind: 'write-marks', marks, reason: '' }) + RECORD_MARKS,
    encoding: 'utf8',
    stdio: 'pipe',
  });

// The lab has only Debian's kernel. The host's can be newer, and stricter about what Debian's nft sends it.
describe.runIf(process.getuid?.() === 0)("packet marks on this host's kernel", () => {
  it('are read back as they were written', () => {
    const table = parseMarkingTable(runWithMarks('nft -j list table inet directorate'));
    expect(planPacketMarks(marks, table)).toEqual([]);
  });

  it.each([
    ['tcp/127.0.0.1/80', [1]],
    ['udp/127.0.0.1/80', [2]],
    ['udp/127.0.0.1/257', [2]],
    ['tcp/::1/85', [3]],
    ['tcp/127.0.0.1/81', []],
    ['udp/::1/80', []],
  ])('give a packet to %s the marks %j', (target, wanted) => {
    const listing = runWithMarks(`echo >/dev/${target} || true; nft list set inet probe seen`);
    expect((listing.match(/0x\w+/g) ?? []).map(Number)).toEqual(wanted);
  });
});
