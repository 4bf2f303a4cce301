import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { withoutSecrets } from './without-secrets.js';

describe(withoutSecrets.name, () => {
  it.each([
    'postgres://directorate:hunter2hunter2@db.example/directorate',
    'DIRECTORATE_TOKEN=hunter2hunter2',
    '{"password":"hunter2hunter2","name":"admin"}',
    'authorization: Bearer hunter2hunter2',
    '-----BEGIN PRIVATE KEY-----\nhunter2hunter2\n-----END PRIVATE KEY-----',
    `dj_${'hunter2hunter2'.repeat(3)}`,
  ])('redacts text that looks like a secret: %s', (text) => {
    expect(withoutSecrets(`before ${text} after`, [])).not.toContain('hunter2');
    expect(withoutSecrets(`before ${text}\nafter`, [])).toMatch(/^before [^]*after$/);
  });

  it('leaves all other text unchanged', () => {
    const text = 'node-1 at 10.77.0.21 is up: 3 of 3 checks passed\nRedis 7.0.15 at unix:/run/directorate/redis.sock\n';
    expect(withoutSecrets(text, ['hunter2'])).toBe(text);
  });

  it('redacts a known secret wherever it appears', async () => {
    const secret = fc.string({ minLength: 8, maxLength: 30, unit: 'grapheme-ascii' });
    await fc.assert(
      fc.property(fc.string(), secret, fc.string(), (before, hidden, after) => {
        fc.pre(!'[removed]'.includes(hidden) && !(before + after).includes(hidden));
        const found = withoutSecrets(`${before}\n${hidden}\n${after} ${encodeURIComponent(hidden)}`, [hidden]);
        expect(found).not.toContain(hidden);
      }),
      { seed: 7, numRuns: 300 },
    );
  });
});
