export {
  ADDRESS_PROVIDERS_MAX,
  type AddressProvider,
  type ObservedRouting,
  PROVIDER_NETWORKS_MAX,
  type RoutedNetwork,
  ROUTING_FAULTS,
  type RoutingFault,
} from './address-providers.js';
export * from './values.js';
export * from './kept-names.js';
export * from './plain-fields.js';
export * from './site-settings.js';
export * from './account-import.js';
export * from './packages.js';
export * from './peers.js';
export * from './health-check.js';
export * from './backup-destination.js';
export * from './backups.js';
export * from './restore-steps.js';
export * from './recovery.js';
export * from './backup-verification.js';
export * from './check-transport.js';
export * from './pool.js';
export * from './database-standby.js';
export type { ClusterPortsSection, OpenPorts } from './cluster-ports.js';
export * from './databases.js';
export * from './director-settings.js';
export * from './failover.js';
export * from './firewall.js';
export * from './redundancy/arbiter.js';
export * from './redundancy/manager-pair.js';
export * from './redundancy/partnership.js';
export * from './redundancy/standby-data.js';
export * from './redundancy/writer-roles.js';
export * from './storage.js';
export * from './htaccess.js';
export { HTACCESS_EFFECTS, MAX_HTACCESS_NOTES } from './htaccess-notes.js';
export * from './mail-relay.js';
export * from './mail.js';
export * from './mailboxes.js';
export * from './site-php.js';
export * from './site-requests.js';
export * from './site-runs.js';
export * from './site-files.js';
export * from './zip-encodings.js';
export * from './sites.js';
export * from './challenges.js';
export * from './cpanel.js';
export * from './cron.js';
export * from './cron-schedule.js';
export * from './sms/sms-configuration.js';
export * from './sms/gateway-file.js';
export * from './sms/host-monitors.js';
export * from './sms/sms-journal.js';
export * from './sms/sms-messages.js';
export * from './sms/sms-peers.js';
export * from './sms/journal-frames.js';
export * from './sections.js';
export * from './shared-lists.js';
export * from './machine-state.js';
export * from './check-trial.js';
export * from './nfs-export.js';
export * from './site-import.js';
export * from './site-logs.js';
export * from './overlay.js';
export * from './package-sets.js';
export * from './page-purges.js';
export * from './commands.js';
export * from './statistics.js';
export * from './reports.js';
export * from './applied.js';
export * from './report-stream.js';
export * from './node-load.js';
export * from './join.js';
export * from './path-probes.js';
export * from './leaving.js';
export * from './alarm-ways.js';
export * from './manager-watchdog.js';
export * from './nat.js';
export * from './trusted-proxies.js';
export * from './uploads.js';
export * from './no-mail-group.js';
export * from './wordpress.js';
export * from './dns.js';
export * from './web-tools.js';
export * from './network-settings.js';
export {
  type ObservedRouterCheck,
  ROUTER_CHECKS_MAX,
  routerCheckResult,
  type RouterCheckResult,
} from './router-check.js';
