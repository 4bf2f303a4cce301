import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { ulid } from 'ulid';
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { KeptStore, ObservedCopy, OutsideCopy, SiteCopy } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { FakeCopier } from '#libs/testing';
import { createCa, createKeyAndCsr, nodeServerName, signCsr, type CaFiles } from '#libs/pki';
import type { Membership } from '../../identity/identity.js';
import { Log } from '../../shared/log.js';
import { FakeClock } from '../../testing/fake-clock.js';
import { documentOf } from '../../testing/machine-rig.js';
import { Arrivals } from './arrivals.js';
import { CopiesPart } from './copies.part.js';
import { connectToReceiver } from './copy-connection.js';

const silent = new Log('error', () => undefined, () => new Date()); // prettier-ignore
const copy: SiteCopy = {
  id: ulid(),
  site: 'shop',
  uid: 30_001,
  from: 's1',
  lastRound: 0,
  to: { kind: 'own', store: 's2' },
};

describe(CopiesPart.name, () => {
  let copier: FakeCopier;
  let clock: FakeClock;
  let part: CopiesPart;
  const follow = (...copies: SiteCopy[]): ReturnType<CopiesPart['reconcile']> =>
    part.reconcile(documentOf(1, { sections: { copies } }));
  /** Returns the reported state of the copy, after all work that needs no waiting is done. */
  const seen = async (): Promise<ObservedCopy | undefined> => {
    for (let turn = 0; turn < 20; turn += 1) await new Promise((resolve) => setImmediate(resolve));
    return part.report()[0];
  };
  const compared = (): string[] =>
    copier.rounds.map(({ compare }) => (typeof compare === 'string' ? compare : 'changed'));

  beforeEach(() => {
    [copier, clock] = [new FakeCopier(), new FakeClock()];
    const arrivals = new Arrivals({ copier, document: () => null, log: silent });
    const connect = (): never => expect.unreachable('both stores are here');
    part = new CopiesPart({ copier, arrivals, connect, clock, onChange: () => undefined });
  });
  afterEach(() => part.stop());

  it('copies everything, verifies it, and keeps the copy close until the last round', async () => {
    expect((await follow(copy)).steps).toEqual(['copy the site shop from the store s1']);
    expect(await seen()).toMatchObject({ state: 'near', lastRound: 0, copiedBytes: 300 });
    expect(compared()).toEqual(['times', 'checksums', 'times']);
    expect(copier.rounds[0]).toMatchObject({
      from: '/srv/exported-stores/s1/shop',
      to: '/srv/exported-stores/s2/shop',
    });
    clock.pass(10_000);
    expect(await seen()).toMatchObject({ copiedBytes: 400 });
  });

  it('runs the last round once the site is paused, and changes nothing afterwards', async () => {
    await follow(copy);
    await seen();
    await follow({ ...copy, lastRound: 1 });
    expect(await seen()).toMatchObject({ lastRound: 1 });
    expect(compared().slice(3)).toEqual(['times', 'changed']);
    clock.pass(60_000);
    await seen();
    expect(copier.rounds).toHaveLength(5);
  });

  it('starts the last round at once if it was requested during another round', async () => {
    await follow(copy);
    await seen();
    const round = copier.copy.bind(copier);
    copier.copy = async (asked) => {
      await follow({ ...copy, lastRound: 1 });
      return round(asked);
    };
    clock.pass(10_000);
    expect(await seen()).toMatchObject({ lastRound: 1 });
  });

  it('copies as the user of the site if either store is on an external NFS server', async () => {
    const { id, site, uid, lastRound } = copy;
    const outside: OutsideCopy = { id, site, uid, lastRound, from: 's1', to: 'filer', isToOutside: true };
    await part.reconcile(documentOf(1, { sections: { outsideCopies: [outside] } }));
    expect(await seen()).toMatchObject({ id, state: 'near' });
    expect(copier.made).toEqual(['/srv/stores/filer/shop']);
    expect(copier.rounds[0]).toMatchObject({ from: '/srv/stores/s1/shop', to: '/srv/stores/filer/shop', asUser: uid });
    await part.reconcile(documentOf(2, { sections: { outsideCopies: [{ ...outside, lastRound: 1 }] } }));
    expect(await seen()).toMatchObject({ lastRound: 1 });
  });

  it('resumes after a broken connection, and reports a lack of free space', async () => {
    copier.endings.push(new DomainError('command-failed', 'The connection broke.'));
    await follow(copy);
    expect(await seen()).toMatchObject({ state: 'waiting', detail: 'The connection broke.' });
    copier.endings.push(new DomainError('capacity', 'The other store is full.'));
    clock.pass(5000);
    expect(await seen()).toMatchObject({ state: 'failed', detail: 'The other store is full.' });
  });

  it('follows a replicated store to its new holder', async () => {
    const arrivals = new Arrivals({ copier, document: () => null, log: silent });
    part = new CopiesPart({
      copier,
      arrivals,
      clock,
      onChange: () => undefined,
      connect: (_id, { machineId }) => Promise.reject(new Error(`${machineId} is asked`)),
    });
    for (const machineId of [ulid(), ulid()]) {
      await follow({ ...copy, to: { kind: 'machine', machineId, addresses: ['127.0.0.1'], port: 7480 } });
      await seen();
      const to = copier.rounds.at(-1)?.to;
      await expect(typeof to === 'function' && to()).rejects.toThrow(`${machineId} is asked`);
    }
  });

  it('stops all writes when a copy is cancelled', async () => {
    await follow(copy);
    await seen();
    await follow();
    expect(copier.rounds[0]?.signal.aborted).toBe(true);
    expect(part.report()).toEqual([]);
  });
});

describe(Arrivals.name, () => {
  const clusterId = ulid();
  const [sender, receiver] = [ulid(), ulid()];
  const arriving: KeptStore = {
    id: ulid(),
    name: 's2',
    fsid: 102,
    backing: { kind: 'image', sizeBytes: 512 * 1024 ** 2 },
    clients: [],
    folders: [
      {
        name: 'shop',
        uid: 30_001,
        quotaBytes: 0,
        quotaFiles: 0,
        state: 'present',
        arrival: { copyId: copy.id, machineId: sender },
      },
    ],
  };
  let ca: CaFiles;
  let server: Server;
  let copier: FakeCopier;
  let arrivals: Arrivals;

  const member = async (machineId: string): Promise<Membership> => {
    const { keyPem, csrPem } = await createKeyAndCsr({ machineId });
    const dnsNames = [nodeServerName(machineId, clusterId)];
    const signing = {
      ...ca,
      csrPem,
      commonName: machineId,
      dnsNames,
      usage: 'both',
      now: new Date(),
      days: 1,
    } as const;
    return {
      clusterId,
      clusterName: 'prod',
      machineId,
      machineName: 'node',
      roles: ['storage'],
      caPem: ca.caPem,
      certificatePem: await signCsr(signing),
      keyPem,
      redis: { username: 'm', password: 'p' },
      joinedAt: new Date().toISOString(),
      isLeaving: false,
      endpoints: { addresses: ['127.0.0.1'], redisPort: 7379, apiPort: 7443, sequence: 1 },
    };
  };
  const connect = async (from: string): ReturnType<typeof connectToReceiver> => {
    const { port } = server.address() as AddressInfo;
    const to = { machineId: receiver, addresses: ['127.0.0.1'], port };
    return connectToReceiver(copy.id, { kind: 'machine', ...to }, await member(from));
  };

  beforeAll(async () => {
    ca = await createCa({ clusterId, now: new Date(), years: 1 });
  }, 60_000);
  beforeEach(async () => {
    const { keyPem: key, certificatePem: cert } = await member(receiver);
    copier = new FakeCopier();
    const document = documentOf(1, { clusterId, sections: { stores: [arriving] } });
    arrivals = new Arrivals({ copier, document: () => document, log: silent });
    server = createServer({ key, cert, ca: ca.caPem, requestCert: true, rejectUnauthorized: false });
    server.on('upgrade', (request, connection, head) => void arrivals.accept(request, connection, head));
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  }, 60_000);
  afterEach(async () => {
    await arrivals.endUnexpected([]);
    await new Promise((resolve) => server.close(resolve));
  });

  it('let a node write to the site directory for as long as the document names that node', async () => {
    const connection = await connect(sender);
    expect(copier.received).toEqual(['/srv/exported-stores/s2/shop']);
    await arrivals.endUnexpected([arriving]);
    expect(connection.destroyed).toBe(false);
    await arrivals.endUnexpected([{ ...arriving, folders: [] }]);
    expect(await text(connection).catch(() => 'broken')).toMatch(/^(broken)?$/);
  }, 60_000);

  it('refuse any other node, and say why', async () => {
    await expect(connect(ulid())).rejects.toThrow('This node expects no such copy from the sending node');
    expect(copier.received).toEqual([]);
  }, 60_000);
});
