import { useShippedNode } from './lib/runtime/use-shipped-node.mjs';

await useShippedNode();
const { start } = await import('./lib/start.mjs');
await start(process.argv.slice(2));
