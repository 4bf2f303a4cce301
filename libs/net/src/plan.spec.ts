import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { FakeKernel, someNetwork } from './network.arbitrary.js';
import { NOTHING_MANAGED, type NetworkStep, type DesiredNetwork } from './network.js';
import { planMachineNetwork } from './plan.js';
import { renderNetworkStep } from './render.js';

const nothing: DesiredNetwork = { device: 'eth0', addresses: [], realServer: [], director: null };
const lines = (steps: readonly NetworkStep[]): string[] => steps.map((step) => renderNetworkStep(step).join(' '));
const vip = (address: string, prefixLength = 32) => ({
  address,
  prefixLength,
  purpose: 'virtual-ip' as const,
  announce: true,
});

describe(planMachineNetwork.name, () => {
  it('plans nothing more after its plan was applied, whatever the initial state', async () => {
    await fc.assert(
      fc.property(someNetwork, someNetwork, (first, second) => {
        const kernel = new FakeKernel();
        kernel.carryOut(first);
        kernel.carryOut(second);
        expect(lines(kernel.plan(second))).toEqual([]);
      }),
    );
  });

  it('restores the original state when the configuration is removed', async () => {
    await fc.assert(
      fc.property(fc.array(someNetwork, { maxLength: 4 }), (several) => {
        const kernel = new FakeKernel();
        const before = kernel.text();
        for (const desired of several) kernel.carryOut(desired);
        kernel.carryOut(nothing);
        expect(kernel.text()).toEqual(before);
        expect(kernel.managed).toEqual(NOTHING_MANAGED);
      }),
    );
  });

  it('restores settings that were removed externally', async () => {
    await fc.assert(
      fc.property(someNetwork, (desired) => {
        const kernel = new FakeKernel();
        kernel.carryOut(desired);
        const reached = kernel.text();
        kernel.loseEverythingManaged();
        kernel.carryOut(desired);
        expect(kernel.text()).toEqual(reached);
      }),
    );
  });

  it('suppresses ARP for a virtual IP before adding it, and while the node has it', () => {
    const kernel = new FakeKernel();
    const desired: DesiredNetwork = { ...nothing, realServer: [{ method: 'direct-routing', virtualIp: '10.0.0.80' }] };
    expect(lines(kernel.carryOut(desired))).toEqual([
      'sysctl -w net.ipv4.conf.all.arp_ignore=1',
      'sysctl -w net.ipv4.conf.all.arp_announce=2',
      'sysctl -w net.ipv4.conf.eth0.arp_ignore=1',
      'sysctl -w net.ipv4.conf.eth0.arp_announce=2',
      'ip addr replace 10.0.0.80/32 dev lo',
    ]);
    expect(lines(kernel.carryOut(nothing))[0]).toBe('ip addr del 10.0.0.80/32 dev lo');
  });

  it('puts each address on the device of its network', () => {
    const desired = { ...nothing, addresses: [vip('10.0.0.80'), vip('172.16.0.80'), vip('192.0.2.1')] };
    expect(lines(new FakeKernel().plan(desired)).filter((line) => line.startsWith('ip addr'))).toEqual([
      'ip addr replace 10.0.0.80/32 dev eth0',
      'ip addr replace 172.16.0.80/32 dev eth1',
      'ip addr replace 192.0.2.1/32 dev eth0',
    ]);
  });

  it('neither adds nor removes an address that was configured externally', () => {
    const kernel = new FakeKernel();
    const quorum = { address: '172.16.0.2', prefixLength: 32, purpose: 'quorum-ip' as const, announce: true };
    expect(lines(kernel.carryOut({ ...nothing, addresses: [quorum] })).filter((line) => line.includes('addr'))).toEqual(
      [],
    );
    expect(lines(kernel.carryOut(nothing)).filter((line) => line.includes('addr'))).toEqual([]);
  });

  it('recognizes an IPv6 address in any notation', () => {
    const kernel = new FakeKernel();
    kernel.carryOut({ ...nothing, addresses: [vip('fd00::80', 128)] });
    expect(lines(kernel.plan({ ...nothing, addresses: [vip('FD00:0:0::0080', 128)] }))).toEqual([]);
  });

  it('adds an address to the device before removing it from the loopback', () => {
    const kernel = new FakeKernel();
    kernel.carryOut({ ...nothing, realServer: [{ method: 'direct-routing', virtualIp: '10.0.0.80' }] });
    const moves = lines(kernel.plan({ ...nothing, addresses: [vip('10.0.0.80')] })).filter((line) =>
      line.startsWith('ip addr'),
    );
    expect(moves).toEqual(['ip addr replace 10.0.0.80/32 dev eth0', 'ip addr del 10.0.0.80/32 dev lo']);
  });

  it('keeps the reverse-path filter on devices that inherited it from conf.all', () => {
    const kernel = new FakeKernel({ 'net.ipv4.conf.all.rp_filter': '2', 'net.ipv4.conf.eth1.rp_filter': '1' });
    kernel.carryOut({ ...nothing, realServer: [{ method: 'tunneling', virtualIp: '10.0.0.80' }] });
    expect(kernel.sysctl('net.ipv4.conf.all.rp_filter')).toBe('0');
    expect(kernel.sysctl('net.ipv4.conf.tunl0.rp_filter')).toBe('0');
    expect(kernel.sysctl('net.ipv4.conf.eth0.rp_filter')).toBe('2');
    expect(kernel.sysctl('net.ipv4.conf.eth1.rp_filter')).toBe('2');
    kernel.carryOut(nothing);
    expect(kernel.sysctl('net.ipv4.conf.all.rp_filter')).toBe('2');
    expect(kernel.sysctl('net.ipv4.conf.eth1.rp_filter')).toBe('1');
  });

  it('sets up and removes decapsulation for GUE on its port and GRE on its device', () => {
    const kernel = new FakeKernel();
    const desired: DesiredNetwork = {
      ...nothing,
      realServer: [
        { method: 'tunneling', virtualIp: '10.0.0.80', encapsulation: 'gue', port: 6080 },
        { method: 'tunneling', virtualIp: 'fd00::80', encapsulation: 'gre' },
      ],
    };
    const silent = (line: string): boolean => !line.startsWith('sysctl');
    expect(lines(kernel.carryOut(desired)).filter(silent)).toEqual([
      'modprobe ipip',
      'modprobe ip6_gre',
      'modprobe fou',
      'ip link set dev tunl0 up',
      'ip link set dev ip6gre0 up',
      'ip -4 fou add port 6080 gue',
      'ip addr replace 10.0.0.80/32 dev tunl0',
      'ip addr replace fd00::80/128 dev ip6gre0 nodad preferred_lft 0',
    ]);
    expect(lines(kernel.carryOut(nothing)).filter(silent)).toEqual([
      'ip addr del 10.0.0.80/32 dev tunl0',
      'ip addr del fd00::80/128 dev ip6gre0',
      'ip -4 fou del port 6080',
      'ip link set dev tunl0 down',
      'ip link set dev ip6gre0 down',
    ]);
  });

  it('still ignores redirects after forwarding was turned on and off', () => {
    const kernel = new FakeKernel({ 'net.ipv4.conf.all.accept_redirects': '0' });
    kernel.carryOut({
      ...nothing,
      addresses: [vip('10.0.0.80')],
      director: { hasMasquerading: true, probesPaths: false },
    });
    kernel.carryOut(nothing);
    expect(kernel.sysctl('net.ipv4.ip_forward')).toBe('0');
    expect(kernel.sysctl('net.ipv4.conf.all.accept_redirects')).toBe('0');
  });

  it('keeps advertised routes when it starts to forward IPv6', () => {
    const kernel = new FakeKernel();
    const desired = {
      ...nothing,
      addresses: [vip('fd00::80', 128)],
      director: { hasMasquerading: true, probesPaths: false },
    };
    const steps = lines(kernel.carryOut(desired));
    const forwarding = steps.indexOf('sysctl -w net.ipv6.conf.all.forwarding=1');
    expect(steps.indexOf('sysctl -w net.ipv6.conf.eth1.accept_ra=2')).toBeLessThan(forwarding);
    expect(steps).not.toContain('sysctl -w net.ipv4.ip_forward=1');
    expect(lines(kernel.plan(desired))).toEqual([]);
  });

  it('keeps a director’s return table when another director is added', () => {
    const kernel = new FakeKernel();
    const behind = (directorIp: string) => ({
      method: 'masquerading' as const,
      address: '10.0.0.2',
      port: 80,
      protocol: 'tcp' as const,
      directorIp,
    });
    const one = { ...nothing, realServer: [{ ...behind('10.0.0.20'), port: 443 }] };
    kernel.carryOut(one);
    const steps = kernel.plan({ ...nothing, realServer: [behind('10.0.0.10'), ...one.realServer] });
    expect(steps.map(({ kind }) => kind)).toEqual(['add-route', 'add-rule']);
  });

  it('does not route traffic for the manager through a director that gets all other packets', () => {
    const kernel = new FakeKernel();
    const all = { method: 'masquerading' as const, address: '10.0.0.2', port: 0, protocol: null };
    const manager = { endpoints: [{ address: '10.0.0.1', port: 7379 }], agentPort: 7480 };
    const before = kernel.text();
    const desired = { ...nothing, manager, realServer: [{ ...all, directorIp: '10.0.0.10' }] };
    expect(lines(kernel.carryOut(desired)).filter((line) => line.includes(' rule '))).toEqual([
      'ip -4 rule add from 10.0.0.2 ipproto tcp sport 7480 lookup 254 priority 7479 protocol kernel',
      'ip -4 rule add from 10.0.0.2 to 10.0.0.1 ipproto tcp dport 7379 lookup 254 priority 7479 protocol kernel',
      expect.stringMatching(/^ip -4 rule add from 10.0.0.2 lookup 7\d+ priority 7480 protocol kernel$/),
    ]);
    expect(lines(kernel.carryOut({ ...nothing, manager })).at(0)).toContain('priority 7480');
    expect(kernel.text()).toEqual(before);
  });
});

describe(renderNetworkStep.name, () => {
  it('never turns malicious text into an extra argument or line', async () => {
    await fc.assert(
      fc.property(fc.string(), fc.constantFrom('address', 'device', 'rule', 'module', 'setting'), (hostile, where) => {
        const address = { device: 'eth0', address: '10.0.0.80', prefixLength: 32 };
        const rule = { family: 'ipv4', priority: 7480, protocol: null, port: 0, table: 7480 } as const;
        const steps: Record<string, NetworkStep> = {
          address: { kind: 'remove-address', address: { ...address, address: hostile }, reason: hostile },
          device: { kind: 'link-up', device: hostile, reason: hostile },
          rule: { kind: 'add-rule', rule: { ...rule, from: hostile }, reason: hostile },
          module: { kind: 'load-module', module: hostile, reason: hostile },
          setting: { kind: 'restore-sysctl', name: hostile, value: '1', reason: hostile },
        };
        const plain = renderNetworkStep({ kind: 'link-up', device: 'x', reason: '' }).length;
        let words: string[];
        try {
          words = renderNetworkStep(steps[where]!);
        } catch (error) {
          expect(error).toMatchObject({ code: 'invalid-input' });
          return;
        }
        expect(words.join(' ')).not.toMatch(/[\s\p{Cc}]{2}|[\n\r\t]/u);
        expect(words.join(' ').split(/\s/)).toHaveLength(words.length);
        if (where === 'device') expect(words).toHaveLength(plain);
      }),
    );
  });

  describe('with an address that was configured externally', () => {
    const there = { device: 'eth1', address: '10.0.0.80', prefixLength: 24 };
    const adopted: DesiredNetwork = { ...nothing, addresses: [{ ...vip('10.0.0.80'), adopted: true }] };
    const moves = (steps: readonly NetworkStep[]): string[] => lines(steps).filter((line) => line.includes('addr'));

    it('adopts the address as it is, without removing it from any device', () => {
      const kernel = new FakeKernel();
      kernel.give(there);
      expect(moves(kernel.carryOut(adopted))).toEqual([]);
      expect(kernel.managed.addresses).toEqual([there]);
      kernel.loseEverythingManaged();
      expect(moves(kernel.carryOut(adopted))).toEqual(['ip addr replace 10.0.0.80/24 dev eth1']);
    });

    it('removes the address when another director holds it', () => {
      const kernel = new FakeKernel();
      kernel.give(there);
      kernel.carryOut(adopted);
      expect(moves(kernel.carryOut(nothing))).toEqual(['ip addr del 10.0.0.80/24 dev eth1']);
    });

    it('leaves the address in place as long as it is not adopted', () => {
      const kernel = new FakeKernel();
      kernel.give(there);
      expect(moves(kernel.carryOut({ ...nothing, addresses: [vip('10.0.0.80')] }))).toEqual([]);
      expect(moves(kernel.carryOut(nothing))).toEqual([]);
      expect(kernel.managed).toEqual(NOTHING_MANAGED);
    });

    it('adds the address to the right device when it is missing', () => {
      const kernel = new FakeKernel();
      expect(moves(kernel.carryOut(adopted))).toEqual(['ip addr replace 10.0.0.80/32 dev eth0']);
    });
  });
});
