import { useRouterState, type RegisteredRouter } from '@tanstack/react-router';
import type { Scope } from '../api/right.js';
import { useIsCustomer, useSession } from '../api/session.js';
import type { Uses } from '../api/uses.js';
import { texts } from '../texts/index.js';

/** The path of a page that has no route parameters. */
export type PagePath = Exclude<keyof RegisteredRouter['routesByPath'], `${string}$${string}`>;

export interface View {
  readonly to: PagePath;
  readonly text: string;
  /** The scope needed to see the page, if not every role has it. */
  readonly scope?: Scope;
}

interface Section {
  readonly text: string;
  /** The section's pages, which are its tabs. The menu links to the first. */
  readonly views: readonly View[];
  /** The feature that this section needs. Without it, the section is hidden unless one of its pages is open. */
  readonly needs?: keyof Uses;
  /** What the menu shows instead of leaving the section out. */
  readonly start?: View;
  /** Whether the pages are a submenu instead of tabs, which saves a click on the cluster's everyday jobs. */
  readonly unfolds?: (uses: Uses, isCurrent: boolean) => boolean;
}

const { nav } = texts;
const onlyBalances = ({ hosting, sms }: Uses): boolean => !hosting && !sms;

const SECTIONS: readonly Section[] = [
  { text: nav.dashboard, views: [{ to: '/', text: nav.dashboard }] },
  {
    text: nav.alarms,
    views: [
      { to: '/alarms', text: nav.alarms },
      { to: '/alarms/notifications', text: texts.notification.open },
    ],
  },
  {
    text: texts.sites.title,
    needs: 'hosting',
    start: { to: '/hosting', text: nav.hosting },
    views: [
      { to: '/sites', text: nav.allSites },
      { to: '/accounts', text: texts.accounts.title },
      { to: '/plans', text: texts.plans.title },
      { to: '/account-imports', text: texts.accountImports.title },
      { to: '/trusted-proxies', text: texts.trustedProxies.title },
      { to: '/hosting', text: nav.checklist },
    ],
  },
  {
    text: nav.databases,
    needs: 'hosting',
    views: [
      { to: '/databases', text: nav.databases },
      { to: '/database-services', text: nav.servers },
    ],
  },
  {
    text: nav.mail,
    needs: 'hosting',
    views: [
      { to: '/mail', text: nav.domains },
      { to: '/mail/mailboxes', text: nav.mailboxes },
      { to: '/mail/queue', text: nav.queue },
      { to: '/mail/trace', text: nav.trace },
      { to: '/mail/service', text: nav.mailService },
    ],
  },
  {
    text: nav.dns,
    needs: 'hosting',
    views: [
      { to: '/dns', text: nav.zones },
      { to: '/dns/name-servers', text: nav.nameServers },
    ],
  },
  {
    text: texts.backups.title,
    views: [
      { to: '/backups', text: texts.backups.destination },
      { to: '/backups/sites', text: texts.sites.title },
      { to: '/backups/manager', text: nav.manager },
      { to: '/backups/schedule', text: nav.schedule },
    ],
  },
  {
    text: nav.loadBalancing,
    unfolds: onlyBalances,
    views: [
      { to: '/services', text: nav.services },
      { to: '/addresses', text: nav.addresses },
      { to: '/address-providers', text: texts.addressProviders.title },
      { to: '/policies', text: nav.policies },
      { to: '/imports', text: texts.imports.title },
    ],
  },
  {
    text: nav.nodes,
    unfolds: onlyBalances,
    views: [
      { to: '/nodes', text: nav.allNodes },
      { to: '/map', text: texts.clusterMap.title },
      { to: '/storage', text: texts.storage.title },
      { to: '/metrics', text: nav.metrics },
      { to: '/firewall', text: texts.firewall.title },
      { to: '/rolling', text: texts.rolling.title },
    ],
  },
  {
    text: texts.redundancy.group,
    views: [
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
    needs: 'sms',
    unfolds: ({ hosting }, isCurrent) => isCurrent || !hosting,
    views: [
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
    text: nav.activity,
    views: [
      { to: '/events', text: nav.events },
      { to: '/operations', text: nav.operations },
      { to: '/revisions', text: texts.revisions.title },
      { to: '/commands', text: nav.commands },
      { to: '/audit', text: nav.audit, scope: 'audit:read' },
    ],
  },
  {
    text: nav.users,
    views: [
      { to: '/users', text: nav.users, scope: 'users:read' },
      { to: '/tokens', text: nav.tokens },
      { to: '/sessions', text: nav.sessions },
    ],
  },
  {
    text: nav.settings,
    views: [
      { to: '/set-up', text: nav.cluster },
      { to: '/certificate-authorities', text: nav.https },
      { to: '/service-domains', text: texts.serviceDomains.title },
      { to: '/settings/directors', text: texts.settings.tabs.directors },
      { to: '/settings/kernel', text: texts.settings.tabs.kernel },
      { to: '/settings/changes', text: texts.settings.tabs.changes },
      { to: '/settings/webhooks', text: texts.settings.tabs.webhooks },
      { to: '/settings/users', text: texts.settings.tabs.users },
      { to: '/settings/manager', text: texts.settings.tabs.manager },
    ],
  },
];

const CUSTOMER_VIEWS: readonly View[] = [
  { to: '/sites', text: texts.sites.title },
  { to: '/tokens', text: nav.tokens },
  { to: '/sessions', text: nav.sessions },
];
const CUSTOMER_PAGES: readonly PagePath[] = [...CUSTOMER_VIEWS.map(({ to }) => to), '/account'];

export const isCustomerPage = (path: string): boolean =>
  CUSTOMER_PAGES.some((page) => `${path}/`.startsWith(`${page}/`));

export const usePath = (): string =>
  useRouterState({ select: ({ location }) => location.pathname.replace(/(?<=.)\/$/, '') });

/** Whether the path is the view's page, or one of its subpages. */
export const isAt = (path: string, { to }: View): boolean => path === to || path.startsWith(`${to}/`);

/**
 * Returns all sections, without the pages that the user may not see. If the first page is hidden, the section is named
 * after its first visible page.
 */
export function useSections(): Section[] {
  const { scopes } = useSession();
  if (useIsCustomer()) return CUSTOMER_VIEWS.map((view) => ({ text: view.text, views: [view] }));
  return SECTIONS.map((section) => {
    const views = section.views.filter(({ scope }) => scope === undefined || scopes.includes(scope));
    return { ...section, views, text: views[0] === section.views[0] ? section.text : (views[0]?.text ?? '') };
  });
}

interface Entry extends View {
  readonly isCurrent: boolean;
  readonly tabs: readonly View[];
  readonly submenu: readonly View[];
}

/** Returns the menu for what the cluster is used for. */
export function useMenu(uses: Uses): Entry[] {
  const path = usePath();
  return useSections().flatMap(({ text, views, needs, start, unfolds }) => {
    const [first, ...others] = views;
    const isCurrent = views.some((view) => isAt(path, view));
    const isUsed = needs === undefined || uses[needs];
    if (first === undefined || (!isUsed && !isCurrent && start === undefined)) return [];
    const link = !isUsed && start !== undefined ? start : { to: first.to, text };
    const isUnfolded = unfolds?.({ ...uses, sms: uses.sms || path.startsWith('/sms/') }, isCurrent) === true;
    return { ...link, isCurrent, tabs: isUnfolded ? [] : views, submenu: isUnfolded ? others : [] };
  });
}
