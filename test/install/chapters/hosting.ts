import { guideCommand } from '../../shared/guides.js';
import { eventually, expect, expectEqual, waitUnless } from '../../../lab/src/checks/expect.js';
import { type Chapter, type Installation, runSteps } from '../../../lab/src/install/installation.js';
import { type Machine, visitor } from '../../../lab/src/install/machine.js';
import { QEMU } from '../../../lab/src/install/qemu-boot.js';

const VIRTUAL_IP = '10.77.0.84';
const LIMIT_MS = 300_000;

/** Counts its visits in the database, and shows PHP's memory limit and the cgroup in which it runs. */
const renderPage = (password: string): string => `<?php
$db = new mysqli('localhost', 'shop_wp', '${password}', 'shop_wp');
$db->query('CREATE TABLE IF NOT EXISTS visit (id serial)');
$db->query('INSERT INTO visit VALUES ()');
echo json_encode([
  'visits' => (int) $db->query('SELECT count(*) FROM visit')->fetch_row()[0],
  'memoryLimit' => ini_get('memory_limit'),
  'cgroup' => substr(trim(shell_exec('cat /proc/self/cgroup')), 3),
]);`;
const LIMITS = ['256M', String(2 ** 30), '100000 100000'];

interface Page {
  readonly visits: number;
  readonly memoryLimit: string;
  readonly cgroup: string;
}

/** Runs the command of a guide that begins with these words, and returns all that it prints. */
const follow = (machine: Machine, guide: string, beginning: string): Promise<string> =>
  machine.run(`exec 2>&1; ${guideCommand(guide, beginning, { 'db-1': 'node-1' })}`);

async function until<T>(what: string, check: () => Promise<T>): Promise<T> {
  const { value } = await eventually(what, LIMIT_MS, async () => ({ result: await check() }), 3000);
  return value.result;
}

const visit = (): Promise<Page> =>
  until('the site answers', async () => {
    const route = ['--resolve', `shop.example:80:${VIRTUAL_IP}`, 'http://shop.example/wp-cron.php'];
    const { stdout, stderr } = await visitor.exec(['curl', '--silent', '--show-error', '--max-time', '25', ...route]);
    waitUnless(stdout.startsWith('{'), stdout + stderr);
    return JSON.parse(stdout) as Page;
  });

/** Returns the limits under which the page ran. The site's sandbox hides the cgroups, so they are read on the node. */
async function readLimits(node: Machine, { memoryLimit, cgroup }: Page): Promise<string[]> {
  const limits = await node.run(`cd '/sys/fs/cgroup${cgroup}' && cat memory.max cpu.max`);
  return [memoryLimit, ...limits.trim().split('\n')];
}

async function installMissing(manager: Machine, name: string): Promise<void> {
  await until(`the node to report that it lacks ${name}`, () =>
    manager.run(`directorate nodes show node-1 | grep 'Missing packages.*${name}'`),
  );
  await follow(manager, 'nodes.md', 'directorate nodes install-packages');
}

async function setUp({ manager, nodes: [node, other] }: Installation): Promise<void> {
  // A container cannot mount NFS, so the second node could not serve the site.
  await manager.run(`directorate nodes remove ${other.name} --wait`);
  await follow(node, 'user-guide.md', 'apt install nfs-kernel-server');
  await follow(node, 'user-guide.md', 'apt install nginx-light');
  await follow(node, 'databases.md', 'apt install mariadb-server');
  await follow(node, 'databases.md', 'apt install php-mysql');
  await follow(node, 'mail.md', 'apt install msmtp');
  await node.run('mkdir /backups && echo DIRECTORATE_AGENT_BACKUP_TO=/backups >>/etc/default/directorate-agent');
  await node.installKernel(QEMU);
  await until('the node is back', () => node.run('directorate-agent status | grep "connected to"'));
  await manager.run(`directorate nodes update ${node.name} --roles director,storage,app-server --wait`);
  await manager.run(`directorate stores add main --node ${node.name} --size 256M --wait`);
  await manager.run(`directorate addresses add ${VIRTUAL_IP} --prefix-length 24 --wait`);
  await follow(manager, 'sites.md', 'directorate sites add shop.example');
}

async function publishPage({ manager, nodes: [node] }: Installation): Promise<void> {
  await follow(manager, 'databases.md', 'directorate databases services add main');
  await follow(manager, 'databases.md', 'directorate databases add');
  const added = await follow(manager, 'databases.md', 'directorate databases users add');
  const password = /password[^:\n]*:\s+(\S+)/i.exec(added)?.[1];
  expect(password !== undefined, `no password was shown: ${added}`);
  await manager.run('apt install openssh-client');
  await manager.run(`mkdir -p .ssh && ssh-keygen -q -t ed25519 -N '' -f .ssh/id_ed25519 && cp .ssh/id_ed25519.pub .`);
  await manager.run(`echo StrictHostKeyChecking accept-new >.ssh/config; echo ${VIRTUAL_IP} shop.example >>/etc/hosts`);
  await follow(manager, 'uploads.md', 'directorate sites upload-accounts add');
  await installMissing(manager, 'proftpd-core');
  expectEqual(
    (await node.run('systemctl show -P ActiveState,UnitFileState proftpd')).split(/\s+/, 2),
    ['inactive', 'disabled'],
    "Debian's FTP service",
  );
  await follow(node, 'uploads.md', 'apt install');
  await follow(node, 'uploads.md', 'systemctl disable');
  await follow(manager, 'uploads.md', 'directorate sites upload-accounts show');
  await manager.run('cat >wp-cron.php', { stdin: renderPage(password) });
  await uploadPage(manager);
  await visit();
}

const uploadPage = (client: Machine): Promise<string> =>
  until('SFTP works', () => client.run(guideCommand('uploads.md', 'sftp'), { stdin: 'put wp-cron.php /shop/html/\n' }));

async function limitPhp({ manager, nodes: [node] }: Installation): Promise<void> {
  await follow(manager, 'php.md', 'directorate sites update shop --php-version');
  await follow(manager, 'php.md', 'directorate sites update shop --max-memory');
  await until('PHP has the new limits', async () => {
    const limits = await readLimits(node, await visit());
    waitUnless(limits.join() === LIMITS.join(), limits.join());
  });
  // systemd then writes its own settings to the cgroups again. Every package with a unit causes this.
  await node.run('systemctl daemon-reload');
  expectEqual(await readLimits(node, await visit()), LIMITS, 'the limits after a reload of systemd');
}

async function runCronJob({ manager, nodes: [node] }: Installation): Promise<void> {
  for (const verb of ['add', 'run ', 'runs']) await follow(manager, 'sites.md', `directorate sites cron-jobs ${verb}`);
  const output = await follow(manager, 'sites.md', 'directorate sites cron-jobs output');
  const [page] = /\{"visits".*\}/.exec(output) ?? [];
  expect(page !== undefined, `the job's output: ${output}`);
  const [, ...cgroupLimits] = await readLimits(node, JSON.parse(page) as Page);
  expectEqual(cgroupLimits, LIMITS.slice(1), 'the limits of the job');
  await manager.run('directorate sites cron-jobs remove shop wp-cron --wait');
  const log = await follow(manager, 'sites.md', 'directorate sites logs shop');
  expect(log.includes('/wp-cron.php'), `the access log: ${log}`);
  await follow(manager, 'sites.md', 'directorate sites traffic shop');
  await follow(manager, 'php.md', 'directorate sites htaccess');
}

async function dumpAndImport({ manager, nodes: [node] }: Installation): Promise<void> {
  const { visits } = await visit();
  await follow(manager, 'databases.md', 'directorate databases dump shop shop_wp --wait');
  await visit();
  await node.run('mv /srv/imports/shop_wp-*.sql.gz /srv/imports/old.sql.gz');
  await follow(manager, 'databases.md', 'directorate databases import shop shop_wp old.sql.gz');
  expectEqual((await visit()).visits, visits + 1, 'the visits after the import');
}

async function backUpAndRestore({ manager, nodes: [node] }: Installation): Promise<void> {
  await follow(manager, 'backup.md', 'directorate backups schedules add');
  const { visits } = await visit();
  const made = await node.run('directorate-agent backup 2>&1');
  expect(made.includes('Backed up 1 database'), `the nightly backup: ${made}`);
  await visit();
  await follow(manager, 'backup.md', 'directorate backups create');
  const listed = await follow(manager, 'backup.md', 'directorate backups list');
  const day = /^([\d-]{10}) +yes +shop_wp/m.exec(listed)?.[1];
  expect(day !== undefined && /Z +yes +shop_wp/.test(listed), `the backups: ${listed}`);
  await node.run('rm -r /srv/www/shop/html');
  await manager.run(guideCommand('backup.md', 'directorate backups restore').replace('2026-12-20', day));
  expectEqual((await visit()).visits, visits + 1, 'the visits after the restore');
}

async function useApache({ manager, nodes: [node] }: Installation): Promise<void> {
  await manager.run('directorate sites update shop --apache');
  await installMissing(manager, 'apache2-bin');
  await follow(manager, 'php.md', 'directorate sites update shop --apache');
  await node.run('echo Redirect 307 /old /new >/srv/www/shop/html/.htaccess');
  await untilRedirected();
}

const untilRedirected = (): Promise<void> =>
  until('Apache applies the .htaccess', async () => {
    const { stdout } = await visitor.exec([
      'curl',
      '--silent',
      '--max-time',
      '25',
      '-H',
      'Host: shop.example',
      `http://${VIRTUAL_IP}/old`,
    ]);
    waitUnless(stdout.includes('http://shop.example/new'), stdout);
  });

async function enforceQuota({ manager, nodes: [node] }: Installation): Promise<void> {
  await manager.run('directorate sites update shop --quota 20M --wait');
  const write = 'cd /srv/www/shop && touch big && chattr -p 0 big && head -c 30M /dev/zero >big; rm big';
  await until('the quota stops the write', () =>
    node.run(`setpriv --reuid shop --regid shop --clear-groups sh -c '${write}' 2>&1 | grep 'quota exceeded'`),
  );
}

async function reboot({ manager, nodes: [node] }: Installation): Promise<void> {
  const before = await visit();
  await node.shutDown();
  await node.boot();
  const after = await visit();
  expect(after.visits > before.visits, `only ${after.visits} of ${before.visits} visits are left`);
  expectEqual(await readLimits(node, after), LIMITS, 'the limits after the reboot');
  await untilRedirected();
  await uploadPage(manager);
  await until('the site passes its test', () => follow(manager, 'sites.md', 'directorate sites verify'));
  expectEqual(await node.run(`systemctl --failed --no-legend list-units 'directorate*'`), '', 'failed units');
}

export const hosting: Chapter = {
  name: 'hosting',
  about: "the hosting guides, on a node with systemd and Debian's kernel",
  isByName: true,
  run: runSteps({
    'one node is director, storage and app server': setUp,
    'a page that was uploaded by SFTP writes to its database': publishPage,
    'PHP has its settings and limits': limitPhp,
    'a cron job reaches the database, and the log has the visits': runCronJob,
    'a dump is imported again': dumpAndImport,
    'a backup brings back the page and the database': backUpAndRestore,
    'Apache is installed on request, and applies an .htaccess': useApache,
    'all of it works after a reboot': reboot,
    'a file that is taken out of its project still counts against the quota': enforceQuota,
  }),
};
