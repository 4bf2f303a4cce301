import { createHash } from 'node:crypto';
import { cpSync, existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { bin, logFile, PROJECT, Refusal } from './project.mjs';
import { run, tail } from './process.mjs';
import { sourceFiles } from './sources.mjs';
import { LEDGER } from './test/ledger.mjs';

const SETTINGS = ['package.json', 'package-lock.json', 'tsconfig.json', 'tsconfig.build.json', 'nest-cli.json'];
const SOURCE = /(?<!\.spec|\.e2e-spec)\.(ts|tsx|m?js|json|css|html|pl|php|sh|lua|py)$/;
const MANUAL_GENERATOR = /^(apps\/manual\/|scripts\/manual\.mjs$)/;
/** What the manual is built from, besides its generator and docs/. */
const MANUAL_SOURCES = [
  'CHANGELOG.md',
  'apps/manager/src/platform/pages/assets/icon.ts',
  'scripts/lib/package/licenses.mjs',
];

/**
 * The parts that are built independently, so that a change in docs/ does not compile the programs again. Each has a
 * stamp with the hash of the files that it was built from.
 */
function listParts() {
  const sources = sourceFiles(SOURCE).map(({ file }) => file);
  const docs = globSync('docs/**/*.{md,png,svg,json,1}', { cwd: PROJECT });
  return [
    {
      stamp: join(PROJECT, 'dist/.built-from'),
      hash: hashFiles(sources.filter((file) => file !== LEDGER && !MANUAL_GENERATOR.test(file))),
      // The panel is built from the sources, so it need not wait for the compiler, which uses only one CPU.
      make: () => awaitAll([buildPrograms(), must(process.execPath, ['scripts/panel.mjs'], 'panel')]),
    },
    {
      stamp: join(PROJECT, 'dist/.manual-built-from'),
      hash: hashFiles([...MANUAL_SOURCES, ...docs, ...sources.filter((file) => MANUAL_GENERATOR.test(file))]),
      make: () => must(process.execPath, ['scripts/manual.mjs'], 'manual-build'),
    },
  ];
}

function hashFiles(files) {
  const hash = createHash('sha256').update(process.versions.node);
  for (const file of [...SETTINGS, ...files].sort()) {
    hash.update(`\0${file}\0`).update(readFileSync(join(PROJECT, file)));
  }
  return hash.digest('hex');
}

const isOutdated = ({ stamp, hash }) => !existsSync(stamp) || readFileSync(stamp, 'utf8') !== hash;

export function isBuilt() {
  return !listParts().some(isOutdated);
}

/** Builds the programs with the panel, and the manual, as far as they are outdated. */
export async function build() {
  mkdirSync(join(PROJECT, 'dist'), { recursive: true });
  await awaitAll(listParts().filter(isOutdated).map(buildPart));
}

async function buildPart({ stamp, hash, make }) {
  rmSync(stamp, { force: true });
  await make();
  writeFileSync(stamp, hash);
}

/** Waits for all builds even if one fails, so that nothing still writes to dist afterwards. */
async function awaitAll(builds) {
  const failure = (await Promise.allSettled(builds)).find(({ status }) => status === 'rejected');
  if (failure !== undefined) throw failure.reason;
}

async function buildPrograms() {
  await must(bin('nest'), ['build', 'manager'], 'build');
  copyEmbeddedFiles();
  await must(process.execPath, ['scripts/bundle.mjs'], 'bundle');
}

/** The compiler leaves out the files that modules read with `embedFile`. */
function copyEmbeddedFiles() {
  for (const { file, path } of sourceFiles(/\.(js|css|html|pl|php|sh|lua|py)$/)) {
    if (!/^(apps\/panel|apps\/manual|packaging|scripts)\//.test(file)) cpSync(path, join(PROJECT, 'dist', file));
  }
}

async function must(program, args, name) {
  const { status, output } = await run(program, args, { cwd: PROJECT, logFile: logFile(name), timeoutMs: 1_200_000 });
  if (status !== 0) throw new Refusal(`The ${name} failed (${logFile(name)}):\n${tail(output, 30)}`);
}
