import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { MachineReport } from '#libs/contracts';
import type { HostingMeasures } from '../../sites/measures.js';
import type { SmsStatus } from '../../sms/status/sms-status.js';
import { clusterFamilies, type ClusterSnapshot } from './cluster-families.js';
import { renderFamilies } from './exposition.js';
import { healthFamilies } from './health-families.js';
import { HostingFamilies } from './hosting-families.js';
import { redundancyFamilies, type RedundancySnapshot } from './redundancy-families.js';
import { SmsFamilies } from './sms-families.js';
import { faultsIn } from './testing/read-exposition.js';

const SHIPPED = '../../../../../packaging/directorate-manager/usr/share/directorate/monitoring/';
const readShipped = (name: string): string => readFileSync(new URL(SHIPPED + name, import.meta.url), 'utf8');

const node = (name: string) => ({ nodeId: name, name });
const director = (name: string, device: string) => ({
  id: name,
  name,
  roles: ['director'],
  report: { addresses: [{ address: '192.0.2.81', device }] } as MachineReport,
});

/** The node `a` has failed, and `b` has taken over its role and its shared virtual IP. */
const AFTER_FAILOVER = {
  roles: [
    {
      id: 'R',
      name: 'mail',
      kind: 'identity',
      state: 'active',
      holder: node('b'),
      isProtected: false,
      candidates: ['a', 'b'].map((name) => ({ nodeId: name, name, isReady: name === 'b' })),
    },
  ],
  voters: ['a', 'b', 'witness'].map((name) => ({ name, reason: name === 'a' ? 'a is silent.' : null })),
  hasQuorum: true,
  virtualIps: {
    groups: [
      {
        routerId: 7,
        addresses: ['192.0.2.80'],
        isProtected: false,
        directors: ['a', 'b'].map((name) => ({ name, isCarrier: name === 'b' })),
      },
    ],
    unprotected: ['192.0.2.81'],
  },
  nodes: [director('b', 'eth0'), director('c', 'lo')],
  counts: [
    { roleId: 'R', cause: 'failure', count: 2 },
    { roleId: 'VRRP7'.padStart(26, '0'), cause: 'failure', count: 3 },
  ],
} as unknown as RedundancySnapshot;

const counters = { connections: 5, packetsIn: 50, packetsOut: 40, bytesIn: 5000, bytesOut: 4000 };
const web = { id: 'W', presence: 'ours', counters, pool: { state: 'serving', healthyServers: 1 }, realServers: [] };
const CLUSTER = {
  directors: [{ name: 'b', report: { virtualServices: [web] } }],
  nodes: [{ name: 'b', isFresh: true, isUp: true, reportAgeSeconds: 1 }],
  serviceNames: new Map([['W', 'web']]),
  servicesUp: new Map([['W', true]]),
  mostServers: 10,
} as unknown as ClusterSnapshot;

async function renderPage(): Promise<string> {
  const stores = [{ store: 'main', isReady: true, totalBytes: 100, freeBytes: 50 }];
  const hosting = {
    read: () => Promise.resolve({ stores, sites: [] }),
    readCertificates: () => Promise.resolve([]),
    readAvailabilities: () => Promise.resolve([]),
  } as unknown as HostingMeasures;
  const dispatch = {
    gateways: [{ name: 'b', state: 'serving', acceptedPerSecond: 1 }],
    links: [{ name: 'provider', state: 'up', queued: 0 }],
    queue: { messages: 0, uncertain: 0, oldestSeconds: null },
  };
  return renderFamilies([
    ...clusterFamilies(CLUSTER),
    ...healthFamilies({ state: 'degraded', parts: [{ name: 'queue', state: 'up', reason: '' }] }),
    ...redundancyFamilies(AFTER_FAILOVER),
    ...(await new HostingFamilies(hosting).read()),
    ...(await new SmsFamilies({ read: () => Promise.resolve(dispatch) } as unknown as SmsStatus).read()),
  ]);
}

/** Lists the metrics and labels in a query or its texts that the page does not have. */
function findUnexported(page: string, query: string, texts: string): string[] {
  const series = (name: string): string[] =>
    page.split('\n').filter((line) => line.startsWith(`${name}{`) || line.startsWith(`${name} `));
  const selectors = [...query.matchAll(/(directorate_\w+)(?:\{([^}]*)\})?/g)];
  const unmatched = selectors.filter(([, name = '', matchers = '']) => {
    const exact = matchers.split(',').filter((matcher) => !matcher.startsWith('job='));
    return !series(name).some((line) => exact.every((matcher) => line.includes(matcher)));
  });
  const used = selectors.flatMap(([, name = '']) => series(name)).join('\n');
  const labels = [
    ...[...query.matchAll(/\bby \(([^)]*)\)/g)].flatMap(([, list = '']) => list.split(', ')),
    ...[...texts.matchAll(/\{\{ ?(?:\$labels\.)?(\w+) ?\}\}/g)].map(([, label = '']) => label),
  ];
  const fromPrometheus = ['job', 'instance'];
  return [
    ...unmatched.map(([selector]) => selector),
    ...labels.filter((label) => !fromPrometheus.includes(label) && !new RegExp(`[{,]${label}="`).test(used)),
  ];
}

describe(redundancyFamilies.name, () => {
  it('shows who holds what after a failover, and that no spare is left', async () => {
    const page = await renderPage();
    expect(faultsIn(page)).toEqual([]);
    expect(page.split('\n')).toEqual(
      expect.arrayContaining([
        'directorate_role_up{role="mail",kind="identity"} 1',
        'directorate_role_protected{role="mail",kind="identity"} 0',
        'directorate_role_holder{role="mail",node="a"} 0',
        'directorate_role_holder{role="mail",node="b"} 1',
        'directorate_role_failovers_total{role="mail",cause="failure"} 2',
        'directorate_role_failovers_total{role="mail",cause="handover"} 0',
        'directorate_voter_up{node="a"} 0',
        'directorate_voter_majority 1',
        'directorate_virtual_ip_holder{address="192.0.2.80",node="a"} 0',
        'directorate_virtual_ip_holder{address="192.0.2.80",node="b"} 1',
        'directorate_virtual_ip_holder{address="192.0.2.81",node="b"} 1',
        'directorate_virtual_ip_holder{address="192.0.2.81",node="c"} 0',
        'directorate_virtual_ip_failovers_total{address="192.0.2.80",cause="failure"} 3',
      ]),
    );
  });
});

describe('the shipped queries use only exported metrics and labels', () => {
  it('and a query that does not would be found', async () => {
    const query = 'sum by (host) (directorate_role_down + directorate_health_state{state="bad"})';
    expect(findUnexported(await renderPage(), query, '{{ $labels.shop }}')).toHaveLength(4);
  });

  it('in the Prometheus alert rules', async () => {
    const page = await renderPage();
    const { groups } = parse(readShipped('prometheus-rules.yml')) as {
      groups: { rules: { expr: string; annotations: object }[] }[];
    };
    const rules = groups.flatMap((group) => group.rules);
    expect(rules).not.toEqual([]);
    expect(rules.flatMap(({ expr, annotations }) => findUnexported(page, expr, JSON.stringify(annotations)))).toEqual(
      [],
    );
  });

  it('in the Grafana dashboard', async () => {
    const page = await renderPage();
    const { panels } = JSON.parse(readShipped('grafana-dashboard.json')) as {
      panels: { targets: { expr: string; legendFormat: string }[] }[];
    };
    const targets = panels.flatMap((panel) => panel.targets);
    expect(targets).not.toEqual([]);
    expect(targets.flatMap(({ expr, legendFormat }) => findUnexported(page, expr, legendFormat))).toEqual([]);
  });
});
