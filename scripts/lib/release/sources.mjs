import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';

/** Bundles `contents` with the TypeScript sources of a checkout into one module, so that no build of the checkout is needed. */
export async function bundleSources(tree, contents, outfile) {
  const libs = {
    name: 'libs',
    setup: (esbuild) =>
      esbuild.onResolve({ filter: /^#libs\// }, ({ path }) => ({
        path: join(tree, path.slice(1), 'src/index.ts'),
        sideEffects: false,
      })),
  };
  await build({
    absWorkingDir: tree,
    stdin: { contents, resolveDir: tree },
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    minify: true,
    mainFields: ['module', 'main'],
    legalComments: 'none',
    logLevel: 'warning',
    banner: {
      js: "import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);",
    },
    plugins: [libs],
  });
}

/** The commander program of `directorate` and the kinds of `apply`, as the sources of a checkout define them. */
export async function loadCli(tree) {
  const dir = mkdtempSync(join(tmpdir(), 'cli-'));
  try {
    const file = join(dir, 'cli.mjs');
    const contents = `export { buildCli } from './apps/cli/src/cli.ts'; export { KINDS } from './apps/cli/src/apply/kinds.ts';`;
    await bundleSources(tree, contents, file);
    const { buildCli, KINDS } = await import(pathToFileURL(file).href);
    const streams = { out: () => undefined, err: () => undefined };
    return { program: buildCli({ environment: {}, streams }), kinds: KINDS };
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
}
