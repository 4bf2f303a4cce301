import { describe, expect, it } from 'vitest';
import { resolveOutside } from './resolve-outside.js';

const HOSTS = '127.0.0.1 kannel.example # evil.example\n169.254.0.1 metadata.example\n';
const resolve = (name: string, ...addresses: string[]) =>
  resolveOutside(name, {
    lookup: () => Promise.resolve(addresses.map((address) => ({ address, family: address.includes(':') ? 6 : 4 }))),
    readHosts: () => Promise.resolve(HOSTS),
  });

describe(resolveOutside.name, () => {
  it.each(['127.0.0.1', '0.0.0.0', '::1', '::ffff:127.0.0.1', '169.254.0.1', 'fe80::1', 'fd00:ec2::254'])(
    'refuses a name that points to %s, even among other addresses',
    async (address) => {
      for (const name of ['evil.example', 'metadata.example'])
        await expect(resolve(name, '198.51.100.1', address)).rejects.toThrow('leads to this node itself');
    },
  );

  it.each([
    ['sms.example', '10.0.0.5'],
    ['localhost', '127.0.0.1'],
    ['Kannel.example', '127.0.0.1'],
  ])('accepts %s at %s', async (name, address) => {
    expect(await resolve(name, address)).toMatchObject([{ address }]);
  });
});
