import { join } from 'node:path';
import { embedFile } from '#libs/host';
import { eventually, expect, expectEqual, PATIENCE_MS, sleep } from '../../../../lab/src/checks/expect.js';
import { listSubjects, sendMail } from '../../../shared/clients/mail-traffic.js';
import { SiteClient } from '../../../shared/clients/site-client.js';
import { MAIL } from '../../mail/mail-setup.js';
import { APP_SERVERS } from '../../sites/hosting-cluster.js';
import { CachedBlog } from '../../sites/wordpress/cached-blog.js';
import { CLIENT } from '../../support/machines.js';
import type { Attempts, Stage } from './customer.js';

const COMING_SOON = embedFile(import.meta.url, './coming-soon.php');
const STRANGER = '10.86.0.99';
const SECRET = 'a private text';
const [FIRST] = APP_SERVERS;

/** Each denial, with a file that it hides. The last one is a rule that only Apache can evaluate. */
const DENIALS: readonly (readonly [string, string])[] = [
  ['Require all denied', 'invoice.pdf'],
  ['<FilesMatch "(?i)(\\.twig|(?<!robots)\\.txt)">\nRequire all denied\n</FilesMatch>', 'notes.txt'],
  ['RewriteEngine On\nRewriteRule ^sess_(.*) /index.php?route=missing [L]', 'sess_abc'],
  ['<If "%{TIME_HOUR} -ge 0">\nRequire all denied\n</If>', 'report.csv'],
];

async function expectHidden(client: SiteClient, path: string): Promise<void> {
  const { status, text } = await client.request(path);
  expect(status !== 0 && status < 500 && !text.includes(SECRET), `${path} has the status ${status}: ${text}`);
}

async function checkHtaccess({ cluster, anna }: Stage): Promise<void> {
  const clients = APP_SERVERS.map(({ ipv4 }) => new SiteClient(cluster, 'anna.example', ipv4));
  for (const [index, [rules, name]] of DENIALS.entries()) {
    const path = `/closed-${index}/${name}`;
    await anna.runPhp(`mkdir('closed-${index}'); file_put_contents('.${path}', '${SECRET}');`);
    for (const client of clients) expectEqual((await client.request(path)).text, SECRET, `${path} before its denial`);
    await anna.runPhp(`file_put_contents('closed-${index}/.htaccess', base64_decode('${btoa(rules)}'));`);
    for (const client of clients) await expectHidden(client, path);
  }
}

async function checkApache({ cluster, anna }: Stage): Promise<void> {
  const { user, visitor } = anna;
  await cluster.writePage(anna.site, 'public.txt', 'a public text');
  await cluster.writePage(anna.site, 'private.txt', SECRET);
  await cluster.writePage(anna.site, '.htaccess', 'RewriteEngine On\nRewriteRule ^open/(.*) $1 [L]');
  await cluster.cli('sites', 'update', anna.name, '--apache', '--wait');
  try {
    await user.run('files', 'pack', anna.name, 'html/backup.tar.gz', 'html/private.txt');
    await user.run('files', 'chmod', anna.name, '600', 'html/private.txt');
    expectEqual((await visitor.request('/open/public.txt')).text, 'a public text', 'a public file after a rewrite');
    for (const path of ['/backup.tar.gz', '/private.txt', '/open/private.txt'])
      expectEqual((await visitor.request(path)).status, 403, `the status of ${path}`);
  } finally {
    await anna.runShell('rm html/.htaccess');
    await cluster.cli('sites', 'update', anna.name, '--no-apache', '--wait');
  }
}

async function checkFormerMailbox({ cluster, anna }: Stage): Promise<void> {
  const address = 'staff@anna.example';
  const readInbox = (): Promise<string[]> =>
    listSubjects(cluster.client, { server: MAIL.address, address, password: MAIL.password });
  async function deliver(subject: string): Promise<void> {
    await sendMail(cluster.client, MAIL.address, '-f', 'ada@elsewhere.example', '-t', address, '--h-Subject', subject);
    await eventually(`the message ${subject}`, PATIENCE_MS, async () => (await readInbox()).includes(subject));
  }
  await anna.addMailbox(address);
  await deliver('for-the-former-user');
  await anna.user.run('mail', 'mailboxes', 'remove', anna.name, address, '--wait');
  await anna.addMailbox(address);
  await deliver('for-the-new-user');
  expectEqual(await readInbox(), ['for-the-new-user'], 'the inbox of the new user');
}

async function checkOwnMail({ cluster, anna }: Stage): Promise<void> {
  const subject = 'for-the-staff';
  const inbox = { server: MAIL.address, address: anna.mailbox, password: MAIL.password };
  const isKept = async (): Promise<boolean> => (await listSubjects(cluster.client, inbox)).includes(subject);
  const message = ['-f', 'ada@elsewhere.example', '-t', anna.mailbox, '--h-Subject', subject];
  await sendMail(cluster.client, MAIL.address, ...message);
  await eventually('the message', PATIENCE_MS, isKept);
  const script = `cd /srv/www/${anna.name}; grep -rl "^Subject: ${subject}" . || true; ls -A mail; mv mail taken 2>/dev/null || echo stays`;
  for (const output of [await anna.runPhp(`passthru('${script}');`), await anna.runShell(script)])
    expectEqual(output.trim(), 'stays', 'what the site finds of its mail');
  const file = `mail/anna.example/${anna.mailbox.split('@')[0]}/Maildir/dovecot-uidlist`;
  await anna.runShell(`ln -s ../${file} html/messages.txt`);
  expect((await anna.visitor.request('/messages.txt')).status !== 200, 'nginx follows a link into a mailbox');
  await anna.runShell('rm html/messages.txt');
  expect(await isKept(), 'the message is gone');
}

async function checkPageCache({ cluster }: Stage): Promise<void> {
  await cluster.cli('files', 'imports', 'upload', FIRST.name, join(cluster.directory, 'imports/wordpress.tar.gz'));
  const blog = await CachedBlog.create(cluster, 'soon');
  await cluster.nodes.run(CLIENT, 'ip', 'address', 'replace', `${STRANGER}/24`, 'dev', 'eth0');
  await cluster.writePage(blog.site, 'wp-content/soon.php', '<html>Coming soon</html>');
  await cluster.writePage(
    blog.site,
    'wp-content/mu-plugins/soon.php',
    COMING_SOON.replace('OWNER_ADDRESS', CLIENT.ipv4),
  );
  for (const way of ['exit', 'template', 'footer']) {
    const path = `/hello-world/?way=${way}`;
    for (let visits = 0; visits < 4; visits += 1) {
      const { text } = await blog.visit(path, FIRST);
      expect(text.includes('Welcome to WordPress'), `the owner does not get the page (${way}): ${text.slice(0, 200)}`);
    }
    const { status, text } = await blog.visit(path, FIRST, '--interface', STRANGER);
    const seen = [status, text.includes('For the owner'), text.includes('Coming soon')];
    expectEqual(seen, [200, false, way !== 'footer'], `the page of a stranger (${way})`);
  }

  await blog.untilCached('/hello-world/', 'Welcome to WordPress', [FIRST]);
  const { text } = await blog.visit('/', FIRST, '--data', 'message=1');
  expect(/^Stored [1-9]/.test(text), `the form has not stored its message: ${text}`);
  // A purge would have arrived by now.
  await sleep(3000);
  expectEqual((await blog.visit('/hello-world/', FIRST)).cache, 'HIT', 'the cache after a message of a form');
}

export const PRIVACY: Attempts = {
  'a new denial in .htaccess holds from the first request, on every node': checkHtaccess,
  'Apache sends no file that is private by its mode': checkApache,
  'a new mailbox has none of the former user’s mail': checkFormerMailbox,
  'a site’s code cannot read the site’s mailboxes': checkOwnMail,
  'a page for one address is not cached for others': checkPageCache,
};
