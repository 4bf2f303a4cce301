import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseKit, readKit } from './kit.js';

const KIT = {
  format: 'directorate-recovery-kit/1',
  clusterId: '01JXYZ0000000000000000000S',
  clusterName: 'main',
  createdAt: '2026-12-20T12:00:00.000Z',
  location: { kind: 'folder', path: '/mnt/backups' },
  password: 'SECRET-1',
  managerPassword: 'SECRET-2',
};
const TEXT = JSON.stringify(KIT, null, 2);

describe('a recovery kit', () => {
  it.each([
    ['as it was downloaded', Buffer.from(TEXT)],
    ['saved by Notepad', Buffer.from(`\uFEFF${TEXT.replaceAll('\n', '\r\n')}\r\n`)],
    ['saved by PowerShell', Buffer.from(`\uFEFF${TEXT}`, 'utf16le')],
  ])('is read %s', (_name, bytes) => {
    expect(parseKit(bytes, 'kit')).toEqual(KIT);
  });

  it('is refused with the name of a wrong field', () => {
    expect(() => parseKit(Buffer.from(TEXT.replace('/mnt', 'mnt')), 'kit')).toThrow('its field location.path');
  });

  it('is refused without its secrets, wherever it is cut off', async () => {
    const property = fc.property(fc.nat(TEXT.length - 3), fc.stringMatching(/^[^}]*$/), (length, rest) => {
      const bytes = Buffer.from(TEXT.slice(0, length) + rest);
      expect(() => parseKit(bytes, 'kit')).toThrow(/^kit is not a usable recovery kit: (?!.*SECRET)/);
    });
    await fc.assert(property, { seed: 1 });
  });

  it('is not searched for in an endless file', async () => {
    await expect(readKit('/dev/zero')).rejects.toThrow('is not a usable recovery kit');
  });
});
