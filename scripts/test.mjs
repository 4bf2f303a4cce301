import { useShippedNode } from './lib/runtime/use-shipped-node.mjs';

await useShippedNode();
const { runTests } = await import('./lib/test/run-tests.mjs');
process.exitCode = await runTests(process.argv.slice(2));
