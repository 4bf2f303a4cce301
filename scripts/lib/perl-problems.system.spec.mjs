import { expect, it } from 'vitest';
import { findPerlProblem } from './perl-problems.mjs';

const START = '# A program.\nuse strict;\nuse warnings;\n';

it('accepts a program that uses modules of perl-base, and does not run it', () => {
  expect(findPerlProblem(`${START}use POSIX ();\ndie;\n`)).toBeNull();
});

it.each([
  ['a program without warnings', 'use strict;\nprint 1;\n', /use warnings/],
  ['an undeclared variable', `${START}print $typo;\n`, /\$typo.* line 4/],
  ['a warning', `${START}my $twice;\nmy $twice;\n`, /masks earlier declaration/],
  ['a module outside perl-base', `${START}use Time::HiRes;\n`, /Can't locate Time\/HiRes/],
])('refuses %s', (_what, program, problem) => {
  expect(findPerlProblem(program)).toMatch(problem);
});
