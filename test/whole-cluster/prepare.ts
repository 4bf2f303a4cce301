/**
 * Does everything that needs the Internet, and then starts `main.ts` in the network namespace of the switch, from where
 * it reaches the cluster and nothing else.
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { LocalPrograms, mustRun, Runner } from '../../lab/src/index.js';
import { fetchUserModeLinux } from '../../lab/src/kernel/user-mode-linux.js';
import { prepare } from '../../lab/src/install/grounds.js';
import { makeSwitch, SWITCH, visitor } from '../../lab/src/install/machine.js';
import { INSTALL_STATE } from '../../lab/src/install/wishes.js';
import { findOrInstallWeed } from '../shared/s3-server.js';
import { FORMER_RELEASE, VISITOR_NETWORK } from './cluster/layout.js';
import { fetchWordpress } from './guide/wordpress.js';
import { PACEMAKER_PACKAGES } from './pacemaker/configuration.js';
import { readOptions } from './options.js';
import { fetchRelease } from '../../lab/src/install/released-packages.js';

const args = process.argv.slice(2);
const peerPackages = readOptions(args).trials.includes('store-pause') ? PACEMAKER_PACKAGES : [];
const grounds = await prepare(readOptions(args), console.log, peerPackages);
await fetchUserModeLinux(new Runner(new LocalPrograms()), join(INSTALL_STATE, '..'));
await fetchWordpress();
if (readOptions(args).trials.includes('disaster-recovery')) await findOrInstallWeed();
if (readOptions(args).trials.includes('release-upgrade')) await fetchRelease(FORMER_RELEASE, console.log);
await makeSwitch();
await mustRun(visitor, ['ip', 'route', 'add', 'local', VISITOR_NETWORK, 'dev', 'lo']);

const main = [process.execPath, '--enable-source-maps', fileURLToPath(new URL('main.js', import.meta.url))];
const { status } = spawnSync('nsenter', [`--net=/run/netns/${SWITCH}`, ...main, JSON.stringify(grounds), ...args], {
  stdio: 'inherit',
});
process.exit(status ?? 1);
