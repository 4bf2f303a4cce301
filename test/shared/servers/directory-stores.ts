/**
 * Importing this lets an agent host stores on a kernel without NFS and quotas. Its NFS server becomes the fake that
 * passes the host's contract tests, and stores become directories, which all nodes must share.
 */
import { chown, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { createLinuxHost } from '#libs/host';
import { FakeHost } from '#libs/testing';
import { EXPORT_ROOT, type Mount, nfsSource } from '#libs/storage';

const [real, fake] = [createLinuxHost(), new FakeHost()];

/** Replaces methods in the class of `port`, and returns a copy of `port` that still has the original methods. */
export function replaceMethods<Port extends object>(port: Port, methods: Partial<Port>): Port {
  const prototype = Object.getPrototypeOf(port) as object;
  const original = Object.create(port, Object.getOwnPropertyDescriptors(prototype)) as Port;
  Object.assign(prototype, methods);
  return original;
}

const storeServer = replaceMethods(real.storeServer, {
  observe: (stores, others) => fake.storeServer.observe(stores, others),
  room: (store) => fake.storeServer.room(store),
  async apply(step): Promise<void> {
    if (step.kind === 'mount-file-system') {
      const { store, target, reason } = step;
      await mkdir(target, { recursive: true });
      // A node uses its own store only once the store's directory is a mount point.
      await real.mounts.apply({ kind: 'bind', from: target, target, store: store ?? '', reason });
    }
    for (const { name, uid } of step.kind === 'make-folders' ? step.folders : []) {
      const site = join(EXPORT_ROOT, step.store ?? '', name);
      await mkdir(join(site, 'html'), { recursive: true });
      for (const path of [site, join(site, 'html')]) await chown(path, uid, uid);
    }
    if (step.kind === 'lock-folders' || step.kind === 'reset-folders') await storeServer.apply(step);
    await fake.storeServer.apply(step);
  },
});

const asNfs = new Map<string, Partial<Mount>>();
const mounts = replaceMethods(real.mounts, {
  reaches: () => Promise.resolve(true),
  list: async (): Promise<Mount[]> => (await mounts.list()).map((one) => ({ ...one, ...asNfs.get(one.target) })),
  async apply(step): Promise<void> {
    if (step.kind !== 'mount-nfs') return mounts.apply(step);
    const { servers, path, version } = step.source;
    await mounts.apply({ ...step, kind: 'bind', from: join(EXPORT_ROOT, path) });
    asNfs.set(step.target, { source: nfsSource(servers[0] ?? '', path), options: [`vers=${version}`] });
  },
});
