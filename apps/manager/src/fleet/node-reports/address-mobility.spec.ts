import { describe, expect, it } from 'vitest';
import type { ObservedRouting } from '#libs/contracts';
import type { ViewedMachine } from '../machine-documents/cluster-view.js';
import type { RouterReport } from '../observations/failed-router-checks.js';
import { describeMoveFault, type MobilityContext } from './address-mobility.js';

const [NEAR, FAR] = ['10.0.0.80', '203.0.113.80'];
const NETWORK = { address: FAR, prefixLength: 32 };
const AT = '2026-01-01T00:00:00Z';

interface Case extends Partial<MobilityContext> {
  readonly node?: Partial<ViewedMachine>;
  readonly reports?: readonly RouterReport[];
}

function judge(address: string, { node, reports = [], ...context }: Case = {}): string | null {
  const candidates = [0, 1].map((index): ViewedMachine => ({
    id: String(index),
    name: `node-${index}`,
    roles: [],
    addresses: [{ address: `10.0.0.1${index}`, prefixLength: 24 }],
    agentPort: 7480,
    messages: 4,
    isInMaintenance: false,
    ...node,
  }));
  return describeMoveFault(
    { addresses: [{ address }], candidates },
    { virtualIps: [], ...context },
    { reportOf: (id) => reports[Number(id)], drill: 'drill' },
  );
}

const checked = (address: string, isDelivered: boolean): RouterReport => ({
  routerCheck: {
    isPending: false,
    results: [{ address, router: '10.0.0.1', isHeld: false, isDelivered, hasFollowedMove: isDelivered }],
  },
});

describe(describeMoveFault.name, () => {
  it('trusts the common network and the overlay', () => {
    expect(judge(NEAR)).toBeNull();
    expect(judge('10.9.0.200', { overlay: { ipv4: '10.9.0.0', ipv6: 'fd09::' } })).toBeNull();
  });

  it('does not trust an overlay that loses large packets between the candidates', () => {
    const overlay = { ipv4: '10.9.0.0', ipv6: 'fd09::' };
    const narrowTo = (nodeId: string): RouterReport => ({
      overlay: { publicKey: '', fault: null, links: [{ nodeId, name: `node-${nodeId}`, state: 'small-packets-only' }] },
    });
    expect(judge('10.9.0.200', { overlay, reports: [narrowTo('1')] })).toContain('Large packets from node-0 to node-1');
    expect(judge('10.9.0.200', { overlay, reports: [narrowTo('2')] })).toBeNull();
    expect(judge(NEAR, { overlay, reports: [narrowTo('1')] })).toBeNull();
  });

  it('needs a passed check on two nodes for an address outside of it', () => {
    expect(judge(FAR, { reports: [checked(FAR, true)] })).toContain('in no network of node-0');
    expect(judge(FAR, { reports: [checked(FAR, true), checked(FAR, true)] })).toBeNull();
  });

  it('doubts a network that the test found to be routed', () => {
    const passes = { passesFrames: false, passesTunnels: true, passesForeignSources: true, passesOverlay: true };
    const path = { address: '10.0.0.11', directorId: '0', directorAddress: '10.0.0.10', isUplink: true, ...passes };
    expect(judge(NEAR, { node: { networkPaths: [{ ...path, kind: 'routed' }] } })).toContain('network is routed');
  });

  it('believes the admin, unless a check has failed', () => {
    expect(judge(FAR, { movableAddresses: [FAR] })).toBeNull();
    expect(judge(FAR, { movableAddresses: [FAR], reports: [{}, checked(FAR, false)] })).toContain('when node-1 last');
  });

  it('trusts a provider only while every candidate can use it', () => {
    const access = { type: 'program', program: 'move', endpoint: '', login: '', secret: '' } as const;
    const addressProviders = [{ ...access, id: 'p', name: 'p', networks: [NETWORK] }];
    const reporting = (fault: ObservedRouting['fault']): RouterReport => ({
      routing: [
        {
          ...NETWORK,
          providerId: 'p',
          heldSince: null,
          confirmedAt: null,
          routedTo: null,
          checkedAt: AT,
          correctedFrom: null,
          fault,
        },
      ],
    });
    const routed = { addressProviders, node: { routedNetworks: [NETWORK] } };
    const expired = reporting({ code: 'bad-credentials', message: 'The token has expired.' });
    expect(judge(FAR, { ...routed, reports: [reporting(null), reporting(null)] })).toBeNull();
    expect(judge(FAR, { ...routed, reports: [reporting(null), expired] })).toContain('The token has expired.');
    expect(judge(FAR, { ...routed, reports: [reporting(null), {}] })).toContain('has not checked');
    expect(judge(FAR, { addressProviders })).toContain('has not finished joining');
  });
});
