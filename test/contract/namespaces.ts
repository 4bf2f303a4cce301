import { execFile } from 'node:child_process';
import { mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { inlineEmbeddedFiles } from '#libs/host';

export const run = promisify(execFile);
const libs = resolve(import.meta.dirname, '../../libs');
export const [here, beside] = [`dtest-${process.pid}a`, `dtest-${process.pid}b`];
export const ip = (...args: string[]): Promise<unknown> => run('ip', args);

export async function canMakeNamespaces(): Promise<boolean> {
  const made = await ip('netns', 'add', here).catch(() => false);
  if (made === false) return false;
  await ip('netns', 'del', here);
  return true;
}

async function bundle(program: string, outfile: string): Promise<void> {
  const toSource = ({ path }: { path: string }) => ({ path: join(libs, path.slice('#libs/'.length), 'src/index.ts') });
  await build({
    entryPoints: [program],
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    outfile,
    logLevel: 'error',
    banner: {
      js: "import { createRequire as makeRequire } from 'node:module'; const require = makeRequire(import.meta.url);",
    },
    plugins: [
      inlineEmbeddedFiles,
      { name: 'libs', setup: (esbuild) => esbuild.onResolve({ filter: /^#libs\// }, toSource) },
    ],
  });
}

/** Runs several ip(8) commands in a namespace with one process. */
export async function ipBatch(namespace: string, ...commands: string[]): Promise<void> {
  const running = run('ip', ['-n', namespace, '-batch', '-']);
  running.child.stdin?.end(`${commands.join('\n')}\n`);
  await running;
}

/** Joins the two namespaces by a veth pair, with an `eth0` in each. */
export async function connectNamespaces(): Promise<void> {
  await ip('-n', here, 'link', 'add', 'eth0', 'type', 'veth', 'peer', 'name', 'eth0', 'netns', beside);
  for (const [namespace, host] of [
    [here, '2'],
    [beside, '3'],
  ] as const) {
    await ipBatch(
      namespace,
      'link set lo up',
      'link set eth0 up',
      `addr add 10.97.0.${host}/24 dev eth0`,
      `addr add fd97::${host}/64 dev eth0 nodad`,
    );
  }
}

/**
 * Creates the namespaces and bundles a program from `test/contract` as `contract.mjs` in a new directory, which it
 * returns.
 */
export async function setUp(program: string): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'directorate-contract-'));
  await symlink(resolve(libs, '../node_modules'), join(directory, 'node_modules'));
  await bundle(resolve(import.meta.dirname, program), join(directory, 'contract.mjs'));
  for (const namespace of [here, beside]) await ip('netns', 'add', namespace);
  await connectNamespaces();
  return directory;
}

export async function tearDown(directory: string): Promise<void> {
  for (const namespace of [here, beside]) await ip('netns', 'del', namespace).catch(() => undefined);
  await rm(directory, { recursive: true });
}
