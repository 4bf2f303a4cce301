import { expect, it } from 'vitest';
import type { ClusterView } from '../../fleet/machine-documents/cluster-view.js';
import { deriveClusterPorts, listPortGuards } from './cluster-ports.js';
import type { PlanSources } from './derive-plans.js';

const node = (id: string, address: string, sections: string[], agentPort = 7480): object => ({
  id,
  addresses: [{ address }],
  sections,
  agentPort,
});
const sites = { served: [{}] };
const VIEW = {
  machines: [
    node('web', '192.0.2.1', ['clusterPorts']),
    node('old-web', '192.0.2.2', []),
    node('db', '2001:db8::3', ['clusterPorts'], 7580),
  ],
  virtualIps: [{ address: '192.0.2.100' }],
  quorumIp: null,
  sections: new Map<string, object>([
    ['web', { sites }],
    ['old-web', { sites }],
    ['db', { databaseServers: [{ port: 7406, pair: {} }] }],
  ]),
} as unknown as ClusterView;
const SOURCES = {
  settings: { memberNetworks: [] },
  managerPorts: { apiPort: 443, redisTlsPort: 7379, journalPort: 0 },
  otherAddresses: ['198.51.100.1'],
} as unknown as PlanSources;

it('lists the internal ports on all addresses, but not those of pages and databases', () => {
  expect(deriveClusterPorts(VIEW, SOURCES)).toEqual({
    addresses: ['192.0.2.1', '192.0.2.2', '198.51.100.1', '2001:db8::3', '192.0.2.100'],
    ports: [7379, 7407, 7480, 7580],
  });
});

it('is only for nodes that have sites and an agent that knows the section', () => {
  expect(listPortGuards(VIEW).map(({ id }) => id)).toEqual(['web']);
});
