import { expect, it } from 'vitest';
import type { ClusterView } from '../../fleet/machine-documents/cluster-view.js';
import { derivePlans } from './derive-plans.js';

const OFFICE = '198.51.100.0/24';

it("opens a server at a moving address on every candidate, and keeps the panel's restriction in front of it", () => {
  const role = { addresses: [{ address: '10.0.0.200' }], candidates: [{ machineId: 'a' }, { machineId: 'b' }] };
  const service = {
    name: 'panel',
    isEnabled: true,
    directorIds: null,
    key: { kind: 'address', protocol: 'tcp', address: '192.0.2.80', port: 7443 },
    health: { checks: [] },
    pool: { sorryServers: [] },
    realServers: [{ nodeId: null, address: '10.0.0.200', port: 7443, config: { forwardingMethod: 'direct-routing' } }],
  };
  const ids = ['a', 'b', 'witness'];
  const view = {
    machines: ids.map((id) => ({ id, roles: [], addresses: [], agentPort: 7480 })),
    sections: new Map(ids.map((id) => [id, { writerRoles: { roles: [role] } }])),
    virtualIps: [],
    virtualServices: [service],
  } as unknown as ClusterView;
  const plans = derivePlans(view, {
    settings: { enabled: true, panelSources: [OFFICE], memberNetworks: [] },
    rules: [],
    managerPorts: { apiPort: 7443, redisTlsPort: 7379, journalPort: 0 },
    managerIds: new Set(['a', 'b']),
    otherAddresses: [],
  });
  const sources = ids.map((id) => plans.get(id)?.rules.find(({ purpose }) => purpose === 'Service panel')?.sources);
  expect(sources).toEqual([['members', OFFICE], ['members', OFFICE], undefined]);
});
