import { useShippedNode } from './lib/runtime/use-shipped-node.mjs';

await useShippedNode();
const { ensureBuilt } = await import('./lib/ensure-built.mjs');
const { Refusal } = await import('./lib/project.mjs');
try {
  await ensureBuilt();
} catch (error) {
  console.error(error instanceof Refusal ? error.message : error);
  process.exitCode = 1;
}
