import { eventually } from '../../../lab/src/checks/expect.js';
import type { Machine } from '../../../lab/src/install/machine.js';
import { serveUpgrade } from '../../../lab/src/install/upgrade-mirror.js';
import { guideCommand } from '../../shared/guides.js';
import { RECOVERY_MS, type WholeCluster } from '../cluster/cluster.js';
import { SITE } from '../cluster/layout.js';
import type { Experiment, Trial } from './experiment.js';
import { expectNoFailedRequest, switchovers } from './planned.js';

const UPGRADE_MS = 3_600_000;
/** Gives the guide's answer to dpkg's questions, and skips its syncs, which are slow on these machines. */
const DPKG_OPTIONS = String.raw`printf 'force-confold\nforce-unsafe-io\n' >/etc/dpkg/dpkg.cfg.d/unattended`;

const command = (beginning: string, nodeName = ''): string =>
  guideCommand('debian-upgrade.md', beginning, { 'server-2': nodeName, shop: SITE.name });

const runCli = (cluster: WholeCluster, words: string, nodeName?: string): Promise<string> =>
  cluster.cli(command(`directorate ${words}`, nodeName).split(' ').slice(1));

/** User-Mode Linux is far too slow for dpkg, so a server's packages are replaced in the middle of its reboot. */
async function upgradePackages(machine: Machine): Promise<void> {
  const commands = ['find /etc/apt', 'apt update', 'apt full-upgrade'].map((beginning) => command(beginning));
  const line = `${DPKG_OPTIONS} && (${commands.join(' && ')}) >upgrade.log`;
  if (!machine.hasOwnKernel) await machine.run(line, { timeoutMs: UPGRADE_MS });
  await machine.shutDown();
  if (machine.hasOwnKernel) await machine.runWhileOff(line, { timeoutMs: UPGRADE_MS });
  await machine.boot();
}

async function upgradeNode(experiment: Experiment, machine: Machine): Promise<void> {
  const { cluster } = experiment;
  const { name } = machine;
  await runCli(cluster, 'maintenance start', name);
  const isIdle = async (): Promise<boolean> =>
    (await cluster.readRoles()).every(({ holder }) => holder !== null && holder.name !== name) &&
    !(await cluster.holdsVirtualIp(machine));
  await eventually(`${name} to hand its work over`, RECOVERY_MS, isIdle, 3000);
  await experiment.untilServed();
  await runCli(cluster, 'maintenance status', name);
  await upgradePackages(machine);
  await machine.run('grep ^13 /etc/debian_version');
  await runCli(cluster, 'maintenance end', name);
  await cluster.untilProtected();
  await machine.run(`${command('directorate-agent doctor')} >&2`);
  await runCli(cluster, 'redundancy roles');
}

export const debianUpgrade: Trial = {
  name: 'debian-upgrade',
  about: 'each node in turn goes from Debian 12 to 13 as the guide says, and then every role is handed over',
  async run(experiment, options) {
    const { cluster } = experiment;
    const observe = async (title: string, event: () => Promise<unknown>): Promise<void> =>
      expectNoFailedRequest(`"${title}"`, await experiment.observe(title, event));
    await serveUpgrade(cluster.machines, {
      suite: 'trixie',
      aptArguments: command('apt full-upgrade').replace('apt ', ''),
    });
    await runCli(cluster, 'sites update');
    const active = await cluster.findHolder('manager');
    for (const machine of [cluster.witness, cluster.otherServer(active), active])
      await observe(`${machine.name} is upgraded to Debian 13`, () => upgradeNode(experiment, machine));

    const manager = await cluster.findHolder('manager');
    await observe('The manager pair moves to PostgreSQL 17', () =>
      manager.run(command('directorate-agent upgrade-postgresql')),
    );
    for (const server of cluster.servers) {
      // keepalived starts even with a script that it rejects, and then cannot notice a dead agent.
      await server.run('keepalived --config-test --use-file /var/lib/directorate/agent/failover/keepalived.conf');
      await server.run('test -s /run/directorate-failover/*/keepalived');
      await server.run('grep -x 17 /var/lib/directorate-pair/postgres/data/PG_VERSION');
      await server.run('grep -x 15 /var/lib/directorate-pair/postgres/kept/*.data/PG_VERSION');
      await server.run('grep ^11.8 /var/lib/directorate-db/*/data/mariadb_upgrade_info');
    }
    await switchovers.run(experiment, options);
  },
};
