import { eventually } from '../../../lab/src/checks/expect.js';
import type { Chapter } from '../../../lab/src/install/installation.js';
import { QEMU } from '../../../lab/src/install/qemu-boot.js';
import { Visits } from '../../../lab/src/install/visits.js';
import { service, VIRTUAL_IP } from './service.js';

export const director: Chapter = {
  name: 'director',
  about: "the director gets Debian's kernel, as its alarm says, and balances",
  buildsOn: [service],
  async run({ begun, manager, nodes }, measure) {
    for (const node of nodes) await node.run(`echo ${node.name} >/var/www/html/index.html`);
    const emulationBegun = performance.now();
    await nodes[0].installKernel(QEMU);
    const emulationMs = performance.now() - emulationBegun;
    await Visits.untilAnswered(VIRTUAL_IP);
    const minutes = (ms: number): string => `${(ms / 60_000).toFixed(1)} minutes`;
    const installationMs = performance.now() - begun - emulationMs;
    measure(`${minutes(installationMs)} from an empty Debian to the first balanced request, without downloads`);
    measure(`${minutes(emulationMs)} more for a director that is an emulated computer`);
    await eventually('the service is up', 120_000, async () => {
      const { status } = JSON.parse(await manager.run('directorate services show shop -o json')) as {
        readonly status: { readonly state: string; readonly reason: string };
      };
      if (status.state === 'up') return true;
      throw new Error(status.reason);
    });
    const visits = await Visits.begin(VIRTUAL_IP);
    await visits.answeredBy(nodes.map(({ name }) => name));
    measure(`${await visits.end()} visits, answered by both nodes`);
  },
};
