import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { forAnyone, forMembers } from '../../../apps/manager/src/nodes/firewall/node-rules.js';
import { checkFirewall } from '../../../apps/node-agent/src/cli/doctor/firewall-check.js';
import { renderTable } from '../../../apps/node-agent/src/network/firewall/render-table.js';
import { withApt } from '../../../lab/src/programs/apt.js';
import { LocalPrograms } from '../../../lab/src/programs/local-programs.js';
import { mustRun, Runner } from '../../../lab/src/programs/runner.js';
import { makeSection, MEMBER, STRANGER, TestHost, VIRTUAL_IP } from './test-hosts.js';

vi.setConfig({ testTimeout: 600_000, hookTimeout: 300_000 });

/** These are unpacked and not installed, because they would take over the firewall of the host that runs the tests. */
const PACKAGES = ['ufw', 'iptables', 'libip4tc2', 'libip6tc2', 'firewalld', 'python3-firewall', 'python3-nftables'];
const section = makeSection([
  forAnyone('Sites', [80, { from: 50_000, to: 50_999 }]),
  { ...forAnyone('Service shop', [8080]), destinations: [VIRTUAL_IP] },
  forMembers('NFS', [2049]),
  forMembers('Agent', [7480]),
  forMembers('Connection sync', [8848], 'udp'),
  forMembers('VRRP', [], 'vrrp'),
  forMembers('Tunnel', [], 'ipip'),
]);
const PORTS = ['tcp/80', 'tcp/50500', 'tcp/2049', 'tcp/7480', 'udp/8848'];
const ALL = [...PORTS, 'ip/112', 'ip/4'];

let root: string;
let node: TestHost;
let outside: TestHost;

const runDoctor = () =>
  checkFirewall({ controlSocket: join(root, 'none'), port: 7480 }, node, { sections: { firewall: section } });

beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), 'directorate-firewalls-'));
  const runner = new Runner(new LocalPrograms());
  const files = await withApt(runner, join(root, 'packages'), (apt) => apt.download(PACKAGES));
  for (const file of files) await mustRun(runner, ['dpkg-deb', '--extract', file, root]);
});
beforeEach(async () => {
  [node, outside] = await TestHost.startPair();
  await node.shell(`mount -t tmpfs none /var/log; cd /run
    for part in usr etc; do
      cp -a ${root}/$part $part; mkdir $part.work
      mount -t overlay -o lowerdir=/$part,upperdir=$part,workdir=$part.work none /$part
    done
    [ ! -d ${root}/lib ] || cp -a ${root}/lib/ufw /usr/lib
    for name in iptables ip6tables iptables-restore ip6tables-restore; do ln -sf xtables-nft-multi /usr/sbin/$name; done`);
  await node.serve(...ALL, 'tcp/8080');
});
afterEach(() => Promise.all([node.stop(), outside.stop()]));
afterAll(() => rm(root, { recursive: true }));

/** Expects a firewall that accepts port 80 and NFS from anyone, and denies the agent's port. */
async function expectRepair(name: string, reload: string): Promise<void> {
  expect(await outside.listReached(MEMBER[0], ALL)).toEqual(['tcp/80', 'tcp/2049']);
  const [missing, exposed] = await runDoctor();
  expect(missing?.found).toBe(`${name} lacks rules for: Sites, Service shop, Agent, Connection sync, VRRP, Tunnel`);
  expect(missing?.mend).not.toMatch(/[ =,](80|2049)\b/);
  expect(exposed?.found).toMatch(/open to everyone: tcp\/2049 \(NFS\)$/);

  await node.shell(missing?.mend ?? '');
  expect(await outside.listReached(STRANGER[0], ALL)).toEqual(['tcp/80', 'tcp/50500', 'tcp/2049']);

  await node.run({ program: 'nft', args: ['-f', '-'], stdin: renderTable(section, [22]) });
  await node.shell(reload);
  expect(await outside.listReached(MEMBER[0], ALL)).toEqual(ALL);
  expect(await outside.listReached(MEMBER[1], PORTS)).toEqual(PORTS);
  expect(await outside.listReached(STRANGER[0], ['tcp/8080', 'tcp/2049'], VIRTUAL_IP)).toEqual(['tcp/8080']);
  expect(await runDoctor()).toMatchObject([{ state: 'good' }, { state: 'good' }]);
}

it('names the open cluster ports of a node without a firewall', async () => {
  const [finding] = await runDoctor();
  expect(finding?.found).toMatch(/everyone: tcp\/2049 \(NFS\), tcp\/7480 \(Agent\), udp\/8848 \(Connection sync\)$/);
});

it('names the commands that ufw lacks, and works beside it', async () => {
  await node.shell(`cp /usr/share/ufw/iptables/*.rules /usr/share/ufw/ufw.conf /etc/ufw
    cp ${join(import.meta.dirname, '../../../packaging/directorate-agent/etc/ufw/applications.d/*')} /etc/ufw/applications.d
    sed -i '/^IPT_SYSCTL/d' /etc/default/ufw; ufw logging off
    ufw allow 80/tcp; ufw allow 'Directorate Store'; ufw deny 7480; ufw allow in on eth9; ufw --force enable`);
  await expectRepair('ufw', 'ufw reload');
});

it('names the commands that firewalld lacks, and works beside it', async () => {
  await node.shell(`cd /usr/share/polkit-1/actions; ln -sf org.fedoraproject.FirewallD1.server.* org.fedoraproject.FirewallD1.policy
    mkdir /run/dbus; dbus-daemon --system`);
  node.spawn('firewalld', '--nofork');
  await vi.waitFor(() => node.shell('firewall-cmd --state'), { timeout: 120_000, interval: 2000 });
  await node.shell(`for zone in public work; do firewall-cmd --permanent --zone=$zone --add-service=http --add-service=nfs; done
    firewall-cmd --permanent --zone=work --add-source=${MEMBER[0]}/32
    firewall-cmd --permanent --zone=work --add-rich-rule='rule port port=7480 protocol=tcp drop'
    firewall-cmd --reload`);
  await expectRepair('firewalld', 'firewall-cmd --reload');
});
