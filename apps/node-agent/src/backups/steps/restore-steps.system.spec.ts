import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rename, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { ulid } from 'ulid';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { backupList, type KeptStore, type RestoreStep, restoreStepResult } from '#libs/contracts';
import { DatabaseNode, newDatabase, newServer, newUser } from '../../databases/testing/database-node.js';
import { systemClock } from '../../shared/clock.js';
import { readQuotaLoans } from '../../storage/quota-loans.js';
import { BackupRig, run } from '../../testing/backup-rig.js';
import { backupCommands } from '../backup-commands.js';
import { StoreBackups } from '../store-backups.js';
import { removeAbandonedSwitches, SWITCHES } from './file-switch.js';
import { type RestoreParts, restoreStepCommands } from './restore-steps.js';

const [shop, empty] = [newDatabase('shop_wp'), newDatabase('shop_new')];
const server = newServer({ databases: [shop, empty], users: [newUser('anna', shop), newUser('bert', empty)] });
const [BACKUP, BEFORE] = ['2026-12-20T14:05:00Z', '2026-12-21T09:00:00Z'];
const FILES = { site: 'shop', store: 'main', databaseIds: [] };
const DATABASES = { site: 'shop', store: null, databaseIds: [shop.id, empty.id], serviceId: server.id };
const context = { commandId: 'command', origin: {}, progress: () => undefined };

let rig: BackupRig;
let node: DatabaseNode;
let parts: RestoreParts;
let home: string;
let saved: string[];

/** Each step gets a new agent, as after a power cut. */
function beginRestore(part: typeof FILES | typeof DATABASES, terms: Partial<RestoreStep> = {}) {
  const restoreId = ulid();
  const runStep = async (step: RestoreStep['step'], change: Partial<RestoreStep> = {}) => {
    const asked = { ...part, backup: BACKUP, restoreId, step, ...terms, ...change };
    return restoreStepResult.parse(await restoreStepCommands(parts)['backup.restore-step'](asked, context));
  };
  return Object.assign(runStep, { directory: `${rig.root}/${SWITCHES}/${restoreId}` });
}

async function describeFiles(): Promise<string[]> {
  const script = `cd "$0"; find . -mindepth 1 -path ./mail -prune -o -name 'sess_*' -o -printf '%p %y %m %U %l\\n' -type f -exec md5sum {} + | cat -v`;
  return (await run('sh', ['-c', script, home])).stdout.split('\n').sort();
}
const countOrders = async () => (await node.asUser('anna', 'SELECT count(*) AS n FROM shop_wp.orders'))[0]?.['n'];

describe.runIf(process.getuid?.() === 0)('the steps of a restore', { timeout: 400_000 }, () => {
  beforeAll(async () => {
    rig = await BackupRig.create();
    home = `${rig.root}/shop`;
    await rig.addSite('shop');
    const options = rig.composeOptions();
    node = await DatabaseNode.create('127.0.0.1', options);
    expect(await node.apply(server)).toEqual([]);
    const store = { stores: () => [rig.store], rootOf: () => rig.root };
    const storeBackups = new StoreBackups({ ...options, ...store });
    const { backups: databaseBackups, transfers: databaseTransfers } = node.agent;
    parts = {
      ...store,
      storeBackups,
      databaseBackups,
      databaseTransfers,
      state: rig.state,
      clock: systemClock,
      log: options.log,
    };
    await writeFile(Buffer.from(`${home}/men\xFC`, 'latin1'), 'not UTF-8');
    await symlink('html', `${home}/current`);
    for (const path of ['data/deep/doc.txt', '.env', '!new\nline*', 'tmp/sess_1', 'html/mail/form.php', 'mail/old'])
      await rig.write('shop', path, path);
    await run('sh', ['-c', 'truncate -s 20M "$0" && touch -d @1700000000.5 "$0"', `${home}/.env`]);
    await run('chmod', ['555', `${home}/data`]);
    await node.asUser('anna', 'USE shop_wp', `CREATE TABLE orders SELECT repeat('x', 1000) AS text FROM seq_1_to_3000`);
    await backupCommands(parts)['backup.create'](
      { ...FILES, databaseIds: DATABASES.databaseIds, backup: BACKUP },
      context,
    );
    saved = await describeFiles();
    for (const path of ['data', 'mail/old', 'current']) await rm(`${home}/${path}`, { recursive: true });
    for (const path of ['html/index.html', 'shell.php', 'mail/new']) await rig.write('shop', path, 'newer');
  }, 400_000);
  afterAll(async () => {
    await node.remove();
    await rig.remove();
  });

  it('put the former files back from any point of the switch', async () => {
    const before = await describeFiles();
    const step = beginRestore(FILES);
    await step('stage');
    expect(await describeFiles()).toEqual(before);
    await step('switch');
    // The power fails before, between and after the two moves of an entry.
    await rename(`${home}/html`, `${step.directory}/staged/html`);
    await rename(`${home}/.env`, `${step.directory}/staged/.env`);
    await rename(`${step.directory}/former/.env`, `${home}/.env`);
    await step('switch');
    expect(await describeFiles()).toEqual(saved);
    await rename(`${home}/html`, `${step.directory}/staged/html`);
    await mkdir(`${home}/html`);
    for (const _ of ['first', 'repeated']) await step('undo');
    expect(await describeFiles()).toEqual(before);
    await expect(step('switch')).rejects.toThrow('no longer on the store');
    expect(await readdir(`${rig.root}/${SWITCHES}`)).toEqual([]);
  });

  it('lend the site the quota for the fetched files before they arrive, until the restore ends', async () => {
    const readLoans = () => readQuotaLoans(rig.state, new Date());
    const step = beginRestore(FILES);
    const staging = step('stage');
    await expect.poll(readLoans, { interval: 10 }).toHaveLength(1);
    expect(existsSync(`${step.directory}/staged`)).toBe(false);
    await staging;
    await step('stage');
    const loans = await readLoans();
    expect(loans.map(({ uid, bytes }) => [uid, bytes > 20 * 2 ** 20])).toEqual([[rig.store.folders[0]?.uid, true]]);
    await step('undo');
    expect(await readLoans()).toEqual([]);
  });

  it('leave no files of a site that was purged in the middle, and keep those of a deleted one', async () => {
    const step = beginRestore(FILES);
    for (const name of ['stage', 'switch'] as const) await step(name);
    const [folder] = rig.store.folders;
    const cleanUp = (change: Partial<KeptStore>) =>
      removeAbandonedSwitches(rig.root, new Date(), { ...rig.store, ...change });
    await cleanUp({ folders: [{ ...folder!, state: 'archived' }], purged: [{ ...folder!, name: 'other' }] });
    await cleanUp({ folders: [] });
    await step('undo');
    expect(await readFile(`${home}/shell.php`, 'utf8')).toBe('newer');
    const purged = beginRestore(FILES, { paths: ['data'] });
    for (const name of ['stage', 'switch'] as const) await purged(name);
    await cleanUp({ folders: [], purged: [folder!] });
    await rm(`${home}/data`, { recursive: true });
    expect(existsSync(purged.directory)).toBe(false);
  });

  it('give back everything beside html, keep the mail, and can be undone from the backup that they make', async () => {
    const before = await describeFiles();
    const step = beginRestore(FILES);
    await step('stage');
    expect(await step('save', { backup: BEFORE })).toEqual({ isComplete: true });
    for (const name of ['switch', 'finish', 'finish'] as const) await step(name);
    expect(await describeFiles()).toEqual(saved);
    expect([await readdir(`${home}/mail`), await readdir(`${home}/tmp`)]).toEqual([['new'], []]);
    const { blocks, mtimeMs } = await stat(`${home}/.env`);
    expect([blocks < 100, mtimeMs]).toEqual([true, 1_700_000_000_500]);
    const undo = beginRestore(FILES, { backup: BEFORE });
    for (const name of ['stage', 'switch', 'finish'] as const) await undo(name);
    expect(await describeFiles()).toEqual(before);
  });

  it('restore single paths through no link, and keep what they replace', async () => {
    const step = beginRestore(FILES, { paths: ['data/deep/doc.txt', 'html/index.html'], keepsCopies: true });
    await step('stage');
    await mkdir(`${rig.base}/outside/deep`, { recursive: true });
    await symlink(`${rig.base}/outside`, `${home}/data`);
    await expect(step('switch')).rejects.toThrow('data is no longer a directory');
    await rm(`${home}/data`);
    await step('switch');
    const [kept = ''] = /files-before-[\w-]+/.exec((await step('finish')).notes?.join() ?? '') ?? [];
    const paths = ['data/deep/doc.txt', 'html/index.html', `${kept}/html/index.html`];
    expect(await Promise.all(paths.map((path) => readFile(`${home}/${path}`, 'utf8')))).toEqual([
      paths[0],
      'shop',
      'newer',
    ]);
    const undo = beginRestore(FILES, { backup: BEFORE, paths: ['data/deep/doc.txt'], removesMissing: true });
    for (const name of ['stage', 'switch', 'finish'] as const) await undo(name);
    expect(await readdir(`${home}/data/deep`)).toEqual([]);
  });

  it('never load the databases after they have reported that they were not loaded', async () => {
    await node.asUser('anna', 'TRUNCATE shop_wp.orders');
    const step = beginRestore(DATABASES);
    expect(await step('settle')).toEqual({ wasLoaded: false });
    await expect(step('load')).rejects.toThrow('previous contents are unchanged');
    expect(await countOrders()).toBe('0');
  });

  it('load a database beyond its lowered quota, and empty the one that was empty', async () => {
    await node.asUser('bert', 'CREATE TABLE shop_new.later (id int)');
    await node.apply({ ...server, databases: [{ ...shop, quotaBytes: 2 ** 20 }, empty] });
    const listed = await backupCommands(parts)['backup.list']({ ...FILES, databaseIds: [empty.id] }, context);
    expect(backupList.parse(listed)).toMatchObject({
      databases: { [empty.id]: [] },
      emptyDatabases: { [empty.id]: [BACKUP] },
    });
    const step = beginRestore(DATABASES);
    await step('load');
    expect(await step('settle')).toEqual({ wasLoaded: true });
    expect([await countOrders(), await node.asUser('bert', 'SHOW TABLES FROM shop_new')]).toEqual(['3000', []]);
  });

  it('also say after a restart whether an import has taken effect', async () => {
    const { transfers } = node.agent;
    const order = { serviceId: server.id, database: empty.name };
    const [done, cutOff] = [ulid(), ulid()];
    await node.asUser('bert', 'CREATE TABLE shop_new.later (id int)');
    await transfers.import({ ...order, file: basename((await transfers.dump(order)).file) }, done);
    expect((await transfers.reportInterrupted(order.serviceId, [order.database], done)).notes.join()).toContain(
      'had succeeded',
    );
    await expect(transfers.reportInterrupted(order.serviceId, [order.database], cutOff)).rejects.toThrow(
      'has its previous contents',
    );
  });

  it('fill a database that was purged and added again', async () => {
    const heir = newDatabase(shop.name);
    await node.apply({ ...server, databases: [], users: [], purgedIds: [shop.id] });
    await node.apply({ ...server, databases: [heir], users: [newUser('carl', heir)], purgedIds: [shop.id] });
    await beginRestore(DATABASES, { databaseIds: [heir.id], sourceIds: { [heir.id]: shop.id } })('load');
    expect(await node.asUser('carl', 'SELECT count(*) AS n FROM shop_wp.orders')).toEqual([{ n: '3000' }]);
  });
});
