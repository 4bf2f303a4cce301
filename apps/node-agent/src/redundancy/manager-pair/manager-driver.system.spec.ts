import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { chmod, mkdir, mkdtemp, readdir, readFile, rename, rm, statfs, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { readPairNotice, readPairOrder } from '#libs/config';
import { findUser, readPostmasterFile } from '#libs/host';
import { createCa, createKeyAndCsr, signCsr } from '#libs/pki';
import type { ArbiterView, Term } from '#libs/redundancy';
import { EmbeddedPostgres, EmbeddedRedis, suspend } from '#libs/testing';
import { Log } from '../../shared/log.js';
import { createSkippingClock } from '../../testing/skipping-clock.js';
import { isKilledWhenHung, survives } from '../../testing/hangs.js';
import { connectionTo } from './database-settings.js';
import { ManagerDriver } from './manager-driver.js';
import { type Pair, PairMachine } from './pair-machine.js';
import { parseRecord } from './pair-state.js';

interface Side {
  readonly pair: Pair;
  readonly machine: PairMachine;
  readonly driver: ManagerDriver;
  readonly stateDir: string;
  readonly logged: string[];
  /** A file system of its own, with the state directory and the pair's directory. */
  readonly disk: string;
  readonly redis: EmbeddedRedis;
  /** What its manager answers to `/readyz`. */
  readonly readiness: Record<string, string>;
}

const ROLE = { id: 'pair' };
const ADDRESSES = { a: '127.0.0.2', b: '127.0.0.3' };
const WAIT = { timeout: 150_000, interval: 250 };
const clock = createSkippingClock();
const UNREAD = new Log(
  'error',
  () => undefined,
  () => clock.now(),
);
const closing: (() => unknown)[] = [];
/** A fake arbiter that the test controls. */
let view: ArbiterView = { holderId: null, epoch: 0, record: null, isKnown: true };
let isArbiterAway = false;
let term: Term;
let termEnd: AbortController;
let a: Side;
let b: Side;

async function makeSides(dir: string, databaseUrl: string): Promise<[Side, Side]> {
  const ca = await createCa({ clusterId: 'cluster', now: new Date(), years: 1 });
  const reservation = createServer().listen(0, '127.0.0.1');
  await once(reservation, 'listening');
  closing.push(() => reservation.close());
  const { port } = reservation.address() as AddressInfo;
  const make = async (name: 'a' | 'b', other: 'a' | 'b'): Promise<Side> => {
    const disk = join(dir, name);
    await mkdir(disk);
    execFileSync('/usr/bin/mount', ['-t', 'tmpfs', '-o', 'size=1g,mode=755', 'pair', disk]);
    const redis = new EmbeddedRedis({ dir: join(dir, `${name}-redis`), user: await findUser('redis') });
    closing.push(
      () => execFileSync('/usr/bin/umount', ['-l', disk]),
      () => redis.stop(),
    );
    await redis.start();
    const readiness = { status: 'ready', version: '1' };
    const stateDir = join(disk, 'manager');
    const [socket, managerSettingsFile] = [join(stateDir, 'http.sock'), join(stateDir, 'manager.env')];
    await mkdir(join(stateDir, 'pki'), { recursive: true });
    await writeFile(join(stateDir, 'secrets.key'), `key of ${name}`);
    await writeFile(
      managerSettingsFile,
      `DATABASE_URL=${databaseUrl}\nREDIS_URL=${redis.url}\nDIRECTORATE_STATE_DIR=${stateDir}
       DIRECTORATE_API_PORT=0\nDIRECTORATE_HTTP_SOCKET=${socket}`,
    );
    const manager = createServer((_, answer) =>
      answer.end(JSON.stringify({ ...readiness, role: readPairOrder(stateDir)?.mode ?? 'active' })),
    ).listen(socket);
    const logged: string[] = [];
    const machine = new PairMachine({
      dir: join(disk, 'pair'),
      listenAddress: ADDRESSES[name],
      port,
      managerSettingsFile,
      clock,
      log: new Log(
        'info',
        (line) => logged.push(line),
        () => clock.now(),
      ),
    });
    closing.push(
      () => manager.close(),
      () => machine.database.server.stop(),
    );
    const { keyPem, csrPem } = await createKeyAndCsr({ machineId: name });
    const names = { commonName: name, dnsNames: [`${name}.test`] };
    const certificatePem = await signCsr({ ...ca, ...names, csrPem, usage: 'both', now: new Date(), days: 1 });
    const pair = {
      ...ROLE,
      isFounder: name === 'a',
      isEnding: false,
      partner: { machineId: other, name: other },
      member: { machineId: name, caPem: ca.caPem, certificatePem, keyPem },
      source: connectionTo({ serverName: `${other}.test`, addresses: [ADDRESSES[other]] }, machine.database.place),
    };
    const driver = new ManagerDriver(machine, () => pair, clock, UNREAD);
    return { pair, machine, driver, stateDir, logged, disk, redis, readiness };
  };
  return Promise.all([make('a', 'b'), make('b', 'a')]);
}

async function win({ driver, pair }: Side): Promise<void> {
  termEnd = new AbortController();
  const next: Term = {
    epoch: view.epoch + 2,
    record: view.record,
    signal: termEnd.signal,
    writeRecord: (record) => {
      if (isArbiterAway) return Promise.reject(new Error('no majority'));
      view = { ...view, record };
      return Promise.resolve();
    },
  };
  await driver.activate(ROLE, next);
  term = next;
  view = { ...view, holderId: pair.member.machineId, epoch: next.epoch };
}

const inSync = (holder: Side, standby: Side): Promise<void> =>
  vi.waitFor(async () => {
    expect(await holder.driver.serve(ROLE, term)).toBeNull();
    expect(await standby.driver.standBy(ROLE, view)).toBeNull();
  }, WAIT);

const ask = ({ machine: { database } }: Side, sql: string): Promise<string> => database.server.query(sql, database.url);
const notes = (side: Side): Promise<string> => ask(side, `SELECT string_agg(text, ' ' ORDER BY text) FROM sms.note`);
const write = (side: Side, text: string): Promise<boolean> =>
  ask(side, `INSERT INTO sms.note VALUES ('${text}')`).then(
    () => true,
    () => false,
  );
const waitsForStandby = (side: Side): Promise<void> =>
  vi.waitFor(async () => {
    expect(await ask(side, `SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'`)).toBe('1');
  }, WAIT);

async function crash({ machine: { database } }: Side): Promise<void> {
  const file = await readPostmasterFile(database.server.place.dataDir);
  if (file === null) throw new Error('PostgreSQL does not run');
  process.kill(file.pid, 'SIGQUIT');
  await vi.waitFor(async () => expect(await database.server.isRunning()).toBe(false), WAIT);
}

/** Shrinks the file system first, so that filling it takes little memory. Returns a function that frees space again. */
async function fillDisk({ disk }: Side): Promise<() => void> {
  const resize = (size: string): void => void execFileSync('/usr/bin/mount', ['-o', `remount,size=${size}`, disk]);
  const { blocks, bfree, bsize } = await statfs(disk);
  resize(String((blocks - bfree) * bsize + 2 ** 20));
  await expect(writeFile(join(disk, 'filler'), Buffer.alloc(2 ** 26), { flag: 'a' })).rejects.toThrow('ENOSPC');
  return () => resize('1g');
}

describe.runIf(process.getuid?.() === 0)('a manager pair on two PostgreSQL servers', { timeout: 300_000 }, () => {
  beforeAll(async () => {
    const dir = await mkdtemp(join(tmpdir(), 'pair-'));
    await chmod(dir, 0o755);
    const former = new EmbeddedPostgres({
      dir: join(dir, 'former'),
      user: await findUser('postgres'),
      isDurable: false,
    });
    closing.push(
      () => rm(dir, { recursive: true }),
      () => former.stop(),
    );
    await former.start();
    [a, b] = await makeSides(dir, former.url);
    const tables = `CREATE TABLE manager_lease (holder text); CREATE SCHEMA sms; CREATE TABLE sms.note AS SELECT '1' AS text`;
    const asAfterRestore = 'ALTER SCHEMA public RENAME TO former; CREATE SCHEMA public';
    await a.machine.database.server.query(`${asAfterRestore}; ${tables}`, former.url);
  });

  afterAll(async () => {
    for (const close of closing.toReversed()) await close();
  });

  it('starts with the data and keys of the founder, and preserves those of the other node', async () => {
    await expect(win(b)).rejects.toThrow('may lack');
    expect(await a.driver.standBy(ROLE, view)).toBeNull();
    await win(a);
    await inSync(a, b);
    expect(await notes(b)).toBe('1');
    expect([a, b].map(({ stateDir }) => readPairOrder(stateDir)?.mode)).toEqual(['active', 'standby']);
    expect(await readFile(join(b.stateDir, 'secrets.key'), 'utf8')).toBe('key of a');
    expect(await readFile(join(b.machine.state.dir, 'before-pair', 'secrets.key'), 'utf8')).toBe('key of b');
  });

  it("passes a lost majority on to the standby's page", async () => {
    const driver = new ManagerDriver(
      b.machine,
      () => b.pair,
      clock,
      UNREAD,
      () => 'No majority.',
    );
    await driver.standBy(ROLE, { ...view, isKnown: false, holderId: null });
    expect(readPairNotice(b.stateDir)).toBe('No majority.');
    await driver.standBy(ROLE, view);
    expect(readPairNotice(b.stateDir)).toBeNull();
  });

  it('restarts the database of the standby after an update, but not that of the holder', async () => {
    const [primaryPid, standbyPid] = await Promise.all([a, b].map(({ machine }) => machine.database.server.pid()));
    expect(await a.driver.restartDatabaseIfHarmless()).toHaveProperty('remedy');
    await inSync(a, b);
    expect(await b.driver.restartDatabaseIfHarmless()).toBe('restarted');
    await inSync(a, b);
    await vi.waitFor(async () => expect(await b.machine.database.isReceiving()).toBe(true), WAIT);
    expect(await a.machine.database.server.pid()).toBe(primaryPid);
    expect(await b.machine.database.server.pid()).not.toBe(standbyPid);
  });

  it('delays a handover while the standby has stored commits that it has not replayed', async () => {
    await inSync(a, b);
    await b.machine.database.server.query('SELECT pg_wal_replay_pause()');
    await vi.waitFor(async () => {
      await ask(a, 'UPDATE sms.note SET text = text');
      expect(await a.driver.prepareHandover()).toMatch(/behind with its replay/);
    }, WAIT);
    await b.machine.database.server.query('SELECT pg_wal_replay_resume()');
    await vi.waitFor(async () => expect(await a.driver.prepareHandover()).toBeNull(), WAIT);
  });

  it('lets no other node of the cluster read the data', async () => {
    await expect(
      a.machine.database.dutyAt(
        connectionTo({ serverName: 'a.test', addresses: [ADDRESSES.a] }, a.machine.database.place),
      ),
    ).rejects.toThrow('certificate authentication failed');
  });

  it('commits without the standby only once the arbiter knows, and then bars that standby', async () => {
    await crash(b);
    const written = write(a, '2');
    isArbiterAway = true;
    await vi.waitFor(async () => expect(await a.driver.serve(ROLE, term)).toBe('no majority'), WAIT);
    await waitsForStandby(a);
    isArbiterAway = false;
    await a.driver.serve(ROLE, term);
    expect(await written).toBe(true);
    expect(await b.driver.standBy(ROLE, { ...view, holderId: null })).toContain('may lack');
    await expect(win(b)).rejects.toThrow('may lack');
    await inSync(a, b);
  });

  it('is resumed by a new agent without releasing the standby or disturbing the manager', async () => {
    await ask(a, `INSERT INTO manager_lease VALUES ('running')`);
    const writeRecord = vi.fn<Term['writeRecord']>();
    const resumed = { ...term, record: view.record, isResumed: true, writeRecord };
    const driver = new ManagerDriver(a.machine, () => a.pair, clock, UNREAD);
    await driver.activate(ROLE, resumed);
    for (let check = 0; check < 3; check++) {
      expect(await driver.serve(ROLE, resumed)).toBeNull();
      expect(await ask(a, 'SHOW synchronous_standby_names')).toContain(parseRecord(view.record)?.standbyName);
    }
    expect(writeRecord).not.toHaveBeenCalled();
    expect(await ask(a, 'SELECT holder FROM manager_lease')).toBe('running');
  });

  it('keeps the standby eligible while it reconnects to a restarted primary, but not for long', async () => {
    await crash(b);
    await crash(a);
    const { record } = view;
    const frozenMs = clock.monotonicMs();
    const now = vi.spyOn(clock, 'monotonicMs').mockReturnValue(frozenMs);
    expect(await a.driver.serve(ROLE, term)).toBeNull();
    // The driver recognizes a restart by the WAL writer, which can start a little later than the server.
    const walWriters = `SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'walwriter'`;
    await expect.poll(() => a.machine.database.server.query(walWriters), WAIT).toBe('1');
    expect(await a.driver.serve(ROLE, term)).toBeNull();
    expect(view.record).toBe(record);
    now.mockRestore();
    clock.skip(11_000);
    await a.driver.serve(ROLE, term);
    expect(parseRecord(view.record)?.standbyName).toBeNull();
    await inSync(a, b);
  });

  it('confirms no commit on a replaced primary, preserves its late write, and rewinds it', async () => {
    await writeFile(join(a.stateDir, 'pki', 'door.json'), 'uploaded');
    await a.driver.serve(ROLE, term);
    await write(a, '3');
    await win(b);
    const late = write(a, 'too-late');
    await waitsForStandby(a);
    await crash(a);
    expect(await late).toBe(false);
    await write(b, '4');
    await inSync(b, a);
    await expect.poll(() => notes(a)).toBe('1 2 3 4');
    expect(await readFile(join(b.stateDir, 'pki', 'door.json'), 'utf8')).toBe('uploaded');
    expect(a.logged).toEqual([expect.stringContaining('was rewound')]);
    const { database } = a.machine;
    expect((await database.server.run('pg_restore', ['-f', '-', ...(await database.kept())])).stdout).toContain(
      'too-late',
    );
  });

  it('hands over without leftover writes, even to a manager that misses a readiness check', async () => {
    await inSync(b, a);
    vi.spyOn(a.machine.manager, 'readiness').mockResolvedValueOnce(null);
    expect(await a.driver.standBy(ROLE, view)).toBeNull();
    await b.driver.deactivate(ROLE);
    await win(a);
    await inSync(a, b);
    expect(await b.machine.database.kept()).toEqual([]);
  });

  it('reports a dead Redis on the holder, and on a standby that would be no better', async () => {
    a.readiness['queue'] = 'unreachable';
    await b.redis.kill({ stayDown: true });
    clock.skip(31_000);
    expect(await a.driver.serve(ROLE, term)).toContain('Its Redis does not answer');
    expect(await b.driver.standBy(ROLE, view)).toContain('Its Redis does not answer');
    expect(await b.driver.standBy(ROLE, { ...view, holderId: null })).toBeNull();
    expect(await b.driver.standBy({ ...ROLE, leaseSeconds: 298 }, view)).toBeNull();
    expect(a.driver.unservedMs()).not.toBeNull();
    a.readiness['queue'] = 'ok';
    await b.redis.start();
    await inSync(a, b);
    expect(a.driver.unservedMs()).toBeNull();
  });

  it('stands down on a full disk, but only for a standby that has free space', async () => {
    const [freeA, freeB] = [await fillDisk(a), await fillDisk(b)];
    Object.assign(a.readiness, { status: 'not-ready', writes: 'failing' });
    clock.skip(31_000);
    expect(await a.driver.serve(ROLE, term)).toContain(`The disk of ${a.machine.state.dir} is full`);
    expect(await b.driver.standBy(ROLE, view)).toContain(`The disk of ${b.machine.state.dir} is full`);
    freeB();
    await expect.poll(() => b.driver.standBy(ROLE, view), WAIT).toBeNull();
    await a.driver.deactivate(ROLE);
    expect([readPairOrder(a.stateDir)?.mode, await a.machine.database.server.isRunning()]).toEqual(['standby', false]);
    await win(b);
    expect(await notes(b)).toBe('1 2 3 4');
    expect(await a.driver.standBy(ROLE, view)).toContain('is full');
    freeA();
    Object.assign(a.readiness, { status: 'ready', writes: 'ok' });
    await inSync(b, a);
  });

  it('restarts a standby whose postmaster is frozen, although replication still runs', async () => {
    const { server } = a.machine.database;
    const pid = (await server.pid()) ?? NaN;
    await suspend(pid);
    await a.driver.standBy(ROLE, view);
    clock.skip(6000);
    await a.driver.standBy(ROLE, view);
    expect(await server.pid()).not.toBe(pid);
    await inSync(b, a);
    await expect.poll(() => notes(a), WAIT).toBe('1 2 3 4');
  });

  it('restarts a primary that hangs while it keeps the role, but not a healthy one', { timeout: 240_000 }, async () => {
    const pid = (await b.machine.database.server.pid()) ?? NaN;
    const serve = () => b.driver.serve(ROLE, term);
    expect(await survives(pid, 250, clock, serve)).toBe(true);
    expect(await isKilledWhenHung(pid, clock, serve)).toBe(true);
    expect(b.logged.at(-1)).toContain('did not answer');
    await inSync(b, a);
    expect(await notes(b)).toBe('1 2 3 4');
  });

  it('kills a frozen database with its children, without waiting for a check that hangs', async () => {
    const { server } = b.machine.database;
    const postmasterPid = (await readPostmasterFile(server.place.dataDir))!.pid;
    const writerPid = Number(await server.query(`SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter'`));
    for (const pid of [postmasterPid, writerPid]) await suspend(pid);
    const query = vi.spyOn(server, 'query');
    const check = b.driver.serve(ROLE, term);
    await vi.waitFor(() => expect(query).toHaveBeenCalled(), WAIT);
    termEnd.abort();
    expect(await check).toContain('given the role up');
    await b.driver.deactivate(ROLE);
    for (const pid of [postmasterPid, writerPid]) {
      await expect.poll(() => readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => ''), WAIT).toBe('');
    }
  });

  it('clones a former primary that needs WAL which its partner has discarded', async () => {
    await win(a);
    const { server } = a.machine.database;
    await server.query('SELECT pg_switch_wal(); CHECKPOINT; SELECT pg_switch_wal(); CHECKPOINT');
    const current = await server.query('SELECT redo_wal_file FROM pg_control_checkpoint()');
    const walDir = join(server.place.dataDir, 'pg_wal');
    for (const name of await readdir(walDir)) {
      if (/^[0-9A-F]{24}$/.test(name) && name.slice(8) < current.slice(8)) await rm(join(walDir, name));
    }
    await vi.waitFor(async () => {
      clock.skip(20_000);
      await b.driver.standBy(ROLE, view);
      expect(b.logged.slice(-2)).toEqual([expect.stringContaining('was rewound'), expect.stringContaining('cloning')]);
    }, WAIT);
    await inSync(a, b);
  });

  it('clones the data again instead of starting on an interrupted rewind', async () => {
    await a.driver.deactivate(ROLE);
    await win(b);
    await a.machine.state.change({ isWhole: false });
    await inSync(b, a);
    expect(a.logged.at(-1)).toContain('cloning');
  });

  describe('a major upgrade', () => {
    /** The test host may have only one PostgreSQL, so the data is copied within that version, by the same steps. */
    function upgrade(): Promise<unknown> {
      vi.spyOn(b.machine.upgrade, 'plan').mockResolvedValueOnce({ from: 0, to: 1 });
      return b.driver.upgradeDatabase();
    }

    it('is refused on the standby, and changes nothing without a newer version', async () => {
      await expect(a.driver.upgradeDatabase()).rejects.toThrow('Run the command on b');
      const version = await b.machine.database.newestVersionAt(b.pair.source);
      expect(await b.driver.upgradeDatabase()).toEqual({ from: version, to: version });
    });

    it('keeps the data and the standby if the dump cannot be loaded', async () => {
      await ask(
        b,
        `CREATE TABLE misfit (n int CHECK (current_setting('listen_addresses') <> '')); INSERT INTO misfit VALUES (1)`,
      );
      await expect(upgrade()).rejects.toThrow('misfit');
      expect(parseRecord(view.record)?.standbyName).not.toBeNull();
      await inSync(b, a);
      await ask(b, 'DROP TABLE misfit');
      expect(readPairOrder(b.stateDir)?.mode).toBe('active');
    });

    it('returns to the former data after a crash in the middle of the swap', async () => {
      const { server, place } = b.machine.database;
      await server.stop();
      await rename(server.place.dataDir, join(place.dir, 'outgoing'));
      await b.machine.upgrade.cleanUp();
      await inSync(b, a);
      expect(await notes(b)).toBe('1 2 3 4');
    });

    it('keeps the former data, and bars the standby until it has the new', async () => {
      await upgrade();
      expect((await b.machine.database.kept())[0]).toMatch(/\.data$/);
      await expect(win(a)).rejects.toThrow('may lack');
      // With the same version on both sides, the standby copies the data only after it has received nothing for a while.
      await b.driver.serve(ROLE, term);
      await a.driver.standBy(ROLE, view);
      clock.skip(61_000);
      await inSync(b, a);
      expect(await notes(a)).toBe('1 2 3 4');
    });
  });

  it('continues alone when an admin confirms, and the former holder does not start again', async () => {
    await crash(b);
    await a.machine.state.wishAlone(ROLE.id);
    await a.driver.settle(() => undefined);
    await write(a, '5');
    expect(await notes(a)).toBe('1 2 3 4 5');
    expect(readPairOrder(a.stateDir)?.mode).toBe('alone');
    expect(parseRecord(view.record)?.primaryId).toBe('b');
    const restarted = new ManagerDriver(b.machine, () => b.pair, clock, UNREAD);
    expect(await restarted.standBy(ROLE, { ...view, holderId: null })).toBe('a has continued without this node.');
  });

  it('founds the next pair on the same data, even while its manager holds locks', async () => {
    const locking = ask(a, 'BEGIN; LOCK manager_lease; SELECT pg_sleep(600)').catch(() => 'ended');
    await expect.poll(() => ask(a, `SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'`)).toBe('1');
    const next = { ...a.pair, id: 'next' };
    await new ManagerDriver(a.machine, () => next, clock, UNREAD).activate(next, { ...term, record: null });
    expect([await locking, await notes(a)]).toEqual(['ended', '1 2 3 4 5']);
  });
});
