import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ulid } from 'ulid';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { CommandOutcome } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { IdentityStore } from '../identity/identity.store.js';
import { systemClock } from '../shared/clock.js';
import { Log } from '../shared/log.js';
import { StateDirectory } from '../shared/state-directory.js';
import { CommandExecutor } from './command-executor.js';
import type { CommandHandlers } from './command-handlers.js';
import { CommandJournal } from './command-journal.js';

const [machineId, clusterId] = [ulid(), ulid()];

describe(CommandExecutor.name, () => {
  let path: string;
  let journal: CommandJournal;
  let executor: CommandExecutor;
  const effects: string[] = [];
  let endWait: () => void;

  beforeEach(async () => {
    path = await mkdtemp(join(tmpdir(), 'directorate-executor-'));
    const folder = new StateDirectory(path);
    const identity = new IdentityStore(folder, ulid);
    await identity.load();
    const place = { addresses: ['192.0.2.1'], redisPort: 7379, apiPort: 7443, sequence: 1 };
    await identity.enrol(
      {
        clusterId,
        clusterName: 'prod',
        machineId,
        machineName: 'node-1',
        roles: ['app-server'],
        caPem: 'ca',
        certificatePem: 'certificate',
        keyPem: 'key',
        endpoints: place,
        redis: { username: 'm', password: 'p' },
        joinedAt: new Date().toISOString(),
        isLeaving: false,
      },
      1,
    );
    journal = new CommandJournal(folder);
    await journal.load();
    effects.length = 0;
    const handlers: Partial<CommandHandlers> = {
      'service.control': ({ service }) => Promise.resolve({ effect: effects.push(service) }),
      'backup.list': () =>
        Promise.reject(new DomainError('conflict', 'The store is gone.', { forOwner: 'Try later.' })),
      'diagnosis.collect': (_payload, context) => {
        effects.push('wait');
        context.releaseJob?.();
        return new Promise<void>((resolve) => (endWait = resolve));
      },
    };
    executor = new CommandExecutor({
      journal,
      identity,
      clock: systemClock,
      handlers: handlers as CommandHandlers,
      log: new Log('error', () => undefined, () => new Date()), // prettier-ignore
      onProgress: () => undefined,
      onOutcome: () => undefined,
    });
  });
  afterEach(async () => {
    await journal.close();
    await rm(path, { recursive: true });
  });

  it('frees the slot of a command that only waits, also when that is delivered again', async () => {
    const [commandId, issuedAt] = [ulid(), new Date().toISOString()];
    const data = { protocol: 1, commandId, machineId, epoch: 1, type: 'diagnosis.collect', issuedAt, payload: {} };
    await executor.execute({ id: commandId, data });
    await executor.execute({ id: commandId, data });
    expect([effects, journal.undelivered()]).toEqual([['wait'], []]);
    endWait();
    await executor.idle(60_000);
    expect(journal.undelivered()).toMatchObject([{ commandId, outcome: 'succeeded' }]);
  });

  it("sends the owner's text of a failure as its result", async () => {
    const [commandId, issuedAt] = [ulid(), new Date().toISOString()];
    const payload = { site: 'shop', store: 'main', databaseIds: [] };
    const data = { protocol: 1, commandId, machineId, epoch: 1, type: 'backup.list', issuedAt, payload };
    await executor.execute({ id: commandId, data });
    expect(journal.undelivered()).toMatchObject([
      { error: { message: 'The store is gone.' }, result: { forOwner: 'Try later.' } },
    ]);
  });

  it('does not rerun a command whose outcome could not be saved, and reports it later', async () => {
    const commandId = ulid();
    const payload = { service: 'web', action: 'restart' };
    const issuedAt = new Date().toISOString();
    const data = { protocol: 1, commandId, machineId, epoch: 1, type: 'service.control', issuedAt, payload };
    const full = vi.spyOn(journal, 'finish').mockRejectedValueOnce(new Error('ENOSPC: no space left on device'));
    await expect(executor.execute({ id: commandId, data })).rejects.toThrow('ENOSPC');
    expect(effects).toEqual(['web']);
    expect(journal.undelivered()).toEqual([]);

    await executor.execute({ id: commandId, data });
    expect(full).toHaveBeenCalledTimes(2);
    expect(effects).toEqual(['web']);
    const told: Partial<CommandOutcome> = { commandId, outcome: 'succeeded', repeated: false, result: { effect: 1 } };
    expect(journal.undelivered()).toMatchObject([told]);
  });
});
