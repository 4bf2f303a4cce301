import { KINDS, type KindType, readScopeOf } from '#libs/kinds';
import type { Scope } from '../../api/right.js';
import type { SiteTab } from '../../pages/sites/site-tabs.js';
import { texts } from '../../texts/index.js';
import type { PagePath } from '../navigation.js';

export interface ListedObject {
  readonly id: string;
  readonly name: string;
  readonly site?: string;
  readonly siteId?: string;
  readonly spec?: { readonly email?: string | null; readonly externalId?: string | null };
}

/** Returns the URL of the page that shows an object. */
type Place = (object: ListedObject) => string;

/** A list of the API whose objects the search finds by their names. */
export interface SearchedList {
  readonly noun: string;
  readonly path: string;
  readonly scope: Scope;
  readonly place: Place;
}

const onPage = (path: PagePath) => (): string => path;
const inTable =
  (path: PagePath): Place =>
  ({ name }) =>
    `${path}?find=${encodeURIComponent(name)}`;
const onSiteTab =
  (tab: SiteTab): Place =>
  ({ siteId = '' }) =>
    `/sites/${siteId}/${tab}`;

/** These kinds have entries of their own, with more to search in. */
type DetailedType = 'site' | 'virtual-service' | 'real-server' | 'address';
/** Settings have no name, so the search finds their page. */
type SettingsType = 'director-settings' | 'sms-settings' | 'redundancy';

const PLACES: Readonly<Partial<Record<KindType, Place>>> = {
  'address-provider': onPage('/address-providers'),
  policy: onPage('/policies'),
  'certificate-authority': onPage('/certificate-authorities'),
  'service-domain': onPage('/service-domains'),
  store: onPage('/storage'),
  'database-service': onPage('/database-services'),
  plan: onPage('/plans'),
  account: ({ id }) => `/accounts/${id}`,
  'trusted-proxy': onPage('/trusted-proxies'),
  'upload-account': onSiteTab('files'),
  database: onSiteTab('databases'),
  'database-user': onSiteTab('databases'),
  'cron-job': onSiteTab('cron'),
  redirect: onSiteTab('domains'),
  'protected-directory': onSiteTab('domains'),
  'dns-service': onPage('/dns/name-servers'),
  'dns-zone': onSiteTab('domains'),
  'backup-schedule': onPage('/backups/schedule'),
  'mail-relay': onPage('/mail/service'),
  'mail-service': onPage('/mail/service'),
  'mail-domain': onSiteTab('mail'),
  mailbox: onSiteTab('mail'),
  'mail-forwarder': onSiteTab('mail'),
  'sms-account': onPage('/sms/accounts'),
  'sms-link': onPage('/sms/links'),
  'sms-route': onPage('/sms/routes'),
  'sms-keyword': onPage('/sms/keywords'),
  'sms-block-list': onPage('/sms/block-lists'),
  'sms-group': onPage('/sms/groups'),
  'sms-monitor': onPage('/sms/monitors'),
  'redundancy-group': onPage('/redundancy/groups'),
  'sms-pair': onPage('/sms/pairs'),
  'firewall-rule': onPage('/firewall'),
  firewall: onPage('/firewall'),
} satisfies Record<Exclude<KindType, DetailedType | SettingsType>, Place>;

const { nouns } = texts.palette;

export const SEARCHED_LISTS: readonly SearchedList[] = [
  ...KINDS.flatMap((kind) => {
    const [{ noun, path }, place] = [kind, PLACES[kind.type]];
    return path === null || place === undefined ? [] : { noun, path, scope: readScopeOf(kind), place };
  }),
  { noun: nouns.user, path: '/api/v1/users', scope: 'users:read', place: inTable('/users') },
  { noun: nouns.token, path: '/api/v1/tokens', scope: 'tokens:read', place: inTable('/tokens') },
  { noun: nouns.webhook, path: '/api/v1/webhooks', scope: 'webhooks:read', place: onPage('/settings/webhooks') },
  { noun: nouns.role, path: '/api/v1/writer-roles', scope: 'cluster:read', place: onPage('/redundancy/takeover') },
];
