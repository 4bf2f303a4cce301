import { describe, expect, it } from 'vitest';
import { runGuardedCheck } from './finding.js';

describe(runGuardedCheck.name, () => {
  it('names no program in the effect, because manager and agent both use it', async () => {
    expect(await runGuardedCheck('ipvsadm', () => Promise.reject(new Error('Timed out.')))).toMatchObject([
      {
        what: 'ipvsadm',
        state: 'fault',
        found: 'Timed out.',
        effect: expect.not.stringMatching(/manager|agent/) as string,
      },
    ]);
  });
});
