import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import { waitUnless } from '../../../lab/src/checks/expect.js';
import { mustRun } from '../../../lab/src/index.js';
import { PROJECT } from '../../../lab/src/install/wishes.js';
import { listSubjects } from '../../shared/clients/mail-traffic.js';
import { SftpClient } from '../../shared/clients/sftp-client.js';
import { fetchOnce } from '../clients/http.js';
import { deliverMail } from '../clients/mail.js';
import { CLUSTER_DIRECTORY, outside, until, type WholeCluster } from '../cluster/cluster.js';
import { MAILBOX, SITE, VIRTUAL_IP } from '../cluster/layout.js';
import { SITE_ROOT_FILE, UPLOAD_KEY_FILE } from '../cluster/site.js';

export const SITES = [SITE.name, 'blog', 'wiki'];
/** The password of every database user, mailbox and login. */
export const PASSWORD = SITE.databasePassword;
export const OPTED_OUT = '+447700900999';
export const LOGIN = 'operator';

export const domainOf = (site: string): string => `${site}.example`;
/** The first site has a certificate from the CA, and the others have brought their own. */
export const rootFileOf = (site: string): string =>
  site === SITE.name ? SITE_ROOT_FILE : join(CLUSTER_DIRECTORY, `${site}.pem`);

/** Gives three sites everything that a site can own. */
export async function addCustomers(cluster: WholeCluster): Promise<void> {
  for (const site of SITES.slice(1)) await addSite(cluster, site);
  for (const site of SITES) await addObjects(cluster, site);
  for (const site of SITES) await addContent(cluster, site);
  await cluster.api.send('POST', '/users', { name: LOGIN, password: PASSWORD, spec: { role: 'operator' } });
  await cluster.api.send('POST', '/sms/opt-out-changes', { number: OPTED_OUT, optedOut: true });
}

/** Adds what the setup of the cluster has given to the first site. */
async function addSite(cluster: WholeCluster, site: string): Promise<void> {
  const [domain, chain] = [domainOf(site), rootFileOf(site)];
  const names = `-subj /CN=${domain} -addext subjectAltName=DNS:${domain},DNS:www.${domain}`;
  const request = `openssl req -x509 -newkey rsa:2048 -noenc -days 90 ${names}`.split(' ');
  await mustRun(outside, [...request, '-out', chain, '-keyout', `${chain}.key`]);
  await cluster.cli(`sites add ${domain} --user ${site} --quota 50M --certificate ${chain} --key ${chain}.key`);
  await cluster.cli(`databases add ${site} ${site}`);
  await cluster.cli(`databases users add ${site} ${site} --databases ${site} --password`, `${PASSWORD}\n`);
  await cluster.cli(`dns add ${site} ${domain}`);
  await cluster.cli(`mail domains add ${site} ${domain}`);
  await cluster.cli(`mail mailboxes add ${site} info@${domain} --password`, `${PASSWORD}\n`);
}

async function addObjects(cluster: WholeCluster, site: string): Promise<void> {
  const domain = domainOf(site);
  await cluster.cli(`sites upload-accounts add ${site} ${site}-deploy --key-file ${UPLOAD_KEY_FILE}.pub`);
  await cluster.cli(`dns update ${site} ${domain} --dnssec`);
  await cluster.cli(`dns add-record ${site} ${domain} static A ${VIRTUAL_IP}`);
  await cluster.cli(`mail forwarders add ${site} sales@${domain} --destinations info@${domain}`);
  const job = ['--schedule', '* * * * *', '--command', 'date +%s >html/cron.txt'];
  await cluster.cli(['sites', 'cron-jobs', 'add', site, 'clock', ...job]);
}

async function addContent(cluster: WholeCluster, site: string): Promise<void> {
  const sftp = await SftpClient.open(outside, UPLOAD_KEY_FILE);
  const probe = join(PROJECT, 'test/whole-cluster/cluster-recovery/probe.php');
  await until(`the upload to ${site}`, async () =>
    sftp.run(await readDeployAccount(cluster, site), `put ${probe} /${site}/html/\n`),
  );
  await until(`the content of ${site}`, () => fetchPage(VIRTUAL_IP, site, `/probe.php?fill&password=${PASSWORD}`));
  await deliverThroughForwarder(MAILBOX.server, site, 'before-the-disaster');
  await until(`the cron job of ${site}`, () => fetchPage(VIRTUAL_IP, site, '/cron.txt'));
}

export const fetchPage = (address: string, site: string, path: string): Promise<string> =>
  fetchOnce({ host: address, path, headers: { host: domainOf(site) } }, 120_000);

export const listInbox = (server: string, site: string): Promise<string[]> =>
  listSubjects(outside, { server, address: `info@${domainOf(site)}`, password: PASSWORD });

/** Sends a message, and waits until the site's mailbox has it. */
export async function deliverThroughForwarder(server: string, site: string, subject: string): Promise<void> {
  await until(`${server} to accept mail`, () => deliverMail(subject, { server, address: `sales@${domainOf(site)}` }));
  await until(`the mail to ${site}`, async () =>
    waitUnless((await listInbox(server, site)).includes(subject), 'It has not arrived.'),
  );
}

export async function readDeployAccount({ api }: WholeCluster, site: string): Promise<Schemas['UploadAccountView']> {
  const account = await api.byName<Schemas['UploadAccountView']>('/upload-accounts', `${site}-deploy`);
  waitUnless(account !== null, 'The upload account is missing.');
  return account;
}
