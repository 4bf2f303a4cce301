// @ts-check
// This module and all that it imports must run on Debian 12's Node.js 18, and without node_modules.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { npmPackage } from '../package/npm-package.mjs';
import { installPackages } from '../packages.mjs';
import { Refusal } from '../project.mjs';
import { NODE, provideNode } from './provide-node.mjs';

/** @type {readonly NodeJS.Signals[]} */
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'];

/**
 * Returns only on the Node.js version that the packages ship. On any other, it fetches that version, runs the script
 * again on it, and ends as the script did. Import the rest of the script afterwards, because it may use newer syntax.
 */
export async function useShippedNode() {
  if (process.versions.node === NODE.version) {
    putFirstInPath(process.execPath);
    return;
  }
  try {
    if (process.platform !== 'linux' || !(`node-linux-${process.arch}` in NODE.integrity)) refuseOlderNode();
    else await runAgain(await installNode());
  } catch (error) {
    console.error(error instanceof Refusal ? error.message : error);
    process.exit(1);
  }
}

/** Where no packages exist, the checkout can still be built, for example to install the command line. */
function refuseOlderNode() {
  const least = Number.parseInt(NODE.version, 10);
  if (Number.parseInt(process.versions.node, 10) >= least) return;
  throw new Refusal(`Directorate needs Node.js ${least} or newer, and this is ${process.versions.node}: install it.`);
}

/** @param {string} node */
function putFirstInPath(node) {
  const directories = process.env['PATH']?.split(':') ?? [];
  const first = directories.map((directory) => join(directory, 'node')).find((path) => existsSync(path));
  if (first !== undefined && realpathSync(first) === realpathSync(node)) return;
  process.env['PATH'] = [dirname(node), ...directories].join(':');
}

/** @returns {Promise<string>} The path of the program. */
async function installNode() {
  const { directory } = await provideNode(process.arch, { isForScripts: true });
  const bin = join(directory, 'bin');
  // A runtime without npm gets its own, because that of Debian 12 ignores `allowScripts` in package.json.
  for (const name of ['npm', 'npx'].filter((one) => !existsSync(join(bin, one)))) {
    const npm = await npmPackage({ name: 'npm', ...NODE.npm });
    rmSync(join(bin, name), { force: true });
    symlinkSync(relative(bin, join(npm, `bin/${name}-cli.js`)), join(bin, name));
  }
  const node = join(bin, 'node');
  const readVersion = () => {
    const { error, stdout, stderr } = spawnSync(node, ['--version'], { encoding: 'utf8' });
    return error?.message ?? (stdout.trim() || stderr.trim());
  };
  if (readVersion().includes('libatomic.so')) {
    if (process.getuid?.() !== 0) throw new Refusal('Node.js needs the package libatomic1: install it as root.');
    await installPackages(['libatomic1']);
  }
  const version = readVersion();
  if (version !== `v${NODE.version}`) {
    throw new Refusal(`${node} is not a working Node.js ${NODE.version}. It answers --version with: ${version}`);
  }
  return node;
}

/** @param {string} node */
async function runAgain(node) {
  putFirstInPath(node);
  const child = spawn(node, process.argv.slice(1), { stdio: 'inherit' });
  for (const name of SIGNALS) process.on(name, () => child.kill(name));
  const [code, signal] = /** @type {[number, NodeJS.Signals | null]} */ (await once(child, 'exit'));
  if (signal === null) process.exit(code);
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
  // Node.js ignores some signals, such as SIGPIPE.
  process.exit(128 + constants.signals[signal]);
}
