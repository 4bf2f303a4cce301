import { describe, expect, it } from 'vitest';
import { identityHealth, type MachineResources } from '#libs/contracts';
import { DEFAULT_SPEC, type GroupSpec, type Identity } from './group.js';
import { preflight, type SeenNode } from './preflight.js';

const GIB = 1024 ** 3;
const USUAL = {
  processors: 4,
  memoryBytes: 8 * GIB,
  memoryFreeBytes: 2 * GIB,
  diskBytes: 100 * GIB,
  diskFreeBytes: 60 * GIB,
};
const POSTFIX = { name: 'postfix', state: 'stopped', detail: '', since: '2026-01-01T00:00:00.000Z' } as const;

const node = (id: string, resources: Partial<MachineResources> = {}): SeenNode => ({
  id,
  name: id,
  addresses: [{ address: '10.0.0.1', prefixLength: 24 }],
  report: { resources: { ...USUAL, ...resources }, services: [POSTFIX] },
});
const identity = (nodeId: string): Identity => ({
  roleId: nodeId,
  name: nodeId,
  nodeId,
  addresses: [{ address: '10.0.0.50', prefixLength: 24 }],
  services: ['postfix'],
  priority: 100,
});
const PAIR: GroupSpec = { ...DEFAULT_SPEC, identities: [identity('a')], standbyIds: ['b'] };

const said = (spec: GroupSpec, other: SeenNode): string[] =>
  preflight(spec, [node('a'), other]).flatMap(({ state, text }) => (state === 'good' ? [] : text));

describe(preflight.name, () => {
  it('accepts an identical standby, however much of it preloaded services use', () => {
    expect(said(PAIR, node('b'))).toEqual([]);
  });

  it("warns if a node's firewall would drop the clients, which the holder's own checks cannot notice", () => {
    const health = identityHealth.parse({ checks: [{ name: 'smtp', kind: 'tcp', port: 25 }] });
    const checked = { ...PAIR, identities: [{ ...identity('a'), health }] };
    const withRule = (kind: 'allow' | 'cluster', port: number): SeenNode => ({
      ...node('b'),
      firewallRules: [{ kind, ports: [{ from: port, to: port }] }],
    });
    expect(said(checked, withRule('allow', 80))).toEqual(['The firewall of b has no rule for port 25 of a.']);
    expect(said(checked, withRule('allow', 25))).toEqual([]);
    expect(said(PAIR, withRule('cluster', 7480))).toEqual(['The firewall of b has no rule for the services of a.']);
    expect(said(PAIR, withRule('allow', 25))).toEqual([]);
  });

  it.each<[string, SeenNode]>([
    ['a has 4 processors, b only 2.', node('b', { processors: 2 })],
    ['a uses 6.0 GiB of memory, b has 4.0 GiB.', node('b', { memoryBytes: 4 * GIB })],
    ['a uses 40.0 GiB of disk, b has 20.0 GiB.', node('b', { diskBytes: 20 * GIB })],
    ['b has no service postfix in its catalogue.', { ...node('b'), report: { resources: USUAL, services: [] } }],
    ['b is not in the network of 10.0.0.50.', { ...node('b'), addresses: [{ address: 'fd00::1', prefixLength: 64 }] }],
    ['A node has left the cluster: replace it with another node.', node('c')],
  ])('says: %s', (text, standby) => expect(said(PAIR, standby)).toEqual([text]));

  it('counts only the free resources of a survivor', () => {
    const spec = { ...DEFAULT_SPEC, identities: [identity('a'), identity('b')], spreadsOverSurvivors: true };
    expect(said(spec, node('b', { memoryFreeBytes: 5 * GIB, memoryBytes: 6 * GIB }))).toEqual([
      'a uses 6.0 GiB of memory, b has 5.0 GiB free.',
    ]);
  });

  describe('with directories', () => {
    const spec = { ...PAIR, identities: [{ ...identity('a'), directories: ['spool'] }] };
    const withSpool = (id: string, spaceBytes: number, spool: object = {}): SeenNode => {
      const directories = [{ name: 'spool', bytes: 0, freeBytes: 99 * GIB, isOnAgentDisk: false, ...spool }];
      const standbyData = { directories, spaceBytes, copies: [] };
      return { ...node(id), report: { resources: USUAL, services: [POSTFIX], standbyData } };
    };

    it.each<[string[], SeenNode]>([
      [[], withSpool('b', 2 * GIB)],
      [['b has no directory spool in its catalogue.'], node('b')],
      [["b needs 2048 MiB on the agent's disk for copies of the data, but has 1024 MiB."], withSpool('b', GIB)],
      [
        ["b needs 3072 MiB on the agent's disk for copies of the data, but has 2048 MiB."],
        withSpool('b', 2 * GIB, { isOnAgentDisk: true }),
      ],
      [
        ['b needs 512 MiB more in the directory spool, but has 256 MiB free.'],
        withSpool('b', 2 * GIB, { bytes: GIB / 2, freeBytes: GIB / 4 }),
      ],
    ])('says: %j', (texts, standby) => {
      const checks = preflight(spec, [withSpool('a', 2 * GIB, { bytes: GIB }), standby]);
      expect(checks.flatMap(({ state, text }) => (state === 'good' ? [] : text))).toEqual(texts);
    });
  });

  it('passes no check that needs data from a silent node', () => {
    const checks = preflight(PAIR, [node('a'), { ...node('b'), report: null }]);
    expect(checks.filter(({ state }) => state === 'good').map(({ name }) => name)).toEqual(['network']);
  });
});
