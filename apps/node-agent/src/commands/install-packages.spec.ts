import { describe, expect, it, vi } from 'vitest';
import { FakeSystem } from '#libs/testing';
import { installPackages } from './install-packages.js';

function nodeLacking(...missing: string[]) {
  const system = new FakeSystem();
  const findMissing = () => Promise.resolve(missing.filter((name) => !system.installed.includes(name)));
  const findMissingOf = (sets: readonly string[]) =>
    Promise.resolve(sets.includes('voter') && !system.installed.includes('etcd-server') ? ['etcd-server'] : []);
  return {
    system,
    findMissing,
    findMissingOf,
    listUnwantedUnits: () => [],
    findConflicts: () => Promise.resolve([]),
    restartPhp: vi.fn(() => Promise.resolve()),
  };
}

describe('installing packages', () => {
  it('installs only what was asked for and is missing', async () => {
    const node = nodeLacking('php8.2-mysql', 'socat');
    await installPackages(node, { packages: ['php8.2-mysql', 'telnetd'] });
    expect(node.system.installed).toEqual(['php8.2-mysql']);
    expect(node.restartPhp).toHaveBeenCalledOnce();
  });

  it('installs the packages of a set in advance, and only once', async () => {
    const node = nodeLacking('socat');
    expect(await installPackages(node, { packages: [], sets: ['voter'] })).toEqual({ installed: ['etcd-server'] });
    expect(await installPackages(node, { packages: [], sets: ['voter'] })).toEqual({ installed: [] });
  });

  it('goes on if a source cannot be reached, and fails with the words of apt', async () => {
    const node = nodeLacking('socat');
    node.system.listFault = 'Could not resolve the mirror';
    node.system.installFault = 'E: You do not have enough free space';
    await expect(installPackages(node, { packages: ['socat'] })).rejects.toThrow(/free space.*Could not resolve/);
    node.system.installFault = null;
    expect(await installPackages(node, { packages: ['socat'] })).toEqual({ installed: ['socat'] });
  });

  it('names the installed packages that are in the way', async () => {
    const node = { ...nodeLacking('postfix'), findConflicts: () => Promise.resolve(['exim4-config']) };
    node.system.installFault = 'E: Packages need to be removed but remove is disabled.';
    await expect(installPackages(node, { packages: ['postfix'] })).rejects.toThrow('apt remove exim4-config');
  });

  it('names the command for a host that the agent does not manage', async () => {
    const node = nodeLacking('socat');
    node.system.able = [];
    await expect(installPackages(node, { packages: ['socat'] })).rejects.toThrow('apt install socat');
    expect(node.system.installed).toEqual([]);
  });
});
