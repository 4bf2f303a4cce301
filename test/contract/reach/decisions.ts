const CHECKED = 'check-trials|policies|virtual-services|virtual-services/bulk|virtual-services/from-template';

/**
 * Why each field that may name a file, a program or a host reaches no more than its scope allows. An entry has
 * resources, separated by `|`, and then their fields. Fields that only admins can set need no entry.
 */
const DECISIONS: Readonly<Record<string, readonly string[]>> = {
  'Only admins set it (ReachRules), and root lists it on the director (AllowedChecks).': [`${CHECKED} argv file`],

  'ReachRules refuses the node itself and internal ports, and limits a grant to the ports of its service.': [
    `${CHECKED} address port`,
    'check-trials|virtual-services|virtual-services/bulk addresses ports',
    'virtual-services/from-template fromPort toPort',
    'virtual-services/real-servers address port',
    'database-services host port',
    'sites/import/compare oldAddress',
  ],

  'ReachRules refuses the node itself and internal ports, and resolveOutside refuses a name that leads to the node.': [
    'sms/accounts callbackHosts httpPort mailPort url',
    'sms/keywords|sms/links url',
    'sms/monitors host port',
  ],

  'Only public addresses and DIRECTORATE_WEBHOOK_NETWORKS are called (resolveTarget).': ['alarms/notification url'],

  'The client speaks only its own protocol, with the login that the same user enters. No grant opens the route.': [
    'account-imports|alarms/notification|mail-relays|sites/import/imap|sms/links|sms/settings host port',
    'alarms/notification receivers',
    'dns-services secondaries',
    'nodes|node-tests addresses',
    'stores|stores/examine path servers',
    'stores quotaPath',
  ],

  'The kinds program and file are refused.': ['sms/monitors argv file'],

  'It is a name in the import directory, where no link is followed. No grant opens the route.': [
    'account-imports backup',
    'databases/import file',
    'nodes/import-files/content path',
    'nodes/import-files/remove paths',
    'sites/import|sites/import/cpanel|sites/import/examine|sites/import/mail|sites/wordpress source',
  ],

  "It is used as the site's user in the site's sandbox, or inside the site's own backup or import.": [
    'account-imports paths root',
    'cron-jobs|sites/runs command',
    'sites/runs directory',
    'databases/site-dumps/import file',
    'sites|sites/bulk documentRoot',
    'sites/backups/files/examine backup path',
    'sites/backups/restore backup paths',
    'sites/files|sites/files/content|sites/files/make-directory|sites/files/unpack path',
    'sites/files/copy|sites/files/move|sites/files/pack|sites/files/remove|sites/files/set-mode paths',
  ],

  'The agent uses only a block device that is blank.': ['stores device'],

  'The gateway opens only a terminal in /dev, as its own user.': ['sms/links path'],

  'It is an address or port that the node itself takes, which is what the scope is for.': [
    `${CHECKED}|sms/monitors sourceAddress`,
    'account-imports|sites|sites/bulk virtualIp',
    'addresses|database-services|mail-services|stores address',
    'addresses publicAddress',
    'director-settings|nodes/director-settings port',
    'dns-services addresses',
    'mail-services publicAddress',
    'nodes/network/changes address device removeAddresses',
    'stores linkAddress',
  ],

  'It is only text, a filter or a number: nothing opens it or connects to it.': [
    `${CHECKED} host`,
    `${CHECKED}|sms/monitors target uri`,
    'connections server',
    'dns-services nameServers',
    'dns-zones zoneFile',
    'imports|protected-directories|redirects path',
    'mail-domains blockedAddresses',
    'mail-services/blocks/lift|own-mailbox|sites/stored-mail/erase address',
    'redirects target',
    'sites|sites/bulk canonicalHost quotaFiles',
    'alarms/notification panelUrl',
    'sites/import/compare paths',
    'sms/block-lists file',
  ],

  'It is a mail address, which Postfix reaches by SMTP.': ['mail-forwarders destinations'],
};

export const listDecidedFields = (): string[] =>
  Object.values(DECISIONS)
    .flat()
    .flatMap((entry) => {
      const [resources = '', ...fields] = entry.split(' ');
      return resources.split('|').flatMap((resource) => fields.map((field) => `${resource} ${field}`));
    });
