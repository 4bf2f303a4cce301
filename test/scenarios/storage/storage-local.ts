import type { ScenarioCluster } from '../support/cluster.js';
import { KEEPER, NODE_A, NODE_B } from '../support/machines.js';
import { eventually, expect, expectEqual, PATIENCE_MS, type Measure } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { removeSiteService } from '../support/service.js';
import { asUser, type MadeSite, QUOTA_BYTES, SharedStorage, SITES_ADDRESS } from '../support/shared-storage.js';

const SITES = 300;
/**
 * Cancels the low CPU priority of a backup. Here the backup would otherwise yield to all five machines that share the
 * guest's CPUs.
 */
const UNYIELDING = ['nice', '-n', '-10'];

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const [a, b] = [NODE_A, NODE_B].map(({ name }) => cluster.lab.machine(name));
  expect(a !== undefined && b !== undefined, 'both nodes are there');
  const storage = await SharedStorage.ofKeeper(cluster);
  measure(`${KEEPER.name} keeps a store, ${NODE_A.name} and ${NODE_B.name} have mounted it`);

  const [first, last] = await storage.addSites(SITES);
  expect(first !== undefined && last !== undefined, 'the sites are there');
  const html = (site: { name: string }): string => `${storage.path}/${site.name}/html`;
  const { ms } = await eventually(`${SITES} directories`, PATIENCE_MS, async () => {
    return (await asUser(a, last.uid, `test -w ${html(last)}`))[0] === 0;
  });
  measure(`${SITES} directories with their limits are there ${ms} ms after they were asked for`);
  // This scenario sends no requests to the sites, so their service is not needed.
  await removeSiteService(cluster, SITES_ADDRESS);

  // A node remembers a failed lookup for a second. With the usual mount options, it would be up to a minute.
  const note = `${html(first)}/note`;
  await eventually('the directory on the other node', PATIENCE_MS, async () => {
    return (await asUser(b, first.uid, `test -w ${html(first)} && test ! -e ${note}`))[0] === 0;
  });
  await asUser(a, first.uid, `echo hello > ${note}`);
  expectEqual((await asUser(b, first.uid, `sleep 1 && cat ${note}`))[1], 'hello', 'a file that was just missed');
  const other = `${html(first)}/other`;
  await asUser(a, first.uid, `echo hello > ${other}`);
  expectEqual((await asUser(b, first.uid, `cat ${other}`))[1], 'hello', 'a new file, read at once at the other node');
  measure(`${NODE_B.name} sees a new file of ${NODE_A.name} at once, or after a second if it had just missed it`);

  const owner = (await asUser(b, first.uid, `stat -c '%u %g' ${note}`))[1];
  expectEqual(owner, `${first.uid} ${first.uid}`, 'the owner of the file');
  expect((await asUser(b, last.uid, `cat ${note}`))[0] !== 0, 'a site reads the files of another one');
  const asRoot = await a.exec(['touch', `${storage.path}/root`]);
  expect(asRoot.exitCode !== 0, 'root of a node writes to the store');
  const target = '/run/not-listed';
  const stranger = cluster.director;
  await stranger.exec(['mkdir', '-p', target]);
  const source = `${KEEPER.ipv4}:/${storage.name}`;
  const mount = ['timeout', '-s', 'KILL', '30', 'mount', '-t', 'nfs4', '-o', 'vers=4.2,retry=0', source, target];
  const refused = await stranger.exec(mount, { timeoutMs: PATIENCE_MS });
  expect(refused.stderr.includes('access denied'), `a machine that is not listed mounts: ${refused.stderr}`);
  measure('owners hold, root is nobody, sites do not read each other, and a machine that is not listed cannot mount');

  await marksDirectoryWithLink(cluster, storage, first, measure);
  await losesNothing(cluster, storage, first, measure);

  await asUser(
    a,
    last.uid,
    `dd if=/dev/zero of=${html(last)}/much bs=1k count=${Math.floor((QUOTA_BYTES / 1024) * 0.94)} conv=fsync`,
  );
  await eventually('the alarm before the limit', PATIENCE_MS, async () => {
    const { items } = await cluster.api.get<{ items: { code: string; severity: string; subject: { id: string } }[] }>(
      '/alarms?limit=500',
    );
    return items.some(({ code, severity, subject }) => {
      return code === 'site-quota' && severity === 'warning' && subject.id === last.id;
    });
  });
  const fill = `dd if=/dev/zero of=${html(last)}/large bs=1M count=5 conv=fsync`;
  expect((await asUser(a, last.uid, fill))[1].includes('Disk quota exceeded'), 'the limit of a site does not hold');
  const { ms: seenMs } = await eventually('the use of the site', PATIENCE_MS, async () => {
    const { status } = await cluster.api.get<{ status: { usedBytes: number | null } }>(`/sites/${last.id}`);
    return (status.usedBytes ?? 0) >= QUOTA_BYTES * 0.9;
  });
  measure(`a site ends at its limit with "Disk quota exceeded"; the API shows it after ${seenMs} ms`);
}

/**
 * Checks that the agent assigns a directory that was copied in by hand to its quota project. Until then, the directory
 * counts towards no quota.
 */
async function marksDirectoryWithLink(
  cluster: ScenarioCluster,
  storage: SharedStorage,
  { name, uid }: MadeSite,
  measure: Measure,
): Promise<void> {
  const { machine } = cluster.agent(KEEPER);
  const home = `/srv/exported-stores/${storage.name}/${name}`;
  const paths = [`${home}/html/note`, `${home}/html`, home];
  const unmark = `ln -s note ${home}/html/link && chattr -P -p 0 ${paths.join(' ')}`;
  const { exitCode, stderr } = await machine.exec(['sh', '-c', unmark], { timeoutMs: PATIENCE_MS });
  expect(exitCode === 0, `${unmark}: ${stderr}`);
  await eventually('the directory with a link to be under its quota again', PATIENCE_MS, async () => {
    const { stdout } = await machine.exec(['lsattr', '-p', '-d', ...paths], { timeoutMs: PATIENCE_MS });
    return new RegExp(`^${uid} .*\\n${uid} \\S*P.*\\n${uid} \\S*P`).test(stdout.trim());
  });
  expectEqual((await storage.status()).state, 'ready', 'the state of the store');
  measure('a directory with a symbolic link is put under its quota, and the store stays ready');
}

/**
 * Backs up and restores a site that fills most of its quota and has a huge sparse file. The site must get its pages
 * back on every node, and must still be able to write.
 */
async function losesNothing(
  cluster: ScenarioCluster,
  { path }: SharedStorage,
  { name, uid }: MadeSite,
  measure: Measure,
): Promise<void> {
  const agent = cluster.agent(KEEPER);
  const folder = '/run/site-backups';
  const env = {
    ...agent.environment,
    DIRECTORATE_AGENT_BACKUP_TO: folder,
    DIRECTORATE_AGENT_BACKUP_PASSWORD_FILE: `${folder}-password`,
  };
  await agent.machine.exec(['mkdir', folder]);
  const ask = async (...verb: string[]): Promise<string> => {
    const { exitCode, stdout, stderr } = await agent.machine.exec([...UNYIELDING, ...agent.argv(...verb)], {
      env,
      timeoutMs: PATIENCE_MS,
    });
    expect(exitCode === 0, `${verb.join(' ')}: ${stdout}${stderr}`);
    return stdout;
  };
  const [a, b] = [NODE_A, NODE_B].map((node) => cluster.lab.machine(node.name));
  expect(a !== undefined && b !== undefined, 'both nodes are there');
  const html = `${path}/${name}/html`;
  const note = `${html}/note`;
  const write = (file: string, share: number): Promise<[number, string]> =>
    asUser(
      a,
      uid,
      `dd if=/dev/zero of=${path}/${name}/${file} bs=${Math.floor(QUOTA_BYTES * share)} count=1 conv=fsync`,
    );
  expectEqual((await write('html/most', 0.7))[0], 0, 'filling most of the quota');
  expectEqual((await asUser(a, uid, `truncate -s 1T ${html}/hole`))[0], 0, 'creating a sparse file');
  const beganMs = performance.now();
  const summary = await ask('backup');
  const backedUpMs = performance.now();
  expect(summary.includes(`Skipped 1 sparse file: ${name}/html/hole`), `the backup names the sparse file: ${summary}`);
  await asUser(a, uid, `rm ${note}`);
  await ask('restore', name, '--replace');
  const restoredMs = performance.now();
  await eventually('the restored page on the other node', PATIENCE_MS, async () => {
    return (await asUser(b, uid, `cat ${note}`))[1] === 'hello';
  });
  await eventually('the restored site to be able to write', PATIENCE_MS, async () => {
    return (await write('little', 0.1))[0] === 0;
  });
  expect((await write('much', 0.5))[1].includes('Disk quota exceeded'), 'the restore has lifted the quota');
  await asUser(a, uid, `cd ${path}/${name} && rm -r little much html-before-* html/most`);
  const seconds = (fromMs: number, toMs: number): string => `${((toMs - fromMs) / 1000).toFixed(0)} s`;
  measure(
    `backed up in ${seconds(beganMs, backedUpMs)}; a deleted page is back on all nodes by ${seconds(backedUpMs, restoredMs)} of restoring`,
  );
}

export const storageLocal: Scenario = {
  name: 'storage-local',
  about: 'one machine keeps a store, two use it: owners, limits, and who may mount',
  run,
};
