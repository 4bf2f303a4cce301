import { once } from 'node:events';
import { mkdir, mkdtemp, readFile, realpath, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { MachineState, ObservedWriterRole, WriterRole } from '#libs/contracts';
import { SpawnRunner } from '#libs/host';
import { createCa, issueServerCertificate, nodeServerName } from '#libs/pki';
import type { Term } from '#libs/redundancy';
import type { Membership } from '../../identity/identity.js';
import { ServiceCatalogue } from '../../daemons/service-catalogue.js';
import { systemClock } from '../../shared/clock.js';
import { Log } from '../../shared/log.js';
import { StateDirectory } from '../../shared/state-directory.js';
import { IdentityDriver, type IdentityDriverOptions } from '../identity/identity-driver.js';
import { StandbyDataNode } from './standby-data-node.js';

const SLOW = { timeout: 100_000 };

it('hands data over between two agents through TLS, but gives none to a node outside the identity', SLOW, async () => {
  const base = await realpath(await mkdtemp(join(tmpdir(), 'directorate-standby-')));
  onTestFinished(() => rm(base, { recursive: true, force: true }));
  const [clusterId, now] = ['cluster', new Date()];
  const ca = await createCa({ clusterId, now, years: 1 });
  const candidates: WriterRole['candidates'] = [];
  const mail: Partial<WriterRole> = { id: 'mail', kind: 'identity', services: ['postfix'], isPreloaded: true };
  const role = { ...mail, candidates } as WriterRole;
  const identityData = [{ roleId: 'mail', directories: ['spool'], syncMinutes: 15 }];
  const arbiter = { isKnown: true, holderId: 'regular', record: null as string | null };
  const termAt = (epoch: number): Term => ({
    epoch,
    cause: 'handover',
    record: arbiter.record,
    writeRecord: (record) => Promise.resolve(void (arbiter.record = record)),
    signal: new AbortController().signal,
  });

  const startNode = async (machineId: string, rank: 'regular' | 'standby' | null) => {
    const pathOf = (name: string): string => join(base, machineId, name);
    for (const name of ['state', 'catalogue', 'spool']) await mkdir(pathOf(name), { recursive: true });
    const entry = JSON.stringify({ name: 'spool', directory: pathOf('spool') });
    await writeFile(pathOf('catalogue/spool.json'), entry, { mode: 0o644 });
    const own = await issueServerCertificate({ ...ca, now, days: 1, dnsNames: [nodeServerName(machineId, clusterId)] });
    /** Whether the service had to run, each time that this changed. */
    const runs: (boolean | null)[] = [];
    const settle = (): Promise<null> => {
      if (runs.at(-1) !== driver.wants('postfix')) runs.push(driver.wants('postfix'));
      return Promise.resolve(null);
    };
    const copies: StandbyDataNode = new StandbyDataNode({
      commands: new SpawnRunner(),
      folder: new StateDirectory(pathOf('state')),
      catalogue: new ServiceCatalogue(pathOf('catalogue')),
      clock: systemClock,
      log: new Log(
        'error',
        () => undefined,
        () => now,
      ),
      member: () => ({ clusterId, machineId, caPem: ca.caPem, ...own }) as Membership,
      document: () => ({ sections: { identityData, writerRoles: { roles: [role] } } }) as MachineState,
      settle,
      isHeld: (roleId) => driver.isHeld(roleId),
      observeRoles: () => [{ id: 'mail', holderId: arbiter.holderId } as ObservedWriterRole],
    });
    const driver: IdentityDriver = new IdentityDriver({
      copies,
      services: { settle, kill: () => Promise.resolve(), describeCrashLoop: () => null },
      checks: { stop: () => undefined } as unknown as IdentityDriverOptions['checks'],
      clock: systemClock,
      roles: () => [role],
      machineId: () => machineId,
    });
    const tls = { key: own.keyPem, cert: own.certificatePem, ca: ca.caPem, requestCert: true };
    const server = createServer(tls).on('upgrade', (request, socket) => void copies.serveRequest(request, socket));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(async () => {
      copies.stopSending();
      await copies.stop();
      await once(server.close(), 'close');
    });
    const agentPort = (server.address() as AddressInfo).port;
    // Nothing listens at the first address, like on a network that has failed.
    const addresses = ['127.0.0.2', '127.0.0.1', '127.0.0.1'];
    if (rank !== null) candidates.push({ machineId, name: machineId, addresses, agentPort, rank });
    return { copies, driver, runs, inbox: pathOf('spool/inbox') };
  };
  const regular = await startNode('regular', 'regular');
  const [standby, outsider] = [await startNode('standby', 'standby'), await startNode('outsider', null)];

  await writeFile(regular.inbox, 'first');
  await regular.driver.activate(role, termAt(1));
  expect(await outsider.driver.standBy(role, arbiter)).toMatch(/no complete copy/);
  await expect(outsider.copies.sync('mail')).rejects.toThrow('The caller is not a node of that identity.');
  await expect.poll(() => standby.driver.standBy(role, arbiter), SLOW).toBeNull();
  await standby.copies.sync('mail');
  await expect.poll(() => standby.driver.standBy(role, arbiter).then(() => standby.runs), SLOW).toEqual([false, true]);
  await expect.poll(() => standby.copies.report()?.spaceBytes, SLOW).toBeGreaterThan(0);

  await writeFile(regular.inbox, 'last change');
  await regular.driver.deactivate(role);
  arbiter.holderId = 'standby';
  const stopped = regular.copies.waitForSuccessors().then(() => regular.copies.stopSending());
  await standby.driver.activate(role, termAt(2));
  await regular.driver.standBy(role, arbiter);
  await stopped;
  expect([await readFile(standby.inbox, 'utf8'), standby.runs]).toEqual(['last change', [false, true, false, true]]);
  expect(regular.runs).toEqual([true, false]);
});
