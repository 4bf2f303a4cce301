// Compiles every Perl program of the project. Usage: node scripts/check-perl.mjs
// @ts-check
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findPrograms } from './lib/languages/find-programs.ts';
import { findPerlProblem } from './lib/perl-problems.mjs';
import { PROJECT } from './lib/project.mjs';

for (const { file } of findPrograms(PROJECT).filter(({ language }) => language === 'perl')) {
  const problem = findPerlProblem(readFileSync(join(PROJECT, file), 'utf8'));
  if (problem === null) continue;
  console.log(`${file}: ${problem}`);
  process.exitCode = 1;
}
