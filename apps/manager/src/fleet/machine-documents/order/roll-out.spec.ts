import { describe, expect, it } from 'vitest';
import {
  machineState,
  poolPolicy,
  serviceHealth,
  type DirectorRealServer,
  type DirectorVirtualService,
  type RealServerPreparation,
} from '#libs/contracts';
import type { ClusterView, ViewedMachine, ViewedProvider, ViewedVirtualService } from '../cluster-view.js';
import { foresee } from './foresee.js';
import type { PreparationChange } from './preparation-change.js';
import { rollOut, type Standing } from './roll-out.js';

const ID = (tail: string): string => '01JXYZ00000000000000000000'.slice(0, 26 - tail.length) + tail;
const VIP = '10.0.0.100';

const machine = (tail: string, change: Partial<ViewedMachine> = {}): ViewedMachine => ({
  id: ID(tail),
  name: `node-${tail.toLowerCase()}`,
  roles: ['app-server'],
  agentPort: 7480,
  messages: 4,
  addresses: [{ address: `10.0.0.${tail.charCodeAt(0)}`, prefixLength: 24 }],
  isInMaintenance: false,
  ...change,
});
const director = machine('D', { name: 'director', roles: ['director'] });
const second = machine('E', { name: 'second', roles: ['director'] });
const [nodeA, nodeB] = [machine('A'), machine('B')];

const server = (
  { id, addresses }: ViewedMachine,
  change: Partial<DirectorRealServer['config']> = {},
): DirectorRealServer => ({
  id: id.replace('01JX', '01JS'),
  nodeId: id,
  address: addresses[0]?.address ?? '',
  port: 80,
  config: {
    forwardingMethod: 'direct-routing',
    tunnel: null,
    weight: 3,
    upperThreshold: 0,
    lowerThreshold: 0,
    ...change,
  },
  adminState: 'enabled',
  drainMode: 'graceful',
  agent: null,
});

const service = (
  realServers: DirectorRealServer[],
  change: Partial<ViewedVirtualService> = {},
): ViewedVirtualService => ({
  id: ID('V'),
  name: 'web',
  key: { kind: 'address', protocol: 'tcp', address: VIP, port: 80 },
  config: { scheduler: 'wlc', schedulerFlags: [], persistence: null, onePacket: false },
  health: serviceHealth.parse({}),
  pool: poolPolicy.parse({}),
  realServers,
  isEnabled: true,
  directorIds: null,
  ...change,
});

/** A cluster whose nodes apply their documents only when the test says so. */
class Story {
  private standing: Standing = { documents: new Map(), used: new Map(), changes: [] };
  view: ClusterView = {
    clusterId: ID('C'),
    epoch: 1,
    quorumIp: null,
    machines: [director, second, nodeA, nodeB],
    virtualIps: [{ address: VIP, prefixLength: 32, preferredDirectorId: null }],
    virtualServices: [],
    adoptions: { services: [], addresses: [] },
    settings: { cluster: {}, machines: new Map() },
  };

  /** Publishes the documents, and returns the names of the nodes that received one, in order. */
  publish(change: Partial<ClusterView> = {}): string[] {
    this.view = { ...this.view, ...change };
    const { documents, changes } = rollOut(this.view, this.standing, ID('O'));
    for (const { after } of documents) expect(machineState.parse(after)).toEqual(after);
    const after = documents.map((document) => [document.after.machineId, document.after] as const);
    this.standing = { ...this.standing, documents: new Map([...this.standing.documents, ...after]), changes };
    return documents.map(({ after: { name } }) => name);
  }

  /** Publishes these services with their servers. */
  serve(...services: ViewedVirtualService[]): string[] {
    return this.publish({ virtualServices: services });
  }

  /** Continues the changes that were waiting for a node. */
  hear(done: ViewedMachine): string[] {
    const changes = this.standing.changes.flatMap((change): PreparationChange[] => {
      if (change.phase === 'arriving') return change.machineId === done.id ? [] : [change];
      const { [done.id]: _heard, ...directors } = change.directors;
      return [{ ...change, directors, phase: Object.keys(directors).length === 0 ? 'departed' : change.phase }];
    });
    this.standing = { ...this.standing, changes };
    return this.publish();
  }

  fail(node: ViewedMachine): string[] {
    const failed = this.prepared(node).map((preparation) => ({
      machineId: node.id,
      preparation,
      phase: 'failed',
      revision: 0,
      directors: {},
      operationId: null,
    }));
    this.standing = { ...this.standing, changes: failed as PreparationChange[] };
    return this.publish();
  }

  /** Lets all nodes apply their documents at once, as if a long time had passed. */
  settle(): this {
    for (let round = 0; round < 3; round += 1) for (const one of this.view.machines) this.hear(one);
    expect(this.standing.changes).toEqual([]);
    return this;
  }

  get waiting(): string[] {
    return this.standing.changes.map(({ machineId, phase }) => `${machineId.slice(-1)} ${phase}`);
  }

  directed(by = director): DirectorVirtualService | undefined {
    return this.standing.documents.get(by.id)?.director?.virtualServices[0];
  }

  weights(by = director): (string | number)[] {
    return (this.directed(by)?.realServers ?? []).map(({ config: { weight } }) => weight);
  }

  prepared({ id }: ViewedMachine): readonly RealServerPreparation[] {
    return this.standing.documents.get(id)?.realServer ?? [];
  }

  foreseen(change: Partial<ClusterView>): string[] {
    return foresee({ ...this.view, ...change }, this.standing).map(({ after }) => after.name);
  }
}

const quiet = { method: 'direct-routing', virtualIp: VIP };
const tunneled = { method: 'tunneling', virtualIp: VIP };

describe('a server that is added', () => {
  it('receives traffic only after its node has reported that it is ready', () => {
    const story = new Story();
    story.serve(service([server(nodeA), server(nodeB)]));
    expect(story.weights()).toEqual([0, 0]);
    expect(story.directed()?.awaited).toEqual([
      { id: server(nodeA).id, node: 'node-a', weight: 3 },
      { id: server(nodeB).id, node: 'node-b', weight: 3 },
    ]);
    expect(story.hear(nodeB)).toEqual(['director', 'second']);
    expect(story.weights()).toEqual([0, 3]);
    expect(story.publish()).toEqual([]);
    story.hear(nodeA);
    expect(story.weights(second)).toEqual([3, 3]);
    expect(story.directed()).not.toHaveProperty('awaited');
  });

  it('delays no other change while its node is down', () => {
    const story = new Story();
    story.serve(service([server(nodeA)]));
    story.hear(nodeA);
    story.serve(service([server(nodeA), server(nodeB)]));
    story.serve(service([server(nodeA, { weight: 9 }), server(nodeB)]));
    expect(story.weights()).toEqual([9, 0]);
  });

  it('does not wait if its node is already prepared, or if it is not on a node', () => {
    const story = new Story();
    story.serve(service([server(nodeA)]));
    story.hear(nodeA);
    const outside = { ...server(nodeB), nodeId: null };
    story.serve(service([server(nodeA), outside]));
    expect(story.weights()).toEqual([3, 3]);
    const https = service([server(nodeA)], {
      id: ID('W'),
      key: { kind: 'address', protocol: 'tcp', address: VIP, port: 443 },
    });
    story.serve(https);
    expect(story.weights()).toEqual([3]);
  });

  it('is still awaited if it was first drained or disabled and its node never answered', () => {
    const story = new Story();
    story.serve(service([{ ...server(nodeA), adminState: 'disabled' }]));
    story.serve(service([server(nodeA)]));
    expect(story.weights()).toEqual([0]);
  });

  it('serves at once if it already worked before the cluster adopted the service', () => {
    const story = new Story();
    const adoptions = { services: [`tcp ${VIP}:80`], addresses: [VIP] };
    story.publish({ adoptions, virtualServices: [service([server(nodeA)])] });
    expect(story.weights()).toEqual([3]);
    expect(story.waiting).toEqual([]);
    story.serve(service([server(nodeA), server(nodeB)]));
    expect(story.weights()).toEqual([3, 0]);
  });
});

describe('a server that is removed', () => {
  it('leaves every director first, and its node keeps the virtual IP until all confirm', () => {
    const story = new Story();
    story.serve(service([server(nodeA), server(nodeB)]));
    story.settle();
    expect(story.serve(service([server(nodeB)]))).toEqual(['director', 'second']);
    expect(story.prepared(nodeA)).toEqual([quiet]);
    expect(story.waiting).toEqual(['A departing']);
    expect(story.hear(director)).toEqual([]);
    expect(story.hear(second)).toEqual(['node-a']);
    expect(story.prepared(nodeA)).toEqual([]);
    expect(story.waiting).toEqual([]);
  });

  it('serves at once if it is added again during the removal', () => {
    const story = new Story();
    story.serve(service([server(nodeA)]));
    story.settle().serve();
    expect(story.serve(service([server(nodeA)]))).toEqual(['director', 'second']);
    expect([story.weights(), story.waiting]).toEqual([[3], []]);
  });

  it('does not wait for a director that was removed', () => {
    const story = new Story();
    story.serve(service([server(nodeA)]));
    story.settle().publish({ virtualServices: [], machines: [director, nodeA, nodeB] });
    expect(story.hear(director)).toEqual(['node-a']);
  });
});

describe('servers that are replaced', () => {
  it('keep serving until the first new server is ready, if one change replaces them all', () => {
    const story = new Story();
    story.serve(service([server(nodeA)]));
    story.settle().serve(service([server(nodeB)]));
    const served = (): (string | null)[] =>
      (story.directed()?.realServers ?? []).flatMap(({ nodeId, config }) => (config.weight > 0 ? nodeId : []));
    expect([served(), story.prepared(nodeA)]).toEqual([[nodeA.id], [quiet]]);
    story.serve(service([server(nodeB, { weight: 5 })]));
    expect(served()).toEqual([nodeA.id]);
    story.hear(nodeB);
    expect([served(), story.weights()]).toEqual([[nodeB.id], [5]]);
    story.settle();
    expect(story.prepared(nodeA)).toEqual([]);
  });

  it('stop serving when they are removed, if two changes replace them', () => {
    const story = new Story();
    story.serve(service([server(nodeA)]));
    story.settle().serve(service([server(nodeA), server(nodeB)]));
    story.serve(service([server(nodeB)]));
    expect(story.weights()).toEqual([0]);
  });
});

describe('a server whose forwarding method changes', () => {
  const byTunnel = server(nodeA, { forwardingMethod: 'tunneling', weight: 7 });

  it('keeps the old method until its node is ready for the new one', () => {
    const story = new Story();
    story.serve(service([server(nodeA)]));
    story.settle().serve(service([byTunnel]));
    expect(story.directed()?.realServers[0]?.config).toMatchObject({ forwardingMethod: 'direct-routing', weight: 7 });
    expect(story.prepared(nodeA)).toEqual([quiet, tunneled]);
    expect(story.hear(nodeA)).toEqual(['director', 'second']);
    expect(story.directed()?.realServers[0]).toEqual({ ...byTunnel, agent: expect.anything() as unknown });
    expect(story.prepared(nodeA)).toEqual([quiet, tunneled]);
    story.settle();
    expect(story.prepared(nodeA)).toEqual([tunneled]);
  });

  it('to masquerading waits for the director to forward before its node routes replies there', () => {
    const masked = server(nodeA, { forwardingMethod: 'masquerading' });
    const story = new Story();
    story.serve(service([server(nodeA)]));
    story.settle().serve(service([masked]));
    expect(story.directed()?.realServers[0]?.config).toMatchObject({ forwardingMethod: 'masquerading', weight: 0 });
    story.settle();
    expect([story.weights(), story.prepared(nodeA).length]).toEqual([[3], 1]);
    const other = service([server(nodeB, { forwardingMethod: 'masquerading' })], {
      id: ID('W'),
      key: { kind: 'address', protocol: 'tcp', address: VIP, port: 443 },
    });
    story.serve(service([masked]), other);
    expect(story.settle().serve(other)).toEqual(['director', 'second']);
    expect(story.prepared(nodeA)).toHaveLength(1);
    const everyPort = { ...masked, id: ID('X'), port: 0 };
    const marked = service([everyPort], { id: ID('M'), key: { kind: 'firewall-mark', family: 'ipv4', mark: 7 } });
    story.settle().serve(other, marked);
    expect(story.settle().serve(other)).toEqual(['director', 'second', 'node-a']);
    expect(story.serve()).toEqual(['director', 'second', 'node-b']);
    expect([...story.prepared(nodeA), ...story.prepared(nodeB)]).toEqual([]);
  });

  it('is previewed with its steps in order', () => {
    const story = new Story();
    story.serve(service([server(nodeA)]));
    story.settle();
    expect(story.foreseen({ virtualServices: [service([byTunnel])] })).toEqual([
      'node-a',
      'director',
      'second',
      'node-a',
    ]);
    expect(story.foreseen({ virtualServices: [] })).toEqual(['director', 'second', 'node-a']);
    expect(story.foreseen({ virtualServices: [service([server(nodeA), server(nodeB)])] })).toEqual([
      'node-b',
      'director',
      'second',
    ]);
  });
});

describe('a node', () => {
  it('that has lost its network setup gets no traffic until the setup is restored', () => {
    const story = new Story();
    story.serve(service([server(nodeA), server(nodeB)]));
    story.settle();
    expect(story.fail(nodeA)).toEqual(['director', 'second']);
    expect(story.weights()).toEqual([0, 3]);
  });

  it('that holds the virtual IP keeps its traffic while it prepares for director failover', () => {
    const story = new Story();
    const both = { ...director, roles: ['director', 'app-server'] as const };
    story.publish({ machines: [both, second], virtualServices: [service([server(both)])] });
    story.settle().publish({ floatingAddresses: new Set([VIP]) });
    expect([story.waiting, story.weights(), story.weights(second)]).toEqual([['D arriving'], [3], [3]]);
    story.fail(both);
    expect(story.weights(second)).toEqual([0]);
  });

  it('that starts to hold the virtual IP drops its hidden copy of the address', () => {
    const story = new Story();
    const both = machine('E', { name: 'second', roles: ['director', 'app-server'] });
    story.publish({ machines: [director, both, nodeA], virtualServices: [service([server(both), server(nodeA)])] });
    story.settle();
    expect(story.prepared(both)).toEqual([quiet]);
    story.publish({ machines: [{ ...director, isInMaintenance: true }, both, nodeA] });
    expect(story.prepared(both)).toEqual([]);
    expect(story.weights(both)).toEqual([3, 3]);
    story.publish({ machines: [director, both, nodeA] });
    expect(story.weights()).toEqual([0, 3]);
  });
});

describe('sorry servers', () => {
  const sorry = { id: ID('Y'), address: '10.0.0.66', port: 80, forwardingMethod: 'direct-routing', weight: 1 };
  const pool = poolPolicy.parse({ sorryServers: [sorry] });

  it('are not used before their node is ready', () => {
    const story = new Story();
    story.serve(service([server(nodeA)], { pool }));
    expect(story.directed()).toMatchObject({
      pool: { sorryServers: [] },
      awaited: [{}, { node: 'node-b', weight: 1 }],
    });
    story.hear(nodeB);
    expect(story.directed()?.pool.sorryServers).toHaveLength(1);
    story.settle().serve(service([server(nodeA)]));
    expect(story.prepared(nodeB)).toEqual([quiet]);
  });
});

describe('services with several addresses', () => {
  const OTHER = '10.0.0.101';
  const virtualIps = [VIP, OTHER].map((address) => ({ address, prefixLength: 32, preferredDirectorId: null }));
  const key = { kind: 'firewall-mark', family: 'ipv4', mark: 7 } as const;
  const ports = [{ protocol: 'tcp' as const, from: 80, to: 80 }];

  it('get another address once a server can answer on it, and keep serving the others', () => {
    const at = (...addresses: string[]): ViewedVirtualService =>
      service([server(nodeA), server(nodeB)], { key, packets: { addresses, ports } });
    const story = new Story();
    story.publish({ virtualIps, virtualServices: [at(VIP)] });
    story.settle().serve(at(VIP, OTHER));
    expect([story.directed()?.packets?.addresses, story.weights()]).toEqual([[VIP], [3, 3]]);
    story.hear(nodeA);
    expect([story.directed()?.packets?.addresses, story.weights()]).toEqual([
      [VIP, OTHER],
      [3, 0],
    ]);
    story.hear(nodeB);
    expect(story.weights()).toEqual([3, 3]);
  });

  it('that use a foreign firewall mark keep serving when the cluster gets another virtual IP', () => {
    const story = new Story();
    story.serve(service([server(nodeA)], { key }));
    expect(story.weights()).toEqual([0]);
    story.settle().publish({ virtualIps });
    expect([story.weights(), story.waiting]).toEqual([[3], ['A arriving']]);
    story.settle().publish({ virtualIps: virtualIps.slice(0, 1) });
    expect(story.prepared(nodeA)).toHaveLength(2);
  });
});

it('goes on when serving directors have set up a new routed address', () => {
  const story = new Story();
  story.publish({
    floatingAddresses: new Set([VIP]),
    addressProviders: [{ networks: [{ address: VIP, prefixLength: 32 }] } as unknown as ViewedProvider],
    virtualServices: [service([server(director), server(second)])],
  });
  expect(story.waiting).toEqual(['D arriving', 'E arriving']);
});
