import { refuseOldNode } from './lib/node-version.mjs';

refuseOldNode();
const { runProgram } = await import('./lib/run-program.mjs');
const { ONE_ADDRESS } = await import('./lib/packages.mjs');
await runProgram({
  what: 'npm run one-address',
  program: 'dist/test/one-address/run.js',
  args: process.argv.slice(2),
  packages: ONE_ADDRESS,
});
