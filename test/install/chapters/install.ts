import { eventually, expect } from '../../../lab/src/checks/expect.js';
import { megabytes } from '../../../lab/src/install/grounds.js';
import { type Chapter, PASSWORD } from '../../../lab/src/install/installation.js';
import { block, command } from '../manual.js';
import { exposure, memoryOf, processorSeconds } from '../../../lab/src/install/unit.js';

const [APT_INSTALL = '', SETUP = ''] = block(
  'apt install ./directorate-{runtime,cli,manager}_*.deb\ndirectorate-setup',
);
const DOCTOR = command('directorate-manager doctor');
const TOKEN = command('directorate-manager token NAME');
const UNITS = [
  'directorate-manager',
  'directorate-redis',
  'directorate-init',
  'directorate-backup',
  'directorate-backup-destination',
];
/** The answers for name, topology and quorum IP. An empty answer accepts the default. */
const ANSWERS = ['shop', '', ''];

export const install: Chapter = {
  name: 'install',
  about: 'packages and one command make a manager, which the command line reaches by HTTPS',
  isGround: true,
  async run(installation, measure) {
    const { manager } = installation;
    for (const file of installation.grounds.packages) {
      measure(`${(await megabytes(file)).padStart(8)}  ${file.replace(/.*\//, '')}`);
    }
    await manager.receive(installation.package('runtime', 'cli', 'manager'));
    await manager.run(APT_INSTALL);
    const said = await manager.answer(SETUP, ANSWERS);
    const [, password] = /one-time password (\S+)/.exec(said) ?? [];
    expect(password !== undefined, `directorate-setup printed no password: ${said}`);
    expect(said.includes('shop, one-nic, quorum IP 10.77.0.1'), `directorate-setup heard something else: ${said}`);
    await installation.logIn(password);
    await manager.run('directorate password', { stdin: `${password}\n${PASSWORD}\n` });
    await manager.run(DOCTOR());
    expect((await manager.run(TOKEN({ NAME: 'monitoring' }))).includes('dt_'), 'directorate-manager printed no token');
    // The setup must also work without /usr/sbin in the PATH, as in a cron job.
    const again = await manager.run(`PATH=/usr/bin:/bin /usr/sbin/${SETUP}`);
    expect(again.includes('unchanged') && again.includes('as before'), `a second setup changes something: ${again}`);

    await manager.run('systemctl restart directorate-manager');
    await eventually('the manager serves again', 60_000, () => manager.run('directorate health'));
    measure(`the manager's start takes ${await processorSeconds(manager, 'directorate-manager')} s of a processor`);
    measure(`memory: ${await memoryOf(manager, 'directorate-manager')} manager`);
    measure(`memory: ${await memoryOf(manager, 'directorate-redis')} its Redis`);
    for (const unit of UNITS) {
      const { level, words } = await exposure(manager, unit);
      measure(words);
      expect(level < 3, `${unit} works outside of its sandbox`);
    }
  },
};
