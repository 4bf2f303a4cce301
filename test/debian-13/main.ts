/** The part of `run.ts` that runs in namespaces of its own, so that its mounts and daemons end with it. */
import { spawnSync } from 'node:child_process';
import { mkdir, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { embedFile } from '#libs/host';
import { findSuite, INSTALL_STATE, PROJECT } from '../../lab/src/install/wishes.js';
import { provideRootWith } from './root.js';

const ENTER_ROOT = embedFile(import.meta.url, './enter-root.sh');
const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin';

const [packages = '', ...command] = process.argv.slice(2);
const root = await provideRootWith(findSuite('13'), packages.split(','), console.log);
const work = `${root}-run`;
await rm(work, { recursive: true, force: true });
await mkdir(work);
const places = [root, work, process.execPath, PROJECT, dirname(INSTALL_STATE)];
const { status } = spawnSync(
  'unshare',
  ['--mount', '--pid', '--fork', '--', 'sh', '-c', ENTER_ROOT, 'sh', ...places, ...command],
  { stdio: 'inherit', env: { ...process.env, PATH, HOME: '/root', TMPDIR: undefined } },
);
await rm(work, { recursive: true });
process.exitCode = status ?? 1;
