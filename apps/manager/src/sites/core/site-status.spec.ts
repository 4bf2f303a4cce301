import { describe, expect, it } from 'vitest';
import type { MachineReport, ObservedSite } from '#libs/contracts';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import { ServedSites } from './site-status.js';

const SITE = { id: 'S', state: 'active', storeId: 'main', name: 'shop' } as const;

/**
 * A node with this report about the site. null means that the node is silent, undefined that it does not mention the
 * site.
 */
function node(name: string, state: ObservedSite['state'] | null | undefined): ReportingNode {
  const sites = state === undefined ? [] : [{ id: 'S', state, detail: `It is ${state ?? ''}.`, since: '' }];
  const report = state === null ? null : ({ sites } as unknown as MachineReport);
  return { id: name, name, roles: ['app-server'], report, silence: state === null ? `${name} is silent.` : '' };
}

describe(ServedSites.name, () => {
  it.each([
    ['up', 'Served by a, b.', [node('a', 'serving'), node('b', 'suspended')]],
    ['degraded', 'Not served by b: It is failed.', [node('a', 'serving'), node('b', 'failed')]],
    ['degraded', 'Not served by b: b is silent.', [node('a', 'serving'), node('b', null)]],
    ['down', 'Not served by a: a has not set up the site yet.', [node('a', undefined)]],
    ['unknown', 'Not served by a: a is silent.', [node('a', null)]],
    ['down', 'No node has the role app-server.', []],
  ])('is %s: %s', (state, reason, machines) => {
    expect(new ServedSites(machines).readCondition(SITE)).toMatchObject({ state, reason });
  });

  it.each<[string, string, ReportingNode, object]>([
    ['down', 'is no app server', { ...node('a', undefined), roles: [] }, { isAppServer: false }],
    ['up', 'only balances', { ...node('a', undefined), roles: ['director'] }, { isAppServer: false, isBalanced: true }],
    ['down', 'fails to serve it', node('a', 'failed'), {}],
    ['unknown', 'is silent', node('a', null), {}],
  ])('is %s at the address of a node that %s', (state, _name, owner, way) => {
    const own = { address: '192.0.2.2', nodeId: 'a', isAppServer: true, isBalanced: false, ...way };
    const served = new ServedSites([owner, node('b', 'serving')], [own]);
    expect(served.readCondition({ ...SITE, virtualIp: own.address }).state).toBe(state);
  });

  it('is degraded, and still served, when a node has a warning about it', () => {
    const sites = [{ id: 'S', state: 'serving', detail: 'is served', since: '', warning: 'It is open.' }];
    const warning: ReportingNode = { ...node('b', 'serving'), report: { sites } as MachineReport };
    expect(new ServedSites([node('a', 'serving'), warning]).readCondition(SITE)).toMatchObject({
      state: 'degraded',
      reason: 'It is open.',
      nodes: [{ state: 'serving' }, { state: 'serving' }],
    });
    expect(new ServedSites([node('a', 'failed'), warning]).readCondition(SITE).reason).toContain('Not served by a');
  });

  it('is degraded when its store reports trouble with its directory', () => {
    const stores = [{ id: 'main', folderFaults: [{ name: 'shop', detail: 'No quota.' }] }];
    const filer: ReportingNode = { ...node('filer', null), roles: ['storage'], report: { stores } as MachineReport };
    const served = new ServedSites([node('a', 'serving'), filer]);
    expect(served.readCondition(SITE)).toMatchObject({ state: 'degraded', reason: 'No quota.' });
    expect(served.readCondition({ ...SITE, name: 'blog' }).state).toBe('up');
  });
});
