import { basename } from 'node:path';
import { expect } from '../../../lab/src/checks/expect.js';
import { makeNewer } from '../../../lab/src/install/grounds.js';
import type { Chapter, Installation } from '../../../lab/src/install/installation.js';
import type { Machine } from '../../../lab/src/install/machine.js';
import { block } from '../manual.js';
import { Visits } from '../../../lab/src/install/visits.js';
import { director } from './director.js';
import { service, VIRTUAL_IP } from './service.js';

const SETTINGS = 'etc/default/directorate-agent';
const GO_BACK = block('systemctl stop directorate-manager\napt install --allow-downgrades');

async function expectNewer(machine: Machine, isNewer: boolean): Promise<void> {
  const versions = await machine.run(`dpkg-query --show 'directorate-*'`);
  expect(versions.includes('+1\n') === isNewer, `${machine.name} has the wrong packages: ${versions}`);
}

/**
 * Downgrades the manager to the previous packages and the backup from before the upgrade. The nodes keep their newer
 * agents.
 */
async function goBack({ manager }: Installation, backup: string): Promise<void> {
  await manager.run('rm *+1_*.deb');
  for (const line of GO_BACK) await manager.run(line.replace('FILE', basename(backup)));
  await expectNewer(manager, false);
}

export const upgrade: Chapter = {
  name: 'upgrade',
  about: 'newer packages everywhere, the virtual IP stays on the nodes meanwhile, settings too; and back',
  buildsOn: [service, director],
  async run(installation, measure) {
    const { manager, nodes } = installation;
    const newer = await makeNewer(installation.grounds.packages);
    const named = (...names: string[]): string[] =>
      newer.filter((file) => names.some((name) => file.includes(`/directorate-${name}_`)));
    const [backup = ''] = (await manager.run('directorate-manager backup --scheduled')).split(':');
    const visits = await Visits.begin(VIRTUAL_IP);
    await manager.receive(named('cli', 'manager'));
    await manager.run('apt install ./directorate-{cli,manager}_*+1_*.deb');
    await installation.allBack(measure, "the manager's upgrade");

    for (const node of nodes) {
      await node.run(`echo DIRECTORATE_LOG_LEVEL=debug >/${SETTINGS}`);
      await node.receive(named('agent'));
      const watch = 'ip -oneline monitor address >/root/changes & watch=$!';
      await node.run(
        `${watch}; apt install ./directorate-agent_*+1_*.deb; status=$?; sleep 5; kill $watch; exit $status`,
      );
      const changes = await node.run('cat /root/changes');
      expect(!changes.includes('Deleted'), `${node.name} lost an address: ${changes}`);
      const settings = await node.run(`cat /${SETTINGS}`);
      expect(settings === 'DIRECTORATE_LOG_LEVEL=debug\n', `settings of ${node.name} are not kept: ${settings}`);
    }
    await installation.allBack(measure, "the nodes' upgrade");
    measure(`${await visits.end()} visits meanwhile, none lost`);
    for (const machine of [manager, ...nodes]) await expectNewer(machine, true);
    await goBack(installation, backup);
    await installation.allBack(measure, 'the way back');
  },
};
