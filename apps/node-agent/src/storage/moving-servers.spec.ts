import { expect, it, vi } from 'vitest';
import type { MountedStore } from '#libs/contracts';
import { usedAt } from '#libs/storage';
import { MovingServers } from './moving-servers.js';

const [FLOATING, HOLDER, HOLDER_ELSEWHERE] = ['10.0.0.200', '10.0.0.52', '10.0.1.52'];
const storeAt = (servers: string[], version: '4.1' | '4.2'): MountedStore => ({
  id: '1',
  name: 'main',
  source: { kind: 'nfs', servers, formerServers: [HOLDER], path: '/main', version, fsid: 1 },
});
const WITH_REPLICA = storeAt([FLOATING], '4.1');
const WITHOUT_REPLICA = storeAt([HOLDER, HOLDER_ELSEWHERE], '4.2');

/** Creates a node whose store is mounted from `server`. Only the address `reached` accepts its connections. */
function createNode(server: string, reached?: string) {
  const options = [server === FLOATING ? 'vers=4.1' : 'vers=4.2'];
  const mount = { target: usedAt('main'), device: '0:50', type: 'nfs4', source: `${server}:/main`, options };
  const redirect = vi.fn((_from: string, _to: string) => Promise.resolve());
  const reaches = (one: string) => Promise.resolve(one === reached);
  return { redirect, moving: new MovingServers({ list: () => Promise.resolve([mount]), reaches, redirect }) };
}

it('keeps the old mount of a store that gains a replica until the new server answers', async () => {
  const { moving, redirect } = createNode(HOLDER);
  expect((await moving.resolve(WITH_REPLICA, false)).source).toMatchObject({ servers: [HOLDER], version: '4.2' });
  expect(redirect).not.toHaveBeenCalled();
});

it('redirects open files at once when a store loses its replica, and lets requests wait for the new server', async () => {
  const { moving, redirect } = createNode(FLOATING);
  const { source } = await moving.resolve(WITHOUT_REPLICA, false);
  expect(source).toMatchObject({ servers: [FLOATING], version: '4.1', isFloating: true });
  expect(redirect.mock.calls).toEqual([[FLOATING, HOLDER]]);
});

it('redirects them again if the new server answers only at another address', async () => {
  const { moving, redirect } = createNode(FLOATING, HOLDER_ELSEWHERE);
  expect(await moving.resolve(WITHOUT_REPLICA, false)).toEqual(WITHOUT_REPLICA);
  expect(redirect).toHaveBeenLastCalledWith(HOLDER, HOLDER_ELSEWHERE);
});

it('redirects a hanging mount back if the store has a replica again', async () => {
  const { moving, redirect } = createNode(FLOATING, FLOATING);
  await moving.resolve(WITH_REPLICA, false);
  expect(redirect).not.toHaveBeenCalled();
  await moving.resolve(WITH_REPLICA, true);
  expect(redirect.mock.calls).toEqual([[HOLDER, FLOATING]]);
});

it('repeats the redirect of open files until it succeeds', async () => {
  const { moving, redirect } = createNode(HOLDER, FLOATING);
  redirect.mockRejectedValueOnce(new Error('no end after 3000 ms'));
  expect(await moving.resolve(WITH_REPLICA, false)).toEqual(WITH_REPLICA);
  expect(redirect.mock.calls).toEqual([
    [HOLDER, FLOATING],
    [HOLDER, FLOATING],
  ]);
});

it('mounts from the new server even if the kernel cannot redirect', async () => {
  const { moving, redirect } = createNode(FLOATING, HOLDER);
  redirect.mockRejectedValue(new Error('ENOENT'));
  expect(await moving.resolve(WITHOUT_REPLICA, false)).toEqual(WITHOUT_REPLICA);
});
