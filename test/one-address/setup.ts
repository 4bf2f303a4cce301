import { isIPv6 } from 'node:net';
import type { Schemas } from '#libs/api-client';
import { expect, expectEqual, waitUnless } from '../../lab/src/checks/expect.js';
import { SWITCH_ADDRESS, visitor } from '../../lab/src/install/machine.js';
import { Blog } from '../shared/clients/blog.js';
import { SiteClient } from '../shared/clients/site-client.js';
import { readWordpressLogin } from '../shared/clients/wordpress-login.js';
import { guideCommand } from '../shared/guides.js';
import { DOMAIN, type RentedServer, WITH_APT } from './rented-server.js';
import type { Check } from './services.js';

const TEST_CA = { letsencrypt: `https://${SWITCH_ADDRESS}:14000/dir --acme-roots pebble-ca.pem` };

/** Everything that is in the way must be named at once, and the host must stay as it was. */
export async function expectRefusedSetup({ machine }: RentedServer): Promise<void> {
  await machine.run('systemd-run --unit other-web systemd-socket-activate --listen 443 true');
  await machine.run('mv /var/lib/apt/lists lists');
  const output = await machine.refused('directorate-setup --hosting --store-size 500G');
  for (const text of ['disable --now other-web.service', '512000 MiB wanted', 'apt update', 'Nothing was changed'])
    expect(output.includes(text), `The refusal lacks "${text}": ${output}`);
  await machine.run('test ! -e /etc/directorate/manager.env');
  await machine.run('systemctl stop other-web && rm -rf /var/lib/apt/lists && mv lists /var/lib/apt');
}

/** Runs at a terminal that gives no answers, so a question would fail it. Returns what the setup has printed. */
export async function setUp({ machine, addresses }: RentedServer): Promise<string> {
  const output = await machine.answer(guideCommand('wordpress.md', 'directorate-setup', TEST_CA), [], WITH_APT);
  for (const text of [addresses.join(' and '), '--public-address', `Firewall      ${machine.name}: on`])
    expect(output.includes(text), `The setup does not mention "${text}": ${output}`);
  await machine.run(
    'test "$(systemctl is-enabled rpcbind.socket)" = masked && nft list table inet directorate_firewall',
  );
  return output;
}

export async function hostWordpress(server: RentedServer): Promise<Check> {
  const { machine, directory, ca } = server;
  const login = readWordpressLogin(await machine.run(`${guideCommand('wordpress.md', 'directorate sites add')} 2>&1`));
  const { status } = await server.show<Schemas['NodeView']>(`nodes show ${machine.name}`);
  expectEqual(
    status.php.map(({ suggestedPackages }) => suggestedPackages),
    [[]],
    'the missing PHP extensions',
  );
  return async () => {
    for (const address of server.addresses) {
      const sitesAddress = isIPv6(address) ? `[${address}]` : address;
      const client = new SiteClient({ sitesAddress, client: visitor, directory, ca }, DOMAIN);
      // WordPress answers 501 here without PHP's XML extension.
      const sitemap = await client.request('/?sitemap=index', '--location');
      waitUnless(
        sitemap.text.includes('<sitemapindex'),
        `The sitemap has the status ${sitemap.status}: ${sitemap.text.slice(0, 300)}`,
      );
      await new Blog(client).logIn(login);
    }
  };
}
