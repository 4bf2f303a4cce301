import { access } from './en/access.js';
import { accounts } from './en/accounts.js';
import { activity } from './en/activity.js';
import { advice } from './en/advice.js';
import { availability } from './en/availability.js';
import { changes } from './en/changes.js';
import { checklist } from './en/checklist.js';
import { clusterMap } from './en/cluster-map.js';
import { clustering } from './en/clustering.js';
import { clusterPages } from './en/cluster-pages.js';
import { cron } from './en/cron.js';
import { databases } from './en/databases.js';
import { dashboard } from './en/dashboard.js';
import { frame } from './en/frame.js';
import { happenings } from './en/happenings.js';
import { hosting } from './en/hosting.js';
import { imports } from './en/imports.js';
import { joining } from './en/joining.js';
import { https } from './en/https.js';
import { kinds } from './en/kinds.js';
import { machines } from './en/machines.js';
import { manager } from './en/manager.js';
import { metrics } from './en/metrics.js';
import { moves } from './en/moves.js';
import { nodeNetwork } from './en/node-network.js';
import { overlay } from './en/overlay.js';
import { people } from './en/people.js';
import { redundancy } from './en/redundancy.js';
import { rolling } from './en/rolling.js';
import { twoServers } from './en/two-servers.js';
import { services } from './en/services.js';
import { settings } from './en/settings.js';
import { shared } from './en/shared.js';
import { backups } from './en/backups.js';
import { encodings } from './en/encodings.js';
import { files } from './en/files.js';
import { firewall } from './en/firewall.js';
import { rareSettings } from './en/rare-settings.js';
import { recovery } from './en/recovery.js';
import { siteBackups } from './en/site-backups.js';
import { siteComparison } from './en/site-comparison.js';
import { accountImports } from './en/account-imports.js';
import { siteImports } from './en/site-imports.js';
import { sitePage } from './en/site-page.js';
import { sitePhp } from './en/site-php.js';
import { siteRequests } from './en/site-requests.js';
import { smsOperation } from './en/sms-operation.js';
import { smsProviders } from './en/sms-providers.js';
import { sms } from './en/sms.js';
import { trials } from './en/trials.js';
import { siteShell } from './en/site-shell.js';
import { siteLogs } from './en/site-logs.js';
import { dns } from './en/dns.js';
import { mail } from './en/mail.js';
import { mailboxes } from './en/mailboxes.js';
import { uploads } from './en/uploads.js';
import { userSources } from './en/user-sources.js';
import { webTools } from './en/web-tools.js';
import { wizard } from './en/wizard.js';

/** All texts of the panel in English. A translation would be another object of the same shape. */
export const en = {
  ...access,
  ...accounts,
  ...activity,
  ...advice,
  availability,
  ...changes,
  ...checklist,
  ...clustering,
  clusterMap,
  encodings,
  ...clusterPages,
  ...backups,
  ...firewall,
  ...siteBackups,
  ...recovery,
  ...siteLogs,
  ...uploads,
  ...siteShell,
  ...files,
  ...dns,
  ...mail,
  ...mailboxes,
  ...cron,
  ...databases,
  ...dashboard,
  ...frame,
  ...happenings,
  ...hosting,
  ...imports,
  ...joining,
  ...https,
  ...kinds,
  ...machines,
  ...manager,
  ...metrics,
  ...moves,
  nodeNetwork,
  overlay,
  ...people,
  rareSettings,
  ...redundancy,
  ...rolling,
  ...twoServers,
  ...services,
  ...settings,
  ...shared,
  ...siteComparison,
  ...siteImports,
  ...accountImports,
  ...sitePage,
  ...sitePhp,
  ...siteRequests,
  ...sms,
  ...smsOperation,
  smsProviders,
  ...trials,
  ...userSources,
  ...webTools,
  ...wizard,
} as const;
