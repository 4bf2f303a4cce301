// Runs the sites of cluster.yaml on a node of the release, backs them up, and records what their users rely on.
import { X509Certificate } from 'node:crypto';
import { join } from 'node:path';
import { addCertificates } from './certificates.mjs';
import { PASSWORD, PORTABLE_AGENT } from './cluster.mjs';
import { PATH, run, waitFor } from './processes.mjs';

const ADDRESS = '198.51.100.31';
const MAIL_ADDRESS = '198.51.100.26';
const MAILBOX = 'info@blog.example';
const HOME = '/srv/exported-stores/main/blog';
const SETTINGS = { DIRECTORATE_AGENT_DIR: '/var/lib/directorate/agent' };
const DESTINATION = '/srv/backups';
/** The sites' files and MariaDB's data are left out, so that the tests can get them only from the backups. */
const KEPT = ['var/lib/directorate/agent', 'var/lib/directorate-dns', DESTINATION.slice(1)];

const renderPage = (title) => `<?php
$database = new mysqli('localhost', 'blog_wp', '${PASSWORD}', 'blog_wp');
$database->set_charset('utf8mb4');
echo '${title}: ', implode(', ', array_column($database->query('SELECT * FROM headlines')->fetch_all(), 0));
`;

const SCHEMA = `CREATE TABLE posts (id int AUTO_INCREMENT PRIMARY KEY, title text, photo blob) CHARSET utf8mb4;
  CREATE TRIGGER shout BEFORE INSERT ON posts FOR EACH ROW SET NEW.title = upper(NEW.title);
  CREATE FUNCTION caption(title text CHARSET utf8mb4, photo blob) RETURNS text CHARSET utf8mb4 DETERMINISTIC
    RETURN concat(title, ' ', hex(photo));
  CREATE VIEW headlines AS SELECT caption(title, photo) FROM posts ORDER BY id`;

/** Adds `web-1`, which stores and serves the sites, their databases, their zones and their mail. */
export async function addHostingNode(cluster) {
  const enter = await cluster.addHost(ADDRESS);
  const options = { program: PORTABLE_AGENT, settings: SETTINGS };
  const node = await cluster.addNode('web-1', ['storage', 'app-server', 'dns', 'mail'], ADDRESS, enter, options);
  return { ...node, enter, exec: (...argv) => run([...enter, ...argv], { env: { PATH } }) };
}

/**
 * Writes the node's files and the recovery kit into `target`, and returns what visitors and owners of the sites got from
 * the release.
 */
export async function recordHosting(cluster, node, target) {
  const customer = await addCustomer(cluster);
  await addCertificates(cluster, ADDRESS);
  await waitFor('the database', () => runSql(node, SCHEMA).then(() => true));
  const { id } = await cluster.findNamed('/sites', 'blog');
  const listBackups = async () => (await cluster.api('POST', `/sites/${id}/backups/examine`)).backups;

  await cluster.runCli('backups', 'enable', DESTINATION);
  await cluster.runCli('backups', 'kit', join(target, 'recovery-kit.json'));
  await waitFor('the first backup', async () => (await listBackups()).length > 0);

  const first = await addContent(cluster, node, 'First edition', 'tea 🍵');
  await waitFor('an extra backup', () => cluster.runCli('backups', 'create', 'blog', '--wait'));
  const requested = { ...first, name: (await listBackups()).find(({ name }) => name.includes('T')).name };
  const second = await addContent(cluster, node, 'Second edition', 'milk');
  await node.runAgent('backup');
  const nightly = { ...second, name: (await listBackups()).find(({ name }) => !name.includes('T')).name };

  await cluster.runManagerOn(node.enter, 'backup', '--scheduled', '--only', 'destination');

  const recorded = {
    customer,
    backups: { requested, nightly },
    certificates: {
      'blog.example': await readFingerprint(node, 'blog.example'),
      'uploaded.example': await readFingerprint(node, 'uploaded.example'),
    },
    hostKeys: (await cluster.findNamed('/upload-accounts', 'deploy')).status.hostKeys.map(({ publicKey }) => publicKey),
    signingKey: (await cluster.findNamed('/dns-zones', 'blog.example')).status.signingKey,
    mailRecords: (await cluster.findNamed('/mail-domains', 'blog.example')).status.records,
  };
  await node.stop();
  const cache = `--exclude=${SETTINGS.DIRECTORATE_AGENT_DIR.slice(1)}/backups/cache`;
  const archive = join(target, 'web-1.tar.gz');
  await node.exec('tar', '--create', '--gzip', '--sparse', `--file=${archive}`, '--directory=/', cache, ...KEPT);
  return recorded;
}

/** Gives the account a login, and returns its name and a token that the login has created. */
async function addCustomer(cluster) {
  const { id } = await cluster.findNamed('/accounts', 'acme');
  await cluster.api('POST', `/accounts/${id}/logins`, { name: 'acme', password: PASSWORD });
  const session = await cluster.api('POST', '/sessions', { username: 'acme', password: PASSWORD });
  const token = { name: 'deploy', spec: { scopes: ['sites:read'], expiresAt: new Date(Date.now() + 86_400_000) } };
  const { secret } = await cluster.api('POST', '/tokens', token, session.token);
  await cluster.sql(`UPDATE api_token SET expires_at = '2100-01-01'`);
  return { login: 'acme', token: secret };
}

/** Replaces the page, adds a post and delivers a message. Returns the page as visitors get it, and all messages. */
async function addContent(cluster, node, title, post) {
  const { uid } = await cluster.findNamed('/sites', 'blog');
  const asSite = ['setpriv', `--reuid=${uid}`, `--regid=${uid}`, '--clear-groups'];
  await node.exec(...asSite, 'sh', '-c', 'printf %s "$1" >"$0"', `${HOME}/html/index.php`, renderPage(title));
  await runSql(node, `INSERT INTO posts (title, photo) VALUES ('${post}', x'00ff27')`);
  const page = await waitFor('the page', async () => {
    const text = await node.exec('curl', '-sfk', '--resolve', `blog.example:443:${ADDRESS}`, 'https://blog.example/');
    return text.startsWith(title) && text;
  });

  const login = ['--tls', '--auth', 'PLAIN', '--auth-user', MAILBOX, '--auth-password', PASSWORD];
  const message = ['--from', MAILBOX, '--to', 'sales@blog.example', '--helo', 'client.example', '--body', title];
  await waitFor('the mail service', () => run(['swaks', '--server', `${MAIL_ADDRESS}:587`, ...login, ...message]));
  await waitFor('the message', () => node.exec('grep', '-rl', title, `${HOME}/mail`));
  const sums = await node.exec('sh', '-c', 'cd "$0"; sha256sum mail/*/*/Maildir/new/*', HOME);
  return { page, mailSums: sums.trim().split('\n') };
}

function runSql(node, statements) {
  const login = [`--host=${ADDRESS}`, '--port=7406', '--user=blog_wp', `--password=${PASSWORD}`];
  return node.exec('mariadb', '--default-character-set=utf8mb4', ...login, '--execute', statements, 'blog_wp');
}

async function readFingerprint(node, domain) {
  const request = ['--resolve', `${domain}:443:${ADDRESS}`, '--output', '/dev/null', `https://${domain}/`];
  const certificate = new X509Certificate(await node.exec('curl', '-sk', '--write-out', '%{certs}', ...request));
  if (certificate.checkHost(domain) === undefined) throw new Error(`${domain} is served with another certificate`);
  return certificate.fingerprint256;
}
