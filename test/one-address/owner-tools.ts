/** The tools of a site's owner, as the packages provide them. */
import { randomUUID } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { waitUnless } from '../../lab/src/checks/expect.js';
import { visitor } from '../../lab/src/install/machine.js';
import { SiteClient } from '../shared/clients/site-client.js';
import { guideCommand } from '../shared/guides.js';
import { ADMINER_HOST, DOMAIN, type RentedServer, WEBMAIL_HOST } from './rented-server.js';
import { type Check, installPackages, MAILBOX, SITE } from './services.js';

const visit = ({ address, directory, ca }: RentedServer, host: string): SiteClient =>
  new SiteClient({ sitesAddress: address, client: visitor, directory, ca }, host);

const expectText = ({ text }: { text: string }, wanted: string): void =>
  waitUnless(text.includes(wanted), `No "${wanted}" in: ${text.slice(0, 1500)}`);

async function checkFiles(server: RentedServer): Promise<void> {
  const mark = randomUUID();
  await server.machine.run(`echo ${mark} >note.txt && tar -czf note.tar.gz note.txt`);
  await server.cli(`files upload ${SITE} note.tar.gz / --replace`);
  await server.cli(`files unpack ${SITE} note.tar.gz html --replace`);
  expectText(await visit(server, DOMAIN).request('/note.txt'), mark);
}

async function checkAdminer(server: RentedServer): Promise<void> {
  const database = (await server.cli(`databases list ${SITE} --output name`)).trim();
  const { url } = await server.show<{ url: string }>(`databases open ${SITE} ${database}`);
  const login = ['--data-urlencode', `token=${new URL(url).hash.slice(1)}`, '--location'];
  expectText(await visit(server, ADMINER_HOST).request('/', ...login), 'wp_posts');
}

async function checkWebmail(server: RentedServer): Promise<void> {
  const client = visit(server, WEBMAIL_HOST);
  await rm(client.pathOf('cookies'), { force: true });
  const form = await client.request('/');
  expectText(form, 'name="_token"');
  const [, token = ''] = /name="_token" value="(\w+)"/.exec(form.text) ?? [];
  const { address, password } = MAILBOX;
  await client.submit('/?_task=login', { _action: 'login', _token: token, _user: address, _pass: password });
  expectText(await client.request('/?_task=mail&_action=list&_mbox=INBOX&_remote=1'), 'add_message_row');
}

/** The mailbox must have a message already. */
export async function addOwnerTools(server: RentedServer): Promise<Check> {
  for (const tool of ['adminer', 'webmail'])
    await server.machine.run(guideCommand('web-tools.md', `directorate service-domains add ${tool}`));
  await server.until('the node to ask for Roundcube', async () =>
    expectText({ text: await server.cli(`nodes show ${server.machine.name} --output json`) }, 'roundcube-core'),
  );
  await installPackages(server);
  return async () => {
    for (const check of [checkFiles, checkAdminer, checkWebmail]) await check(server);
  };
}
