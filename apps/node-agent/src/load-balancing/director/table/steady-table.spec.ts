import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { IpvsTable } from '#libs/domain';
import { FakeHost } from '#libs/testing';
import { documentOf, Rig, stranger } from '../../../testing/machine-rig.js';

describe('a table that another program changes while it is read', () => {
  let path: string;
  let host: FakeHost;
  let rig: Rig;
  beforeEach(async () => {
    path = await mkdtemp(join(tmpdir(), 'directorate-steady-'));
    host = new FakeHost();
    rig = await new Rig(path, host).start();
    await rig.documents.accept(documentOf(1));
    await rig.reconciler.wake();
  });
  afterEach(async () => {
    await rig.stop();
    await rm(path, { recursive: true });
  });

  /** Makes the next reading of the table inconsistent. Later readings are complete. */
  function tear(how: (table: IpvsTable) => IpvsTable): void {
    const whole = host.ipvs.table.bind(host.ipvs);
    host.ipvs.table = async () => {
      host.ipvs.table = whole;
      return how(await whole());
    };
  }
  /** Waits until a full check has seen the inconsistent reading. The agent runs such a check only occasionally. */
  async function look(): Promise<void> {
    await rig.documents.accept(documentOf(2));
    await rig.reconciler.wake();
  }

  it.each([
    ['lacks a service', (): IpvsTable => []],
    ['lacks its servers', (table: IpvsTable) => table.map((service) => ({ ...service, realServers: [] }))],
    ['still has one that is gone', (table: IpvsTable) => [...table, stranger]],
  ])('is not acted upon when it %s', async (_what, how) => {
    const steps = host.ipvs.history.length;
    tear(how);
    await look();
    expect(host.ipvs.history.slice(steps)).toEqual([]);
    await look();
    // The agent must still own the service. If the agent had considered the service lost, it would treat it as foreign
    // from now on.
    expect(rig.reconciler.state().failures).toEqual([]);
    expect(await rig.weights()).toEqual({ '10.0.0.11': 1, '10.0.0.12': 1 });
    expect(rig.has('foreign-found')).toBeUndefined();
  });
});
