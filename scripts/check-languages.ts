// Lints the programs in Lua, PHP, Python and shell. Usage: npm test -- --only languages, which installs the linters.
import { findProblem } from './lib/languages/find-problem.ts';
import { findPrograms } from './lib/languages/find-programs.ts';
import { PROJECT } from './lib/project.mjs';

// Perl needs no package, so check-perl.mjs checks it in the quick tiers.
for (const program of findPrograms(PROJECT).filter(({ language }) => language !== 'perl')) {
  const problem = findProblem(program, PROJECT);
  if (problem === null) continue;
  console.log(problem);
  process.exitCode = 1;
}
