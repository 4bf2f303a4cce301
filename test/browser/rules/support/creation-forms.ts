import { findKind, fieldsOf, type KindType, kindOf } from '#libs/kinds';
import { texts } from '../../../../apps/panel/src/texts/index.js';
import type { Step } from './open-form.js';

/** A form that creates an object. The walk starts with an empty cluster, so each comes after those that it needs. */
export interface CreationForm {
  /** The name of the test. It begins with the subject, and may go on after a colon. */
  readonly title: string;
  /** A route of the panel. `$siteId` and `$id` are the ids of the first site and the first virtual service. */
  readonly page: string;
  readonly steps: readonly Step[];
  readonly within?: string;
}

type Values = Readonly<Record<string, string>>;

const form = (title: string, page: string, button: string, values: Values): CreationForm => ({
  title,
  page,
  steps: [button, values],
});

/** The default form of a kind. Its inputs are given by the names of their fields. */
function ofKind(type: KindType, page: string, values: Values): CreationForm {
  const labels = new Map(fieldsOf(findKind(type)!).map(([name, { label }]) => [name, label]));
  const byLabel = Object.entries(values).map(([name, value]) => [labels.get(name) ?? name, value]);
  return form(type, page, texts.kinds.of(kindOf(type)).add, Object.fromEntries(byLabel) as Values);
}

const wizard = (title: string, values: Values): CreationForm => ({
  title: `virtual-service: ${title}`,
  page: '/services/new',
  steps: [values],
  within: 'main form',
});

const { addresses, databaseServices, redundancyGroups: groups, servers, smsLinks, smsPairs, storage } = texts;

export const CREATION_FORMS: readonly CreationForm[] = [
  ofKind('address-provider', '/address-providers', {
    Name: 'router',
    type: 'program',
    addresses: '203.0.113.7',
    program: 'move-ip',
  }),
  form('address', '/addresses', addresses.add, { [addresses.address]: '198.51.100.80/24' }),
  form('address: second', '/addresses', addresses.add, {
    [addresses.address]: '198.51.100.53',
    [addresses.prefix]: '25',
  }),
  form('address: of a node', '/addresses', addresses.add, {
    [addresses.address]: '198.51.100.31',
    [addresses.node]: 'web-1',
  }),
  form('policy', '/policies', texts.policyPage.add, { Name: 'web' }),
  wizard('port', {
    Name: 'shop',
    [texts.wizard.protocol]: 'udp',
    Port: '5060',
    [texts.wizard.address]: '198.51.100.80',
  }),
  wizard('new address', {
    Name: 'web',
    [texts.wizard.protocol]: 'udp',
    Port: '53',
    [texts.wizard.address]: 'new',
    [texts.wizard.newAddressField]: '198.51.100.85',
  }),
  wizard('mark', { 'Firewall mark': 'true', Name: 'marked', 'Firewall mark #2': '7', [texts.wizard.family]: 'ipv6' }),
  form('real-server', '/services/$id', texts.service.addServer, {
    [servers.address]: '198.51.100.21',
    [servers.method]: 'masquerading',
    [servers.port]: '5061',
  }),
  form('real-server: node', '/services/$id', texts.service.addServer, { [servers.node]: 'web-1' }),
  ofKind('certificate-authority', '/certificate-authorities', {
    [texts.authorities.provider]: texts.authorities.otherProvider,
    Name: 'spare',
    directoryUrl: 'https://acme.example/directory',
    enabled: 'false',
  }),
  ofKind('service-domain', '/service-domains', { Name: 'panel', domain: 'panel.hosting.example' }),
  form('store', '/storage', storage.add, { [storage.node]: 'web-1', [storage.sizeGib]: '10' }),
  form('store: device', '/storage', storage.add, {
    Name: 'disk',
    [storage.node]: 'web-2',
    [storage.device]: '/dev/vdb',
  }),
  form('store: external', '/storage', storage.add, {
    Name: 'outside',
    [storage.kinds.external]: 'true',
    [storage.servers]: '198.51.100.200',
    [storage.exportPath]: '/export/web',
    [storage.fsid]: '77',
  }),
  form('database-service', '/database-services', databaseServices.add, {
    Name: 'main',
    [databaseServices.node]: 'web-1',
  }),
  ofKind('plan', '/plans', { Name: 'small', diskMegabytes: '3072' }),
  ofKind('account', '/accounts', { Name: 'acme', [texts.accounts.domain]: 'blog.example', plan: 'small' }),
  form('site', '/sites', texts.sites.add, {
    [texts.sites.domains]: 'shop.example',
    Name: 'shop',
    [texts.sites.store]: 'main',
    [texts.sites.quotaGib]: '1.5',
  }),
  ofKind('trusted-proxy', '/trusted-proxies', { Name: 'balancer', networks: '198.51.100.4' }),
  ofKind('upload-account', '/sites/$siteId/files', { Name: 'deploy' }),

  {
    ...ofKind('database', '/sites/$siteId/databases', { Name: 'blog_2', quotaMegabytes: '1024' }),
    title: 'database: quota',
  },
  ofKind('database', '/sites/$siteId/databases', { Name: 'blog_wp' }),
  ofKind('database-user', '/sites/$siteId/databases', { Name: 'blog_wp' }),
  ofKind('cron-job', '/sites/$siteId/cron', { Name: 'new-year', schedule: '0 12 1 1 *', command: 'true' }),
  ofKind('redirect', '/sites/$siteId/domains', { Name: 'old', path: '/old', target: '/' }),
  ofKind('protected-directory', '/sites/$siteId/domains', { Name: 'staff', path: '/staff', user: 'staff' }),
  ofKind('dns-service', '/dns/name-servers', {
    addresses: '198.51.100.53',
    nameServers: 'ns1.hosting.example',
    contact: 'hostmaster@hosting.example',
  }),
  ofKind('dns-zone', '/sites/$siteId/domains', {}),
  ofKind('backup-schedule', '/backups/schedule', {}),

  ofKind('mail-service', '/mail/service', {
    hostName: 'mail.hosting.example',
    address: '198.51.100.26',
    store: 'main',
  }),
  ofKind('mail-relay', '/mail/service', { host: 'smtp.example' }),
  ofKind('mail-domain', '/sites/$siteId/mail', {}),
  ofKind('mailbox', '/sites/$siteId/mail', { [texts.mailAddresses.address]: 'info' }),
  ofKind('mail-forwarder', '/sites/$siteId/mail', {
    [texts.mailAddresses.address]: 'sales',
    destinations: 'info@blog.example',
  }),
  form('sms-account', '/sms/accounts', texts.smsAccounts.add, {
    [texts.smsAccounts.name]: 'shop',
    [texts.smsAccounts.password]: 'secret',
  }),
  form('sms-link', '/sms/links', smsLinks.add, {
    [smsLinks.name]: 'provider',
    [smsLinks.host]: '198.51.100.1',
    [smsLinks.systemId]: 'us',
    [smsLinks.password]: 'pw',
  }),
  form('sms-route', '/sms/routes', texts.smsRoutes.add, { Name: 'all', provider: 'true' }),
  form('sms-keyword', '/sms/keywords', texts.smsKeywords.add, { Name: 'info', [texts.smsKeywords.answer]: 'Hello' }),
  form('sms-block-list', '/sms/block-lists', texts.smsBlocked.add, { Name: 'complaints' }),
  form('sms-group', '/sms/groups', texts.smsGroups.add, {
    Name: 'admins',
    [texts.smsGroups.members]: '+447700900200, Anna',
  }),
  form('sms-monitor', '/sms/monitors', texts.smsMonitors.add, {
    Name: 'router',
    [texts.smsMonitors.host]: '198.51.100.254',
    [texts.smsMonitors.enabled]: 'false',
  }),
  form('redundancy-group', '/redundancy/groups', groups.add, {
    [groups.name]: 'office',
    [`${groups.identityAt(1)} / ${groups.identityName}`]: 'mail',
    [`${groups.identityAt(1)} / ${groups.regular}`]: 'mail-1',
    [`${groups.identityAt(1)} / ${groups.addresses}`]: '198.51.100.25/24',
    'spare-1': 'true',
  }),
  form('sms-pair', '/sms/pairs', smsPairs.add, {
    Name: 'gateways',
    [smsPairs.server('A')]: 'sms-1',
    [smsPairs.server('B')]: 'sms-2',
    [smsPairs.address]: '198.51.100.45',
  }),
  ofKind('firewall-rule', '/firewall', { Name: 'node-exporter', ports: 'tcp/9100' }),
  form('webhook', '/settings/webhooks', texts.webhooks.add, {
    Name: 'chat',
    [texts.webhooks.url]: 'https://hooks.example/a',
  }),
  form('user', '/users', texts.users.add, { [texts.users.name]: 'anna' }),
];
