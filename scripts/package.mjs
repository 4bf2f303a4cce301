// Builds the packages for Debian 12 and newer:
//   npm run package [-- --arch amd64|arm64] [--out DIR] [NAME…]      (default: all, for this machine, into dist/packages)
// It needs dpkg-deb, and the network the first time. DIRECTORATE_NODE_SOURCE says where Node.js comes from.
import { cpSync, mkdirSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { run } from './lib/process.mjs';
import { PROJECT, Refusal } from './lib/project.mjs';
import { useShippedNode } from './lib/runtime/use-shipped-node.mjs';

await useShippedNode();
const { ensureBuilt } = await import('./lib/ensure-built.mjs');
const { PACKAGES, PROCESSORS } = await import('./lib/package/contents.mjs');
const { makeDeb } = await import('./lib/package/deb.mjs');

const [OWN] = Object.entries(PROCESSORS).find(([, name]) => name === process.arch) ?? [];

try {
  await main();
} catch (error) {
  const isMisused = String(error.code).startsWith('ERR_PARSE_ARGS');
  console.error(error instanceof Refusal || isMisused ? error.message : error);
  process.exitCode = isMisused ? 2 : 1;
}

async function main() {
  const { values, positionals } = parseArgs({
    options: { arch: { type: 'string', default: OWN }, out: { type: 'string' } },
    allowPositionals: true,
  });
  const architecture = values.arch;
  if (!(architecture in PROCESSORS)) {
    throw new Refusal(`Packages can be built for ${Object.keys(PROCESSORS).join(' and ')}. Choose one with --arch.`);
  }
  const names = positionals.length === 0 ? Object.keys(PACKAGES) : positionals;
  const strange = names.find((name) => !(name in PACKAGES));
  if (strange !== undefined) {
    throw new Refusal(`There is no package ${strange}. Choose from ${Object.keys(PACKAGES).join(', ')}.`);
  }
  const out = resolve(values.out ?? join(PROJECT, 'dist/packages'));
  mkdirSync(out, { recursive: true });
  await ensureBuilt();
  const epochSeconds = await commitTime();
  const work = mkdtempSync(join(tmpdir(), 'directorate-package-'));
  try {
    const make = async (name, architecture, out) => {
      const { fill, ...facts } = PACKAGES[name];
      const root = join(work, architecture, name);
      cpSync(join(PROJECT, 'packaging', name), root, { recursive: true, verbatimSymlinks: true });
      cpSync(join(PROJECT, 'packaging/preinst'), join(root, 'DEBIAN/preinst'));
      await fill(root, PROCESSORS[architecture], make);
      const file = await makeDeb(root, { architecture, ...facts, out, epochSeconds });
      rmSync(root, { recursive: true });
      return file;
    };
    for (const name of names) {
      const file = await make(name, architecture, out);
      console.log(`${(statSync(file).size / 1e6).toFixed(1).padStart(5)} MB  ${file}`);
    }
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

/** The modification time for all files in the packages. */
async function commitTime() {
  if (process.env.SOURCE_DATE_EPOCH) return process.env.SOURCE_DATE_EPOCH;
  const { status, output } = await run('git', ['log', '-1', '--format=%ct'], { cwd: PROJECT });
  if (status !== 0)
    throw new Refusal(
      "This is not a git checkout. Set SOURCE_DATE_EPOCH to the release's time, in seconds since 1970.",
    );
  return output.trim();
}
