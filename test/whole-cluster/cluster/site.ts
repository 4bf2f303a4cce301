import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import { SWITCH_ADDRESS } from '../../../lab/src/install/machine.js';
import { startTestCa } from '../../shared/servers/test-ca.js';
import { eventually, waitUnless } from '../../../lab/src/checks/expect.js';
import { SftpClient } from '../../shared/clients/sftp-client.js';
import { CLUSTER_DIRECTORY, outside, RECOVERY_MS, type WholeCluster } from './cluster.js';
import { SITE, VIRTUAL_IP } from './layout.js';

/** The root certificate of the CA that issued the site's certificate. */
export const SITE_ROOT_FILE = join(CLUSTER_DIRECTORY, 'site-root.pem');
export const UPLOAD_KEY_FILE = join(CLUSTER_DIRECTORY, 'upload-key');
export const UPLOAD_ACCOUNT = 'owner';
export const SITE_HOME = `/${SITE.name}`;
export const PAGE_TEXT = 'The shop is open.';
export const CACHED_TEXT = '<link rel="stylesheet" href="/style.css">The shop has news.';
export const STYLE_TEXT = 'body { color: navy }';

const CONNECT = `$db = new mysqli('localhost', '${SITE.name}', '${SITE.databasePassword}', '${SITE.name}');`;
/** Appends a line under a lock, and exits with an error unless the line is on the disk. */
const append = (file: string, line: string): string => `$file = fopen(__DIR__ . '/../data/${file}', 'a');
$isWritten = $file && flock($file, LOCK_EX) && fwrite($file, ${line} . "\\n") && fsync($file) && fclose($file);
if (!$isWritten) throw new Exception('The line was not written.');`;

/** The table has no unique key, so that a row which is stored twice can be seen. */
const PAGES = {
  'index.html': PAGE_TEXT,
  'news.php': `<?php header('X-Page-Cache-Seconds: 600') ?>${CACHED_TEXT}`,
  'edition.php': `<?php ${CONNECT} header('X-Page-Cache-Seconds: 600');
echo gethostname(), ' ', $db->query("SELECT max(name) FROM entry WHERE name LIKE 'edition-%'")->fetch_column();`,
  'purge.php': `<?php if (touch(getenv('DIRECTORATE_PURGE_FILE'))) echo 'done';`,
  'memory.php': `<?php echo ini_get('memory_limit');`,
  'buffer-pool.php': `<?php ${CONNECT} echo $db->query('SELECT @@innodb_buffer_pool_size >> 20')->fetch_column(), ' MiB';`,
  'login.php': `<?php try { new mysqli('localhost', $_GET['user'], $_GET['password'], $_GET['database']); echo 'done'; }
catch (Exception $error) { echo $error->getMessage(); }`,
  'style.css': STYLE_TEXT,
  'install.php': `<?php ${CONNECT} $db->query('CREATE TABLE IF NOT EXISTS entry (id serial, name text)'); echo 'done';`,
  'who.php': `<?php echo gethostname(), ' ', $_SERVER['REMOTE_ADDR'];`,
  'file.php': `<?php ${append('lines', "$_GET['key']")} echo 'done';`,
  // One file for each server: with a shared file, the survivor would wait until the dead server's lock expires.
  'own-file.php': `<?php ${append("lines-' . gethostname() . '", "$_GET['key']")} echo 'done';`,
  'row.php': `<?php ${CONNECT}
// WordPress asks this before it writes. MariaDB needs a temporary file for it, so it is the first to fail on a full disk.
$db->query('SHOW FULL COLUMNS FROM entry');
// PHP throws no exception if the connection ends while the statement is being prepared.
if ($db->execute_query('INSERT INTO entry (name) VALUES (?)', [$_GET['key']])) echo 'done';`,
  'cron.php': `<?php ${append('cron-runs', "getenv('DIRECTORATE_DUE_AT')")}`,
  'stored.php': `<?php ${CONNECT}
$lines = function ($name) {
  // Taking the lock makes the NFS client ask the server for the file's current size.
  $file = fopen(__DIR__ . "/../data/$name", 'c+');
  flock($file, LOCK_SH);
  return array_values(array_filter(explode("\\n", stream_get_contents($file))));
};
echo json_encode([
  'file' => array_merge(...array_map(fn ($path) => $lines(basename($path)), glob(__DIR__ . '/../data/lines*'))),
  'cronRuns' => $lines('cron-runs'),
  'row' => array_column($db->query('SELECT name FROM entry')->fetch_all(), 0),
]);`,
};

/** Gives the site a database, an upload account and a cron job, and uploads its pages by SFTP. */
export async function publishSite(cluster: WholeCluster): Promise<void> {
  const { name, databasePassword } = SITE;
  const sftp = await SftpClient.create(outside, UPLOAD_KEY_FILE);
  await cluster.cli(`databases add ${name} ${name}`);
  await cluster.cli(`databases users add ${name} ${name} --databases ${name} --password`, `${databasePassword}\n`);
  await cluster.cli(`sites upload-accounts add ${name} ${UPLOAD_ACCOUNT} --key-file ${UPLOAD_KEY_FILE}.pub --wait`);

  const source = join(CLUSTER_DIRECTORY, 'site');
  await mkdir(source);
  for (const [file, text] of Object.entries(PAGES)) await writeFile(join(source, file), text);
  const upload = [`-mkdir ${SITE_HOME}/data`, `-mkdir ${SITE_HOME}/uploads`, `put ${source}/* ${SITE_HOME}/html/`];
  const uploadPages = async (): Promise<boolean> => {
    await sftp.run(await readUploadAccount(cluster), `${upload.join('\n')}\n`);
    return true;
  };
  await eventually('the upload of the pages', RECOVERY_MS, uploadPages, 3000);
  const job = ['--schedule', '* * * * *', '--command', 'php html/cron.php'];
  await cluster.cli(['sites', 'cron-jobs', 'add', name, 'every-minute', ...job]);
}

/** Waits for the certificate, because the CA does not outlive this run. */
export async function obtainCertificate(cluster: WholeCluster, siteAddress = VIRTUAL_IP): Promise<void> {
  const ca = await startTestCa(outside, CLUSTER_DIRECTORY, { clientAddress: SWITCH_ADDRESS, siteAddress });
  await copyFile(ca.rootFile, SITE_ROOT_FILE);
  await cluster.api.send('POST', '/certificate-authorities', { name: 'pebble', spec: ca.spec });
  const hasCertificate = async (): Promise<boolean> => {
    const site = await cluster.api.byName<Schemas['SiteView']>('/sites', SITE.name);
    waitUnless(
      site !== null && site.status.certificate !== null,
      site?.status.automaticHttps.reason ?? 'The site is missing.',
    );
    return true;
  };
  await eventually("the site's certificate", RECOVERY_MS, hasCertificate, 3000);
}

export async function readUploadAccount({ api }: WholeCluster): Promise<Schemas['UploadAccountView']> {
  const account = await api.byName<Schemas['UploadAccountView']>('/upload-accounts', UPLOAD_ACCOUNT);
  waitUnless(account !== null, 'The upload account is missing.');
  return account;
}

export const enablePageCache = (cluster: WholeCluster): Promise<string> =>
  cluster.cli(`sites update ${SITE.name} --page-cache --wait`);

export async function findNewestBackup({ api }: WholeCluster, siteName: string): Promise<string> {
  const site = await api.byName<Schemas['SiteView']>('/sites', siteName);
  const { body } = await api.call('POST', `/sites/${site?.id}/backups/examine`, {});
  const [newest] = (body as Schemas['SiteBackupsView']).backups;
  waitUnless(newest !== undefined, `${siteName} has no backup.`);
  return newest.name;
}
