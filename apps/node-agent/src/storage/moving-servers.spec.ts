import { expect, it, vi } from 'vitest';
import type { MountedStore } from '#libs/contracts';
import { usedAt } from '#libs/storage';
import { MovingServers } from './moving-servers.js';

const [FLOATING, HOLDER] = ['10.0.0.200', '10.0.0.52'];
const WITHOUT_REPLICA: MountedStore = {
  id: '1',
  name: 'main',
  source: { kind: 'nfs', servers: [HOLDER], formerServers: [], path: '/main', version: '4.2', fsid: 1 },
};

/** Resolves a store that has lost its replica, and is still mounted from its floating address. */
function resolveStore(redirect: () => Promise<void>, isHolderReached = true): Promise<MountedStore> {
  const mount = {
    target: usedAt('main'),
    device: '0:50',
    type: 'nfs4',
    source: `${FLOATING}:/main`,
    options: ['vers=4.1'],
  };
  const mounts = { list: () => Promise.resolve([mount]), reaches: () => Promise.resolve(isHolderReached), redirect };
  return new MovingServers(mounts).resolve(WITHOUT_REPLICA);
}

it('keeps the old mount until the new server answers', async () => {
  const redirect = vi.fn(() => Promise.resolve());
  expect((await resolveStore(redirect, false)).source).toMatchObject({ servers: [FLOATING], version: '4.1' });
  expect(redirect).not.toHaveBeenCalled();
});

it('repeats the redirect of open files until it succeeds', async () => {
  const redirect = vi.fn(() => Promise.resolve()).mockRejectedValueOnce(new Error('no end after 3000 ms'));
  expect(await resolveStore(redirect)).toEqual(WITHOUT_REPLICA);
  expect(redirect.mock.calls).toEqual([
    [FLOATING, HOLDER],
    [FLOATING, HOLDER],
  ]);
});

it('mounts from the new server even if the kernel cannot redirect', async () => {
  expect(await resolveStore(() => Promise.reject(new Error('ENOENT')))).toEqual(WITHOUT_REPLICA);
});
