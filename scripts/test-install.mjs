import { useShippedNode } from './lib/runtime/use-shipped-node.mjs';

await useShippedNode();
const { runProgram } = await import('./lib/run-program.mjs');
const { INSTALL } = await import('./lib/packages.mjs');
await runProgram({
  what: 'npm run test:install',
  program: 'dist/test/install/run.js',
  args: process.argv.slice(2),
  packages: INSTALL,
});
