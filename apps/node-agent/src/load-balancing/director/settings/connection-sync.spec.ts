import { describe, expect, it } from 'vitest';
import { directorSettings } from '#libs/contracts';
import { documentOf, realServer, web } from '../../../testing/machine-rig.js';
import { sharedIps } from '../../../testing/shared-ips.js';
import { directorWithSync } from './connection-sync.js';

const sections = { failover: sharedIps() };

describe(directorWithSync.name, () => {
  it('enables connection sync between directors that share virtual IPs', () => {
    const { sync, kernel } = directorWithSync(documentOf(1, { sections }), 'eth0')?.settings ?? {};
    expect(sync).toMatchObject([
      { state: 'master', interface: 'eth0', syncId: 51 },
      { state: 'backup', interface: 'eth0', syncId: 51 },
    ]);
    expect(kernel).toMatchObject({ sync_threshold: '0 0', sloppy_tcp: '1' });
  });

  it('omits sync, as the kernel requires, if a server and its service differ in IP family', () => {
    const mixed = { ...web, realServers: [realServer('fd00::11')] };
    const director = { virtualServices: [mixed], adopted: [], settings: directorSettings.parse({}) };
    expect(directorWithSync(documentOf(1, { sections, director }), 'eth0')?.settings.sync).toEqual([]);
  });

  it('changes nothing if an admin configured sync, or if the director shares no virtual IPs', () => {
    const settings = directorSettings.parse({
      sync: [{ state: 'master', interface: 'eth1' }],
      kernel: { sync_threshold: '3 50' },
    });
    const director = { virtualServices: [], adopted: [], settings };
    expect(directorWithSync(documentOf(1, { sections, director }), 'eth0')?.settings).toMatchObject({
      sync: [{ interface: 'eth1' }],
      kernel: { sync_threshold: '3 50', sync_retries: '1' },
    });
    expect(directorWithSync(documentOf(1, { director }), 'eth0')).toBe(director);
  });
});
