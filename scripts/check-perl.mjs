// Compiles every Perl program of the project. Usage: node scripts/check-perl.mjs
// @ts-check
import { readFileSync } from 'node:fs';
import { findPerlProblem } from './lib/perl-problems.mjs';
import { sourceFiles } from './lib/sources.mjs';

for (const { file, path } of sourceFiles(/\.pl$/)) {
  const problem = findPerlProblem(readFileSync(path, 'utf8'));
  if (problem === null) continue;
  console.log(`${file}: ${problem}`);
  process.exitCode = 1;
}
