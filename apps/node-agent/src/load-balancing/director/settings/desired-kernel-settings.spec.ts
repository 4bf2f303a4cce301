import { describe, expect, it } from 'vitest';
import { directorSettings, type DirectorVirtualService } from '#libs/contracts';
import { realServer, web } from '../../../testing/machine-rig.js';
import { desiredKernelSettings, trackingConflict } from './desired-kernel-settings.js';

const masqueraded: DirectorVirtualService = {
  ...web,
  name: 'shop',
  realServers: [
    realServer('10.0.0.13', {
      config: { forwardingMethod: 'masquerading', tunnel: null, weight: 1, upperThreshold: 0, lowerThreshold: 0 },
    }),
  ],
};
const director = (virtualServices: readonly DirectorVirtualService[], kernel: Record<string, string> = {}) => ({
  virtualServices: [...virtualServices],
  adopted: [],
  settings: directorSettings.parse({ kernel }),
});

describe(desiredKernelSettings.name, () => {
  it('enables connection tracking only if a server is masqueraded', () => {
    expect(desiredKernelSettings(director([web]))).not.toHaveProperty('conntrack');
    expect(desiredKernelSettings(director([masqueraded]))).toMatchObject({ conntrack: '1' });
    expect(desiredKernelSettings(director([web, masqueraded]))).toMatchObject({ conntrack: '1' });
    expect(desiredKernelSettings(director([web, masqueraded], { conntrack: '0' }))).toMatchObject({ conntrack: '0' });
  });
});

describe(trackingConflict.name, () => {
  it('names the services with conflicting needs, unless an admin has chosen the setting', () => {
    expect(trackingConflict(director([web]))).toBeNull();
    expect(trackingConflict(director([masqueraded]))).toBeNull();
    expect(trackingConflict(director([web, masqueraded]))).toMatch(/^shop is masqueraded and web is not\. /);
    expect(trackingConflict(director([web, masqueraded], { conntrack: '0' }))).toBeNull();
    const both = { ...web, realServers: [...web.realServers, ...masqueraded.realServers] };
    expect(trackingConflict(director([both]))).toMatch(/^web mixes masquerading /);
  });
});
