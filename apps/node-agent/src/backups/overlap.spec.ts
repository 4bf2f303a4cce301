import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { overlap } from './overlap.js';

describe('overlap', () => {
  it('holds the second step of the follower back until the leader releases it', async () => {
    const steps: string[] = [];
    await overlap(
      async (release) => {
        await setImmediate();
        steps.push('files fetched');
        await release();
        steps.push('files replaced');
      },
      async ({ released }) => {
        steps.push('dumps fetched');
        await released;
        await setImmediate();
        steps.push('databases replaced');
      },
    );
    expect(steps).toEqual(['dumps fetched', 'files fetched', 'databases replaced', 'files replaced']);
  });

  it('releases the follower when the leader succeeds without doing so', async () => {
    await expect(
      overlap(
        () => setImmediate(),
        ({ released }) => released,
      ),
    ).resolves.toBeUndefined();
  });

  it("stops the follower of a failed leader, waits for it, and reports the leader's error", async () => {
    const steps: string[] = [];
    const outcome = overlap(
      () => Promise.reject(new Error('no space')),
      async ({ released, failed }) => {
        await once(failed, 'abort');
        await setImmediate();
        steps.push('cleaned up');
        await released;
        steps.push('databases replaced');
      },
    );
    await expect(outcome).rejects.toThrow('no space');
    expect(steps).toEqual(['cleaned up']);
  });

  it('stops a leader that waits for a failed follower', async () => {
    const steps: string[] = [];
    const outcome = overlap(
      async (release) => {
        await setImmediate();
        await release();
        steps.push('files replaced');
      },
      () => Promise.reject(new Error('missing pack')),
    );
    await expect(outcome).rejects.toThrow('missing pack');
    expect(steps).toEqual([]);
  });
});
