/**
 * Runs a command in this checkout, on Debian 13 instead of the host's system.
 * Usage: node dist/test/debian-13/run.js PACKAGE,… COMMAND…
 */
import { runIsolated } from '../../lab/src/install/isolation.js';

process.exitCode = await runIsolated(new URL('main.js', import.meta.url), process.argv.slice(2));
