import { describe, expect, it } from 'vitest';
import { asWeName, isReadOnly, mountAt, parseMounts } from './mount-table.js';

const TABLE = `29 1 8:1 / / rw,relatime shared:1 - ext4 /dev/sda1 rw
40 29 0:50 / /chroot/srv/stores/main rw,noatime shared:2 - nfs4 10.0.0.5:/main rw,vers=4.2
41 29 0:51 / /chroot/srv/stores-of-others rw - tmpfs tmpfs rw
`;

describe(asWeName.name, () => {
  it('finds a store whose directory is a link to another disk', () => {
    const mounts = asWeName(parseMounts(TABLE), new Map([['/chroot/srv/stores', '/srv/stores']]));
    expect(mountAt(mounts, '/srv/stores/main')).toMatchObject({ source: '10.0.0.5:/main' });
    expect(mounts.map(({ target }) => target)).toEqual(['/', '/srv/stores/main', '/chroot/srv/stores-of-others']);
  });
});

it.each([
  ['rw,prjquota,errors=remount-ro', false],
  ['ro,prjquota', true],
  ['rw,prjquota,abort,emergency_ro', true],
  ['rw,prjquota,shutdown', true],
])('knows whether ext4 with the options %s is read-only', (options, expected) => {
  const mounts = parseMounts(`138 65 7:0 / /srv/exported-stores/main rw,noatime - ext4 /dev/loop0 ${options}`);
  expect(mounts.map(isReadOnly)).toEqual([expected]);
});
