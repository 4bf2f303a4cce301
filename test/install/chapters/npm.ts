import { mkdir, readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { LocalPrograms, mustRun, Runner } from '../../../lab/src/index.js';
import { BUILD_ENVIRONMENT } from '../../../lab/src/install/build-environment.js';
import { expect, expectEqual } from '../../../lab/src/checks/expect.js';
import { CA_FILE, type Chapter, PASSWORD } from '../../../lab/src/install/installation.js';
import { command } from '../manual.js';
import { INSTALL_STATE, PROJECT } from '../../../lab/src/install/wishes.js';

const PACK = command('npm pack');
const INSTALL = command('npm install -g');
const MOST_MB = 60;
const LIMIT_MS = 900_000;
/** The time limit for the build, which includes npm installing all build dependencies. */
export const BUILD_LIMIT_MS = 2_400_000;
const host = new Runner(new LocalPrograms());

/** npm clones, builds and packs the repository. Without a prefix it would install into the enclosing project. */
async function installFromRepository(): Promise<void> {
  const folder = join(INSTALL_STATE, 'npm-from-git');
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  const install = ['npm', 'install', '--prefix', folder, `git+file://${PROJECT.replace(/\/$/, '')}`];
  await mustRun(host, install, { cwd: folder, env: BUILD_ENVIRONMENT, timeoutMs: BUILD_LIMIT_MS });
  const first = async (...argv: [string, string]): Promise<string> =>
    (await mustRun(host, [join(folder, 'node_modules/.bin', argv[0]), argv[1]], { cwd: folder })).trim();
  const { version } = JSON.parse(await readFile(join(PROJECT, 'package.json'), 'utf8')) as { version: string };
  for (const name of ['directorate', 'directorate-agent']) expectEqual(await first(name, '--version'), version, name);
  expect((await first('directorate-manager', 'help')).includes('setup'), 'directorate-manager does not start');
  await rm(folder, { recursive: true });
}

export const npm: Chapter = {
  name: 'npm',
  about: "the archive of npm, and the repository, give the same commands to a Node.js of the machine's own",
  async run({ manager }, measure) {
    const folder = join(INSTALL_STATE, 'npm');
    await rm(folder, { recursive: true, force: true });
    await mkdir(folder, { recursive: true });
    await mustRun(host, [...PACK().split(' '), '--pack-destination', folder], {
      cwd: PROJECT,
      env: BUILD_ENVIRONMENT,
      timeoutMs: LIMIT_MS,
    });
    const [archive = ''] = await readdir(folder);
    const install = [...INSTALL().split(' '), '--prefix', folder, join(folder, archive)];
    await mustRun(host, install, { cwd: folder, env: BUILD_ENVIRONMENT, timeoutMs: LIMIT_MS });
    const size = Number.parseInt(
      await mustRun(host, ['du', '--summarize', '--block-size=MB', join(folder, 'lib')]),
      10,
    );
    measure(`${size} MB from the archive of npm pack`);
    expect(size <= MOST_MB, `npm installs ${size} MB`);

    const onManager = (...argv: string[]): Promise<string> =>
      mustRun(host, ['ip', 'netns', 'exec', manager.name, ...argv], {
        env: {
          HOME: folder,
          DIRECTORATE_AGENT_DIR: join(folder, 'agent'),
          DIRECTORATE_CLI_CONFIG: join(folder, 'cli'),
        },
        stdin: `${PASSWORD}\n`,
        timeoutMs: 60_000,
      });
    const bin = (name: string): string => join(folder, 'bin', name);
    const place = ['--url', `https://${manager.address}:7443`, '--ca-file', manager.file(CA_FILE)];
    await onManager(bin('directorate'), ...place, 'login');
    await onManager(bin('directorate'), 'health');
    expect(
      (await onManager(bin('directorate-manager'), 'help')).includes('setup'),
      'directorate-manager does not start',
    );
    // Start the agent, wait until it answers, and check that it exits on SIGTERM.
    const line = `"$0" run 2>&1 & agent=$!; until "$0" status --json | grep '"pid": *[0-9]'; do sleep 0.2; done; kill $agent; wait $agent`;
    await onManager('timeout', '50', 'sh', '-c', line, bin('directorate-agent'));
    await installFromRepository();
  },
};
