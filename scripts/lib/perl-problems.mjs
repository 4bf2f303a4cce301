// @ts-check
import { spawnSync } from 'node:child_process';

/** Nodes may have only Debian's `perl-base`. Other systems have no such directory, and keep all their modules. */
const ONLY_PERL_BASE = 'BEGIN { my @base = grep { m{/perl-base$} } @INC; @INC = @base if @base }';

/**
 * Compiles a Perl program without running it.
 *
 * @param {string} program
 * @returns {string | null} The errors and warnings, if there are any.
 */
export function findPerlProblem(program) {
  if (!/^(#.*\n|\n)*use strict;\nuse warnings;\n/.test(program)) return 'Start with "use strict;" and "use warnings;".';
  const input = `${ONLY_PERL_BASE}\n# line 1\n${program}`;
  const { error, status, stderr } = spawnSync('/usr/bin/perl', ['-c'], { input, encoding: 'utf8', env: {} });
  if (error !== undefined) throw error;
  return status === 0 && stderr === '- syntax OK\n' ? null : stderr.trim();
}
