/**
 * The installation test, which installs the packages on fresh Debian machines.
 *
 * usage: run.js [--debian 12|13] [--packages DIR] [CHAPTER…]
 */
import { chaptersNamed } from './chapters.js';
import { runIsolated } from '../../lab/src/install/isolation.js';
import { readWishes } from '../../lab/src/install/wishes.js';

function wishesOrUsage(): boolean {
  try {
    chaptersNamed(readWishes(process.argv.slice(2)).chapters);
    return true;
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    console.error('usage: npm run test:install -- [--debian 12|13] [--packages DIR] [CHAPTER…]');
    return false;
  }
}

process.exitCode = wishesOrUsage()
  ? await runIsolated(new URL('inside.js', import.meta.url), process.argv.slice(2))
  : 2;
