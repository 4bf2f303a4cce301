import { expect } from '../../../lab/src/checks/expect.js';
import type { Chapter } from '../../../lab/src/install/installation.js';
import { command } from '../manual.js';

const LET_PEOPLE_IN = command('ufw allow "Directorate Panel"');
const LET_MANAGER_IN = command('ufw allow "Directorate Agent"');

export const firewall: Chapter = {
  name: 'firewall',
  about: 'ufw knows the ports of manager and agent by name',
  async run({ manager, nodes: [, node] }) {
    for (const [machine, allow] of [
      [manager, LET_PEOPLE_IN],
      [node, LET_MANAGER_IN],
    ] as const) {
      await machine.run('apt install ufw');
      const said = await machine.run(allow());
      expect(said.includes('Rules updated'), `${allow()}: ${said}`);
    }
  },
};
