import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, readFile, rename, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { createConnection } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, type TLSSocket } from 'node:tls';
import { ulid } from 'ulid';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { ARBITER_PORTS, type ArbiterSection, observedArbiter, type Voter } from '#libs/contracts';
import { VoterPaths } from '#libs/etcd';
import { BackgroundProcesses, SpawnRunner } from '#libs/host';
import { suspend } from '#libs/testing';
import {
  type CaFiles,
  certificateFacts,
  createCa,
  createRevocationList,
  fingerprintOf,
  issueServerCertificate,
  nodeServerName,
} from '#libs/pki';
import { readOffset } from '#libs/redundancy';
import { systemClock } from '../../shared/clock.js';
import { Log } from '../../shared/log.js';
import { StateDirectory } from '../../shared/state-directory.js';
import { createSkippingClock } from '../../testing/skipping-clock.js';
import { isKilledWhenHung, survives } from '../../testing/hangs.js';
import { type Arbiter, composeArbiter } from './compose-arbiter.js';
import { InstalledEtcd } from './installed-etcd.js';
import { readMembers } from './voter-membership.js';

const ID = ulid();
const NETWORK = `127.${randomInt(64, 128)}.${randomInt(256)}`;
const root = await mkdtemp(join(tmpdir(), 'directorate-arbiter-'));
const newCa = (): Promise<CaFiles> => createCa({ clusterId: ID, now: new Date(), years: 1 });
const ca = await newCa();
const installed = new InstalledEtcd(new SpawnRunner(), systemClock);
const soon = <T>(probe: () => T | Promise<T>): Promise<T> => vi.waitFor(probe, { timeout: 55_000, interval: 200 });

/** The arbiter part of one agent, with a real etcd on two loopback addresses. */
class Machine {
  voter: Voter;
  readonly folder: string;
  readonly clock = createSkippingClock();
  arbiter: Arbiter;
  section: ArbiterSection | undefined;
  isOn = true;
  /** Only one version of etcd is installed, so an older one is only reported. */
  pretendedVersion: string | undefined;
  electionSeconds: number | undefined;
  revocations: ArbiterSection['revocations'];

  constructor(name: string, host: number) {
    this.voter = { machineId: ulid(), name, addresses: [`${NETWORK}.${host}`, `${NETWORK}.${host + 100}`] };
    this.folder = join(root, name, 'arbiter');
    this.arbiter = this.compose();
  }

  compose(): Arbiter {
    const nothing = (): void => undefined;
    return composeArbiter({
      folder: new StateDirectory(join(root, this.voter.name)),
      bootId: 'boot',
      clock: this.clock,
      log: new Log('error', nothing, () => new Date()),
      random: Math.random,
      readEtcdVersion: async () => this.pretendedVersion ?? installed.readVersion(),
      onService: nothing,
      onChange: nothing,
    });
  }

  async sectionOf(members: readonly Machine[], generation: number, issuer = ca): Promise<ArbiterSection> {
    const own = await issueServerCertificate({
      ...issuer,
      now: new Date(),
      days: 2,
      ipAddresses: this.voter.addresses,
      dnsNames: [nodeServerName(this.voter.machineId, ID)],
    });
    const voters = members.map(({ voter }) => voter);
    return { id: ID, generation, voters, founders: generation === 1 ? voters : [], tls: { caPem: ca.caPem, ...own } };
  }

  async reconcile(): Promise<void> {
    const arbiter = this.section && {
      ...this.section,
      electionSeconds: this.electionSeconds,
      revocations: this.revocations,
    };
    await this.arbiter.part.reconcile({ machineId: this.voter.machineId, sections: { arbiter } });
  }

  /** A cancelled attempt to continue alone leaves etcd stopped, with no poll in progress that would start it. */
  async powerOff(): Promise<void> {
    this.isOn = false;
    await this.arbiter.voter.goAlone('casting-vote', () => false).catch(() => undefined);
  }

  async powerOn(): Promise<void> {
    this.arbiter = this.compose();
    await this.arbiter.load();
    this.isOn = true;
  }

  async pid(): Promise<number | undefined> {
    return (await new BackgroundProcesses().find(`${this.folder}:etcd`))?.pid;
  }

  async signal(signal: NodeJS.Signals): Promise<void> {
    const pid = await this.pid();
    if (pid === undefined) throw new Error(`${this.voter.name} runs no etcd`);
    if (signal === 'SIGSTOP') await suspend(pid);
    else process.kill(pid, signal);
  }
}

const machines = [new Machine('a', 1), new Machine('b', 2), new Machine('c', 3), new Machine('d', 4)] as const;
const [a, b, c, d] = machines;
let timer: NodeJS.Timeout;

async function configure(whom: readonly Machine[], voters: readonly Machine[], generation: number): Promise<void> {
  for (const one of whom) one.section = await one.sectionOf(voters, generation);
}
const members = (): ReturnType<typeof readMembers> => readMembers(d.arbiter.part.paths());
const seated = (voters: readonly Machine[]): Promise<void> =>
  soon(async () => {
    const reports = voters.map(({ arbiter }) => observedArbiter.parse(arbiter.report()));
    expect(reports.map(({ trouble, voter }) => trouble ?? voter).sort()).toEqual(['follower', 'follower', 'leader']);
    const voting = (await members()).filter(({ isLearner }) => !isLearner).map(({ name }) => name);
    expect(voting.sort()).toEqual(voters.map(({ voter }) => voter.machineId).sort());
  });
const leader = (): Promise<Machine> =>
  soon(() => {
    const [one, second] = machines.filter(({ arbiter }) => arbiter.report()?.voter === 'leader');
    if (one === undefined || second !== undefined) throw new Error('no single leader');
    return one;
  });

beforeAll(() => {
  timer = setInterval(() => {
    for (const one of machines) if (one.isOn) void one.reconcile();
  }, 400);
});
afterAll(async () => {
  clearInterval(timer);
  await Promise.all(machines.map(({ arbiter }) => arbiter.part.reconcile(null)));
  await rm(root, { recursive: true, force: true });
});

describe('the arbiter on real etcd', { timeout: 120_000 }, () => {
  const { store } = d.arbiter;

  it('does nothing on a node without an arbiter section', async () => {
    await d.reconcile();
    await expect(store.read('roles/')).rejects.toThrow('no arbiter');
    expect([d.arbiter.report(), await readdir(root)]).toEqual([undefined, []]);
  });

  it('reports a voter whose data cannot be read as failed, and not as empty', async () => {
    const broken = new Machine('broken', 9);
    await mkdir(broken.folder, { recursive: true });
    await writeFile(join(broken.folder, 'arbiter-id'), ID);
    await symlink('data', join(broken.folder, 'data'));
    await broken.powerOn();
    await configure([broken], [broken], 2);
    await broken.reconcile();
    await soon(() => expect(broken.arbiter.report()?.voter).toBe('failed'));
    expect(broken.arbiter.report()?.isEmpty).toBeUndefined();
  });

  it('is founded by two voters, and admits a third that arrives late', async () => {
    await configure([a, b, d], [a, b, c], 1);
    await soon(() => expect(d.arbiter.report()).toMatchObject({ id: ID, hasQuorum: true, voter: null }));
    await configure(machines, [a, b, c], 2);
    await seated([a, b, c]);
    await soon(() => expect(d.arbiter.report()?.heartbeats.filter(({ isHeard }) => isHeard)).toHaveLength(6));
  });

  it('reports the installed version, and the cluster version that follows from it', async () => {
    await soon(async () => {
      const [major, minor, patch] = (await installed.readVersion())?.split('.') ?? [];
      expect([major, patch]).toEqual(['3', expect.stringMatching(/^\d+$/)]);
      expect(a.arbiter.report()?.clusterVersion).toBe(`3.${minor ?? ''}`);
    });
  });

  it('removes no voter for one whose etcd is too old to join', async () => {
    d.pretendedVersion = '3.3.25';
    await configure([d], [a, b, d], 2);
    await soon(() => expect(d.arbiter.report()?.trouble).toContain('its etcd 3.3.25 is too old to join'));
    await seated([a, b, c]);
    await configure([d], [a, b, c], 2);
    await soon(() => expect(d.arbiter.report()?.voter).toBeNull());
    d.pretendedVersion = undefined;
  });

  it('restarts one updated voter at a time', async () => {
    const restart = async ({ arbiter }: Machine): Promise<unknown> =>
      (await arbiter.part.programs([]))[0]?.restartIfHarmless();
    const first = await leader();
    const pid = await first.pid();
    await soon(async () => expect(await restart(first)).toBe('restarted'));
    expect(await Promise.all([a, b, c].filter((one) => one !== first).map(restart))).not.toContain('restarted');
    await soon(async () => expect([undefined, pid]).not.toContain(await first.pid()));
    await seated([a, b, c]);
  });

  it('passes the leadership on before a shutdown, even if all other voters hold roles', async () => {
    const first = await leader();
    await soon(async () => {
      await first.arbiter.part.passLead([a, b, c].map(({ voter }) => voter.machineId));
      expect(first.arbiter.report()?.voter).toBe('follower');
    });
    await seated([a, b, c]);
  });

  it('does not run as root', async () => {
    expect((await stat(`/proc/${await a.pid()}`)).uid).not.toBe(0);
  });

  it('grants a key to one of two contenders until its lease expires', async () => {
    const [key, leaseId] = ['roles/ä', await store.grant(300)];
    const take = ({ arbiter }: Machine): Promise<number | null> =>
      arbiter.store.commit([{ key, createRevision: 0 }], [{ key, value: '', leaseId }]);
    const won = (await Promise.all([a, d].map(take))).filter((epoch) => epoch !== null);
    expect(won).toHaveLength(1);
    await store.commit(
      [],
      [
        { key: 'roles0', value: 'kept' },
        { key: 'roles/gone', value: 'x' },
      ],
    );
    await store.commit([{ key, createRevision: won[0] ?? 0 }], [{ key: 'roles/gone', value: null }]);
    expect(await store.read('roles/')).toEqual([{ key, value: '', createRevision: won[0], leaseId }]);
    expect(await store.renew(leaseId)).toBe(true);
    await store.revoke(leaseId);
    await store.revoke(leaseId);
    expect([await store.renew(leaseId), await store.read('roles/')]).toEqual([false, []]);
    await expect(take(d)).rejects.toThrow('lease not found');
  });

  it('refuses a certificate from another CA', async () => {
    await expect(readMembers(new VoterPaths(await d.sectionOf([a, b, c], 2, await newCa())))).rejects.toThrow(
      'no majority',
    );
  });

  it('refuses a revoked certificate on both ports, also on an open connection', { timeout: 300_000 }, async () => {
    const revoke = async (...serials: string[]): Promise<void> => {
      const revocations = { count: serials.length, listPem: await createRevocationList(ca, serials, new Date()) };
      for (const one of machines) one.revocations = revocations;
    };
    const open = (tls: ArbiterSection['tls'], port: number): TLSSocket => {
      const [host, { certificatePem: cert, keyPem: key }] = [`${NETWORK}.1`, tls];
      const socket = createConnection({ host, port, localAddress: `${NETWORK}.50` });
      return connect({ socket, host, ca: ca.caPem, cert, key }).on('error', () => undefined);
    };
    const isAnswered = (socket: TLSSocket): Promise<boolean> =>
      new Promise((resolve) => {
        if (socket.destroyed) resolve(false);
        socket
          .setMaxListeners(0)
          .once('data', () => resolve(true))
          .once('close', () => resolve(false));
        socket.write('GET /version HTTP/1.1\r\nHost: etcd\r\n\r\n');
      });
    const askAll = (sockets: TLSSocket[]): Promise<boolean[]> => Promise.all(sockets.map(isAnswered));
    const openBoth = ({ tls }: ArbiterSection) => [open(tls, ARBITER_PORTS.client), open(tls, ARBITER_PORTS.peer)];
    const [removed, other] = [await d.sectionOf([a, b, c], 2), await d.sectionOf([a, b, c], 2)];

    // These voters run without a list, as they do after an upgrade.
    await revoke();
    for (const one of [a, b, c])
      await soon(async () => expect(await readFile(`/proc/${await one.pid()}/cmdline`, 'utf8')).toContain('crl-file'));
    await seated([a, b, c]);
    const [pid, earlier] = [await a.pid(), openBoth(removed)];
    expect(await askAll(earlier)).toEqual([true, true]);

    await revoke(certificateFacts(removed.tls.certificatePem).serialNumber);
    await soon(async () => expect(await askAll(openBoth(removed))).toEqual([false, false]));
    await soon(async () => expect(await askAll(earlier)).toEqual([false, false]));
    const allowed = openBoth(other);
    expect(await askAll(allowed)).toEqual([true, true]);
    for (const socket of allowed) socket.destroy();
    await seated([a, b, c]);
    expect(await a.pid()).toBe(pid);
  });

  it('restarts etcd with a new election timeout, but only while no other voter is missing', async () => {
    const flagsOf = async (one: Machine): Promise<string> => readFile(`/proc/${await one.pid()}/cmdline`, 'utf8');
    await c.powerOff();
    a.electionSeconds = 2;
    const pid = await a.pid();
    await systemClock.sleep(12_000);
    expect(await a.pid()).toBe(pid);
    await c.powerOn();
    await soon(async () => expect(await flagsOf(a)).toContain('--election-timeout=2000\0--heartbeat-interval=200\0'));
    await seated([a, b, c]);
  });

  it('keeps running through a certificate renewal and a restart of the agent', async () => {
    const [pid, next] = [await a.pid(), a.compose()];
    await next.load();
    a.arbiter = next;
    await seated([a, b, c]);
    a.section = await a.sectionOf([a, b, c], 2);
    const { certificatePem: cert, keyPem: key } = a.section.tls;
    await soon(async () => {
      const socket = connect({ host: `${NETWORK}.1`, port: ARBITER_PORTS.peer, ca: ca.caPem, cert, key });
      await once(socket, 'secureConnect');
      const shown = String(socket.getPeerX509Certificate()?.toString());
      socket.destroy();
      expect(fingerprintOf(shown)).toBe(fingerprintOf(cert));
    });
    expect(await a.pid()).toBe(pid);
  });

  it('transfers leadership to the voter that holds no role', async () => {
    const first = await leader();
    const [holder, free] = [a, b, c].filter((one) => one !== first);
    await soon(async () => {
      await first.arbiter.leadElsewhere([holder?.voter.machineId ?? '']);
      expect(free?.arbiter.report()?.voter).toBe('leader');
    });
  });

  it('keeps leases while its leader is stalled, and renews none without a majority', async () => {
    const [leaseId, first] = [await store.grant(300), await leader()];
    await first.signal('SIGSTOP');
    expect(await soon(() => store.renew(leaseId))).toBe(true);
    await soon(() => expect(first.arbiter.report()?.voter).toBe('starting'));
    const second = await leader();
    const last = [a, b, c].find((one) => one !== first && one !== second);
    await last?.signal('SIGSTOP');
    await expect(store.renew(leaseId)).rejects.toThrow('no majority');
    for (const one of [first, last]) await one?.signal('SIGCONT');
    await seated([a, b, c]);
  });

  it('replaces an etcd that stays frozen', async () => {
    const pid = await b.pid();
    await b.signal('SIGSTOP');
    await soon(async () => {
      b.clock.skip(120_000);
      expect([pid, undefined]).not.toContain(await b.pid());
    });
    await seated([a, b, c]);
  });

  it('replaces an etcd that hangs without being suspended', { timeout: 180_000 }, async () => {
    expect(await isKilledWhenHung((await b.pid()) ?? NaN, b.clock)).toBe(true);
    await seated([a, b, c]);
  });

  it('does not restart an etcd that has lost its majority, or starts without one', { timeout: 180_000 }, async () => {
    for (const one of [a, c]) await one.powerOff();
    expect(await survives((await b.pid()) ?? NaN, 400, b.clock)).toBe(true);
    await b.powerOff();
    await b.powerOn();
    await expect.poll(() => b.pid()).toBeDefined();
    expect(await survives((await b.pid()) ?? NaN, 800, b.clock)).toBe(true);
    for (const one of [a, c]) await one.powerOn();
    await seated([a, b, c]);
  });

  it('admits a voter with a wiped disk as a new member', async () => {
    const numberOf = async (): Promise<string | undefined> =>
      (await members()).find(({ name }) => name === b.voter.machineId)?.ID;
    const former = await soon(numberOf);
    await b.signal('SIGKILL');
    await rename(join(b.folder, 'data'), join(root, 'lost'));
    await soon(async () => expect([former, undefined]).not.toContain(await numberOf()));
    await seated([a, b, c]);
  });

  it('replaces a lost voter, which does not rejoin with its old document', async () => {
    c.isOn = false;
    await c.signal('SIGKILL');
    await configure([a, b, d], [a, b, d], 3);
    await seated([a, b, d]);
    c.isOn = true;
    await soon(() => expect(c.arbiter.report()?.trouble).toContain('other voters have been chosen'));
    await seated([a, b, d]);
    expect(await store.read('roles0')).toMatchObject([{ value: 'kept', leaseId: null }]);
  });

  it('follows a change in the addresses of a voter', async () => {
    b.voter = { ...b.voter, addresses: [`${NETWORK}.102`] };
    await configure([a, b, d], [a, b, d], 4);
    await soon(async () =>
      expect((await members()).map(({ peerURLs }) => peerURLs)).toContainEqual([`https://${NETWORK}.102:7483`]),
    );
  });

  it('keeps its keys and epochs after all voters were killed', async () => {
    const write = (): Promise<number | null> => soon(() => store.commit([], [{ key: 'roles/last', value: 'x' }]));
    const before = await write();
    await Promise.all([a, b, d].map((one) => one.signal('SIGKILL')));
    expect(await write()).toBeGreaterThan(before ?? Infinity);
    await seated([a, b, d]);
    expect(await store.read('roles0')).toMatchObject([{ value: 'kept' }]);
  });

  it('continues with the last of three voters only once the others are off', async () => {
    await expect(d.arbiter.part.voteAlone()).rejects.toThrow('nothing to confirm');
    const leaseId = await store.grant(300);
    for (const one of [a, b]) await one.powerOff();
    await d.arbiter.part.voteAlone();
    await soon(() => expect(d.arbiter.report()).toMatchObject({ hasQuorum: true, aloneBy: 'confirmation' }));
    expect(await store.read('roles0')).toMatchObject([{ value: 'kept' }]);
    expect(await store.renew(leaseId)).toBe(true);
  });

  it('makes a restarted lone voter wait, and yield to a voter that has continued since', async () => {
    await configure([a, d], [a, d], 5);
    const former = await readOffset(store);
    await d.powerOff();
    await d.powerOn();
    await soon(() => expect(d.arbiter.report()?.trouble).toContain('cannot know whether a continued'));
    expect(await d.pid()).toBeUndefined();
    d.isOn = false;
    await a.powerOn();
    await soon(() => a.arbiter.part.voteAlone());
    d.isOn = true;
    await soon(async () => expect(await d.arbiter.voter.isOneOfTwo()).toBe(true));
    expect(await soon(() => readOffset(d.arbiter.voter.store))).toBeGreaterThan(former);
  });

  it('needs no confirmation after a restart when the other voter still waits for it', async () => {
    await soon(() => expect(existsSync(join(a.folder, 'alone.json'))).toBe(false));
    await a.powerOff();
    // The voter's host still answers, which prevents the voter from being fenced.
    expect(await d.arbiter.voter.hearsOthers()).toBe(true);
    await d.arbiter.voter.goAlone('casting-vote', () => true);
    await d.powerOff();
    for (const one of [a, d]) await one.powerOn();
    await soon(async () => expect(await a.arbiter.voter.store.read('roles0')).toMatchObject([{ value: 'kept' }]));
  });

  it('gives a returning voter the same data after etcd was killed and continued alone', async () => {
    await soon(() => expect(existsSync(join(d.folder, 'alone.json'))).toBe(false));
    const value = ulid();
    await soon(() => d.arbiter.voter.store.commit([], [{ key: 'roles-last', value }]));
    // The write is in the database now, but etcd logs that it was committed only together with the next write.
    await soon(async () => expect((await readFile(join(d.folder, 'data/member/snap/db'))).includes(value)).toBe(true));
    d.isOn = false;
    await d.signal('SIGKILL');
    await a.powerOff();
    await d.arbiter.voter.goAlone('casting-vote', () => true);
    d.isOn = true;
    await a.powerOn();
    const theirs = await soon(() => a.arbiter.voter.store.read('roles'));
    expect(theirs).toEqual(await soon(() => d.arbiter.voter.store.read('roles')));
  });

  it('leaves no process, key or data, and is not refounded by voters that lost all data', async () => {
    for (const one of machines) one.isOn = false;
    await Promise.all(machines.map(({ arbiter }) => arbiter.part.reconcile(null)));
    for (const one of machines)
      expect([await one.pid(), await readdir(one.folder)]).toEqual([undefined, ['log', 'services.json']]);
    a.isOn = true;
    await soon(() => expect(a.arbiter.report()?.trouble).toContain('it has no data'));
    expect(existsSync(join(a.folder, 'data'))).toBe(false);
  });
});
