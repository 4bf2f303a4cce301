/** Tests all parts of the product together, installed from the packages. See `README.md`. */
import { runIsolated } from '../../lab/src/install/isolation.js';
import { runProgram } from '../units/runner.js';
import { planStages, STAGES } from './guide/progress.js';
import { readOptions, USAGE } from './options.js';
import { ROUTED_PROVIDER } from './routed/scenario.js';
import { selectTrials, TRIALS } from './trials/catalogue.js';

process.exitCode = await runProgram({
  usage: USAGE,
  units: [...TRIALS, ROUTED_PROVIDER, ...STAGES.map(({ name, about }) => ({ name, about: `with --guides: ${about}` }))],
  select: (args) => {
    const options = readOptions(args);
    if (options.isRouted) return [ROUTED_PROVIDER];
    return options.followsGuides ? planStages(options.trials, []) : selectTrials(options);
  },
  run: (_units, args) => runIsolated(new URL('prepare.js', import.meta.url), args),
});
