import { describe, expect, it } from 'vitest';
import { filesWith, IN_SYNC, StoreRig } from '../../testing/store-rig.js';

const COPY_IDS = { a: 'a1', b: 'b1' };
const ONLY_A = { currentIds: ['a'], copyIds: COPY_IDS };
const ONLY_B = { currentIds: ['b'], copyIds: COPY_IDS };
const BOTH = { currentIds: ['a', 'b'], copyIds: COPY_IDS };

describe('the only node with a current copy', () => {
  it.each([
    ['an empty disk', { hasImage: false, hasMetadata: false, copyId: null }],
    ['no metadata', { ...filesWith('a1'), hasMetadata: false }],
    ['no image', { ...filesWith('a1'), hasImage: false }],
    ['another copy', filesWith('a0')],
  ])('creates nothing and connects to nobody if it has %s, and serves once its disk is back', async (_what, files) => {
    const rig = new StoreRig(files, ONLY_A);
    expect(await rig.standBy()).toContain('Is the disk mounted?');
    expect(rig.actions).toEqual([]);
    rig.files = filesWith('a1');
    await rig.pass(30_000);
    expect(await rig.standBy()).toBeNull();
  });

  it('is protected by a record of release 0.2 too', async () => {
    const rig = new StoreRig({ ...filesWith(null), hasMetadata: false }, { currentIds: ['a'] });
    expect(await rig.standBy()).toContain('Is the disk mounted?');
    expect(rig.actions).toEqual([]);
  });

  it('does not fill an empty copy from its partner', async () => {
    const rig = new StoreRig(filesWith(null), { currentIds: ['a'] });
    rig.isArbiterReachable = false;
    await rig.standBy();
    rig.change({ disk: 'Inconsistent' });
    rig.isArbiterReachable = true;
    expect(await rig.standBy()).toContain('Is the disk mounted?');
    expect(rig.actions).toEqual(['attach']);
  });
});

describe('a standby', () => {
  it.each([
    [BOTH, true],
    [ONLY_B, false],
  ])('reports whether the copies are in sync, which a rolling run waits for', async (record, isInSync) => {
    const rig = new StoreRig(filesWith('a1'), record);
    await rig.standBy('b');
    expect(rig.report()).toMatchObject({ isInSync });
  });

  it('prepares its NFS server while the partner serves, and not when a failover is due', async () => {
    const rig = new StoreRig(filesWith('a1'), BOTH);
    await rig.standBy();
    expect(rig.actions).not.toContain('prepare server');
    await rig.standBy('b');
    expect(rig.actions).toContain('prepare server');
  });

  it('replaces a lost copy only while the arbiter confirms that its partner is current', async () => {
    const rig = new StoreRig({ hasImage: false, hasMetadata: false, copyId: null }, BOTH);
    rig.isArbiterReachable = false;
    await rig.standBy();
    expect(rig.actions).toEqual([]);
    rig.isArbiterReachable = true;
    expect(await rig.standBy()).toContain('may lack');
    expect(rig.actions).toEqual(['create', 'connect and yield']);
  });

  it('is not promoted with another copy than the listed one, until that copy has caught up', async () => {
    const rig = new StoreRig(filesWith('a0'), BOTH);
    expect(await rig.standBy()).toContain('may lack');
    await expect(rig.activate()).rejects.toThrow('may lack');
    rig.change({ ...IN_SYNC, isPeerPrimary: true });
    expect(await rig.standBy()).toBeNull();
    expect(rig.files.copyId).toBe('a1');
  });

  it('can take over when the holder dies right after it has listed the copy', async () => {
    const rig = new StoreRig(filesWith('a0'), ONLY_B);
    await rig.standBy();
    expect(rig.files.copyId).toBe('a0');
    rig.record = { ...rig.record, ...BOTH };
    await rig.activate();
    expect([rig.files.copyId, rig.record.copyIds?.a]).toEqual(['a1', 'a1']);
  });

  it('attaches the right copy when its disk is mounted over the wrong one', async () => {
    const rig = new StoreRig(filesWith('a0'), BOTH);
    await rig.standBy();
    rig.files = filesWith('a1');
    expect(await rig.standBy()).not.toBeNull();
    await rig.pass(30_000);
    expect(await rig.standBy()).toBeNull();
    expect(rig.actions.filter((action) => action === 'attach')).toHaveLength(2);
  });
});

describe('the NFS client of the former holder', () => {
  it.each([
    ['its lease has expired', { isAfterExpiry: true }, 'b'],
    ['it has handed the store over', {}, undefined],
  ])('counts as lost only if %s', async (_case, term, lostId) => {
    const rig = new StoreRig(filesWith('a1'), BOTH);
    await rig.standBy('b');
    await rig.activate(term);
    expect(rig.lostHolder?.machineId).toBe(lostId);
  });
});

it('disconnects from a dead standby without waiting for the timeout of DRBD, but only as the holder', async () => {
  const rig = new StoreRig(filesWith('a1'), BOTH);
  await rig.standBy('b');
  rig.change(IN_SYNC);
  await rig.dropStandby();
  expect(rig.actions).not.toContain('disconnect');
  await rig.activate();
  await rig.dropStandby();
  expect(rig.actions.at(-1)).toBe('disconnect');
});

it("stays connected to a silent standby while it uses that node's disk", async () => {
  const rig = await startHolder();
  rig.change({ disk: 'Diskless' });
  await rig.dropStandby();
  expect(rig.actions).toEqual([]);
});

it('stands by again if it loses its lease while the promotion waits for the fence handler', async () => {
  const rig = new StoreRig(filesWith('a1'), BOTH);
  await rig.standBy('b');
  rig.isArbiterReachable = false;
  rig.questions.push('first', 'second');
  const starting = rig.activate().catch(String);
  await rig.pass(1000);
  await rig.deactivate();
  expect([await starting, rig.actions.slice(-3)]).toEqual([
    expect.stringContaining('UpToDate'),
    ['refuse', 'refuse', 'unmount'],
  ]);
  rig.isArbiterReachable = true;
  expect(await rig.standBy()).toBeNull();
});

it('gives up a store whose unmount waits for a write that the kernel has lost, and asks for a restart', async () => {
  const rig = await startHolder();
  rig.disk = new Promise(() => undefined);
  rig.change({ connection: 'StandAlone', peerDisk: 'DUnknown', openRequests: 1 });
  await rig.deactivate();
  expect(await rig.standBy('b')).toContain('Restart the node');
});

describe('the ids of copies', () => {
  it('are added to a record and a copy of release 0.2', async () => {
    const rig = new StoreRig(filesWith(null), { currentIds: ['a', 'b'] });
    expect(await rig.standBy()).toBeNull();
    rig.change(IN_SYNC);
    await rig.activate();
    expect(rig.files.copyId).toMatch(/^\w{16}$/);
    expect(rig.record.currentIds).toEqual(['a', 'b']);
    expect(rig.record.copyIds?.a).toBe(rig.files.copyId);
    expect(rig.record.copyIds?.b).toMatch(/^\w{16}$/);
  });

  it('are accepted by a copy of release 0.2 whose partner was upgraded first', async () => {
    const rig = new StoreRig(filesWith(null), BOTH);
    expect(await rig.standBy()).toBeNull();
    expect(rig.files.copyId).toBe('a1');
  });

  it('change when a copy falls behind, so that it is never mistaken for its replacement', async () => {
    const rig = new StoreRig(filesWith('a1'), BOTH);
    await rig.standBy();
    rig.change(IN_SYNC);
    await rig.activate();
    expect(rig.record).toMatchObject(BOTH);
    rig.change({ peerDisk: 'Inconsistent' });
    await rig.pass(500);
    const { copyIds } = rig.record;
    expect(copyIds?.b).not.toBe('b1');
    rig.change(IN_SYNC);
    await rig.pass(500);
    expect(rig.record).toMatchObject({ currentIds: ['a', 'b'], copyIds: { a: 'a1', b: copyIds?.b } });
  });
});

/** A holder whose copies are in sync. */
async function startHolder(): Promise<StoreRig> {
  const rig = new StoreRig(filesWith('a1'), BOTH);
  await rig.standBy();
  rig.change(IN_SYNC);
  await rig.activate();
  rig.actions.length = 0;
  return rig;
}

describe('a holder whose agent has restarted', () => {
  function restartHolder(): StoreRig {
    const rig = new StoreRig(filesWith('a1'), BOTH);
    rig.change({ ...IN_SYNC, isPrimary: true });
    return rig;
  }

  it('keeps the store mounted and its partner current', async () => {
    const rig = restartHolder();
    await rig.activate({ isResumed: true });
    expect(await rig.serve(3)).toBeNull();
    expect(rig.actions.filter((action) => action !== 'promote')).toEqual([]);
    expect(rig.record).toMatchObject(BOTH);
  });

  it('gives the store up if the term ends before it was resumed', async () => {
    const rig = restartHolder();
    await rig.deactivate();
    expect(rig.actions).toEqual(['unmount', 'demote']);
  });
});

describe('a holder whose fence handler has failed', () => {
  const FROZEN = { connection: 'WFConnection', peerDisk: 'DUnknown', isSuspended: true };

  it('resumes, but only after the arbiter has dropped the partner', async () => {
    const rig = await startHolder();
    rig.isArbiterReachable = false;
    rig.change(FROZEN);
    await rig.pass(20_000);
    expect(rig.actions).toEqual([]);
    rig.isArbiterReachable = true;
    await rig.pass(5000);
    expect([rig.record.currentIds, rig.actions]).toEqual([['a'], ['disconnect', 'resume']]);
  });

  it('gives the handler time to ask', async () => {
    const rig = await startHolder();
    rig.change(FROZEN);
    await rig.pass(1000);
    rig.change({ peerDisk: 'Outdated', isSuspended: false });
    await rig.pass(10_000);
    expect(rig.actions).toEqual([]);
  });
});

describe('a holder whose test write does not end', () => {
  async function startStalled(): Promise<{ rig: StoreRig; recover: () => void }> {
    const rig = await startHolder();
    let recover = (): void => undefined;
    rig.disk = new Promise((resolve) => (recover = resolve));
    rig.change({ localRequests: 1 });
    return { rig, recover };
  }

  it('reports a hung disk, gives the role up without unmounting, and stands by once the disk answers', async () => {
    const { rig, recover } = await startStalled();
    expect(await rig.serve(15)).toBeNull();
    expect(await rig.serve(10)).toContain('has completed no write');
    await rig.deactivate();
    expect(await rig.standBy()).toContain('has completed no write');
    expect(rig.actions).toEqual([]);
    recover();
    await rig.pass(500);
    expect([await rig.standBy(), rig.actions]).toEqual([null, ['unmount', 'demote']]);
  });

  it('is only busy while other writes complete', async () => {
    const { rig } = await startStalled();
    expect(await rig.serve(30, () => rig.change({ writtenKib: rig.clock.monotonicMs() }))).toBeNull();
  });

  it('does not blame its disk while the write waits for the partner', async () => {
    const { rig } = await startStalled();
    rig.change({ localRequests: 0, openRequests: 1 });
    expect(await rig.serve(30)).toBeNull();
  });

  it('reports a frozen file system, which passes no write on to DRBD, until it is thawed', async () => {
    const { rig, recover } = await startStalled();
    rig.change({ localRequests: 0, openRequests: 0 });
    expect(await rig.serve(5)).toBeNull();
    expect(await rig.serve(7)).toContain('frozen');
    // The kernel still writes a block now and then.
    rig.change({ writtenKib: 4 });
    expect(await rig.serve(1)).toContain('frozen');
    recover();
    await rig.pass(500);
    expect(await rig.serve(1)).toBeNull();
  });

  it('does not count the time for which DRBD was suspended', async () => {
    const { rig } = await startStalled();
    rig.change({ isSuspended: true });
    expect(await rig.serve(30)).toContain('arbiter');
    rig.change({ isSuspended: false });
    expect(await rig.serve(15)).toBeNull();
  });
});

it('keeps serving a full store', async () => {
  const rig = await startHolder();
  rig.disk = Promise.reject(new Error('No space left on device'));
  rig.disk.catch(() => undefined);
  rig.change({ localRequests: 1 });
  expect(await rig.serve(30)).toBeNull();
});

it.each(['Read-only file system', 'Input/output error'])('reports "%s" until a write succeeds', async (error) => {
  const rig = await startHolder();
  rig.disk = Promise.reject(new Error(`dd: failed to open '.write-test': ${error}`));
  rig.disk.catch(() => undefined);
  expect(await rig.serve(10)).toContain(error);
  rig.disk = Promise.resolve();
  expect(await rig.serve(10)).toBeNull();
});

describe('a holder whose disk has failed', () => {
  it("reports that it serves from its partner's disk, and still wants to give the role up", async () => {
    const rig = await startHolder();
    expect(rig.report()?.bypassedDiskFault).toBeUndefined();
    rig.change({ disk: 'Diskless' });
    const trouble = await rig.serve(1);
    expect(trouble).toContain('has failed');
    expect(rig.report()?.bypassedDiskFault).toBe(trouble);
    expect(rig.report()?.isDiskOnlyFault).toBe(true);
  });

  it("does not report that if the partner's disk is out of reach too", async () => {
    const rig = await startHolder();
    rig.change({ disk: 'Diskless', peerDisk: 'DUnknown' });
    expect(await rig.serve(1)).toContain('has failed');
    expect(rig.report()?.bypassedDiskFault).toBeUndefined();
  });

  it('reports failing writes rather than the disk', async () => {
    const rig = await startHolder();
    rig.change({ disk: 'Diskless' });
    rig.disk = Promise.reject(new Error('Input/output error'));
    rig.disk.catch(() => undefined);
    expect(await rig.serve(10)).toContain('Writes to the store fail');
    expect(rig.report()?.isDiskOnlyFault).toBe(false);
  });
});

describe('a node that shuts down', () => {
  const standby = async (): Promise<StoreRig> => {
    const rig = new StoreRig(filesWith('a1'), BOTH);
    await rig.standBy();
    rig.change(IN_SYNC);
    return rig;
  };

  it('disconnects its copy once the partner is primary', async () => {
    const rig = await standby();
    const beganMs = rig.clock.monotonicMs();
    void rig.clock.sleep(3000).then(() => {
      rig.actions.push('the partner is promoted');
      rig.change({ isPeerPrimary: true });
    });
    await rig.disconnect();
    expect(rig.actions.slice(-2)).toEqual(['the partner is promoted', 'disconnect gracefully']);
    expect(rig.clock.monotonicMs() - beganMs).toBeLessThan(5000);
  });

  it('disconnects its copy in the end if the partner does not take over', async () => {
    const rig = await standby();
    await rig.disconnect();
    expect(rig.actions.at(-1)).toBe('disconnect gracefully');
  });

  it('keeps replicating while it is still the primary', async () => {
    const rig = await standby();
    rig.change({ isPrimary: true });
    await rig.disconnect();
    expect(rig.actions).not.toContain('disconnect gracefully');
  });
});
