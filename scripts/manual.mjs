// Builds the manual from docs/ into dist/manual. Its pages also open from the disk.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runnerImport } from 'vite';
import { ICON_SVG } from '../apps/manager/src/platform/pages/assets/icon.ts';
import { licensesOf } from './lib/package/licenses.mjs';
import { PROJECT } from './lib/project.mjs';

const OUT = join(PROJECT, 'dist/manual');

// The generator runs from its sources, so that the manual need not wait for the compiler.
const { module } = await runnerImport(join(PROJECT, 'apps/manual/src/build-site.ts'), { root: PROJECT });
const bundled = await module.buildSite(PROJECT, OUT, ICON_SVG);
writeFileSync(join(OUT, 'licenses.txt'), licensesOf(bundled, PROJECT));
console.log(`The manual is at file://${OUT}/index.html`);
