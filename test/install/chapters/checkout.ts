import { copyFile } from 'node:fs/promises';
import { LocalPrograms, mustRun, Runner } from '../../../lab/src/index.js';
import { expect } from '../../../lab/src/checks/expect.js';
import { BUILD_ENVIRONMENT } from '../../../lab/src/install/build-environment.js';
import { CA_FILE, type Chapter } from '../../../lab/src/install/installation.js';
import { Machine } from '../../../lab/src/install/machine.js';
import { block, command } from '../manual.js';
import { untilSucceeds } from '../../../lab/src/install/until-succeeds.js';
import { PROJECT } from '../../../lab/src/install/wishes.js';
import { BUILD_LIMIT_MS } from './npm.js';

const [ADD_USER = '', BUILD = '', SET_UP = ''] = block('adduser --system');
const RUN_REDIS = command('redis-server /etc/directorate/redis.conf');
const RUN_MANAGER = command('node dist/apps/manager/src/main.js serve');
const RUN_AGENT = command('node dist/bundle/agent.mjs run');
const DIRECTORY = '/opt/directorate';
const SUPERVISE = `systemd-run --working-directory=${DIRECTORY} --property=Restart=always`;
const host = new Runner(new LocalPrograms());

export const checkout: Chapter = {
  name: 'checkout',
  about: 'a manager and an agent run from a checkout, without packages',
  isByName: true,
  async run({ grounds }) {
    const machine = await Machine.make('checkout', '10.77.0.4', grounds.base);
    await machine.run(
      'apt install --no-install-recommends postgresql redis-server ipvsadm iputils-arping libatomic1 publicsuffix',
    );
    await copyFile(process.execPath, machine.file('usr/local/bin/node'));
    await mustRun(host, ['git', 'clone', '--depth=1', `file://${PROJECT}`, machine.file(DIRECTORY)], {
      timeoutMs: BUILD_LIMIT_MS,
    });
    await machine.run(ADD_USER);
    // The machines cannot reach the npm registry, so the host builds on the machine's disk.
    await mustRun(host, ['sh', '-c', BUILD], {
      cwd: machine.file(DIRECTORY),
      env: BUILD_ENVIRONMENT,
      timeoutMs: BUILD_LIMIT_MS,
    });
    const output = await machine.run(`cd ${DIRECTORY} && ${SET_UP}`);
    const [, password] = /one-time password (\S+)/.exec(output) ?? [];
    expect(password !== undefined, `the setup printed no password: ${output}`);

    await machine.run('install -d -o directorate /run/directorate');
    await machine.run(`${SUPERVISE} --uid=directorate ${RUN_REDIS()}`);
    await machine.run(
      `${SUPERVISE} --uid=directorate --property=EnvironmentFile=/etc/directorate/manager.env ${RUN_MANAGER()}`,
    );
    await machine.run(`${SUPERVISE} ${RUN_AGENT()}`);
    const login = `--url https://${machine.address}:7443 --ca-file ${CA_FILE} login`;
    await untilSucceeds(machine, `echo '${password}' | node ${DIRECTORY}/dist/bundle/cli.mjs ${login}`);
    await untilSucceeds(machine, `node ${DIRECTORY}/dist/bundle/agent.mjs setup | grep dk1`);
    await machine.cutPower();
  },
};
