import { randomInt } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ulid } from 'ulid';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import type { WriterRole } from '#libs/contracts';
import { EtcdLeaseStore } from '#libs/etcd';
import { createCa, issueServerCertificate, nodeServerName } from '#libs/pki';
import { type RestartNote, RoleElector, type Term } from '#libs/redundancy';
import { systemClock } from '../../shared/clock.js';
import { Log } from '../../shared/log.js';
import { StateDirectory } from '../../shared/state-directory.js';
import { RestartNoteFile } from '../roles/restart-note-file.js';
import { handOverRoles } from '../roles/hand-over-roles.js';
import { composeArbiter } from './compose-arbiter.js';

const nothing = (): void => undefined;
const done = (): Promise<void> => Promise.resolve();
const healthy = (): Promise<null> => Promise.resolve(null);
const soon = <T>(probe: () => T | Promise<T>): Promise<T> => vi.waitFor(probe, { timeout: 55_000, interval: 50 });

const root = await mkdtemp(join(tmpdir(), 'directorate-leases-'));
const arbiter = composeArbiter({
  folder: new StateDirectory(root),
  bootId: 'boot',
  clock: systemClock,
  log: new Log('error', nothing, () => new Date()),
  random: Math.random,
  readEtcdVersion: () => Promise.resolve(undefined),
  onService: nothing,
  onChange: nothing,
});

/** An elector on real etcd, with a gate that only records until when it is open. */
class Candidate {
  readonly states: string[] = [];
  readonly terms: Term[] = [];
  readonly elector: RoleElector;
  hasShut = false;
  isCutOff = false;
  firstOpenedMs: number | null = null;
  openUntilMs = 0;

  constructor(machineId: string, restartNote?: RestartNote) {
    const open = (_addresses: unknown, forMs: number): void => {
      this.firstOpenedMs ??= systemClock.monotonicMs();
      this.openUntilMs = systemClock.monotonicMs() + forMs;
    };
    const activate = (_role: WriterRole, term: Term): Promise<void> => Promise.resolve(void this.terms.push(term));
    const shut = (addresses: readonly unknown[]): void => void (this.hasShut ||= addresses.length > 0);
    this.elector = new RoleElector({
      machineId,
      restartNote,
      store: new EtcdLeaseStore(() => {
        if (this.isCutOff) throw new Error('the network is down');
        return arbiter.part.paths();
      }),
      clock: systemClock,
      gate: { guard: done, carry: done, open, shut, announce: done },
      drivers: { identity: { standBy: healthy, serve: healthy, activate, deactivate: done, forget: done } },
      onEvent: ({ state }) => void this.states.push(state),
    });
  }

  /** Waits until this node serves the role, and returns the lease of its claim. */
  activeLease(): Promise<string> {
    return soon(() => {
      const leaseId = this.elector.leaseId();
      if (leaseId === null || this.states.at(-1) !== 'active') throw new Error('the role is not active');
      return leaseId;
    });
  }
}

function roleWith(leaseSeconds: number): WriterRole {
  return {
    id: ulid(),
    name: 'mail',
    kind: 'identity',
    candidates: [
      { machineId: 'holder', name: 'holder', addresses: [], rank: 'regular' },
      { machineId: 'standby', name: 'standby', addresses: [], rank: 'standby' },
    ],
    addresses: [{ address: '192.0.2.1', prefixLength: 24 }],
    services: [],
    isPreloaded: false,
    groupId: 'group',
    priority: 100,
    minimumHoldSeconds: 0,
    leaseSeconds,
    fallback: 'manual',
    stableSeconds: 10,
    lock: null,
    handover: null,
  };
}

const candidates: Candidate[] = [];
async function startCandidate(machineId: string, role: WriterRole, note?: RestartNote): Promise<Candidate> {
  const candidate = new Candidate(machineId, note);
  candidates.push(candidate);
  await candidate.elector.configure({ roles: [role], disabledUntil: null });
  return candidate;
}

beforeAll(async () => {
  const [id, machineId, now] = [ulid(), ulid(), new Date()];
  const addresses = [`127.${randomInt(128, 192)}.${randomInt(256)}.1`];
  const ca = await createCa({ clusterId: id, now, years: 1 });
  const dnsNames = [nodeServerName(machineId, id)] as const;
  const own = await issueServerCertificate({ ...ca, now, days: 2, ipAddresses: addresses, dnsNames });
  const voters = [{ machineId, name: 'witness', addresses }];
  const section = { id, generation: 1, voters, founders: voters, tls: { caPem: ca.caPem, ...own } };
  await soon(async () => {
    await arbiter.part.reconcile({ machineId, sections: { arbiter: section } });
    expect(arbiter.report()?.hasQuorum).toBe(true);
  });
}, 60_000);
afterEach(() => Promise.all(candidates.splice(0).map(({ elector }) => elector.stop())));
afterAll(async () => {
  await arbiter.part.reconcile(null);
  await rm(root, { recursive: true, force: true });
});

describe('a lease that etcd revokes while it is being renewed', { timeout: 120_000 }, () => {
  it('does not interrupt the holder', async () => {
    const role = roleWith(120);
    const holder = await startCandidate('holder', role);
    const standby = await startCandidate('standby', role);
    const revokedId = await holder.activeLease();
    await soon(() => expect(standby.elector.report()).toMatchObject([{ holderId: 'holder', trouble: null }]));
    await arbiter.store.revoke(revokedId);
    await soon(async () => {
      const restored = (await arbiter.store.read('roles/seat/')).find(({ value }) => value.includes('192.0.2.1'));
      expect(restored?.leaseId).toBe(holder.elector.leaseId());
    });
    expect([holder.states, standby.states]).toEqual([['starting', 'active'], []]);
  });

  it('keeps the standby waiting until the gate of an unreachable holder has shut', async () => {
    const role = roleWith(5);
    const holder = await startCandidate('holder', role);
    const revokedId = await holder.activeLease();
    holder.isCutOff = true;
    await arbiter.store.revoke(revokedId);
    const standby = await startCandidate('standby', role);
    await standby.activeLease();
    expect(standby.firstOpenedMs).toBeGreaterThan(holder.openUntilMs);
  });
});

describe('a holder whose agent restarts', { timeout: 180_000 }, () => {
  const noteFileOf = (bootId: string, clock = systemClock): RestartNoteFile =>
    new RestartNoteFile(new StateDirectory(root), bootId, clock);

  async function stopHolder(role: WriterRole): Promise<Record<'holder' | 'standby', Candidate>> {
    const [holder, standby] = [await startCandidate('holder', role), await startCandidate('standby', role)];
    await holder.activeLease();
    await holder.terms[0]?.writeRecord('for the successors');
    await soon(() => expect(standby.elector.report()).toMatchObject([{ holderId: 'holder', trouble: null }]));
    expect(await holder.elector.stopForRestart((note) => noteFileOf('boot').save(note))).toBe(true);
    // Its process would have exited by now.
    candidates.splice(candidates.indexOf(holder), 1);
    return { holder, standby };
  }

  it('keeps its role, epoch and record for longer than the usual lease, and still hands over at a stop', async () => {
    const role = roleWith(8);
    const { holder, standby } = await stopHolder(role);
    await systemClock.sleep(10_000);
    const next = await startCandidate('holder', role, await noteFileOf('boot').consume());
    await soon(() => expect(next.terms).toHaveLength(1));
    expect(next.terms).toMatchObject([
      { epoch: holder.terms[0]?.epoch, record: 'for the successors', isResumed: true },
    ]);
    expect(next.firstOpenedMs).toBeLessThan(holder.openUntilMs);
    await next.terms[0]?.writeRecord('from the next agent');
    await expect(holder.terms[0]?.writeRecord('too late')).rejects.toThrow('restarting');
    expect([holder.states, next.states, next.hasShut, standby.states]).toEqual([
      ['starting', 'active'],
      ['active'],
      false,
      [],
    ]);
    await next.elector.stop();
    await standby.activeLease();
    expect(standby.terms).toMatchObject([{ record: 'from the next agent' }]);
  });

  it('opens its gate only for as long as etcd keeps the role from others', async () => {
    const { holder } = await stopHolder(roleWith(8));
    const claim = (await arbiter.store.read('roles/seat/')).find(({ value }) => value.includes('192.0.2.1'));
    const askedMs = systemClock.monotonicMs();
    const answer = await arbiter.part.paths().query((post) => post('lease/timetolive', { ID: claim?.leaseId }));
    const { TTL, grantedTTL } = answer as Record<string, string>;
    expect(grantedTTL).toBe('68');
    // etcd rounds the remaining time down.
    expect(holder.openUntilMs).toBeLessThan(systemClock.monotonicMs() + (Number(TTL) + 1) * 1000);
    expect(holder.openUntilMs).toBeGreaterThan(askedMs);
    for (const { leaseId } of await arbiter.store.read('roles/reservation/')) await arbiter.store.revoke(leaseId ?? '');
    await arbiter.store.revoke(claim?.leaseId ?? '');
  });

  it('passes a note on once, in the same boot, and on the clock of the reader', async () => {
    const lease = { id: '1', longId: '2', seconds: 63, trustedUntilMs: 70_000 };
    const note = { machineId: 'holder', claimId: '1', lease, terms: [] };
    const younger = { ...systemClock, monotonicMs: () => systemClock.monotonicMs() - 50_000 };
    await noteFileOf('boot').save(note);
    expect(await noteFileOf('next boot').consume()).toBeUndefined();
    await noteFileOf('boot').save(note);
    expect((await noteFileOf('boot', younger).consume())?.lease.trustedUntilMs).toBeCloseTo(20_000, -4);
    expect(await noteFileOf('boot').consume()).toBeUndefined();
  });
});

describe('a lease that expires', { timeout: 120_000 }, () => {
  it('has been idle for its whole length by then, so that no successor waits any longer', async () => {
    const { store } = arbiter;
    const [longId, leaseId] = [await store.grant(86_400), await store.grant(2)];
    await store.commit([], [{ key: 'expiring', value: '', leaseId }]);
    await store.renew(longId, leaseId);
    await soon(async () => expect(await store.read('expiring')).toEqual([]));
    expect(await store.idleSeconds(longId)).toBeGreaterThanOrEqual(2);
    expect(await store.idleSeconds(leaseId)).toBe(Infinity);
  });
});

describe('a holder that shuts down', { timeout: 120_000 }, () => {
  it('hands its role over, so that the move does not count as a failure', async () => {
    const role = roleWith(120);
    const holder = await startCandidate('holder', role);
    const standby = await startCandidate('standby', role);
    await holder.activeLease();
    await soon(() => expect(standby.elector.report()).toMatchObject([{ holderId: 'holder', trouble: null }]));
    // With a clock that stands still, the call returns only because the role has moved.
    const clock = { ...systemClock, monotonicMs: () => 0 };
    await handOverRoles(holder.elector, { roles: [role], disabledUntil: null }, 'holder', () => true, clock);
    await holder.elector.stop();
    await standby.activeLease();
    expect(standby.elector.report()[0]?.switches).toMatchObject([{ cause: 'handover', fromMachineId: 'holder' }]);
  });

  it('keeps serving a role that no other node accepts', async () => {
    const role = roleWith(120);
    const holder = await startCandidate('holder', role);
    await holder.activeLease();
    await handOverRoles(holder.elector, { roles: [role], disabledUntil: null }, 'holder', () => true, systemClock);
    expect(holder.states).toEqual(['starting', 'active']);
  });
});
