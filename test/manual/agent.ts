/**
 * The agent, for a kernel without IPVS, NFS and quotas. The IPVS table, its firewall marks and the NFS server
 * are the fakes that pass the
 * host's contract tests, and stores are directories that all hosts share. Nothing else is changed.
 */
import { createLinuxHost } from '#libs/host';
import { FakeHost } from '#libs/testing';
import { replaceMethods } from '../shared/servers/directory-stores.js';

const [real, fake] = [createLinuxHost(), new FakeHost()];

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

await import('../../apps/node-agent/src/main.js');
