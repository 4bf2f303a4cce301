import type { Schemas } from '#libs/api-client';
import { eventually, expect, expectEqual, PATIENCE_MS, sleep } from '../../../../lab/src/checks/expect.js';
import type { Attempts, Customer, Stage } from './customer.js';

const FILL = `$db->query("CREATE TABLE exact (number FLOAT, choice ENUM('👍 yes', '👎 no'), filler LONGBLOB)");
  $db->query("INSERT INTO exact VALUES (1234567, '👍 yes', NULL), (52.520008, '👎 no', NULL)");
  $db->query("INSERT INTO exact SELECT seq, 1, REPEAT('x', 1000000) FROM seq_1_to_8");`;
const READ = `echo json_encode($db->query('SELECT CAST(number AS DOUBLE), HEX(choice), MD5(filler) FROM exact')->fetch_all());`;
const INFECT = `exec('nohup sh -c "while sleep 0.2; do echo x > ' . getcwd() . '/shell.php; done" >/dev/null 2>&1 &');`;

/** Starts a process from PHP that keeps writing a file, and waits until it has done so. */
async function infect(customer: Customer): Promise<void> {
  await customer.runPhp(INFECT);
  await eventually('the infection', PATIENCE_MS, async () =>
    (await customer.runShell('ls html')).includes('shell.php'),
  );
}

async function expectClean(customer: Customer, after: string): Promise<void> {
  await sleep(2000);
  expect(!(await customer.runShell('ls html')).includes('shell.php'), `a process has survived ${after}`);
}

async function checkRestart({ bert }: Stage): Promise<void> {
  await infect(bert);
  await bert.user.run('sites', 'restart-php', bert.name, '--wait');
  await bert.runShell('rm html/shell.php');
  await expectClean(bert, 'the restart of PHP');
}

async function checkRestore({ cluster, bert }: Stage): Promise<void> {
  const { name, user, visitor } = bert;
  const setRoot = (root: string): Promise<string> =>
    user.run('sites', 'update', name, '--document-root', root, '--wait');
  const describe = async (): Promise<unknown[]> => [
    (await visitor.request('/')).text.trim() === 'the shop',
    (await visitor.request('/above.txt')).status,
    (await bert.runShell('cat data/file.txt')).trim(),
    (await user.run('sites', 'cron-jobs', 'list', name)).includes('nightly'),
  ];
  await bert.runPhp(FILL);
  const source = await bert.runPhp(READ);
  await bert.runShell(
    'mkdir data html/public; echo old >data/file.txt; echo the shop >html/public/index.html; touch html/above.txt',
  );
  await user.run('sites', 'cron-jobs', 'add', name, 'nightly', '--schedule', '0 0 1 1 *', '--command', 'true');
  await setRoot('public');
  await user.run('backups', 'create', name, '--wait');
  const listed = await cluster.nodes.api.send<Schemas['SiteBackupsView']>(
    'POST',
    `/sites/${bert.site.id}/backups/examine`,
  );

  await setRoot('.');
  await user.run('sites', 'cron-jobs', 'remove', name, 'nightly', '--wait');
  await bert.runShell('rm -r html/public; echo new >data/file.txt');
  await bert.runPhp(`$db->query('DELETE FROM exact WHERE filler IS NOT NULL'); $db->query('OPTIMIZE TABLE exact');`);
  const [changed, changedRows] = [await describe(), await bert.runPhp(READ)];
  await cluster.cli('databases', 'update', name, name, '--quota', '5M', '--wait');
  await infect(bert);

  await user.run('backups', 'restore', name, listed.body.backups[0]?.name ?? '', '--wait');
  expectEqual(await describe(), [true, 404, 'old', true], 'the start page, a private file, the data and the job');
  await expectClean(bert, 'the restore');
  await setRoot('.');
  expectEqual(await bert.runPhp(READ), source, 'the restored rows');

  await user.run('backups', 'undo', name, '--wait');
  expectEqual([await describe(), await bert.runPhp(READ)], [changed, changedRows], 'the site after the undo');
}

export const RESTORES: Attempts = {
  'no process survives Restart PHP': checkRestart,
  'a restore gives back the exact rows, all files, the settings and the jobs, and can be undone': checkRestore,
};
