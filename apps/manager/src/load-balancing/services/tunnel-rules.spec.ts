import { describe, expect, it } from 'vitest';
import type { VirtualServiceKey } from '#libs/domain';
import type { KnownMachine } from '../../fleet/machines/machine-directory.js';
import { assertUnpacked } from './tunnel-rules.js';

const key: VirtualServiceKey = { kind: 'address', protocol: 'tcp', address: '10.0.0.100', port: 80 };
const node: KnownMachine = {
  id: 'N',
  name: 'node-1',
  roles: ['app-server'],
  addresses: [],
  schedulers: null,
  ipvs: null,
  tunnelModules: ['ipip'],
};
const tunneled = { nodeId: 'N', forwardingMethod: 'tunneling', tunnel: null } as const;
const gue = { ...tunneled, tunnel: { type: 'gue', port: 6080, checksum: 'none' } } as const;

describe(assertUnpacked.name, () => {
  it('refuses a tunnel that the node cannot decapsulate, and names the module', () => {
    expect(() => assertUnpacked(gue, key, [node], '/spec')).toThrow(
      'node-1 cannot decapsulate tunnelled packets: its kernel lacks fou.',
    );
    const six = { ...key, address: 'fd00::1' };
    expect(() => assertUnpacked(tunneled, six, [node], '/spec')).toThrow('lacks ip6_tunnel');
  });

  it('accepts all other servers', () => {
    for (const [server, machines] of [
      [tunneled, [node]],
      [{ ...tunneled, forwardingMethod: 'direct-routing' as const }, [{ ...node, tunnelModules: [] }]],
      [gue, [{ ...node, tunnelModules: null }]],
      [{ ...gue, nodeId: null }, [node]],
    ] as const) {
      expect(() => assertUnpacked(server, key, machines, '/spec')).not.toThrow();
    }
  });
});
