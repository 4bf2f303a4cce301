import { copyFile, cp, mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect } from '../../../lab/src/checks/expect.js';
import { type Chapter, PASSWORD } from '../../../lab/src/install/installation.js';
import { Machine } from '../../../lab/src/install/machine.js';
import { block, command } from '../manual.js';
import { PROJECT } from '../../../lab/src/install/wishes.js';
import { service } from './service.js';

const [BACK_UP = ''] = block('directorate-manager backup /mnt/elsewhere');
const [MAKE_FOLDER = '', MAKE_KEY = '', NAME_PLACE = '', BACK_UP_ONCE = ''] = block(
  'install -d -o directorate -m 700 /var/lib/directorate/.ssh',
);
const BACK_UP_AS_EACH_NIGHT = command('directorate-manager backup --scheduled');
const [INSTALL = ''] = block('apt install ./directorate-{runtime,cli,manager}_*.deb\ndirectorate-setup');
const [PREPARE = '', STOP = '', RESTORE = '', START = ''] = block('directorate-setup --no-start --yes');
const SET_UP_WITH = command('directorate-setup --database-url URL');
const ALLOW_OLD_AGENTS = command('touch /var/lib/directorate/allow-agents-before-0.4');
const UNDO = command('directorate-manager restore --undo');

const FILES = ['mnt/elsewhere/directorate.backup', 'root/passphrase'];
const FORMER_RELEASE = join(PROJECT, 'test/releases/0.1');
const FORMER_DATABASE = `'postgres://directorate@/directorate?host=/var/run/postgresql'`;
const AS_MANAGER = 'runuser -u directorate --';

/** Configures the manager to copy each backup to a host that runs nothing but SSH. */
async function copyElsewhere(manager: Machine, nas: Machine): Promise<void> {
  await nas.run('apt install openssh-server; usermod --shell /bin/sh backup; install -d -o backup /srv/directorate');
  await giveAccess(manager, nas);
  await manager.run(NAME_PLACE);
  await manager.run(BACK_UP_ONCE);
  expect((await nas.run('ls /srv/directorate')).includes('.backup'), 'no copy of the backup is on the other machine');
  await manager.run(BACK_UP_AS_EACH_NIGHT());
}

async function giveAccess(manager: Machine, nas: Machine): Promise<void> {
  await manager.run(`echo ${nas.address} nas.example >>/etc/hosts`);
  for (const line of [MAKE_FOLDER, MAKE_KEY]) await manager.run(line);
  const key = await manager.run('cat /var/lib/directorate/.ssh/id_ed25519.pub');
  await nas.run('install -d -o backup -m 700 ~backup/.ssh; cat >~backup/.ssh/authorized_keys', { stdin: key });
}

/**
 * Upgrades a host from the first release, which had no packages. Its cluster must be backed up before the migrations.
 */
async function proveFormerRelease(machine: Machine): Promise<void> {
  await cp(join(FORMER_RELEASE, 'manager'), machine.file('var/lib/directorate'), { recursive: true });
  await copyFile(join(FORMER_RELEASE, 'database.sql'), machine.file('srv/database.sql'));
  // The fixture's nodes have agents of that release.
  await machine.run(ALLOW_OLD_AGENTS());
  await machine.run('chown -R directorate: /var/lib/directorate; chmod 644 /srv/database.sql');
  await machine.run('runuser -u postgres -- createuser directorate');
  await machine.run(
    'runuser -u postgres -- createdb --owner directorate --template template0 --encoding UTF8 directorate',
  );
  await machine.run(`${AS_MANAGER} psql -q -c 'DROP SCHEMA public' -f /srv/database.sql`);
  const said = await machine.run(`${SET_UP_WITH({ URL: FORMER_DATABASE })} --no-start --yes`);
  const [, backup = ''] = /^Backup +(\S+\.backup): /m.exec(said) ?? [];
  await machine.run(`test -s '${backup}'`);
  const clusters = await machine.run(`${AS_MANAGER} psql -At -c 'SELECT name FROM cluster'`);
  expect(clusters === 'main\n', `the cluster of release 0.1 is not what it was: ${clusters}`);
}

export const restore: Chapter = {
  name: 'restore',
  about: 'the manager is lost; a new machine with another address gets the backup, and the nodes',
  buildsOn: [service],
  async run(installation, measure) {
    const lost = installation.manager;
    await copyElsewhere(lost, installation.nodes[1]);
    await lost.run(`mkdir /mnt/elsewhere; echo 'a good passphrase' >/root/passphrase`);
    await lost.run(BACK_UP);
    const spare = await Machine.make('manager-2', '10.77.0.2', installation.grounds.base);
    for (const file of FILES) {
      await mkdir(dirname(spare.file(file)), { recursive: true });
      await copyFile(lost.file(file), spare.file(file));
    }
    await lost.cutPower();

    installation.manager = spare;
    await spare.receive(installation.package('runtime', 'cli', 'manager'));
    await spare.run(INSTALL);
    await proveFormerRelease(spare);
    await spare.run(PREPARE);
    await spare.run(STOP);
    await spare.run(RESTORE);
    // Undo the restore to get the previous state back, and then undo that to get the restored state again.
    for (const _ of ['back', 'on']) await spare.run(UNDO());
    await spare.run(`${START} --quorum-ip ${spare.address}`);
    await installation.logIn(PASSWORD);
    await installation.allBack(measure, 'the restored manager serves');
    expect((await spare.run('directorate services list')).includes('shop'), 'the restored manager has no service');
    await installation.balance('after-the-restore', '10.77.0.81');
    // The backup contains the location of the backup copies, but not the SSH key for that location.
    await giveAccess(spare, installation.nodes[1]);
    await spare.run(BACK_UP_AS_EACH_NIGHT());
  },
};
