import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { EmbeddedRedis, whileHung } from '#libs/testing';
import { FakeClock } from '../../testing/fake-clock.js';
import { QueueWatch } from './queue-watch.js';

it("kills the manager's Redis only when it hangs", async () => {
  const dir = await mkdtemp(join(tmpdir(), 'queue-watch-'));
  const [redis, clock] = [new EmbeddedRedis({ dir }), new FakeClock()];
  onTestFinished(() => redis.stop().then(() => rm(dir, { recursive: true })));
  await redis.start();
  const watch = new QueueWatch(() => Promise.resolve(redis.socket), clock, dir);
  await mkdir(join(dir, 'directorate-redis.service'));
  await writeFile(join(dir, 'directorate-redis.service/cgroup.procs'), `${redis.pid}\n`);
  const passTime = () => {
    clock.pass(10_000);
    return watch.killIfHung();
  };

  for (let round = 0; round < 20; round += 1) {
    expect(await passTime()).toBeNull();
    await expect.poll(() => clock.sleeping, { timeout: 30_000 }).toBe(0);
  }
  await whileHung([Number(redis.pid)], async () => {
    await expect.poll(passTime, { timeout: 30_000 }).toBe('killed because it did not answer for 60 s');
  });
  await expect.poll(() => redis.restarts, { timeout: 30_000 }).toBe(1);
});
