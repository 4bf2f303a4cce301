import { expect } from '../../../lab/src/checks/expect.js';
import type { Chapter } from '../../../lab/src/install/installation.js';
import { block, command } from '../manual.js';
import { exposure, memoryOf } from '../../../lab/src/install/unit.js';

const [APT_INSTALL = ''] = block('apt install ./directorate-{runtime,agent}_*.deb');
const MAKE_KEY = command('directorate-agent setup');
const ASK = command('directorate-agent ask');
const LOOKS = [
  command('directorate-agent status'),
  command('directorate-agent doctor'),
  command('journalctl -u directorate-agent'),
];

interface Invitation {
  readonly command: string;
  /** A variant of the command that installs the agent first. */
  readonly installCommand: string | null;
}

export const join: Chapter = {
  name: 'join',
  about: 'one node joins by its key, the other by the line that installs its agent',
  isGround: true,
  async run(installation, measure) {
    const { manager, nodes } = installation;
    const [first, second] = nodes;
    await first.receive(installation.package('runtime', 'agent'));
    await first.run(APT_INSTALL);
    const [key] = /dk1\.\S+/.exec(await first.run(MAKE_KEY())) ?? [];
    expect(key !== undefined, 'directorate-agent setup printed no key');
    await manager.run(`directorate nodes add '${key}' --roles app-server --name ${first.name} --wait`);
    const minutes = (performance.now() - installation.begun) / 60_000;
    measure(`${minutes.toFixed(1)} minutes from an empty Debian to a manager with a node, without downloads`);

    await second.run('apt install curl');
    const invitation = await manager.run('directorate nodes invite -o json');
    const { command: ask, installCommand } = JSON.parse(invitation) as Invitation;
    expect(ask.startsWith(ASK()), `the manager prints a command that differs from the manuals: ${ask}`);
    expect(installCommand !== null, 'the manager has no packages for nodes');
    await second.run(installCommand);
    const request = (await manager.run('directorate nodes requests -o name')).trim();
    await manager.run(`directorate nodes add --request ${request} --roles app-server --name ${second.name} --wait`);
    await installation.allBack(measure, 'the join');
    for (const look of LOOKS) expect((await second.run(look())) !== '', `${look()} says nothing`);
    measure(`memory: ${await memoryOf(first, 'directorate-agent')} agent`);
    measure((await exposure(first, 'directorate-agent')).words);
  },
};
