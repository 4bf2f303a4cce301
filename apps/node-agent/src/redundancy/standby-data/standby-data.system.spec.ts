import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import * as fs from 'node:fs/promises';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { IdentityData } from '#libs/contracts';
import { DirectoryMirror, SpawnRunner } from '#libs/host';
import type { Term } from '#libs/redundancy';
import { ServiceCatalogue } from '../../daemons/service-catalogue.js';
import { systemClock } from '../../shared/clock.js';
import { StateDirectory } from '../../shared/state-directory.js';
import { DataLedger } from './data-ledger.js';
import { StandbyData } from './standby-data.js';

const identity = (roleId: string): IdentityData => ({ roleId, directories: ['spool'], syncMinutes: 15 });
const [MAIL, NEWS] = [identity('mail'), identity('news')];

/** What the nodes of a spec share: the arbiter's records, the time, and the faults of the network. */
class Group {
  readonly records = new Map<string, string>();
  readonly nodes = new Map<string, Node>();
  readonly downIds = new Set<string>();
  epoch = 0;
  skippedMs = 0;
  connections = 0;
  /** What happens to a connection once it has carried a megabyte. */
  onMegabyte: ((sender: Socket) => void) | null = null;

  constructor(
    readonly base: string,
    readonly isShared: boolean,
    readonly stallSeconds: number,
  ) {}

  async dial(machineId: string, wanted: Parameters<StandbyData['sender']['send']>[1]): Promise<Duplex> {
    const source = this.nodes.get(machineId);
    if (source === undefined || this.downIds.has(machineId)) throw new Error('unreachable');
    this.connections += 1;
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const client = connect((server.address() as AddressInfo).port, '127.0.0.1').on('error', () => undefined);
    const [socket] = (await once(server, 'connection')) as [Socket];
    server.close();
    const write = socket.on('error', () => undefined).write.bind(socket);
    socket.write = (chunk: Buffer): boolean => {
      if (this.onMegabyte === null || socket.bytesWritten < 1_000_000) return write(chunk);
      this.onMegabyte(socket);
      return true;
    };
    await new Promise<void>((resolve, reject) => {
      source.data.sender.send(socket, wanted, resolve).catch(reject);
    }).catch((error: unknown) => {
      client.destroy();
      throw error;
    });
    return client;
  }
}

/** A node with real directories and a real rsync. */
class Node {
  readonly live: string;
  readonly root: string;
  readonly stops: string[] = [];
  data!: StandbyData;

  constructor(
    private readonly group: Group,
    private readonly id: string,
  ) {
    [this.live, this.root] = [this.pathOf('the spool'), this.pathOf('copies')];
    group.nodes.set(id, this);
  }

  pathOf(name: string): string {
    return join(this.group.base, this.id, name);
  }

  /** Starts the agent, which knows only what is on its disk. */
  async start(): Promise<this> {
    const { group, id } = this;
    for (const path of [this.live, this.root, this.pathOf('catalogue')]) await fs.mkdir(path, { recursive: true });
    await this.define();
    const ledger = new DataLedger(new StateDirectory(this.pathOf('')));
    await ledger.load();
    this.data = new StandbyData({
      root: this.root,
      ledger,
      mirror: new DirectoryMirror(new SpawnRunner()),
      catalogue: new ServiceCatalogue(this.pathOf('catalogue')),
      clock: { ...systemClock, monotonicMs: () => systemClock.monotonicMs() + group.skippedMs },
      machineId: () => id,
      stallSeconds: group.stallSeconds,
      isShared: () => group.isShared,
      isHeld: () => false,
      stopServices: (roleId) => Promise.resolve(this.stops.push(roleId)),
      connect: (roleId, name, { machineId, epoch }) => group.dial(machineId, { data: identity(roleId), name, epoch }),
    });
    return this;
  }

  define(more: object = {}): Promise<void> {
    const entry = { name: 'spool', directory: this.live, backupMarker: this.pathOf('backup-done'), ...more };
    return fs.writeFile(this.pathOf('catalogue/spool.json'), JSON.stringify(entry), { mode: 0o644 });
  }

  /** Runs the readiness check, and waits for the copy that it may start. Returns why the node is not ready then. */
  async check(one = MAIL): Promise<string | null> {
    const view = { isKnown: true, holderId: null, record: this.group.records.get(one.roleId) ?? null };
    await this.data.standBy(one, view, this.id !== 'standby');
    await expect.poll(() => this.data.report(one).isCopying, { timeout: 100_000 }).toBe(false);
    return this.data.standBy(one, { ...view, isKnown: false }, this.id !== 'standby');
  }

  /** Makes one copy, and returns why it failed. */
  async sync(one = MAIL): Promise<string | null> {
    this.group.skippedMs += one.syncMinutes * 60_000;
    await this.check(one);
    return this.data.report(one).failure;
  }

  async takeOver(cause: NonNullable<Term['cause']>, one = MAIL, changes: Partial<Term> = {}): Promise<Term> {
    const { records } = this.group;
    const term = {
      epoch: (this.group.epoch += 1),
      cause,
      record: records.get(one.roleId) ?? null,
      writeRecord: (record: string) => Promise.resolve(void records.set(one.roleId, record)),
      signal: new AbortController().signal,
      ...changes,
    };
    await this.data.takeOver(one, term, this.id !== 'standby');
    return term;
  }

  write(text: string | Buffer, file = 'inbox'): Promise<void> {
    return fs.writeFile(join(this.live, file), text);
  }

  read(file = 'inbox'): Promise<string> {
    return fs.readFile(join(this.live, file), 'utf8');
  }

  /** The contents of the inboxes that a copy has replaced. */
  async readReplaced(): Promise<string[]> {
    const place = join(this.root, 'replaced/spool');
    const names = await fs.readdir(place).catch(() => []);
    return Promise.all(names.map((name) => fs.readFile(join(place, name, 'inbox'), 'utf8')));
  }
}

/** The identity `mail` runs on its regular, whose inbox says "first". */
async function setUp({ isShared = false, stallSeconds = 600 } = {}) {
  const base = await fs.realpath(await fs.mkdtemp(join(tmpdir(), 'directorate-standby-')));
  onTestFinished(() => fs.rm(base, { recursive: true, force: true }));
  const group = new Group(base, isShared, stallSeconds);
  const start = (id: string): Promise<Node> => new Node(group, id).start();
  const [regular, other, standby] = [await start('regular'), await start('other'), await start('standby')];
  await regular.write('first');
  return { group, regular, other, standby, term: await regular.takeOver('start') };
}

/** Returns the function that unmounts the disk. */
function mountDisk(path: string, size = '1m'): () => void {
  let isMounted = true;
  execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${size}`, 'tmpfs', path]);
  const unmount = (): void => {
    if (isMounted) execFileSync('umount', ['-l', path]);
    isMounted = false;
  };
  onTestFinished(unmount);
  return unmount;
}

const LONG = { timeout: 120_000 };

describe('the data of an identity', LONG, () => {
  it('is copied on a schedule and after a backup, and reloaded only after a change', async () => {
    const { group, regular, standby, term } = await setUp();
    group.downIds.add('regular');
    expect(await standby.check()).toMatch(/no complete copy/);
    group.downIds.clear();
    await standby.sync();
    await standby.sync();
    expect([await standby.check(), await standby.read(), standby.stops]).toEqual([null, 'first', ['mail']]);
    await regular.write('backed up');
    await standby.check();
    expect([group.connections, await standby.read()]).toEqual([2, 'first']);
    await fs.writeFile(regular.pathOf('backup-done'), '');
    group.skippedMs += 5000;
    await regular.data.keepSource(MAIL, term);
    await standby.check();
    expect([await standby.read(), standby.stops]).toEqual(['backed up', ['mail', 'mail']]);
    expect(standby.data.report(MAIL)).toMatchObject({ state: 'current', ageSeconds: expect.any(Number) as number });
  });

  it('moves with its last changes at a handover, and back', async () => {
    const { regular, standby } = await setUp();
    await standby.sync();
    await regular.write('second');
    await standby.takeOver('handover');
    expect(await standby.read()).toBe('second');
    await regular.sync();
    await standby.write('third');
    await regular.takeOver('fallback');
    expect([await regular.read(), await regular.readReplaced()]).toEqual(['third', []]);
  });

  it('flows by the epoch, whatever the file times, and what it replaces is kept', async () => {
    const { group, regular, standby } = await setUp();
    await standby.sync();
    await regular.write('never copied');
    await fs.utimes(join(regular.live, 'inbox'), 4e9, 4e9);
    group.downIds.add('regular');
    await standby.takeOver('failure');
    await standby.write('newer');
    await regular.start();
    await expect(regular.takeOver('failure')).rejects.toThrow(/older than/);
    await regular.sync();
    expect([await regular.read(), await regular.readReplaced()]).toEqual(['newer', ['never copied']]);
  });

  it('is not lost when a failed handover is retried as a failover, unless the source is gone', async () => {
    const { group, regular, standby } = await setUp();
    await standby.sync();
    await regular.write(randomBytes(4_000_000), 'large');
    group.onMegabyte = (sender) => sender.destroy();
    await expect(standby.takeOver('handover')).rejects.toThrow(/rsync/);
    await expect(standby.takeOver('failure')).rejects.toThrow(/rsync/);
    group.downIds.add('regular');
    await expect(standby.takeOver('lock')).rejects.toThrow('unreachable');
    await standby.takeOver('failure');
    expect(await fs.readdir(standby.live)).toEqual(['inbox']);
  });

  it('may be outdated when a node takes over, once an admin has accepted that', async () => {
    const { group, regular, standby } = await setUp();
    expect(() => standby.data.acceptOwnData(MAIL)).toThrow(/no complete copy/);
    await standby.sync();
    await standby.takeOver('handover');
    group.downIds.add('standby');
    expect(await regular.check()).toMatch(/older than/);
    regular.data.acceptOwnData(MAIL);
    expect(await regular.check()).toBeNull();
    await regular.takeOver('handover');
    expect(regular.data.report(MAIL).state).toBe('source');
  });

  it('is neither overwritten nor used on a node whose epoch the arbiter has forgotten', async () => {
    const { group, regular, standby } = await setUp();
    const earlier = group.records.get('mail') ?? '';
    await standby.sync();
    await standby.takeOver('handover');
    await standby.write('forgotten');
    group.records.set('mail', earlier);
    await regular.takeOver('failure');
    expect(await standby.sync()).toMatch(/later epoch/);
    expect([await standby.check(), await standby.read()]).toEqual([expect.stringMatching(/conflicts/), 'forgotten']);
  });

  it('is not replaced by an older copy after the epochs have begun again', async () => {
    const { group, regular, standby } = await setUp();
    await standby.sync();
    await standby.takeOver('handover');
    await regular.sync();
    group.records.clear();
    group.epoch = 0;
    await regular.takeOver('start');
    await regular.write('newest');
    await regular.takeOver('failure');
    expect(await regular.read()).toBe('newest');
  });

  it('belongs to a node that died just after it had written the record', async () => {
    const { group, standby } = await setUp();
    await standby.sync();
    const writeRecord = (record: string): Promise<void> => {
      group.records.set('mail', record);
      return Promise.reject(new Error('no answer'));
    };
    await expect(standby.takeOver('handover', MAIL, { writeRecord })).rejects.toThrow('no answer');
    await standby.start();
    expect([await standby.check(), standby.data.report(MAIL).state]).toEqual([null, 'source']);
  });

  it('is not fetched again while the node takes over', async () => {
    const { group, standby } = await setUp();
    await standby.sync();
    await Promise.all([standby.takeOver('handover'), standby.data.syncNow(MAIL)]);
    expect(group.connections).toBe(2);
  });

  it('stays apart from that of another identity in the same directory of a standby', async () => {
    const { group, regular, other, standby } = await setUp({ isShared: true });
    await other.write('news');
    await other.takeOver('start', NEWS);
    await Promise.all([standby.sync(), standby.sync(NEWS)]);
    group.downIds.add('regular').add('other');
    await standby.takeOver('failure');
    await standby.write('mail on the standby');
    await standby.takeOver('preemption', NEWS);
    expect([await standby.read(), await standby.readReplaced()]).toEqual(['news', []]);
    await regular.sync();
    await regular.takeOver('fallback');
    expect(await regular.read()).toBe('mail on the standby');
    await standby.data.forget('mail');
    expect([await standby.read(), await standby.readReplaced()]).toEqual(['news', ['mail on the standby']]);
  });
});

describe('a copy', LONG, () => {
  it('that hangs is ended, and a failover starts from the last whole one', async () => {
    const { group, regular, standby } = await setUp({ stallSeconds: 8 });
    await standby.sync();
    await regular.write('second');
    await regular.write(randomBytes(4_000_000), 'large');
    group.onMegabyte = () => undefined;
    expect(await standby.sync()).toMatch(/no progress/);
    group.downIds.add('regular');
    await standby.start();
    await standby.takeOver('failure');
    expect([await standby.read(), await fs.readdir(standby.live)]).toEqual(['first', ['inbox']]);
  });

  it('that fills the disk gives the space back, and leaves the last one', async () => {
    const { regular, standby } = await setUp();
    mountDisk(standby.root);
    await standby.sync();
    await regular.write(randomBytes(4_000_000), 'large');
    expect(await standby.sync()).toMatch(/full/);
    expect([await standby.check(), await fs.readdir(join(standby.root, 'mail'))]).toEqual([null, ['a']]);
  });

  it('that was only half loaded is loaded again before the services start', async () => {
    const { group, regular, standby } = await setUp();
    await regular.write(randomBytes(4_000_000), 'large');
    mountDisk(standby.live);
    expect(await standby.sync()).toMatch(/full/);
    group.downIds.add('regular');
    await standby.start();
    await expect(standby.takeOver('failure')).rejects.toThrow(/full/);
    execFileSync('mount', ['-o', 'remount,size=16m', standby.live]);
    await standby.takeOver('failure');
    expect((await fs.stat(join(standby.live, 'large'))).size).toBe(4_000_000);
  });

  it('is not made of a source that has become empty, is missing, or is a symbolic link', async () => {
    const { regular, other, standby } = await setUp();
    await standby.sync();
    await fs.rm(join(regular.live, 'inbox'));
    expect(await standby.sync()).toMatch(/has become empty/);
    await expect(regular.takeOver('failure')).rejects.toThrow(/has become empty/);
    await fs.rm(regular.live, { recursive: true });
    expect(await standby.sync()).toMatch(/does not exist/);
    await fs.symlink(other.live, regular.live);
    expect(await standby.sync()).toMatch(/symbolic link/);
    expect(await standby.read()).toBe('first');
  });

  it('of a source that was always empty replaces files only where the catalogue allows it', async () => {
    const { other, standby } = await setUp();
    await other.takeOver('start', NEWS);
    await standby.write('the real data');
    expect(await standby.sync(NEWS)).toMatch(/empty on the source/);
    expect([await standby.check(NEWS), await standby.read()]).toEqual([expect.any(String), 'the real data']);
    await standby.define({ mayBeEmpty: true });
    expect(await standby.sync(NEWS)).toBeNull();
    expect([await fs.readdir(standby.live), await standby.readReplaced()]).toEqual([[], ['the real data']]);
  });

  it('is neither read from nor written to the directory under a disk that is no longer mounted', async () => {
    const { regular, standby } = await setUp();
    const [unmountSource, unmountTarget] = [mountDisk(regular.live), mountDisk(standby.live)];
    await regular.write('on the disk');
    await standby.sync();
    unmountSource();
    expect(await standby.sync()).toContain(`No disk is mounted at ${regular.live}`);
    expect(await standby.read()).toBe('on the disk');
    await regular.define({ mountPoint: '/' });
    unmountTarget();
    expect(await standby.sync()).toContain(`No disk is mounted at ${standby.live}`);
    expect([await standby.check(), await fs.readdir(standby.live)]).toEqual([expect.stringMatching(/No disk/), []]);
  });

  it('does not delete the files of a disk that is mounted inside the directory', async () => {
    const { standby } = await setUp();
    await fs.mkdir(join(standby.live, 'archive'));
    mountDisk(join(standby.live, 'archive'));
    await standby.write('archived', 'archive/old');
    expect(await standby.sync()).toMatch(/Another file system/);
    expect(await standby.read('archive/old')).toBe('archived');
  });

  it('is limited to the directories that both the identity and the catalogue name', async () => {
    const { group, regular, standby } = await setUp();
    await expect(group.dial('regular', { data: MAIL, name: '..', epoch: 1 })).rejects.toThrow(/no such directory/);
    await expect(group.dial('regular', { data: MAIL, name: 'spool', epoch: 2 })).rejects.toThrow(/epoch 2/);
    for (const node of [regular, standby]) {
      await node.define({ name: 'another' });
      expect(await standby.sync()).toMatch(/no directory spool in this node's catalogue/);
      await node.define();
    }
    expect(await fs.readdir(standby.live)).toEqual([]);
  });

  it('keeps links as links, and never writes or deletes through one', async () => {
    const { regular, other, standby } = await setUp();
    const link = join(regular.live, 'link');
    await other.write('outside');
    await fs.symlink(other.live, link);
    await standby.sync();
    expect(await fs.readlink(join(standby.live, 'link'))).toBe(other.live);
    await fs.rm(link);
    await fs.mkdir(link);
    await regular.write('text', 'link/file');
    await standby.sync();
    expect(await fs.readdir(join(standby.live, 'link'))).toEqual(['file']);
    await fs.rm(link, { recursive: true });
    await fs.symlink(other.live, link);
    await standby.sync();
    await standby.sync();
    expect([await fs.readlink(join(standby.live, 'link')), await fs.readdir(other.live)]).toEqual([
      other.live,
      ['inbox'],
    ]);
  });

  it('has the owners, modes and hard links of the source, and undoes changes on the standby', async () => {
    const { regular, standby } = await setUp();
    const odd = '-a b\nü*';
    await fs.link(join(regular.live, 'inbox'), join(regular.live, odd));
    await fs.chown(join(regular.live, odd), 4711, 4712);
    await fs.chmod(join(regular.live, odd), 0o640);
    await fs.mkdir(join(regular.live, 'a/b/c'), { recursive: true });
    await standby.sync();
    await fs.rm(join(regular.live, 'a'), { recursive: true });
    await fs.rm(join(standby.live, odd));
    await standby.sync();
    expect((await fs.readdir(standby.live)).sort()).toEqual([odd, 'inbox']);
    expect(await fs.stat(join(standby.live, odd))).toMatchObject({ uid: 4711, gid: 4712, mode: 0o100_640, nlink: 2 });
  });
});
