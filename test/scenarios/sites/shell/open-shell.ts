import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import { eventually, PATIENCE_MS, waitUnless } from '../../../../lab/src/checks/expect.js';
import { SftpClient } from '../../../shared/clients/sftp-client.js';
import { SshClient } from '../../../shared/clients/ssh-client.js';
import type { HostingCluster } from '../hosting-cluster.js';

/** Gives a site a shell and the account `owner`, and waits until a login through the virtual IP works. */
export async function openShell(cluster: HostingCluster, { id, name }: Schemas['SiteView']): Promise<SshClient> {
  const keyFile = join(cluster.directory, `${name}.key`);
  const { publicKey } = await SftpClient.create(cluster.client, keyFile);
  await cluster.create('/upload-accounts', { site: name, name: 'owner', spec: { publicKeys: [publicKey] } });
  await cluster.cli('sites', 'update', name, '--shell', '--wait');
  const { value: shell } = await eventually(`the shell of ${name} to be up`, PATIENCE_MS, async () => {
    const found = await cluster.nodes.api.get<Schemas['SiteShellView']>(`/sites/${id}/shell`);
    waitUnless(found.state === 'up', found.reason);
    return found;
  });
  const ssh = await SshClient.create(cluster.client, keyFile, shell);
  await eventually('a login through the virtual IP', PATIENCE_MS, () => ssh.run('true').then(() => true));
  return ssh;
}
