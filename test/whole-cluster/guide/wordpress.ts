import { join } from 'node:path';
import { fetchWordpressArchive } from '../../../lab/src/programs/wordpress-archive.js';
import type { Machine } from '../../../lab/src/install/machine.js';
import { INSTALL_STATE } from '../../../lab/src/install/wishes.js';
import { Blog } from '../../shared/clients/blog.js';
import { SiteClient } from '../../shared/clients/site-client.js';
import { readWordpressLogin } from '../../shared/clients/wordpress-login.js';
import { eventually, waitUnless } from '../../../lab/src/checks/expect.js';
import type { Writer } from '../clients/write-during.js';
import { CLUSTER_DIRECTORY, outside, RECOVERY_MS } from '../cluster/cluster.js';
import { VIRTUAL_IP } from '../cluster/layout.js';
import { SITE_ROOT_FILE } from '../cluster/site.js';

const DOMAIN = 'blog.example';

export const fetchWordpress = (): Promise<string> => fetchWordpressArchive(join(INSTALL_STATE, '..'));

const surroundings = {
  sitesAddress: VIRTUAL_IP,
  client: outside,
  directory: CLUSTER_DIRECTORY,
  ca: { rootFile: SITE_ROOT_FILE },
};
const blog = new Blog(new SiteClient(surroundings, DOMAIN));

/** Installs WordPress and logs in. That is the only login, so its session must survive every failure. */
export async function hostWordpress(server: Machine): Promise<void> {
  await server.receive([await fetchWordpress()]);
  await server.run('install -D -m 644 -t /srv/imports wordpress.tar.gz');
  const output = await server.run(
    `directorate sites add ${DOMAIN} --with-wordpress wordpress.tar.gz --admin-email owner@${DOMAIN} --wait 2>&1`,
  );
  await eventually('the login', RECOVERY_MS, () => blog.logIn(readWordpressLogin(output)).then(() => true), 3000);
}

export function createCommentWriter(): Writer {
  return {
    title: 'WordPress comments',
    kind: 'row',
    pauseMs: 4000,
    async write(key) {
      const { status, text } = await blog.comment(key);
      waitUnless(status === 302, `status ${status}: ${text.slice(-200)}`);
    },
    listStored: () => blog.readComments(),
  };
}
