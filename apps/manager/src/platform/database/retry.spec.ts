import { describe, expect, it } from 'vitest';
import { messageOf } from '#libs/errors';
import { retry } from './retry.js';

function failTimes(count: number) {
  let tries = 0;
  return () => {
    tries += 1;
    return tries <= count ? Promise.reject(new Error(`failure ${tries}`)) : Promise.resolve('done');
  };
}

describe(retry.name, () => {
  it('returns the first result, and reports each error before it', async () => {
    const reported: unknown[] = [];
    expect(await retry(failTimes(2), { tries: 3, onRetry: (error) => reported.push(error) })).toBe('done');
    expect(reported).toEqual([new Error('failure 1'), new Error('failure 2')]);
  });

  it('throws the error of the last try', async () => {
    await expect(retry(failTimes(9), { tries: 3 })).rejects.toThrow('failure 3');
  });

  it('throws an error that is not transient at once', async () => {
    const isTransient = (error: unknown) => messageOf(error) === 'failure 1';
    await expect(retry(failTimes(9), { isTransient })).rejects.toThrow('failure 2');
  });

  it('gives up after its time', async () => {
    await expect(retry(failTimes(Infinity), { forMs: 0 })).rejects.toThrow('failure 1');
    await expect(retry(failTimes(Infinity), { forMs: 20, pauseMs: 50 })).rejects.toThrow(/^failure [12]$/);
  });
});
