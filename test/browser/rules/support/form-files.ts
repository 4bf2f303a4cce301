/**
 * The files of the panel that change settings, each with the title of a form in `edit-forms.ts` that uses it.
 */
export const WALKED_FILES: Readonly<Record<string, string>> = {
  'changes/edits.ts': 'virtual-service',
  'kinds/fields-form.tsx': 'cron-job',
  'load-balancing/dialogs/service-dialogs.tsx': 'virtual-service',
  'load-balancing/servers/server-dialogs.tsx': 'real-server',
  'pages/access/sources/use-saving-sources.ts': 'user sources: LDAP',
  'pages/access/users/user-confirmations.tsx': 'user: disable',
  'pages/access/users/user-form.tsx': 'user',
  'pages/accounts/state-dialog.tsx': 'account: suspend',
  'pages/administration/manager/tls-level-card.tsx': 'manager',
  'pages/changes/change-control.tsx': 'change control',
  'pages/databases/database-services.tsx': 'database-service',
  'pages/dns/record-dialog.tsx': 'dns-zone: record',
  'pages/dns/zone-form.tsx': 'dns-zone',
  'pages/https/certificate-authorities.tsx': 'certificate-authority',
  'pages/load-balancing/addresses/address-dialog.tsx': 'address',
  'pages/load-balancing/addresses/provider-form.tsx': 'address-provider',
  'pages/load-balancing/director-settings/balancing-switch.tsx': 'director-settings: stop',
  'pages/load-balancing/director-settings/directors.tsx': 'director-settings: timeouts',
  'pages/load-balancing/director-settings/failover.tsx': 'director-settings: isOn',
  'pages/load-balancing/director-settings/kernel-settings.tsx': 'director-settings: kernel',
  'pages/load-balancing/director-settings/use-director-settings.ts': 'director-settings: sync',
  'pages/load-balancing/director-settings/vrrp-dialog.tsx': 'director-settings: VRRP',
  'pages/load-balancing/policies/policy-form.tsx': 'policy',
  'pages/monitoring/alarms/notification-dialog.tsx': 'notification',
  'pages/monitoring/webhooks/webhook-form.tsx': 'webhook',
  'pages/monitoring/webhooks/webhooks.tsx': 'webhook: turn on',
  'pages/nodes/edit-dialog.tsx': 'node',
  'pages/nodes/firewall/settings-dialog.tsx': 'firewall',
  'pages/nodes/node/node.tsx': 'node',
  'pages/nodes/setup.tsx': 'cluster',
  'pages/redundancy/group-dialog.tsx': 'redundancy-group',
  'pages/redundancy/settings-dialog.tsx': 'redundancy',
  'pages/sites/php/page-cache-card.tsx': 'site: page cache',
  'pages/sites/php/php-dialogs.tsx': 'site: PHP',
  'pages/sites/requests/requests-dialog.tsx': 'site: requests',
  'pages/sites/rolling-apply.tsx': 'cluster: rolling changes',
  'pages/sites/shell/shell-card.tsx': 'site: shell',
  'pages/sites/site-change.tsx': 'site: certificate',
  'pages/sites/site-dialog.tsx': 'site',
  'pages/sites/uploads/upload-account-form.tsx': 'upload-account',
  'pages/sms/accounts.tsx': 'sms-account',
  'pages/sms/block-lists.tsx': 'sms-block-list',
  'pages/sms/groups.tsx': 'sms-group',
  'pages/sms/keywords.tsx': 'sms-keyword',
  'pages/sms/link-form.tsx': 'sms-link',
  'pages/sms/monitors.tsx': 'sms-monitor',
  'pages/sms/pairs.tsx': 'sms-pair',
  'pages/sms/routes.tsx': 'sms-route',
  'pages/sms/settings-dialog.tsx': 'sms-settings',
  'pages/storage/change-dialog.tsx': 'store: size',
  'pages/storage/edit-dialog.tsx': 'store',
  'pages/storage/replica-dialog.tsx': 'store: replica',
  'pages/web-tools/tool-card.tsx': 'service-domain: web tool',
};

const ACTION = 'It is an action without an input.';

/** The other files that change settings, each with the reason why the walk leaves it out. */
export const UNWALKED_FILES: Readonly<Record<string, string>> = {
  'api/account-imports.ts': 'It corrects the plan of an import, which needs a backup of another server.',
  'load-balancing/drains/drains.tsx': ACTION,
  'pages/access/users/user-grants.tsx': 'It edits a list of permissions, which the specs in test/browser/access try.',
  'pages/administration/manager/certificate-dialog.tsx': 'It uploads a certificate, and shows no saved value.',
  'pages/backups/cluster/destination-dialog.tsx': 'Saving contacts the destination, which needs a real agent.',
  'pages/load-balancing/policies/make-default-dialog.tsx': ACTION,
  'pages/redundancy/fence-dialog.tsx':
    'It appears only for a writer role with two voters, and always needs the password.',
  'pages/redundancy/pair-dialog.tsx': 'It needs a second manager.',
  'pages/redundancy/tie-breaker.tsx': 'It appears only for a writer role with two voters.',
  'pages/sites/bulk-actions.tsx': ACTION,
  'pages/sms/links-table.tsx': 'It appears only while a real gateway holds the link.',
  'ui/maintenance/extend-dialog.tsx': 'It prolongs a maintenance that is under way.',
};

/** The files that may send a request without `api`, which makes a repeated request act once. */
export const FILES_WITH_OWN_REQUESTS: Readonly<Record<string, string>> = {
  'api/client.ts': 'It defines `api`.',
  'api/files.ts': 'Uploads report their progress. A repeated upload writes the same file.',
  'ui/missing-module.ts': 'It only reads.',
};
