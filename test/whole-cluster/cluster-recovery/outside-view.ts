import { readFile } from 'node:fs/promises';
import { expect } from '../../../lab/src/checks/expect.js';
import { mustRun } from '../../../lab/src/index.js';
import { SftpClient } from '../../shared/clients/sftp-client.js';
import { fetchOnce } from '../clients/http.js';
import { outside, type WholeCluster } from '../cluster/cluster.js';
import { UPLOAD_KEY_FILE } from '../cluster/site.js';
import { domainOf, listInbox, LOGIN, PASSWORD, readDeployAccount, rootFileOf, SITES } from './customers.js';

/** Where clients reach the cluster. */
export interface Addresses {
  readonly sites: string;
  readonly mail: string;
  /** The address that the DNS records of the sites should have. */
  readonly published: string;
}

/** Collects what clients get with their passwords and keys. It must be the same before and after a recovery. */
export async function viewFromOutside(cluster: WholeCluster, addresses: Addresses): Promise<Record<string, unknown>> {
  await cluster.api.send('POST', '/sessions', { username: LOGIN, password: PASSWORD });
  const view: Record<string, unknown> = { optOuts: await cluster.api.get('/sms/opt-outs') };
  for (const site of SITES) view[site] = await viewSite(cluster, addresses, site);
  return view;
}

async function viewSite(cluster: WholeCluster, { sites, mail, published }: Addresses, site: string): Promise<object> {
  const domain = domainOf(site);
  const tls = { host: sites, servername: domain, headers: { host: domain }, ca: await readFile(rootFileOf(site)) };
  const query = async (name: string, type: string): Promise<string> => {
    const answer = await mustRun(outside, ['dig', '+short', `@${sites}`, name, type]);
    expect(answer !== '', `${name} has no ${type} record.`);
    return answer.replaceAll(published, 'the virtual IP');
  };
  const account = await readDeployAccount(cluster, site);
  const sftp = await SftpClient.open(outside, UPLOAD_KEY_FILE);
  return {
    page: JSON.parse(await fetchOnce({ ...tls, path: `/probe.php?password=${PASSWORD}` }, 120_000)) as unknown,
    hostKeys: account.status.hostKeys,
    home: await sftp.run({ ...account, status: { ...account.status, address: sites } }, `ls -1 /${site}\n`),
    inbox: await listInbox(mail, site),
    records: [await query(domain, 'A'), await query(`static.${domain}`, 'A'), await query(domain, 'MX')],
    keys: [await query(domain, 'DNSKEY'), await query(`directorate._domainkey.${domain}`, 'TXT')],
  };
}
