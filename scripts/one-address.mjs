import { useShippedNode } from './lib/runtime/use-shipped-node.mjs';

await useShippedNode();
const { runProgram } = await import('./lib/run-program.mjs');
const { ONE_ADDRESS } = await import('./lib/packages.mjs');
await runProgram({
  what: 'npm run one-address',
  program: 'dist/test/one-address/run.js',
  args: process.argv.slice(2),
  packages: ONE_ADDRESS,
});
