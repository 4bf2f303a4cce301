import type { Schemas } from '#libs/api-client';
import { writeCpanelSettings } from '../../shared/cpanel-backup.js';
import { toDnsmasqOptions } from '../../shared/servers/dnsmasq-records.js';
import { firstOf, PASSWORD, TOLERATE_SLOW_NODES, type Tour, VERIFY_SITE } from '../fixture.js';
import type { Hosts } from '../hosts.js';
import { OUTSIDE, startServer } from '../outside.js';

const INVITATION = '10.77.0.1:7443 --fingerprint 5f1c… --token dj_…';

export const SITES: Tour = {
  name: 'sites',
  network: '10.0.0',
  hosts: { 'node-1': ['director', 'storage', 'app-server'], 'node-2': ['app-server'] },
  needsWordpress: true,
  pages: [
    {
      page: 'sites.md',
      sections: [
        'Add a site',
        'Test a site',
        'Change a site',
        'Rolling apply',
        'Keeping files open',
        'Import from another panel',
        'cPanel accounts',
        'Who may manage a site',
        'Whose a domain is',
      ],
      before: `directorate addresses add 10.0.0.80 --wait
        directorate stores add main --node node-1 --size 100G --wait
        directorate databases services add main --node node-2 --wait`,
      steps: {
        ...VERIFY_SITE,
        'directorate sites import shop cpmove-shop': {
          before: async (hosts) => {
            await writeCpanelSettings('/srv/imports/cpmove-shop', {
              'mysql/moved_wp.sql': 'CREATE TABLE posts (title text);',
              'homedir/public_html/blog/index.html': 'The blog',
            });
            await hosts.mustRun(
              hosts.manager,
              `tar -C /srv/imports --remove-files -czf /srv/imports/cpmove-shop.tar.gz cpmove-shop
              directorate sites update shop --domains moved.example --wait`,
            );
          },
        },
        'directorate sites import shop': {
          before: `mkdir -p public_html; echo 'The shop' >public_html/index.html
            tar -czf /srv/imports/backup-shop.tar.gz public_html`,
        },
        'directorate users grant': { before: `echo ${PASSWORD} | directorate users add ada --role viewer` },
        'directorate sites prove-domain': { before: 'directorate sites update shop --domains store.example --wait' },
      },
    },
    {
      page: 'wordpress.md',
      before: `directorate cluster rolling-apply --min-healthy half
        directorate sites update blog --domains former-blog.example --wait`,
    },
    { page: 'page-cache.md' },
    { page: 'php.md', sections: ['What .htaccess denies', 'Use Apache'] },
    { page: 'requests.md', before: 'directorate sites update shop --domains shop.example --wait' },
  ],
};

export const ACCOUNTS: Tour = {
  name: 'accounts',
  network: '10.0.0',
  hosts: { 'node-1': ['director', 'storage', 'app-server'] },
  pages: [
    {
      page: 'accounts.md',
      before: `directorate addresses add 10.0.0.80 --wait
        directorate stores add main --node node-1 --size 100G --wait`,
      steps: {
        'directorate accounts usage': { shows: /^acme +5G\/10G .* 1\/3 /m },
        'directorate accounts sign-in-link': { shows: /^https?:\/\/[\d.]+:\d+\/panel\/#sign-in=/m },
      },
    },
  ],
};

export const DNS: Tour = {
  name: 'dns',
  hasResolver: true,
  network: '192.0.2',
  hosts: { 'node-1': ['director', 'storage', 'app-server'], 'node-2': ['app-server'] },
  pages: [
    {
      page: 'dns.md',
      before: `directorate addresses add 192.0.2.80 --wait
        directorate stores add main --node node-1 --size 100G --wait
        directorate sites add shop.example --wait`,
      steps: {
        'directorate dns records': { shows: /^www +A .* 192\.0\.2\.80$/m },
        'directorate dns check': {
          before: (hosts) => {
            const delegation = `--server=/shop.example/${hosts.addressOf('node-2')}`;
            return hosts.mustRun(
              OUTSIDE,
              startServer(53, `dnsmasq --no-daemon --conf-file=/dev/null --no-resolv ${delegation}`),
            );
          },
          shows: /is delegated to this cluster/,
        },
        'directorate dns update shop shop.example --zone-file': {
          before: `echo '@ 1h IN MX 10 mail.example.net.' >shop.example.db`,
        },
        'directorate dns show': { isRepeated: true, shows: /Every name server has the zone/ },
        'directorate dns services update': { stdin: 'b25seSBmb3IgdGhlIHRvdXIgb2YgdGhlIGd1aWRlcw==\n' },
      },
    },
  ],
};

/** Gives the resolver the records that the commands list, as an admin does at the DNS provider. */
async function publishMailRecords(hosts: Hosts): Promise<void> {
  const options = ['--no-daemon --conf-file=/dev/null --no-resolv --no-hosts --local=/#/'];
  for (const command of ['services records', 'domains records shop shop.example']) {
    const printed = await hosts.mustRun(hosts.manager, `directorate mail ${command} --output json`);
    const { items } = JSON.parse(printed) as { items: Schemas['MailRecordView'][] };
    options.push(...items.flatMap(toDnsmasqOptions).map((option) => `'${option}'`));
  }
  const stopFormer = `if [ -f resolver.pid ]; then kill $(cat resolver.pid); fi
    while ss -Htln sport = 53 | grep -q .; do sleep 0.2; done`;
  await hosts.mustRun(
    OUTSIDE,
    `${stopFormer}\n${startServer(53, `dnsmasq ${options.join(' ')}`)}\necho $! >resolver.pid`,
  );
}

export const MAIL: Tour = {
  name: 'mail',
  hasResolver: true,
  network: '192.0.2',
  hosts: { 'node-1': ['app-server'], 'node-2': ['app-server'], 'node-3': ['director', 'storage'] },
  pages: [
    {
      page: 'mail.md',
      sections: [
        'Set up the mail service',
        'Give a site mail',
        'When mail does not arrive',
        'Import from cPanel',
        'Add a standby',
      ],
      before: `${TOLERATE_SLOW_NODES}
        directorate addresses add 192.0.2.80 --wait
        directorate stores add main --node node-3 --size 100G --wait
        directorate sites add shop.example --wait`,
      steps: {
        'directorate mail services list': { isRepeated: true, shows: /^main .* up\b/m },
        'directorate mail mailboxes import': {
          before: async (hosts) => {
            await writeCpanelSettings('/srv/imports/cpmove-shop', {
              'homedir/etc/shop.example/shadow': `ada:$1$salt$${'a'.repeat(22)}:19000::::::\n`,
              'homedir/mail/shop.example/ada/new/1600000000.M1P1.old': 'Subject: Hello\n\nHello\n',
            });
            await hosts.mustRun(hosts.manager, 'tar -C /srv/imports -czf /srv/imports/cpmove-shop.tar.gz cpmove-shop');
          },
        },
      },
    },
    {
      page: 'mailboxes.md',
      sections: ['Mail clients', 'Wrong passwords', 'Suspend a mailbox', 'Full and deleted mailboxes'],
      steps: {
        'directorate mail domains show': { shows: /Client certificate/ },
        'directorate mail blocks': { isRepeated: true, shows: /No IP address is blocked/ },
        'directorate mail mailboxes usage': { shows: /^ada@shop\.example +1 +1 /m },
      },
    },
    {
      page: 'mail-delivery.md',
      steps: {
        'directorate mail domains records': { shows: /^shop\.example +MX +10 mail\.hosting\.example\.$/m },
        'directorate mail domains check': { before: publishMailRecords, shows: /^shop\.example +dkim +ok/m },
        'directorate mail domains rotate-key shop shop.example --finish': { before: publishMailRecords },
      },
    },
  ],
};

export const STORAGE: Tour = {
  name: 'storage',
  network: '10.77.0',
  hosts: { 'web-1': ['director', 'app-server'], 'storage-1': ['standby'], 'node-1': [], 'node-2': [] },
  bundledAgents: ['node-1', 'node-2'],
  pages: [
    {
      page: 'nodes.md',
      steps: {
        'directorate-agent setup': { on: 'node-1' },
        "directorate nodes add '": { fill: { "'dk1.571.…'": 'echo KEY-OF-NODE-1' } },
        'directorate nodes test': { fill: { "'dk1.571.…'": 'echo KEY-OF-NODE-2' } },
        'directorate-agent ask': {
          on: 'node-2',
          fill: { [INVITATION]: `directorate nodes invite | sed -n '0,/.*directorate-agent ask /s///p'` },
        },
        'directorate nodes add --request': { fill: { ID: firstOf('nodes requests') } },
        'directorate nodes remove node-1 --force': {
          before: async (hosts) => {
            const key = await hosts.cluster.agent({ name: 'node-1' }).joinKey();
            await hosts.mustRun(hosts.manager, `directorate nodes add '${key}' --roles app-server --wait`);
            await hosts.powerOff('node-1');
          },
        },
        'directorate-agent leave': { on: 'node-2', shows: /has left the cluster/ },
      },
    },
    {
      page: 'storage.md',
      steps: {
        'directorate sites move shop blog --to fast --dry-run': {
          before: `directorate addresses add 10.77.0.80 --wait
            directorate stores add fast --node storage-1 --size 100G --wait
            for site in shop blog; do directorate sites add $site.example --wait; done`,
        },
      },
    },
  ],
};
