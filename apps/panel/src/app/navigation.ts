import type { RegisteredRouter } from '@tanstack/react-router';
import type { Scope } from '../api/right.js';
import { useIsCustomer, useSession } from '../api/session.js';
import { texts } from '../texts/index.js';

/** The path of a page that has no route parameters. */
export type PagePath = Exclude<keyof RegisteredRouter['routesByPath'], `${string}$${string}`>;

export interface Entry {
  readonly to: PagePath;
  readonly text: string;
  /** The scope needed to see the page, if not every role has it. */
  readonly scope?: Scope;
  /** The entry's pages, if it has several. */
  readonly views?: readonly Entry[];
}

interface Group {
  readonly text: string | null;
  readonly entries: readonly Entry[];
}

/** The navigation, grouped the way users of hosting panels expect. */
const NAVIGATION: readonly Group[] = [
  {
    text: null,
    entries: [
      { to: '/', text: texts.nav.dashboard },
      { to: '/alarms', text: texts.nav.alarms },
    ],
  },
  {
    text: texts.nav.clustering,
    entries: [
      { to: '/nodes', text: texts.nav.nodes },
      { to: '/firewall', text: texts.firewall.title },
      { to: '/services', text: texts.nav.loadBalancing },
      { to: '/imports', text: texts.imports.title },
      { to: '/policies', text: texts.nav.policies },
      { to: '/addresses', text: texts.nav.addresses },
      { to: '/address-providers', text: texts.addressProviders.title },
      { to: '/storage', text: texts.storage.title },
      { to: '/rolling', text: texts.rolling.title },
    ],
  },
  {
    text: texts.nav.hosting,
    entries: [
      { to: '/sites', text: texts.sites.title },
      { to: '/accounts', text: texts.accounts.title },
      { to: '/plans', text: texts.plans.title },
      { to: '/account-imports', text: texts.accountImports.title },
      {
        to: '/databases',
        text: texts.nav.databases,
        views: [
          { to: '/databases', text: texts.nav.databases },
          { to: '/database-services', text: texts.nav.servers },
        ],
      },
      {
        to: '/mail',
        text: texts.nav.mail,
        views: [
          { to: '/mail', text: texts.nav.domains },
          { to: '/mail/mailboxes', text: texts.nav.mailboxes },
          { to: '/mail/queue', text: texts.nav.queue },
          { to: '/mail/trace', text: texts.nav.trace },
          { to: '/mail/service', text: texts.nav.mailService },
        ],
      },
      {
        to: '/dns',
        text: texts.nav.dns,
        views: [
          { to: '/dns', text: texts.nav.zones },
          { to: '/dns/name-servers', text: texts.nav.nameServers },
        ],
      },
      {
        to: '/backups',
        text: texts.backups.title,
        views: [
          { to: '/backups', text: texts.backups.destination },
          { to: '/backups/sites', text: texts.sites.title },
          { to: '/backups/manager', text: texts.nav.manager },
          { to: '/backups/schedule', text: texts.nav.schedule },
        ],
      },
      { to: '/certificate-authorities', text: texts.https.toAuthorities },
      { to: '/service-domains', text: texts.serviceDomains.title },
      { to: '/trusted-proxies', text: texts.trustedProxies.title },
    ],
  },
  {
    text: texts.redundancy.group,
    entries: [
      { to: '/redundancy/takeover', text: texts.redundancy.title },
      { to: '/redundancy/two-servers', text: texts.twoServers.title },
      { to: '/redundancy/groups', text: texts.redundancyGroups.nav },
      { to: '/redundancy/manager-pair', text: texts.managerPair.title },
      { to: '/redundancy/heartbeats', text: texts.heartbeats.title },
      { to: '/redundancy/switches', text: texts.switches.title },
    ],
  },
  {
    text: texts.sms.group,
    entries: [
      { to: '/sms/overview', text: texts.smsOverview.nav },
      { to: '/sms/messages', text: texts.smsMessages.title },
      { to: '/sms/campaigns', text: texts.smsCampaigns.title },
      { to: '/sms/groups', text: texts.smsGroups.title },
      { to: '/sms/monitors', text: texts.smsMonitors.title },
      { to: '/sms/opt-outs', text: texts.smsOptOuts.title },
      { to: '/sms/usage', text: texts.smsUsage.nav },
      { to: '/sms/accounts', text: texts.smsAccounts.nav },
      { to: '/sms/links', text: texts.smsLinks.nav },
      { to: '/sms/routes', text: texts.smsRoutes.nav },
      { to: '/sms/keywords', text: texts.smsKeywords.nav },
      { to: '/sms/block-lists', text: texts.smsBlocked.nav },
      { to: '/sms/pairs', text: texts.smsPairs.nav },
    ],
  },
  {
    text: texts.nav.monitoring,
    entries: [
      { to: '/metrics', text: texts.nav.metrics },
      {
        to: '/events',
        text: texts.nav.activity,
        views: [
          { to: '/events', text: texts.nav.events },
          { to: '/operations', text: texts.nav.operations },
          { to: '/revisions', text: texts.revisions.title },
          { to: '/commands', text: texts.nav.commands },
          { to: '/audit', text: texts.nav.audit, scope: 'audit:read' },
        ],
      },
    ],
  },
  {
    text: texts.nav.access,
    entries: [
      { to: '/users', text: texts.nav.users, scope: 'users:read' },
      { to: '/tokens', text: texts.nav.tokens },
      { to: '/sessions', text: texts.nav.sessions },
    ],
  },
  {
    text: texts.nav.administration,
    entries: [
      { to: '/settings', text: texts.nav.settings },
      { to: '/set-up', text: texts.nav.setUp },
    ],
  },
];

const CUSTOMER_PAGES: readonly PagePath[] = ['/sites', '/tokens', '/sessions', '/account'];

export const isCustomerPage = (path: string): boolean =>
  CUSTOMER_PAGES.some((page) => `${path}/`.startsWith(`${page}/`));

/** Returns the navigation without the pages that the user may not see. */
export function useNavigation(): Group[] {
  const { scopes } = useSession();
  const isCustomer = useIsCustomer();
  const open = (entries: readonly Entry[]): Entry[] =>
    entries
      .filter(({ scope }) => scope === undefined || scopes.includes(scope))
      .filter(({ to }) => !isCustomer || isCustomerPage(to))
      .map((entry) => (entry.views === undefined ? entry : { ...entry, views: open(entry.views) }));
  return NAVIGATION.map(({ text, entries }) => ({ text, entries: open(entries) })).filter(
    ({ entries }) => entries.length > 0,
  );
}
