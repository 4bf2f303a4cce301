import { eventually, expectEqual } from '../../../lab/src/checks/expect.js';
import type { Chapter } from '../../../lab/src/install/installation.js';
import { Visits } from '../../../lab/src/install/visits.js';
import { director } from './director.js';
import { service, VIRTUAL_IP } from './service.js';

export const reboot: Chapter = {
  name: 'reboot',
  about: 'all nodes lose power, the manager boots last, and everything recovers automatically',
  buildsOn: [service, director],
  async run(installation, measure) {
    const { manager, nodes } = installation;
    await Promise.all([manager, ...nodes].map((machine) => machine.cutPower()));
    await Promise.all(nodes.map((node) => node.boot()));
    await eventually('the virtual IP is back without the manager', 30_000, () => installation.isReady(VIRTUAL_IP));
    await Visits.untilAnswered(VIRTUAL_IP);
    await manager.boot();
    await installation.allBack(measure, "the manager's boot");
    for (const machine of [manager, ...nodes]) {
      expectEqual(await machine.run('systemctl --failed --no-legend'), '', `failed units of ${machine.name}`);
    }
  },
};
