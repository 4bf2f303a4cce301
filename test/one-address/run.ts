/** Tests the smallest installation from the packages: one rented server with one address. */
import { runIsolated } from '../../lab/src/install/isolation.js';
import { runProgram } from '../units/runner.js';
import { readOptions, SCENARIO, USAGE } from './options.js';

process.exitCode = await runProgram({
  usage: USAGE,
  units: [SCENARIO],
  select: readOptions,
  run: (_options, args) => runIsolated(new URL('main.js', import.meta.url), args),
});
