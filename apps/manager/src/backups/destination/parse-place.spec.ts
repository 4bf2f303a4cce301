import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { backupLocation, formatBackupLocation } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { parsePlace } from './parse-place.js';

const SECRETS = { privateKey: 'key', accessKeyId: 'id', secretAccessKey: 'secret' };
const normalize = (text: string): string =>
  formatBackupLocation(backupLocation.parse({ ...parsePlace(text), ...SECRETS }));

describe(parsePlace.name, () => {
  it.each([
    ['/mnt/my disk', [' /mnt//my disk/ ', 'file:///mnt/./my disk', 'local:/mnt/my disk']],
    [
      'sftp://u@nas/srv',
      ['sftp:u@nas:/srv', 'u@nas:/srv/', 'sftp://u@nas:22//srv', 'sftp://u@nas:/srv', 'SSH://u@nas/srv'],
    ],
    ['sftp://u@[2001:db8::9]/srv', ['u@[2001:db8::9]:/srv']],
    ['s3:https://s3.example/b/p', ['s3:s3.example/b/p/', 's3://s3.example/b/p', 'https://S3.example:443/b//p']],
    ['s3:https://s3.eu-west-1.amazonaws.com/b/p', ['https://b.s3.eu-west-1.amazonaws.com/p']],
    ['s3:http://10.0.0.9:9000/b', ['http://10.0.0.9:9000/b']],
  ])('reads the spellings of %s', (place, spellings) => {
    for (const text of [place, ...spellings]) expect(normalize(text)).toBe(place);
  });

  it.each([
    ['backups', 'must be an absolute directory'],
    ['/srv/./stores//main/x', 'is on a store'],
    ['sftp:u@nas:backups', 'needs an absolute directory'],
    ['sftp://u@nas/~/backups', 'needs the full path'],
    ['sftp://u@nas:23/./backups', 'needs the full path'],
    ['u@nas:/./backups', 'needs the full path'],
    ['sftp://u:hunter2@nas/srv', 'must not contain a password'],
    ['sftp://-oProxyCommand=x@nas/srv', 'no valid user'],
    ['s3://bucket/prefix', "lacks the provider's host"],
    ['s3:https://s3.example/', 'lacks the bucket'],
    ['s3:https://id:hunter2@s3.example/b', 'must not contain credentials'],
  ])('refuses %s', (text, reason) => {
    expect(() => parsePlace(text)).toThrow(reason);
  });

  it('accepts only what nodes accept, and reads its own spelling as the same place', async () => {
    const start = fc.constantFrom('/', 'sftp://u@h', 'sftp://u@h/', 'u@h:/', 's3:', 's3:h/', 'http://h');
    const unit = fc.constantFrom(
      'a',
      'b',
      '/',
      '/',
      '.',
      ' ',
      ':',
      '0',
      '%',
      '%20',
      '%2F',
      '@',
      '-',
      "'",
      '~',
      'é',
      '[',
      '\\',
    );
    const property = fc.property(start, fc.string({ unit, maxLength: 7 }), (first, rest) => {
      let place: string;
      try {
        place = normalize(first + rest);
      } catch (error) {
        expect(error).toBeInstanceOf(DomainError);
        return;
      }
      expect(normalize(place)).toBe(place);
    });
    await fc.assert(property, { seed: 1, numRuns: 5000 });
  });
});
