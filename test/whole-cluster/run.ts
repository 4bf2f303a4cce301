/** Tests all parts of the product together, installed from the packages. See `README.md`. */
import { messageOf } from '#libs/errors';
import { runIsolated } from '../../lab/src/install/isolation.js';
import { planStages } from './guide/progress.js';
import { readOptions, USAGE } from './options.js';
import { selectTrials } from './trials/catalogue.js';

const args = process.argv.slice(2);

function areArgumentsValid(): boolean {
  try {
    const options = readOptions(args);
    if (options.followsGuides) planStages(options.trials, []);
    else selectTrials(options);
    return true;
  } catch (error) {
    console.error(`${messageOf(error)}\n${USAGE}`);
    return false;
  }
}

process.exitCode = areArgumentsValid() ? await runIsolated(new URL('prepare.js', import.meta.url), args) : 2;
