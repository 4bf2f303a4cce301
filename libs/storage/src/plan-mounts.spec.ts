import { describe, expect, it } from 'vitest';
import type { MountedStore } from '#libs/contracts';
import { parseMounts } from './mount-table.js';
import { describeMountStep, planMounts, serverOf, type MountsAim } from './plan-mounts.js';

const TABLE = `65 64 0:20 / / rw,relatime - overlay overlay rw
137 65 0:39 / /srv/stores/s1 rw,nosuid,nodev,noatime - nfs4 10.88.0.5:/s1 rw,vers=4.2,hard,addr=10.88.0.5
138 65 7:0 / /srv/exported-stores/own rw,noatime - ext4 /dev/loop0 rw,prjquota
139 65 7:0 / /srv/stores/own rw,noatime - ext4 /dev/loop0 rw,prjquota
140 65 0:41 / /mnt/two\\040words rw - tmpfs tmpfs rw`;
const nfs = (name: string, ...servers: string[]): MountedStore => ({
  id: '01K0C0NTRACT0F8T0RAGE00000',
  name,
  source: { kind: 'nfs', servers, path: `/${name}`, version: '4.2', fsid: null },
});
const withFormerServer = (version: '4.1' | '4.2'): MountedStore => ({
  ...nfs('s1'),
  source: { kind: 'nfs', servers: ['10.88.0.200'], formerServers: ['10.88.0.6'], path: '/s1', version, fsid: null },
});
const own: MountedStore = { id: '01K0C0NTRACT0F8T0RAGE00001', name: 'own', source: { kind: 'own' } };
const plan = (aim: Partial<MountsAim>, table = TABLE) => {
  const { steps, refusals } = planMounts(
    { desired: [nfs('s1', '10.88.0.5'), own], managed: ['s1', 'own'], broken: {}, ...aim },
    parseMounts(table),
  );
  return [...steps.map(describeMountStep), ...refusals.map(({ message }) => message)];
};

describe(planMounts.name, () => {
  it('plans nothing when everything is mounted as desired', () => {
    expect(plan({})).toEqual([]);
  });

  it('mounts what is missing, and waits for a local store that is not ready', () => {
    expect(plan({}, '')).toEqual([
      'mount 10.88.0.5:/s1 /srv/stores/s1',
      'This node hosts the store itself, and the store is not ready yet.',
    ]);
  });

  it('replaces a mount from the wrong server at once, but never an unmanaged mount', () => {
    const desired = [nfs('s1', 'fd88::6')];
    expect(plan({ desired, managed: ['s1'] })).toEqual([
      'umount -l /srv/stores/s1',
      'mount [fd88::6]:/s1 /srv/stores/s1',
    ]);
    expect(plan({ desired, managed: [] })).toEqual([
      '10.88.0.5:/s1 was mounted at /srv/stores/s1 outside Directorate. Unmount it: umount /srv/stores/s1',
    ]);
  });

  it('mounts a store that has gained a replica before it gives up the old mount, also if that one hangs', () => {
    const desired = [withFormerServer('4.1'), own];
    const steps = [
      'mount 10.88.0.200:/s1 /srv/stores/.next-s1',
      'replace the mount at /srv/stores/s1 with /srv/stores/.next-s1',
    ];
    expect(plan({ desired })).toEqual(steps);
    expect(plan({ desired, broken: { s1: 'it hangs' } })).toEqual(steps);
  });

  it('unmounts first if only the address of the server has changed', () => {
    expect(plan({ desired: [withFormerServer('4.2'), own] })).toEqual([
      'umount -l /srv/stores/s1',
      'mount 10.88.0.200:/s1 /srv/stores/s1',
    ]);
  });

  it('unmounts what an interrupted change has left', () => {
    const table = `${TABLE}\n141 65 0:42 / /srv/stores/.next-s1 rw - nfs4 10.88.0.200:/s1 rw,vers=4.1`;
    expect(plan({}, table)).toEqual(['umount -l /srv/stores/.next-s1']);
  });

  it('replaces a broken mount, using whichever server answers', () => {
    expect(plan({ broken: { s1: 'it hangs' } })).toEqual([
      'umount -l /srv/stores/s1',
      'mount 10.88.0.5:/s1 /srv/stores/s1',
    ]);
  });

  it('unmounts stores that are no longer used', () => {
    expect(plan({ desired: [own] })).toEqual(['umount /srv/stores/s1']);
  });
});

describe(serverOf.name, () => {
  it.each([
    ['10.0.0.5:/s1', '10.0.0.5'],
    ['[fd88::6]:/s1', 'fd88::6'],
  ])('finds the server in %s', (source, server) => expect(serverOf(source)).toBe(server));
});
