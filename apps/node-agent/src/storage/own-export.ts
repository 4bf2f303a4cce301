import { setTimeout as sleep } from 'node:timers/promises';
import type { DocumentSections } from '#libs/contracts';
import type { Host } from '#libs/host';
import { mountAt, stagedAt, usedAt } from '#libs/storage';
import type { MountEvents } from './mount-events.js';

const SITES_MS = 20_000;
const FLUSH_MS = 10_000;

/**
 * Stops the sites and unmounts the stores that this node both hosts and mounts by NFS. This must precede the end of its
 * NFS server. Otherwise buffered writes are lost, and the shutdown waits for a server that never returns.
 */
export async function unmountOwnExport(
  host: Pick<Host, 'mounts' | 'commands'>,
  events: Pick<MountEvents, 'apply'>,
  { mounts = [], stores = [] }: DocumentSections,
  stopSites: () => Promise<void>,
): Promise<void> {
  for (const { id, name, source } of mounts) {
    if (source.kind !== 'nfs' || !stores.some((store) => store.id === id)) continue;
    const [table, target] = [await host.mounts.list(), usedAt(name)];
    const unmount = (path: string): Promise<void> =>
      events.apply({ kind: 'unmount', store: name, target: path, isLazy: true, reason: 'this node shuts down' }, false);
    if (mountAt(table, stagedAt(name)) !== undefined) await unmount(stagedAt(name));
    if (mountAt(table, target) === undefined) continue;
    await Promise.race([stopSites().catch(() => undefined), sleep(SITES_MS, undefined, { ref: false })]);
    // A process that waits for NFS may survive its timeout.
    const flush = host.commands.run({ program: 'sync', args: ['-f', target], timeoutMs: FLUSH_MS });
    try {
      await Promise.race([flush, sleep(FLUSH_MS, undefined, { ref: false })]);
    } finally {
      await unmount(target);
    }
  }
}
