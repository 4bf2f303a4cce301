/** The installation test, which installs the packages on fresh Debian machines. */
import { runIsolated } from '../../lab/src/install/isolation.js';
import { readWishes } from '../../lab/src/install/wishes.js';
import { runProgram } from '../units/runner.js';
import { CHAPTERS, chaptersNamed, MANUALS_CHECK } from './chapters.js';

process.exitCode = await runProgram({
  usage: 'usage: npm run test:install -- list | [--debian 12|13] [--packages DIR] [CHAPTER…]',
  units: [...CHAPTERS, MANUALS_CHECK],
  select: (args) => chaptersNamed(readWishes(args).chapters),
  run: (_chapters, args) => runIsolated(new URL('inside.js', import.meta.url), args),
});
