/**
 * The agent, for a kernel without NFS. Where it would mount an NFS export, it bind-mounts the local directory with the
 * export's path. Nothing else is changed.
 */
import { LinuxMounts, SpawnRunner } from '#libs/host';
import { type Mount, type MountStep, nfsSource } from '#libs/storage';

const { apply, list } = Object.getOwnPropertyDescriptors(LinuxMounts.prototype);
const real = Object.defineProperties(new LinuxMounts(new SpawnRunner()), { apply, list });
const asNfs = new Map<string, Partial<Mount>>();

LinuxMounts.prototype.apply = async (step: MountStep): Promise<void> => {
  if (step.kind !== 'mount-nfs') return real.apply(step);
  const { servers, path, version } = step.source;
  await real.apply({ ...step, kind: 'bind', from: path });
  asNfs.set(step.target, { source: nfsSource(servers[0] ?? '', path), options: [`vers=${version}`] });
};
LinuxMounts.prototype.list = async () => (await real.list()).map((mount) => ({ ...mount, ...asNfs.get(mount.target) }));

await import('../../../apps/node-agent/src/main.js');
