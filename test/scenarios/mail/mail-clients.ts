import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import { createCa, issueServerCertificate } from '#libs/pki';
import { eventually, expect, expectEqual, PATIENCE_MS, waitUnless } from '../../../lab/src/checks/expect.js';
import { listSubjects, sendMail } from '../../shared/clients/mail-traffic.js';
import type { HostingCluster } from '../sites/hosting-cluster.js';
import { CLIENT } from '../support/machines.js';
import type { Scenario } from '../support/scenario.js';
import { addSiteWithMailbox, MAIL, provideMailService } from './mail-setup.js';

const DOMAIN = 'moving.example';
const NAME = `mail.${DOMAIN}`;

const RELAY = `const tls = require('tls'), [, key, cert, host] = process.argv;
tls.createServer({ key, cert }, (client) => {
  const server = tls.connect({ host, port: 993, rejectUnauthorized: false });
  require('stream').pipeline(client, server, client, () => {});
}).listen(993)`;

/** Lets the client's machine play another provider, whose mailboxes are the cluster's own. Returns the file of its CA. */
async function startOtherServer({ client, directory }: HostingCluster): Promise<string> {
  const now = new Date();
  const ca = await createCa({ clusterId: 'provider', now, years: 1 });
  const own = await issueServerCertificate({ ...ca, dnsNames: ['provider'], ipAddresses: [CLIENT.ipv4], now, days: 2 });
  await client.spawn([process.execPath, '-e', RELAY, '--', own.keyPem, own.certificatePem, MAIL.address]);
  await eventually('the other server to listen', PATIENCE_MS, async () =>
    (await client.exec(['ss', '-Hltn'])).stdout.includes(':993 '),
  );
  await writeFile(join(directory, 'provider.pem'), ca.caPem);
  return join(directory, 'provider.pem');
}

export const mailClients: Scenario<HostingCluster> = {
  name: 'mail-clients',
  about: 'mail.DOMAIN gets a certificate once it leads to the mail service, and a list of mailboxes is fetched by IMAP',
  run: async (cluster, measure) => {
    const { ca, client, nodes } = cluster;
    await provideMailService(cluster);
    const address = await addSiteWithMailbox(cluster, 'moving');
    const untilCertificate = (what: string, isReached: (status: Schemas['HttpsStatusView']) => boolean) =>
      eventually(what, 2 * PATIENCE_MS, async () => {
        const domain = await nodes.api.byName<Schemas['MailDomainView']>('/mail-domains', DOMAIN);
        waitUnless(domain !== null && isReached(domain.status.clientCertificate), JSON.stringify(domain?.status));
        return true;
      });
    // As in a zone of cPanel, the name leads to the site's pages, whose servers would pass the CA's challenge.
    await untilCertificate(
      `${NAME} to wait for DNS`,
      ({ state, reason }) => state === 'waiting' && reason.includes(`point to ${MAIL.address}`),
    );
    await ca.changeDns('add-a', { host: NAME, addresses: [MAIL.address] });
    await untilCertificate(`${NAME} to get a certificate`, ({ state }) => state === 'secured');
    for (const [scheme, port] of Object.entries({ imaps: 993, pop3s: 995, smtps: 465, smtp: 587 })) {
      const trust = ['--ssl-reqd', '--cacert', ca.rootFile, '--resolve', `${NAME}:${port}:${MAIL.address}`];
      const argv = [
        'curl',
        '-sS',
        ...trust,
        '-u',
        `${address}:${MAIL.password}`,
        '-X',
        port > 900 ? 'NOOP' : 'RSET',
        '-I',
      ];
      await eventually(`a login at ${NAME}:${port}`, PATIENCE_MS, async () => {
        const { exitCode, stderr } = await client.exec([...argv, `${scheme}://${NAME}:${port}/`], {
          timeoutMs: PATIENCE_MS,
        });
        waitUnless(exitCode === 0, stderr);
        return true;
      });
    }
    measure(`IMAP, POP3 and SMTP accept a login at ${NAME} with a certificate of the CA`);

    const login = { server: MAIL.address, password: MAIL.password };
    const dialogue = await sendMail(
      client,
      MAIL.address,
      '-f',
      'ada@elsewhere.example',
      '-t',
      address,
      '--h-Subject',
      'before',
    );
    await eventually(`a message to arrive: ${dialogue}`, PATIENCE_MS, async () =>
      (await listSubjects(client, { ...login, address })).includes('before'),
    );
    const caFile = await startOtherServer(cluster);
    const [list, copy] = [join(cluster.directory, 'logins.csv'), `copy@${DOMAIN}`];
    await writeFile(list, `${copy},${MAIL.password},${address}\n`);
    const fetch = () =>
      cluster.cli('mail', 'mailboxes', 'fetch', 'moving', CLIENT.ipv4, '--list', list, '--add', '--server-ca', caFile);
    for (const expected of ['got 1 new message,', 'got 0 new messages,']) {
      const printed = await fetch();
      expect(printed.includes(expected), printed);
    }
    expectEqual(await listSubjects(client, { ...login, address: copy }), ['before'], 'the fetched messages');
  },
};
