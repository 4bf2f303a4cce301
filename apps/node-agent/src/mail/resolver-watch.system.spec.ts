import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { decode, encode } from 'dns-packet';
import { describe, expect, it, onTestFinished } from 'vitest';
import { systemClock } from '../shared/clock.js';
import { createSkippingClock } from '../testing/skipping-clock.js';
import { ResolverWatch } from './resolver-watch.js';

const PATIENT = { timeout: 60_000, interval: 100 };

async function startResolver(isSilent: boolean) {
  const socket = createSocket('udp4').bind(0, '127.0.0.1');
  onTestFinished(() => void socket.close());
  await once(socket, 'listening');
  const resolver = { address: `127.0.0.1:${socket.address().port}`, isSilent, answerCount: 0 };
  socket.on('message', (query, from) => {
    if (resolver.isSilent) return;
    resolver.answerCount += 1;
    const answers = [{ type: 'NS', name: '.', data: 'root.example' } as const];
    socket.send(encode({ ...decode(query), type: 'response', answers }), from.port, from.address);
  });
  return resolver;
}

describe(ResolverWatch.name, { timeout: 120_000 }, () => {
  it('names a silent resolver until it answers again', async () => {
    const resolver = await startResolver(true);
    const watch = new ResolverWatch(systemClock, [resolver.address]);
    await expect.poll(() => watch.findSilence() ?? '', PATIENT).toContain(resolver.address);
    resolver.isSilent = false;
    await expect.poll(() => watch.findSilence(), PATIENT).toBeNull();
  });

  it('forgets a silence from an earlier time as the holder', async () => {
    const clock = createSkippingClock();
    const watch = new ResolverWatch(clock, [(await startResolver(true)).address]);
    await expect.poll(() => watch.findSilence(), PATIENT).not.toBeNull();
    clock.skip(3_600_000);
    expect(watch.findSilence()).toBeNull();
  });

  it('reports nothing while a second resolver answers', async () => {
    const [first, second] = [await startResolver(true), await startResolver(false)];
    const watch = new ResolverWatch(systemClock, [first.address, second.address]);
    const findings = new Set<string | null>();
    await expect.poll(() => (findings.add(watch.findSilence()), second.answerCount), PATIENT).toBeGreaterThan(1);
    expect([...findings]).toEqual([null]);
  });
});
