import { cp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { build } from 'esbuild';
import { buildPages } from './build-pages.js';

const BROWSER_FILES = ['manual.css', 'page.ts', 'search-page.ts'];

/** Builds the manual into the directory `out`, and returns the files that its scripts were bundled from. */
export async function buildSite(project: string, out: string, iconSvg: string): Promise<string[]> {
  await rm(out, { recursive: true, force: true });
  await buildPages(project, out);
  await cp(join(project, 'docs/images'), join(out, 'images'), { recursive: true });
  const { metafile } = await build({
    absWorkingDir: project,
    entryPoints: BROWSER_FILES.map((file) => `apps/manual/src/browser/${file}`),
    outdir: join(out, 'assets'),
    bundle: true,
    minify: true,
    metafile: true,
    target: 'es2022',
  });
  await writeFile(join(out, 'assets/icon.svg'), iconSvg);
  return Object.keys(metafile.inputs);
}
