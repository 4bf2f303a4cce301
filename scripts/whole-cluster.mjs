import { useShippedNode } from './lib/runtime/use-shipped-node.mjs';

await useShippedNode();
const { runProgram } = await import('./lib/run-program.mjs');
const { WHOLE_CLUSTER } = await import('./lib/packages.mjs');
await runProgram({
  what: 'npm run whole-cluster',
  program: 'dist/test/whole-cluster/run.js',
  args: process.argv.slice(2),
  packages: WHOLE_CLUSTER,
});
