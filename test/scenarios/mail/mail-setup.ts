import type { Schemas } from '#libs/api-client';
import { MAIL_PORTS } from '#libs/contracts';
import { CLIENT, type ScenarioMember } from '../support/machines.js';
import { eventually, expect, PATIENCE_MS, waitUnless } from '../../../lab/src/checks/expect.js';
import { APP_SERVERS, type HostingCluster } from '../sites/hosting-cluster.js';

export const MAIL = {
  hostName: 'mail.hosting.example',
  address: '10.86.0.61',
  password: 'a-password-for-the-lab',
} as const;

/** Gives the first two app servers the mail service, unless an earlier scenario has done so. */
export async function provideMailService(cluster: HostingCluster): Promise<void> {
  const { nodes, ca } = cluster;
  if ((await nodes.api.byName('/mail-services', 'main')) !== null) return;
  for (const server of APP_SERVERS.slice(0, 2)) {
    const changed = await nodes.api.change('PATCH', `/nodes/${nodes.nodeId(server)}`, {
      spec: { roles: ['app-server', 'mail'] },
    });
    expect(changed.status < 300, `the roles of ${server.name}: ${JSON.stringify(changed.body)}`);
  }
  await ca.changeDns('add-a', { host: MAIL.hostName, addresses: [MAIL.address] });
  const spec = { hostName: MAIL.hostName, address: MAIL.address, store: 'main' };
  await cluster.createService('/mail-services', spec, MAIL_PORTS.smtp, /^220 /);
  await untilMailIsProtected(cluster);
}

/** Waits until the standby could take over, and returns the holder, which must not be `former`. */
export async function untilMailIsProtected(
  { nodes }: HostingCluster,
  former?: ScenarioMember,
): Promise<ScenarioMember> {
  const { value } = await eventually('the mail service to have a ready standby', 2 * PATIENCE_MS, async () => {
    const status = (await nodes.api.byName<Schemas['MailServiceView']>('/mail-services', 'main'))?.status;
    waitUnless(status?.state === 'up' && status.certificate.state === 'secured', JSON.stringify(status));
    return APP_SERVERS.find(({ name }) => name === status.holder && name !== former?.name);
  });
  return value;
}

/** Creates the site `NAME.example` with the mailbox `info`, and returns its address once a client can log in. */
export async function addSiteWithMailbox(cluster: HostingCluster, name: string): Promise<string> {
  const [domain, address] = [`${name}.example`, `info@${name}.example`];
  await cluster.create('/sites', { name, spec: { domains: [domain] } });
  await cluster.create('/mail-domains', { site: name, name: domain, spec: {} });
  await cluster.create('/mailboxes', { site: name, name: address, spec: { password: MAIL.password } });
  await eventually(`${address} to log in`, PATIENCE_MS, async () => {
    const answer = await askImap(cluster, address, '');
    waitUnless(answer.includes('INBOX'), answer);
    return true;
  });
  return address;
}

/** Returns all that curl prints. It trusts only the certificates of the lab's CA. */
export async function askImap(
  cluster: HostingCluster,
  login: string,
  path: string,
  ...options: string[]
): Promise<string> {
  const { hostName, address, password } = MAIL;
  const trust = ['--cacert', cluster.ca.rootFile, '--resolve', `${hostName}:993:${address}`];
  const argv = ['curl', '-sS', ...trust, '-u', `${login}:${password}`, `imaps://${hostName}/${path}`, ...options];
  const { stdout, stderr } = await cluster.nodes.machine(CLIENT).exec(argv, { timeoutMs: PATIENCE_MS });
  return stdout + stderr;
}
