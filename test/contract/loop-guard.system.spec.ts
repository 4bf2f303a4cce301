import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { buildGuardChains, type LoopGuard, parseMarkingTable, planPacketMarks, renderMarkingStep } from '#libs/net';

const NO_SERVICES = { ports: [], marks: [] };
const services: LoopGuard['served'] = {
  ports: ['192.0.2.80', '2001:db8::80'].flatMap((address) =>
    (['tcp', 'udp', 'sctp'] as const).map((protocol) => ({ address, protocol, from: 80, to: 81 })),
  ),
  marks: [{ family: 'ipv4', mark: 7 }],
};
const sender = { directors: ['10.0.0.2', 'fd00::2'], sent: services, served: NO_SERVICES, tunnelDevices: [] };
const receiver = { directors: [], sent: NO_SERVICES, served: services, tunnelDevices: ['tunl0'] };
const render = (guard: LoopGuard): string =>
  renderMarkingStep({ kind: 'write-marks', marks: [], guard: buildGuardChains(guard), reason: '' });

/** This kernel may lack IPVS. A chain at its priority refuses the packets that IPVS would recognise. */
const REFUSE_BALANCED = `table inet probe {
  chain mark_port { type filter hook prerouting priority 0; tcp dport 7 meta mark set 7; }
  chain ipvs { type filter hook input priority 99; ip daddr 192.0.2.80 reject; ip6 daddr 2001:db8::80 reject; meta mark 7 reject; }
}`;

/** Each script creates the device `wire` on top of `port`, on host 1 or 2. */
const LINKS = {
  'a plain port': 'ip link set port name wire',
  'a bridge': 'ip link add wire type bridge; ip link set port master wire up',
  VXLAN: `ip addr add 10.9.0.$1/24 dev port; ip link set port up
    ip link add wire type vxlan id 1 dstport 4789 remote 10.9.0.$((3 - $1))`,
};

/** Connects from one new network namespace to another, and returns whether the server answered. */
function isServed(link: string, address: string, port: number, nextHop = 2): boolean {
  const script = `mount -t tmpfs none /run; ip netns add peer; peer='ip netns exec peer'
    ip link add port type veth peer name port netns peer
    sh -ec "$SETUP" sh 1; $peer sh -ec "$SETUP" sh 2
    $peer ip addr add 10.0.0.3/24 dev wire; $peer ip addr add ${address} dev lo
    ip route add 192.0.2.80 via 10.0.0.${nextHop}; ip route add 2001:db8::80 via fd00::${nextHop}
    echo "$SENDER" | nft -f -; echo "$RECEIVER" | $peer nft -f -
    $peer socat TCP6-LISTEN:${port} 'SYSTEM:echo served' &
    until $peer ss -Hltn | grep -q .; do sleep 0.05; done
    cat </dev/tcp/${address}/${port} || true`;
  const env = {
    ...process.env,
    SETUP: `echo 0 >/proc/sys/net/ipv6/conf/default/accept_dad; ${link}; ip link set lo up; ip link set wire up
      ip addr add 10.0.0.$1/24 dev wire; ip addr add fd00::$1/64 dev wire nodad`,
    SENDER: render(sender),
    RECEIVER: render(receiver) + REFUSE_BALANCED,
  };
  const args = ['--net', '--mount', '--pid', '--kill-child', 'bash', '-ec', script];
  return (
    execFileSync('unshare', args, { env, encoding: 'utf8', stdio: 'pipe', timeout: 30_000, killSignal: 'SIGKILL' }) ===
    'served\n'
  );
}

// The lab has only Debian's kernel. The host's can be newer, and stricter about which fields a rule may change.
describe.runIf(process.getuid?.() === 0)("the loop guard on this host's kernel", () => {
  it('is read back as it was written, and differs from another guard', () => {
    const guard = { ...sender, served: services };
    const args = ['--net', 'sh', '-ec', 'cat | nft -f -; nft -j list table inet directorate'];
    const table = parseMarkingTable(execFileSync('unshare', args, { input: render(guard), encoding: 'utf8' }));
    expect(planPacketMarks([], table, buildGuardChains(guard))).toEqual([]);
    expect(planPacketMarks([], table, buildGuardChains({ ...guard, directors: ['10.0.0.9', 'fd00::2'] }))).toHaveLength(
      1,
    );
  });

  it.each(Object.entries(LINKS))('delivers a forwarded packet intact over %s', (_name, link) => {
    expect([isServed(link, '192.0.2.80', 80), isServed(link, '2001:db8::80', 81)]).toEqual([true, true]);
  });

  it('covers a service whose mark another program sets', () => {
    expect(isServed(LINKS['a plain port'], '192.0.2.80', 7)).toBe(true);
  });

  it('leaves a client to IPVS, even if it comes from the same MAC as a director', () => {
    expect(isServed(LINKS['a plain port'], '192.0.2.80', 80, 3)).toBe(false);
  });

  it('does not open a port that only other servers serve', () => {
    expect(isServed(LINKS['a plain port'], '192.0.2.80', 22)).toBe(false);
  });
});
