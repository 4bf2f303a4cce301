import { expect, it } from 'vitest';
import type { ClusterView } from '../../fleet/machine-documents/cluster-view.js';
import { deriveClusterPorts, listOpenPorts, listPortGuards } from './cluster-ports.js';
import type { PlanSources } from './derive-plans.js';
import { forAnyone, forMembers } from './node-rules.js';
import { listOwnRules } from './own-rules.js';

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

it("opens a node's public services and the admin's rules for sites, which open nothing to other hosts", () => {
  const rule = (ports: string, sources: string[], roles: string[] = []) =>
    ({
      name: 'own',
      spec: { action: 'allow', ports: [ports], sources, roles, interface: '' },
    }) as unknown as PlanSources['rules'][number];
  const rules = [rule('tcp/6379', ['sites']), rule('tcp/5432', []), rule('tcp/11211', ['sites', 'members'], ['dns'])];
  const plan = { rules: [forAnyone('Sites', [80]), forMembers('NFS', [2049]), ...listOwnRules(rules, ['app-server'])] };
  expect(listOpenPorts(plan, rules, ['app-server']).map(({ ports }) => ports[0]?.from)).toEqual([80, 6379]);
  expect(listOwnRules(rules, ['dns']).map(({ ports, sources }) => [ports[0]?.from, sources])).toEqual([
    [5432, []],
    [11_211, ['members']],
  ]);
});

it('is only for nodes that have sites and an agent that knows the section', () => {
  expect(listPortGuards(VIEW).map(({ id }) => id)).toEqual(['web']);
});
