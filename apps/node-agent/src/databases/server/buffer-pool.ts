import { totalmem } from 'node:os';

export const readNodeMegabytes = (): number => Math.floor(totalmem() / 2 ** 20);

/**
 * Returns the size that the buffer pool gets on this node. A running MariaDB ignores the excess over the node's memory,
 * but its next start would fail.
 */
export function fitBufferPool(wantedMegabytes: number): number {
  const nodeMegabytes = readNodeMegabytes();
  return wantedMegabytes <= nodeMegabytes ? wantedMegabytes : Math.floor(nodeMegabytes / 2);
}

/** Says why the buffer pool does not get the wanted size on this node, or returns null. */
export function describeMemoryShortage(wantedMegabytes: number): string | null {
  const megabytes = fitBufferPool(wantedMegabytes);
  if (megabytes === wantedMegabytes) return null;
  return `This node has only ${readNodeMegabytes()} MiB of memory, so the buffer pool gets ${megabytes} MiB instead of ${wantedMegabytes}. Lower the memory of the database service.`;
}
