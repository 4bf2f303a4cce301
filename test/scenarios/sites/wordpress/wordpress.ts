import { readFile } from 'node:fs/promises';
import type { Schemas } from '#libs/api-client';
import { CLIENT, type ScenarioMember } from '../../support/machines.js';
import {
  eventually,
  expectEqual,
  type Measure,
  PATIENCE_MS,
  waitUnless,
  waitUnlessEqual,
} from '../../../../lab/src/checks/expect.js';
import type { Scenario } from '../../support/scenario.js';
import { SftpClient } from '../../../shared/clients/sftp-client.js';
import { Blog } from '../../../shared/clients/blog.js';
import { APP_SERVERS, type HostingCluster } from '../hosting-cluster.js';
import { SiteClient } from '../../../shared/clients/site-client.js';

const [SITE, DOMAIN] = ['blog', 'blog.example'];
const UPLOAD = 'a file in the media library\n';
const GOOD_IN_A_ROW = 5;

interface Hosted {
  readonly cluster: HostingCluster;
  readonly client: SiteClient;
  readonly sftp: SftpClient;
  readonly blog: Blog;
  readonly siteId: string;
  readonly account: Schemas['UploadAccountView'];
}

async function createSite(cluster: HostingCluster): Promise<Hosted> {
  const { api } = cluster.nodes;
  const client = new SiteClient(cluster, DOMAIN);
  const sftp = await SftpClient.create(cluster.nodes.machine(CLIENT), client.pathOf('key'));
  const login = await cluster.addWordpress(DOMAIN, '--user', SITE);
  const site = await api.byName<Schemas['SiteView']>('/sites', SITE);
  const account = await cluster.create<Schemas['UploadAccountView']>('/upload-accounts', {
    site: SITE,
    name: 'owner',
    spec: { publicKeys: [sftp.publicKey] },
  });
  const hosted = { cluster, client, sftp, blog: new Blog(client), siteId: site?.id ?? '', account };
  await cluster.untilServedByHttps(hosted.siteId);

  await eventually('the first post', PATIENCE_MS, async () => {
    const { status, text } = await client.request('/hello-world/');
    waitUnless(status === 200, `status ${status}: ${text.slice(-500)}`);
    return text.includes('Welcome to WordPress');
  });
  await hosted.blog.logIn(login);
  return hosted;
}

/** Posts comments until several in a row are confirmed. Returns how many failed, and when the last one did. */
async function commentUntilGood(blog: Blog, title: string, confirmed: string[]): Promise<string> {
  const beganMs = performance.now();
  let [sent, inARow, failures, lastFailureMs] = [0, 0, 0, 0];
  await eventually(`comments to be confirmed (${title})`, PATIENCE_MS, async () => {
    const text = `${title}, comment ${(sent += 1)}`;
    const page = await blog.comment(text);
    if (page.status === 302) {
      confirmed.push(text);
      return (inARow += 1) >= GOOD_IN_A_ROW;
    }
    [inARow, failures, lastFailureMs] = [0, failures + 1, performance.now() - beganMs];
    throw new Error(`status ${page.status}: ${page.text.slice(-500)}`);
  });
  return `${failures} comments failed, the last after ${Math.round(lastFailureMs)} ms`;
}

async function loseNode(
  hosted: Hosted,
  node: ScenarioMember,
  uploadPath: string,
  confirmed: string[],
): Promise<string> {
  const { cluster, client, sftp, blog, account } = hosted;
  const role = (await cluster.untilDatabaseIsProtected()) === node ? ', the database writer' : '';
  await commentUntilGood(blog, `before ${node.name} dies`, confirmed);
  await cluster.nodes.powerOff(node);
  const outage = await commentUntilGood(blog, `without ${node.name}`, confirmed);

  const stored = await blog.readComments();
  const wrong = confirmed.filter((text) => stored.filter((one) => one === text).length !== 1);
  expectEqual(wrong, [], `the confirmed comments that are lost or doubled without ${node.name}`);
  expectEqual(await client.request(uploadPath), { status: 200, text: UPLOAD }, `the upload without ${node.name}`);
  const copy = client.pathOf(`copy-without-${node.name}`);
  await eventually(`SFTP to work without ${node.name}`, PATIENCE_MS, () =>
    sftp.run(account, `get /${SITE}/html${uploadPath} ${copy}`).then(() => true),
  );
  expectEqual(await readFile(copy, 'utf8'), UPLOAD, 'the upload by SFTP');

  await cluster.nodes.powerOn(node);
  await cluster.untilServedByHttps(hosted.siteId);
  return `${node.name} dies${role}: ${outage}; all ${confirmed.length} confirmed comments are there`;
}

/** The director keeps a visitor on one node until that node dies, so the comments went to at least two. */
async function checkLogsAndTraffic({ cluster, siteId }: Hosted, confirmedCount: number): Promise<void> {
  const { api } = cluster.nodes;
  await eventually('the log to show the comments of several nodes', PATIENCE_MS, async () => {
    const { lines, unreadNodes } = await api.get<Schemas['SiteLogsView']>(
      `/sites/${siteId}/logs?search=wp-comments-post`,
    );
    waitUnlessEqual(unreadNodes, [], 'the nodes whose lines are missing');
    return new Set(lines.map(({ node }) => node)).size > 1;
  });
  await eventually('the requests to be counted', PATIENCE_MS, async () => {
    const { months } = await api.get<Schemas['SiteTrafficView']>(`/sites/${siteId}/traffic`);
    return months.reduce((sum, { requests }) => sum + requests, 0) >= confirmedCount;
  });
}

async function run(cluster: HostingCluster, measure: Measure): Promise<void> {
  const hosted = await createSite(cluster);
  const { blog } = hosted;
  await blog.usePermalinks();
  const uploadPath = await blog.upload(UPLOAD);
  measure('WordPress is installed, and its admin has logged in and uploaded a file by HTTPS');
  const confirmed: string[] = [];
  for (const node of APP_SERVERS) measure(await loseNode(hosted, node, uploadPath, confirmed));
  await checkLogsAndTraffic(hosted, confirmed.length);
  const { items: alarms } = await cluster.nodes.api.get<{ items: Schemas['AlarmView'][] }>('/alarms');
  const dropped = alarms.filter(({ code }) => code === 'invalid-reports').map(({ message }) => message);
  expectEqual(dropped, [], 'the reports that the manager has refused');
}

export const wordpress: Scenario<HostingCluster> = {
  name: 'wordpress',
  about: 'WordPress with HTTPS, a database pair and SFTP keeps every confirmed comment while each app server dies',
  run,
};
