/**
 * English words by which the search finds pages, besides their names in the menu. They include what other panels call
 * the same thing. They are not part of `texts`, so that they load with the search and not with the first page.
 */
export const PAGE_WORDS: Readonly<Record<string, string>> = {
  '/': 'overview home status health problems',
  '/alarms': 'alerts warnings acknowledge',
  '/alarms/notifications': 'alerts email e-mail phone snmp escalation',
  '/sites': 'websites domains virtual hosts vhosts suspend move restore deleted import plesk compare',
  '/accounts': 'customers clients owners subscriptions suspend',
  '/plans': 'packages limits quotas',
  '/account-imports': 'migrate migration transfer cpanel whm interworx',
  '/trusted-proxies': 'cloudflare cdn real ip x-forwarded-for proxy protocol',
  '/hosting': 'hosting getting started first steps wizard install packages',
  '/databases': 'mysql mariadb sql db phpmyadmin adminer dump',
  '/database-services': 'services mysql mariadb db replication standby pair',
  '/mail': 'email e-mail mx spf dkim dmarc',
  '/mail/mailboxes': 'email e-mail accounts imap pop3 webmail roundcube',
  '/mail/queue': 'email e-mail mailq deferred stuck flush',
  '/mail/trace': 'email e-mail log track delivery bounce',
  '/mail/service':
    'email e-mail webmail roundcube server smtp smarthost outgoing postfix dovecot rspamd blocked logins unblock webmail roundcube',
  '/dns': 'records domains dnssec zone editor',
  '/dns/name-servers': 'nameservers service secondary secondaries knot',
  '/backups': 'back up now s3 restic recovery kit disaster',
  '/backups/sites': 'of restore snapshots verified',
  '/backups/manager': 'of the configuration',
  '/backups/schedule': 'retention nightly time keep',
  '/services': 'virtual real servers balancer lvs ipvs backends pools health checks drain',
  '/addresses': 'virtual ips vip floating ipv4 ipv6',
  '/address-providers': 'floating failover ip cloud api',
  '/policies': 'policy schedulers round robin persistence sticky',
  '/imports': 'keepalived ipvsadm configuration',
  '/nodes': 'servers hosts machines roles maintenance',
  '/map': 'cluster picture topology diagram networks',
  '/storage': 'stores nfs disk space volumes replica',
  '/metrics': 'graphs charts traffic statistics monitoring',
  '/firewall': 'ports nftables iptables block allow ban',
  '/rolling': 'rolling restart updates',
  '/redundancy/takeover': 'ha redundancy settings status switchover handover writer roles voters quorum',
  '/redundancy/two-servers': 'ha second server wizard',
  '/redundancy/groups': 'ha redundancy standby spare',
  '/redundancy/manager-pair': 'ha standby',
  '/redundancy/heartbeats': 'ha paths',
  '/redundancy/switches': 'ha reports',
  '/sms/overview': 'dispatch gateways queue settings',
  '/sms/messages': 'send sent received inbox receipts',
  '/sms/campaigns': 'bulk',
  '/sms/groups': 'recipients',
  '/sms/opt-outs': 'unsubscribe stop',
  '/sms/usage': 'billing costs',
  '/sms/links': 'smpp smsc providers modems',
  '/sms/block-lists': 'blacklist',
  '/sms/pairs': 'gateways',
  '/events': 'history log',
  '/operations': 'tasks jobs progress',
  '/revisions': 'undo rollback history',
  '/audit': 'who',
  '/users': 'admins operators roles permissions grants reset password',
  '/tokens': 'keys',
  '/sessions': 'logins',
  '/account': 'profile password two-factor 2fa mfa totp',
  '/set-up': 'setup name quorum ip overlay network',
  '/certificate-authorities': "ssl tls certificates authorities authority ca acme let's encrypt letsencrypt autossl",
  '/service-domains': 'https ssl tls certificate panel hostname',
  '/settings/directors': 'failover vrrp connection sync',
  '/settings/kernel': 'sysctl timeouts',
  '/settings/changes': 'limits blast radius',
  '/settings/users': 'ldap active directory oidc sso single sign-on',
  '/settings/manager': 'restart diagnosis panel ssl tls certificate',
};

/** What the search says about each tab of a site, and the further words by which it finds the tab. */
export const SITE_TAB_WORDS = {
  files: {
    detail: 'File manager, SFTP and shell',
    words: 'filemanager ftps ssh accounts upload download zip unzip archive permissions chmod',
  },
  databases: { detail: 'Open, dump or import a database', words: 'mysql mariadb db phpmyadmin adminer export users' },
  mail: {
    detail: 'Mailboxes, forwarders and webmail',
    words: 'email e-mail accounts roundcube aliases catch-all autoresponder vacation out of office imap dkim spf',
  },
  domains: {
    detail: 'DNS records and HTTPS',
    words: 'ssl tls certificates zones subdomains aliases redirects password protected directories error pages',
  },
  php: { detail: 'Version, limits and page cache', words: 'php.ini memory opcache purge .htaccess apache' },
  cron: { detail: 'Scheduled jobs', words: 'cronjobs crontab tasks' },
  backups: { detail: 'Restore files and databases', words: 'snapshots back up now' },
  logs: { detail: 'Errors and requests', words: 'access php 500 502 visitors' },
  activity: { detail: 'Operations and their results', words: 'history progress' },
} as const;

/** People type a task with its verb, as in "create mailbox". These verbs fit any page. */
export const TASK_VERBS = 'add new create edit change delete remove enable disable set up configure open show the an';

/** The panel's actions begin with "Add", so "new site" is searched as "add site". */
export const withPanelVerb = (typed: string): string => typed.replace(/^(?:new|create|make) (?=\S)/i, 'add ');
