import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import type { ScenarioCluster } from '../../support/cluster.js';
import { NODE_A, NODE_B, virtualIp } from '../../support/machines.js';
import { createSite, fetchPage } from '../../support/nfs-sites.js';
import { eventually, expect, type Measure, PATIENCE_MS } from '../../../../lab/src/checks/expect.js';
import type { Scenario } from '../../support/scenario.js';
import { removeSiteService } from '../../support/service.js';
import { SftpClient } from '../../../shared/clients/sftp-client.js';
import { QUOTA_BYTES } from '../../support/shared-storage.js';

const ADDRESS = virtualIp('ipv4', 96);

async function checkUploads(cluster: ScenarioCluster, directory: string, measure: Measure): Promise<void> {
  const { api } = cluster;
  await api.run('POST', '/addresses', { body: { spec: { address: ADDRESS } } });
  const site = await createSite(cluster, 'files', { virtualIp: ADDRESS, php: false, quotaBytes: QUOTA_BYTES });
  const neighbour = await createSite(cluster, 'other', { virtualIp: ADDRESS, php: false });
  const client = await SftpClient.create(cluster.client, join(directory, 'key'));
  const body = { site: site.name, name: 'owner', spec: { publicKeys: [client.publicKey] } };
  const account = (await api.send<{ object: Schemas['UploadAccountView'] }>('POST', '/upload-accounts', body)).body
    .object;
  const describeRefusal = (commands: string): Promise<string> => client.run(account, commands).then(() => '', String);

  await writeFile(join(directory, 'page'), 'uploaded', { mode: 0o600 });
  await eventually('a page to be uploaded through the virtual IP', PATIENCE_MS, () =>
    client.run(account, `put ${directory}/page html/page.html`).then(() => true),
  );
  for (const { name, ipv4 } of [NODE_A, NODE_B]) {
    const isServed = async (): Promise<boolean> =>
      (await fetchPage(cluster, site.name, ipv4, '/page.html')) === 'uploaded';
    await eventually(`${name} to serve the uploaded page`, PATIENCE_MS, isServed);
  }
  measure('a page that was uploaded through the virtual IP is served by both nodes');

  const trespass = await describeRefusal(`put ${directory}/page /${neighbour.name}/html/page.html`);
  expect(/Permission denied|No such file/.test(trespass), `writing to another site: ${trespass || 'succeeded'}`);
  await writeFile(join(directory, 'large'), Buffer.alloc(2 * QUOTA_BYTES, 1));
  const excess = await describeRefusal(`put ${directory}/large html/large`);
  expect(/Failure/.test(excess), `an upload beyond the quota: ${excess || 'was confirmed'}`);
  measure("an upload into another site, and one beyond the site's quota, are refused");

  for (const { id } of [site, neighbour]) await api.finish(await api.change('DELETE', `/sites/${id}`));
  await removeSiteService(cluster, ADDRESS);
}

export const sftp: Scenario = {
  name: 'sftp',
  about: "a site's owner uploads by SFTP through the virtual IP to a store on NFS, within the site and its quota",
  async run(cluster, measure) {
    const directory = await mkdtemp(join(tmpdir(), 'dsftp-'));
    try {
      await checkUploads(cluster, directory, measure);
    } finally {
      await rm(directory, { recursive: true });
    }
  },
};
