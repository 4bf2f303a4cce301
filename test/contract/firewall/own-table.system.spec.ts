import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ulid } from 'ulid';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import type { FirewallSection, TrafficRule } from '#libs/contracts';
import type { BackgroundProcesses } from '#libs/host';
import { forAnyone, forMembers } from '../../../apps/manager/src/nodes/firewall/node-rules.js';
import { ALL_PORTS } from '../../../apps/manager/src/nodes/firewall/own-rules.js';
import { findCutOff } from '../../../apps/node-agent/src/network/firewall/find-cut-off.js';
import { FirewallFiles } from '../../../apps/node-agent/src/network/firewall/firewall-files.js';
import { FirewallPart, listTable } from '../../../apps/node-agent/src/network/firewall/firewall.part.js';
import { readListeners } from '../../../apps/node-agent/src/network/firewall/listeners.js';
import { TABLE } from '../../../apps/node-agent/src/network/firewall/render-table.js';
import { StateDirectory } from '../../../apps/node-agent/src/shared/state-directory.js';
import { makeSection, MEMBER, NODE, STRANGER, TestHost, TOKEN, VIRTUAL_IP } from './test-hosts.js';

vi.setConfig({ testTimeout: 90_000, hookTimeout: 90_000 });

const RULES = [
  forAnyone('Sites', [80, { from: 50_000, to: 50_999 }]),
  forAnyone('DNS', [53], 'udp'),
  { ...forMembers('Queue', [7379]), admitsGuests: true },
  forMembers('NFS', [2049]),
  forMembers('Connection sync', [8848], 'udp'),
  forMembers('VRRP', [], 'vrrp'),
];
const PUBLIC = ['tcp/22', 'tcp/80', 'tcp/50500', 'udp/53'];
const CLUSTER = ['tcp/7379', 'tcp/2049', 'udp/8848'];
const ALL = [...PUBLIC, ...CLUSTER, 'tcp/9100', 'udp/161'];

let node: TestHost;
let outside: TestHost;
let root: string;
let part: FirewallPart;

function startAgent({ bootId = 'first', isSuspended = false, hasRulesetChanged = (): boolean => true } = {}): void {
  const start: BackgroundProcesses['start'] = ({ program, args }) =>
    Promise.resolve({ pid: node.spawn(program, ...args).pid ?? 0, startTime: '' });
  const files = new FirewallFiles(new StateDirectory(join(root, 'firewall')), { start }, bootId);
  const clock = { monotonicMs: () => performance.now() };
  part = new FirewallPart({ commands: node, files, isSuspended, clock, hasRulesetChanged });
}
const apply = (rules: TrafficRule[] = [], more: Partial<FirewallSection> = {}) =>
  part.reconcile({ sections: { firewall: makeSection([...RULES, ...rules], more) } });
const listOpen = (...places: string[]) => outside.listReached(STRANGER[0], places);

beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), 'directorate-firewall-'));
  [node, outside] = await TestHost.startPair();
  await node.serve(...ALL, 'ip/112');
  await outside.serve('tcp/25', 'udp/123');
});
beforeEach(async () => {
  startAgent();
  await part.reconcile(null);
});
afterAll(async () => {
  await Promise.all([node.stop(), outside.stop()]);
  await rm(root, { recursive: true });
});

describe.each([0, 1] as const)('with the addresses of family %i', (family) => {
  const [member, stranger] = [MEMBER[family], STRANGER[family]];

  it('opens cluster ports only to members', async () => {
    expect(await outside.listReached(stranger, ALL)).toEqual(ALL);
    await apply();
    for (const host of [node, outside]) await host.shell('ip neighbour flush all');
    expect(await outside.listReached(stranger, ALL)).toEqual(PUBLIC);
    expect(await outside.listReached(member, ALL)).toEqual([...PUBLIC, ...CLUSTER]);
  });

  it("accepts the replies to the node's own requests, also in fragments, and tracks no connection", async () => {
    const older = node.connect(NODE[family], 'tcp/25', stranger);
    expect(await older.echoes()).toBe(true);
    await apply();
    expect(await older.echoes()).toBe(true);
    // A wildcard UDP socket replies from the host's preferred address.
    const server = family === 0 ? member : stranger;
    expect(await node.connect(NODE[family], 'udp/123', server).echoes('x'.repeat(4000))).toBe(true);
    expect(await node.shell('cat /proc/sys/net/netfilter/nf_conntrack_count')).toBe('0\n');
    expect((await apply()).steps).toEqual([]);
  });

  it('lets a joining host reach only the TLS ports, also after a change of the rules', async () => {
    await apply();
    await part.admit([stranger, stranger]);
    await apply([forAnyone('Mail', [25])]);
    expect(await outside.listReached(stranger, CLUSTER)).toEqual(['tcp/7379']);
  });

  it('lets a member in from a new address if it knocks with its token', async () => {
    await apply();
    const knock = (token: string) =>
      outside.run({
        program: 'socat',
        args: [
          '-u',
          '-',
          family === 0 ? `UDP:${NODE[0]}:7379,bind=${stranger}` : `UDP:[${NODE[1]}]:7379,bind=[${stranger}]`,
        ],
        stdin: Buffer.from(token, 'hex'),
      });
    await knock(TOKEN.replace(/f$/, '0'));
    expect(await outside.listReached(stranger, CLUSTER)).toEqual([]);
    await knock(TOKEN);
    expect(await outside.listReached(stranger, CLUSTER)).toEqual(['tcp/7379']);
  });
});

it('accepts VRRP only from members', async () => {
  await apply();
  expect(await listOpen('ip/112')).toEqual([]);
  expect(await outside.listReached(MEMBER[0], ['ip/112'])).toEqual(['ip/112']);
});

it('accepts the answer of a DHCP server', async () => {
  await node.serve('udp/68');
  await apply();
  expect(await outside.shell(`echo offer | socat -t 3 - UDP:${NODE[0]}:68,sourceport=67`)).toBe('offer\n');
});

it('cuts the open connections of a removed node', async () => {
  await apply();
  const mount = outside.connect(MEMBER[0], 'tcp/2049');
  expect(await mount.echoes()).toBe(true);
  await apply([], { members: [...NODE] });
  expect(await mount.echoes()).toBe(false);
});

it('cuts an open connection to the panel when its source is blocked', async () => {
  const panel = { ...forAnyone('Panel', [9100]), admitsGuests: true };
  await apply([panel]);
  const browser = outside.connect(STRANGER[0], 'tcp/9100');
  expect(await browser.echoes()).toBe(true);
  await apply([panel, { ...forAnyone('Rule all', [ALL_PORTS]), kind: 'block' }]);
  expect(await browser.echoes()).toBe(false);
});

it('does not expose cluster ports through a service for all ports', async () => {
  await apply([{ ...forAnyone('Service all', [ALL_PORTS]), destinations: [VIRTUAL_IP] }]);
  expect(await outside.listReached(STRANGER[0], ['tcp/2049', 'tcp/9100'], VIRTUAL_IP)).toEqual(['tcp/9100']);
  expect(await listOpen('tcp/9100')).toEqual([]);
});

it("follows the admin's rules, but never blocks SSH or a member", async () => {
  await apply([
    { ...forAnyone('Rule all', [ALL_PORTS, 80]), kind: 'block', sources: ['0.0.0.0/0', '::/0'] },
    { ...forAnyone('Rule metrics', [9100]), kind: 'allow', sources: ['10.96.0.9/24', STRANGER[0]], interface: 'et*' },
    { ...forAnyone('Rule guests', [161], 'udp'), kind: 'allow', interface: 'docker0' },
  ]);
  expect(await listOpen(...ALL)).toEqual(['tcp/22', 'udp/53', 'tcp/9100']);
  expect(await outside.listReached(MEMBER[0], ALL)).toEqual([...PUBLIC, ...CLUSTER, 'tcp/9100']);
});

it('leaves forwarded ports alone, such as those of containers', async () => {
  await node.shell(`sysctl -qw net.ipv4.ip_forward=1; nft 'table ip containers {
    chain in { type nat hook prerouting priority dstnat; tcp dport 8025 dnat to ${MEMBER[0]}:25; }
    chain out { type nat hook postrouting priority srcnat; tcp dport 25 masquerade; }
  }'`);
  await apply();
  expect(await listOpen('tcp/8025')).toEqual(['tcp/8025']);
  await node.shell('nft delete table ip containers');
});

it("accepts the reply to a request that the node's NAT has redirected", async () => {
  await node.shell(`nft 'table ip redirects {
    chain out { type nat hook output priority 0; udp dport 124 dnat to ${MEMBER[0]}:123; }
  }'`);
  await apply();
  expect(await node.listReached(NODE[0], ['udp/124'], STRANGER[0])).toEqual(['udp/124']);
  await node.shell('nft delete table ip redirects');
});

it('opens the port of a service only at its own addresses, and only for its own sources', async () => {
  await apply([
    { ...forAnyone('Service metrics', [9100]), destinations: [VIRTUAL_IP, NODE[1]] },
    { ...forAnyone('Service other', [9101]), destinations: [NODE[0]] },
    { ...forAnyone('Service SNMP', [161], 'udp'), destinations: [NODE[0]], sources: [MEMBER[0]] },
  ]);
  const places = ['tcp/9100', 'udp/161'];
  expect(await outside.listReached(STRANGER[0], places, VIRTUAL_IP)).toEqual(['tcp/9100']);
  expect(await outside.listReached(STRANGER[1], places)).toEqual(['tcp/9100']);
  expect(await outside.listReached(MEMBER[0], places)).toEqual(['udp/161']);
  expect(await listOpen(...places)).toEqual([]);
});

it('removes the chains of release 0.4, and keeps the guests that it has admitted', async () => {
  await apply();
  await part.admit([STRANGER[0]]);
  for (const priority of ['mangle', 'filter'])
    await node.shell(`nft 'add chain ${TABLE} output_${priority} { type filter hook output priority ${priority}; }'`);
  startAgent();
  await apply();
  expect(await listTable(node)).not.toContain('output_');
  expect(await listOpen(...CLUSTER)).toEqual(['tcp/7379']);
});

it('lists the listeners that it cuts off', async () => {
  const cutOff = findCutOff(makeSection(RULES), [22], await readListeners(node, { withPrograms: true }));
  expect(cutOff.map(({ program, protocol, port }) => `${program} ${protocol}/${port}`)).toEqual([
    'socat udp/161',
    'socat tcp/9100',
  ]);
});

it("follows SSH to new ports, but not a user's program of that name", async () => {
  await apply();
  await node.shell(`mkdir /run/sshd; mount -t tmpfs none /etc/ssh; cd /etc/ssh; cp /usr/bin/socat /run/sshd/sshd
    ssh-keygen -q -t ed25519 -N '' -f ssh_host_ed25519_key
    echo 'Include /etc/ssh/*.conf' >sshd_config; printf 'Port 2201\nListenAddress [::]\nListenAddress 0.0.0.0:2202\n' >own.conf`);
  node.spawn('/usr/sbin/sshd', '-D', '-f', '/dev/null', '-p', '2203');
  node.spawn('setpriv', '--reuid=65534', '/run/sshd/sshd', 'TCP-LISTEN:2204,fork', 'PIPE');
  for (const port of [2203, 2204]) await node.waitForPort(port);
  await apply();
  expect(part.report()?.sshPorts).toEqual([22, 2201, 2202, 2203]);
  expect(await listOpen('tcp/2203', 'tcp/2204')).toEqual(['tcp/2203']);
});

it.each(['flush ruleset', 'flush table inet directorate_firewall'])('restores its rules after "%s"', async (line) => {
  await apply();
  await node.shell(`nft ${line}`);
  expect(await listOpen('tcp/22')).toEqual(['tcp/22']);
  await apply();
  expect(await listOpen('tcp/80', 'tcp/2049')).toEqual(['tcp/80']);
});

it('lists its table only after a change of the ruleset, and then restores it', async () => {
  const hasRulesetChanged = vi.fn(() => false);
  startAgent({ hasRulesetChanged });
  await apply();
  await apply();
  await node.run({ program: 'nft', args: ['delete', 'table', ...TABLE.split(' ')] });
  expect((await apply()).steps).toEqual([]);

  hasRulesetChanged.mockReturnValueOnce(true);
  expect((await apply()).steps).toEqual([`nft add table ${TABLE}`]);
});

it('removes its rules if a setting suspends it', async () => {
  await apply();
  startAgent({ isSuspended: true });
  await apply();
  expect([await listTable(node), part.report()?.state]).toEqual(['', 'suspended']);
});

describe('an unconfirmed change', () => {
  const block: TrafficRule[] = [{ ...forAnyone('Rule web', [80]), kind: 'block' }];

  it('is rolled back without the agent, and does not return with it', async () => {
    const trial = { id: ulid(), seconds: 1 };
    await apply([], { trial });
    expect(await listOpen('tcp/9100')).toEqual([]);
    await vi.waitUntil(async () => (await listTable(node)) === '', { timeout: 60_000, interval: 1000 });
    startAgent();
    await apply([], { trial });
    expect([await listTable(node), part.report()?.state]).toEqual(['', 'rolled-back']);
  });

  it('gives way to the confirmed rules at a reboot, before and after the agent starts', async () => {
    const trial = { id: ulid(), seconds: 600 };
    await apply();
    await apply(block, { trial });
    expect(await listOpen('tcp/80')).toEqual([]);
    await node.shell(`nft flush ruleset; nft -f ${root}/firewall/confirmed.nft`);
    expect(await listOpen('tcp/80', 'tcp/2049')).toEqual(['tcp/80']);
    startAgent({ bootId: 'second' });
    await apply(block, { trial });
    expect(await listOpen('tcp/80', 'tcp/2049')).toEqual(['tcp/80']);
  });

  it('stays once it is confirmed', async () => {
    await apply(block, { trial: { id: ulid(), seconds: 600 } });
    await apply(block);
    await vi.waitUntil(async () => !(await node.shell('ps -eo args')).includes('roll-back.sh'), 20_000);
    await node.shell(`nft flush ruleset; nft -f ${root}/firewall/confirmed.nft`);
    expect(await listOpen('tcp/22', 'tcp/80')).toEqual(['tcp/22']);
  });
});

it('keeps what was already listening open, but no later program and no port of the cluster', async () => {
  const keep = (rules: TrafficRule[] = []) => apply(rules, { keepsListeners: true });
  await keep();
  await node.serve('tcp/9200');
  startAgent();
  await keep();
  expect(await listOpen(...ALL, 'tcp/9200', 'ip/112')).toEqual([...PUBLIC, 'tcp/9100', 'udp/161']);
  await keep([forMembers('SMS journal', [9100])]);
  expect(await listOpen('tcp/9100', 'udp/161')).toEqual(['udp/161']);
  expect(part.report()?.kept).toContainEqual({ protocol: 'udp', port: 161 });
  await apply();
  expect(await listOpen(...ALL)).toEqual(PUBLIC);
});
