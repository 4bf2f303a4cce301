/**
 * The agent, for a kernel without IPVS, NFS and quotas. The IPVS table, its firewall marks and the NFS server
 * are the fakes that pass the
 * host's contract tests, and stores are directories that all hosts share. Nothing else is changed.
 */
import { chown, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { createLinuxHost } from '#libs/host';
import { FakeHost } from '#libs/testing';
import { EXPORT_ROOT, type Mount, nfsSource } from '#libs/storage';

const [real, fake] = [createLinuxHost(), new FakeHost()];

/** Replaces methods in the class of `port`, and returns a copy of `port` that still has the original methods. */
function replaceMethods<Port extends object>(port: Port, methods: Partial<Port>): Port {
  const prototype = Object.getPrototypeOf(port) as object;
  const original = Object.create(port, Object.getOwnPropertyDescriptors(prototype)) as Port;
  Object.assign(prototype, methods);
  return original;
}

// `driver` is the private method that chooses between netlink and ipvsadm.
replaceMethods<object>(real.ipvs, { driver: () => Promise.resolve(fake.ipvs) });
fake.ipvs.sysctls.set('drop_entry', '0').set('sloppy_tcp', '0');

for (const name of Object.getOwnPropertyNames(Object.getPrototypeOf(fake.marking))) {
  const method: unknown = Reflect.get(fake.marking, name);
  if (name !== 'constructor' && typeof method === 'function')
    replaceMethods<object>(real.marking, { [name]: method.bind(fake.marking) as unknown });
}

const modules = replaceMethods(real.modules, {
  state: (name): Promise<'loaded' | 'loadable' | 'missing'> =>
    name.startsWith('ip_vs') ? Promise.resolve('loaded') : modules.state(name),
  load: (name): Promise<void> => (name.startsWith('ip_vs') ? Promise.resolve() : modules.load(name)),
});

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

await import('../../apps/node-agent/src/main.js');
