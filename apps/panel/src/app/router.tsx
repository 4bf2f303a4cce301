import { createRootRoute, createRoute, createRouter, redirect, type RouteComponent } from '@tanstack/react-router';
import { BrokenPage, NoSuchPage } from '../ui/broken.js';
import { DashboardPage } from '../pages/monitoring/dashboard/dashboard.js';
import { lazyPage } from './lazy-page.js';
import { Shell } from './shell.js';

const root = createRootRoute({ component: Shell });
const parent = (): typeof root => root;

/** Declares a route. Every page except the dashboard is a separate file that is loaded on first use. */
const page = <P extends string>(path: P, component: RouteComponent) =>
  createRoute({ getParentRoute: parent, path, component });

const overview = [page('/', DashboardPage)] as const;

const clustering = [
  page(
    '/set-up',
    lazyPage(() => import('../pages/nodes/setup.js'), 'SetupPage'),
  ),
  page(
    '/addresses',
    lazyPage(() => import('../pages/load-balancing/addresses/addresses.js'), 'AddressesPage'),
  ),
  page(
    '/address-providers',
    lazyPage(() => import('../pages/load-balancing/addresses/address-providers.js'), 'AddressProvidersPage'),
  ),
  page(
    '/nodes',
    lazyPage(() => import('../pages/nodes/nodes.js'), 'NodesPage'),
  ),
  page(
    '/map',
    lazyPage(() => import('../pages/monitoring/map/map.js'), 'MapPage'),
  ),
  page(
    '/rolling',
    lazyPage(() => import('../pages/redundancy/rolling-runs/rolling.js'), 'RollingPage'),
  ),
  page(
    '/policies',
    lazyPage(() => import('../pages/load-balancing/policies/policies.js'), 'PoliciesPage'),
  ),
  createRoute({
    getParentRoute: parent,
    path: '/nodes/add',
    validateSearch: ({ request }: { request?: unknown }): { request?: string } =>
      typeof request === 'string' ? { request } : {},
    component: lazyPage(() => import('../pages/nodes/add-node.js'), 'AddNodePage'),
  }),
  page(
    '/nodes/$nodeId',
    lazyPage(() => import('../pages/nodes/node/node.js'), 'NodePage'),
  ),
  page(
    '/nodes/$nodeId/$tab',
    lazyPage(() => import('../pages/nodes/node/node.js'), 'NodePage'),
  ),
  page(
    '/services',
    lazyPage(() => import('../pages/load-balancing/services.js'), 'ServicesPage'),
  ),
  page(
    '/imports',
    lazyPage(() => import('../pages/load-balancing/imports.js'), 'ImportsPage'),
  ),
  page(
    '/services/new',
    lazyPage(() => import('../pages/load-balancing/service-wizard.js'), 'ServiceWizardPage'),
  ),
  page(
    '/services/$id',
    lazyPage(() => import('../pages/load-balancing/service.js'), 'ServicePage'),
  ),
] as const;

const hosting = [
  page(
    '/hosting',
    lazyPage(() => import('../pages/monitoring/checklist/checklist.js'), 'ChecklistPage'),
  ),
  page(
    '/accounts',
    lazyPage(() => import('../pages/accounts/accounts.js'), 'AccountsPage'),
  ),
  page(
    '/accounts/$accountId',
    lazyPage(() => import('../pages/accounts/account.js'), 'CustomerAccountPage'),
  ),
  page(
    '/account-imports',
    lazyPage(() => import('../pages/site-imports/accounts/account-imports.js'), 'AccountImportsPage'),
  ),
  page(
    '/account-imports/$importId',
    lazyPage(() => import('../pages/site-imports/accounts/account-import.js'), 'AccountImportPage'),
  ),
  page(
    '/plans',
    lazyPage(() => import('../pages/accounts/plans.js'), 'PlansPage'),
  ),
  page(
    '/backups',
    lazyPage(() => import('../pages/backups/cluster/backups.js'), 'BackupsPage'),
  ),
  page(
    '/backups/sites',
    lazyPage(() => import('../pages/sites/sites-backups.js'), 'SitesBackupsPage'),
  ),
  page(
    '/backups/manager',
    lazyPage(() => import('../pages/backups/cluster/manager-backups.js'), 'ManagerBackupsPage'),
  ),
  page(
    '/backups/schedule',
    lazyPage(() => import('../pages/backups/cluster/schedule.js'), 'BackupSchedulePage'),
  ),
  page(
    '/databases',
    lazyPage(() => import('../pages/databases/cluster-databases.js'), 'DatabasesPage'),
  ),
  page(
    '/mail',
    lazyPage(() => import('../pages/mail/cluster-mail.js'), 'MailDomainsPage'),
  ),
  page(
    '/mail/mailboxes',
    lazyPage(() => import('../pages/mail/cluster-mail.js'), 'MailboxesPage'),
  ),
  page(
    '/mail/queue',
    lazyPage(() => import('../pages/mail/cluster-mail.js'), 'MailQueuePage'),
  ),
  page(
    '/mail/trace',
    lazyPage(() => import('../pages/mail/cluster-mail.js'), 'MailTracePage'),
  ),
  page(
    '/mail/service',
    lazyPage(() => import('../pages/mail/cluster-mail.js'), 'MailServicePage'),
  ),
  page(
    '/dns',
    lazyPage(() => import('../pages/dns/cluster-dns.js'), 'DnsZonesPage'),
  ),
  page(
    '/dns/name-servers',
    lazyPage(() => import('../pages/dns/cluster-dns.js'), 'NameServersPage'),
  ),
  page(
    '/firewall',
    lazyPage(() => import('../pages/nodes/firewall/firewall.js'), 'FirewallPage'),
  ),
  page(
    '/storage',
    lazyPage(() => import('../pages/storage/storage.js'), 'StoragePage'),
  ),
  page(
    '/certificate-authorities',
    lazyPage(() => import('../pages/https/certificate-authorities.js'), 'CertificateAuthoritiesPage'),
  ),
  page(
    '/service-domains',
    lazyPage(() => import('../pages/https/service-domains.js'), 'ServiceDomainsPage'),
  ),
  page(
    '/trusted-proxies',
    lazyPage(() => import('../pages/sites/trusted-proxies.js'), 'TrustedProxiesPage'),
  ),
  page(
    '/database-services',
    lazyPage(() => import('../pages/databases/database-services.js'), 'DatabaseServicesPage'),
  ),
  page(
    '/sites',
    lazyPage(() => import('../pages/sites/sites.js'), 'SitesPage'),
  ),
  page(
    '/sites/$siteId',
    lazyPage(() => import('../pages/sites/site.js'), 'SitePage'),
  ),
  page(
    '/sites/$siteId/$tab',
    lazyPage(() => import('../pages/sites/site.js'), 'SitePage'),
  ),
] as const;

const sms = [
  page(
    '/sms/overview',
    lazyPage(() => import('../pages/sms/overview.js'), 'SmsOverviewPage'),
  ),
  page(
    '/sms/messages',
    lazyPage(() => import('../pages/sms/messages.js'), 'SmsMessagesPage'),
  ),
  page(
    '/sms/messages/$messageId',
    lazyPage(() => import('../pages/sms/message.js'), 'SmsMessagePage'),
  ),
  page(
    '/sms/accounts',
    lazyPage(() => import('../pages/sms/accounts.js'), 'SmsAccountsPage'),
  ),
  page(
    '/sms/links',
    lazyPage(() => import('../pages/sms/links.js'), 'SmsLinksPage'),
  ),
  page(
    '/sms/routes',
    lazyPage(() => import('../pages/sms/routes.js'), 'SmsRoutesPage'),
  ),
  page(
    '/sms/keywords',
    lazyPage(() => import('../pages/sms/keywords.js'), 'SmsKeywordsPage'),
  ),
  page(
    '/sms/campaigns',
    lazyPage(() => import('../pages/sms/campaigns.js'), 'SmsCampaignsPage'),
  ),
  page(
    '/sms/groups',
    lazyPage(() => import('../pages/sms/groups.js'), 'SmsGroupsPage'),
  ),
  page(
    '/sms/monitors',
    lazyPage(() => import('../pages/sms/monitors.js'), 'SmsMonitorsPage'),
  ),
  page(
    '/sms/opt-outs',
    lazyPage(() => import('../pages/sms/opt-outs.js'), 'SmsOptOutsPage'),
  ),
  page(
    '/sms/usage',
    lazyPage(() => import('../pages/sms/usage.js'), 'SmsUsagePage'),
  ),
  page(
    '/sms/pairs',
    lazyPage(() => import('../pages/sms/pairs.js'), 'SmsPairsPage'),
  ),
  page(
    '/sms/block-lists',
    lazyPage(() => import('../pages/sms/block-lists.js'), 'SmsBlockListsPage'),
  ),
] as const;

const redundancy = [
  page(
    '/redundancy/two-servers',
    lazyPage(() => import('../pages/high-availability/two-servers.js'), 'TwoServersPage'),
  ),
  page(
    '/redundancy/manager-pair',
    lazyPage(() => import('../pages/redundancy/manager-pair.js'), 'ManagerPairPage'),
  ),
  page(
    '/redundancy/takeover',
    lazyPage(() => import('../pages/redundancy/failover.js'), 'FailoverPage'),
  ),
  page(
    '/redundancy/groups',
    lazyPage(() => import('../pages/redundancy/groups.js'), 'RedundancyGroupsPage'),
  ),
  page(
    '/redundancy/heartbeats',
    lazyPage(() => import('../pages/redundancy/heartbeats.js'), 'HeartbeatsPage'),
  ),
  page(
    '/redundancy/switches',
    lazyPage(() => import('../pages/redundancy/failover-history.js'), 'FailoverHistoryPage'),
  ),
] as const;

const activity = [
  page(
    '/operations',
    lazyPage(() => import('../pages/changes/operations.js'), 'OperationsPage'),
  ),
  page(
    '/operations/$operationId',
    lazyPage(() => import('../pages/changes/operation.js'), 'OperationPage'),
  ),
  page(
    '/commands',
    lazyPage(() => import('../pages/monitoring/commands/commands.js'), 'CommandsPage'),
  ),
  page(
    '/revisions',
    lazyPage(() => import('../pages/changes/revisions.js'), 'RevisionsPage'),
  ),
  page(
    '/events',
    lazyPage(() => import('../pages/monitoring/events/events.js'), 'EventsPage'),
  ),
  page(
    '/metrics',
    lazyPage(() => import('../pages/monitoring/metrics/metrics.js'), 'MetricsPage'),
  ),
  page(
    '/alarms',
    lazyPage(() => import('../pages/monitoring/alarms/alarms.js'), 'AlarmsPage'),
  ),
  page(
    '/alarms/notifications',
    lazyPage(() => import('../pages/monitoring/alarms/notifications.js'), 'NotificationsPage'),
  ),
] as const;

const SettingsPage = lazyPage(() => import('../pages/administration/settings.js'), 'SettingsPage');

const access = [
  page(
    '/users',
    lazyPage(() => import('../pages/access/users/users.js'), 'UsersPage'),
  ),
  page(
    '/tokens',
    lazyPage(() => import('../pages/access/tokens/tokens.js'), 'TokensPage'),
  ),
  createRoute({
    getParentRoute: parent,
    path: '/settings',
    beforeLoad: (): void => {
      redirect({ to: '/settings/changes', replace: true, throw: true });
    },
  }),
  page('/settings/changes', SettingsPage),
  page('/settings/directors', SettingsPage),
  page('/settings/kernel', SettingsPage),
  page('/settings/webhooks', SettingsPage),
  page('/settings/users', SettingsPage),
  page('/settings/manager', SettingsPage),
  page(
    '/account',
    lazyPage(() => import('../pages/access/account/account.js'), 'AccountPage'),
  ),
  page(
    '/audit',
    lazyPage(() => import('../pages/access/audit.js'), 'AuditPage'),
  ),
  page(
    '/sessions',
    lazyPage(() => import('../pages/access/account/sessions.js'), 'SessionsPage'),
  ),
] as const;

export const router = createRouter({
  routeTree: root.addChildren([...overview, ...clustering, ...redundancy, ...hosting, ...sms, ...activity, ...access]),
  basepath: '/panel',
  defaultPreload: 'intent',
  defaultErrorComponent: BrokenPage,
  defaultNotFoundComponent: NoSuchPage,
});

declare module '@tanstack/react-router' {
  interface Register {
    router: typeof router;
  }
}
