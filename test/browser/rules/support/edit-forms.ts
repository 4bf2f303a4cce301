import { texts } from '../../../../apps/panel/src/texts/index.js';
import type { Step } from './open-form.js';

/** A form, or a button, that changes a subject of `subjects.ts`. */
export interface EditForm {
  /** The name of the test. It begins with the subject, and may go on after a colon. */
  readonly title: string;
  /** A route of the panel. `$id` is the first id in the sample's path, and `$siteId` that of its site. */
  readonly page: string;
  /** The way to the form. `NAME` stands for the name of the sample. */
  readonly steps: readonly Step[];
  /** By default, the subject's own sample. */
  readonly samples?: readonly string[];
  /** Selects a form that is a part of its page. */
  readonly within?: string;
  /** The steps have already asked for a change: in a form that is still to be saved, or with a button. */
  readonly acts?: 'form' | 'button';
  /** What the form says about the values that its first sample inherits. */
  readonly inherits?: readonly string[];
}

type More = Partial<EditForm>;
const form = (title: string, page: string, steps: readonly Step[], more: More = {}): EditForm => ({
  title,
  page,
  steps,
  ...more,
});
const listed = (title: string, page: string, ...samples: string[]): EditForm =>
  form(title, page, ['Edit NAME'], samples.length > 0 ? { samples } : {});
const onPage = (title: string, page: string, within: string, more: More = {}): EditForm =>
  form(title, page, [], { within, ...more });
const card = (title: string): string => `.pf-v6-c-card:has(h2:text-is("${title}"))`;
const inMenu = (item: string): string[] => ['Actions: NAME', item];

const { directors, failover, service, storage, users, webhooks } = texts;
const SERVER_MENU = texts.servers.actionsOf('NAME');
const SITE_MENU = texts.sitePage.moreActions;
const SITES = { samples: ['blog', 'unusual'] };
const LINKS = ['http-sample', 'unusual-http', 'unusual-smpp', 'unusual-modem', 'unusual-loopback'];

export const EDIT_FORMS: readonly EditForm[] = [
  listed('address-provider', '/address-providers', 'router', 'robot'),
  form('address', '/addresses', [`${texts.addresses.edit} NAME`], { samples: ['198.51.100.84', '2001:db8::80'] }),
  form('policy', '/policies', inMenu(texts.policyPage.edit), { samples: ['web', 'unusual', 'watermarks'] }),
  ...['checks-1', 'checks-2', 'checks-3'].map((name) =>
    form(`policy: ${name}`, '/policies', inMenu(texts.policyPage.edit), { samples: [name] }),
  ),
  form('virtual-service', '/services/$id', [service.edit], {
    samples: ['inheriting', 'unusual', 'full', 'ranges'],
    inherits: Object.values(texts.policies.settings).map((setting) => texts.policies.inherited(setting, 'web')),
  }),
  form('virtual-service: inherit', '/services/$id', [service.edit, service.tabs.policy, 'Inherit the scheduler'], {
    samples: ['names'],
    acts: 'form',
  }),
  form('real-server', '/services/$id', [SERVER_MENU, service.server.edit], {
    samples: ['unusual/198.51.100.29:5060', 'full/198.51.100.28:5060'],
  }),
  form('real-server: disable', '/services/$id', [SERVER_MENU, service.server.disable], { acts: 'button' }),
  onPage('director-settings: timeouts', '/settings/directors', card(directors.timeouts)),
  onPage('director-settings: sync', '/settings/directors', card(directors.sync)),
  form('director-settings: VRRP', '/settings/directors', ['VRRP settings']),
  ...(['isOn', 'usesVirtualMac', 'checksRouter'] as const).map((name) =>
    form(`director-settings: ${name}`, '/settings/directors', [failover[name]], { acts: 'button' }),
  ),
  form('director-settings: kernel', '/settings/kernel', ['Edit expire_nodest_conn', { Value: '0' }], { acts: 'form' }),
  form('director-settings: stop', '/services', ['Stop balancing', { [texts.dialogs.typeName('stop')]: 'stop' }], {
    acts: 'form',
  }),
  onPage('settings of one director: timeouts', '/nodes/$id/settings', card(directors.timeouts), {
    inherits: [directors.inForce(directors.seconds(700))],
  }),
  form(
    'settings of one director: sync',
    '/nodes/$id/settings',
    [directors.syncAdd, { [directors.syncInterface]: 'eth1' }],
    {
      within: card(directors.sync),
      acts: 'form',
    },
  ),
  form('settings of one director: kernel', '/nodes/$id/settings', ['Edit expire_nodest_conn', { Value: '0' }], {
    acts: 'form',
  }),
  listed('certificate-authority', '/certificate-authorities'),
  listed('service-domain', '/service-domains'),
  form('service-domain: web tool', '/databases', ['Edit NAME']),
  form('store', '/storage', inMenu('Edit'), { samples: ['unusual', 'outside'] }),
  form('store: size', '/storage', inMenu(storage.grow), { samples: ['unusual'] }),
  form('store: quotas', '/storage', inMenu(storage.quotas.edit), { samples: ['outside'], acts: 'form' }),
  form('store: default', '/storage', inMenu(storage.makeDefault), { acts: 'form' }),
  form(
    'store: replica',
    '/storage',
    [
      ...inMenu(storage.replica.add),
      {
        [storage.replica.node]: 'web-1',
        [storage.replica.address]: '198.51.100.61',
        [storage.replica.device]: '/dev/vdc',
      },
    ],
    { samples: ['disk'], acts: 'form' },
  ),
  listed('database-service', '/database-services', 'main', 'outside'),
  form(
    'database-service: standby',
    '/database-services',
    ['Edit NAME', { [texts.databaseServices.standby]: 'web-2' }],
    {
      acts: 'form',
    },
  ),
  listed('plan', '/plans', 'small', 'large'),
  listed('account', '/accounts'),
  form('account: suspend', '/accounts/$id', [texts.accounts.stateButtons.suspended], { acts: 'form' }),
  form('site', '/sites/$siteId', [SITE_MENU, texts.sites.edit], SITES),
  form('site: certificate', '/sites/$siteId/domains', [texts.sites.upload], { samples: ['unusual'] }),
  form('site: requests', '/sites/$siteId/domains', [texts.siteRequests.change], SITES),
  form('site: PHP', '/sites/$siteId/php', [texts.sitePhp.change], {
    ...SITES,
    inherits: [texts.sitePhp.emptyIsDefault],
  }),
  form('site: limits', '/sites/$siteId/php', [texts.sitePhp.changeLimits], {
    ...SITES,
    inherits: ['the plan “small”'],
  }),
  form('site: Apache', '/sites/$siteId/php', [texts.htaccess.apache.open]),
  form('site: page cache', '/sites/$siteId/php', [texts.pageCache.use], { acts: 'button' }),
  form('site: shell', '/sites/$siteId/files', [texts.siteShell.forbid], { acts: 'form' }),
  form('site: suspend', '/sites/$siteId', [SITE_MENU, texts.sites.suspend], { acts: 'form' }),
  listed('trusted-proxy', '/trusted-proxies'),
  listed('upload-account', '/sites/$siteId/files'),
  form('database', '/sites/$siteId/databases', ['Databases > Edit NAME']),
  form('database-user', '/sites/$siteId/databases', ['Database users > Edit NAME']),
  listed('cron-job', '/sites/$siteId/cron'),
  listed('redirect', '/sites/$siteId/domains'),
  listed('protected-directory', '/sites/$siteId/domains'),
  listed('dns-service', '/dns/name-servers'),
  listed('dns-zone', '/sites/$siteId/domains', 'blog.example'),
  form(
    'dns-zone: file',
    '/sites/$siteId/domains',
    ['Edit NAME', { [texts.dns.zoneFile]: 'ftp 300 IN A 198.51.100.9' }],
    {
      samples: ['blog.example'],
      acts: 'form',
    },
  ),
  form(
    'dns-zone: record',
    '/sites/$siteId/domains',
    [texts.dns.recordsOf('NAME'), texts.dns.recordLabel('Edit', 'a', 'TXT')],
    {
      samples: ['unusual.example'],
    },
  ),
  listed('backup-schedule', '/backups/schedule'),
  listed('mail-relay', '/mail/service'),
  listed('mail-service', '/mail/service'),
  listed('mail-domain', '/sites/$siteId/mail'),
  listed('mailbox', '/sites/$siteId/mail'),
  listed('mail-forwarder', '/sites/$siteId/mail'),
  form('sms-settings', '/sms/overview', [texts.smsOverview.settings]),
  listed('sms-account', '/sms/accounts', 'shop', 'unusual'),
  listed('sms-link', '/sms/links', ...LINKS),
  form('sms-link: transport', '/sms/links', ['Edit NAME', { [texts.smsLinks.kinds.loopback]: 'true' }], {
    acts: 'form',
  }),
  listed('sms-route', '/sms/routes', 'all', 'unusual'),
  listed('sms-keyword', '/sms/keywords', 'stop', 'post', 'mail'),
  listed('sms-block-list', '/sms/block-lists'),
  listed('sms-group', '/sms/groups', 'admins'),
  listed('sms-monitor', '/sms/monitors'),
  listed('sms-pair', '/sms/pairs'),
  form('redundancy', '/redundancy/takeover', [texts.redundancy.settings]),
  listed('redundancy-group', '/redundancy/groups'),
  listed('firewall-rule', '/firewall'),
  form('firewall', '/firewall', [texts.firewall.turnOn], { acts: 'form' }),
  form('webhook', '/settings/webhooks', inMenu(webhooks.edit)),
  form('webhook: turn on', '/settings/webhooks', inMenu(webhooks.turnOn), { acts: 'button' }),
  form('user', '/users', inMenu(users.edit), { samples: ['anna', 'carl'] }),
  form('user: disable', '/users', inMenu(users.disable), { acts: 'form' }),
  form('user: password', '/users', inMenu(users.password), { acts: 'form' }),
  form('node', '/nodes/$id', [texts.nodes.edit]),
  onPage('user sources: LDAP', '/settings/users', `form[aria-label="${texts.userSources.ldap}"]`),
  onPage('user sources: OpenID Connect', '/settings/users', `form[aria-label="${texts.userSources.oidc}"]`),
  onPage('manager', '/settings/manager', card(texts.tlsLevel.title)),
  onPage('change control', '/settings/changes', 'main form'),
  form('notification', '/alarms/notifications', [texts.notification.edit]),
  onPage('cluster', '/set-up', 'main form'),
  form('cluster: rolling changes', '/sites', [SITE_MENU, texts.sites.rolling]),
];

export const subjectOf = ({ title }: { readonly title: string }): string => title.split(':')[0]!;
