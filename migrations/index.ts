import { Foundation1795000000000 } from './1795000000000-foundation.js';
import { Fleet1795000001000 } from './1795000001000-fleet.js';
import { LoadBalancer1795000002000 } from './1795000002000-load-balancer.js';
import { ChangeControl1795000003000 } from './1795000003000-change-control.js';
import { Imports1795000004000 } from './1795000004000-imports.js';
import { Statistics1795000005000 } from './1795000005000-statistics.js';
import { Access1795000006000 } from './1795000006000-access.js';
import { Maintenance1795000007000 } from './1795000007000-maintenance.js';
import { Reads1796000001000 } from './1796000001000-reads.js';
import { JoinRequests1796000002000 } from './1796000002000-join-requests.js';
import { DrainedServices1796000005000 } from './1796000005000-drained-services.js';
import { KernelForms1797545300000 } from './1797545300000-kernel-forms.js';
import { EventEchoes1797546114000 } from './1797546114000-event-echoes.js';
import { ListTimes1797547132000 } from './1797547132000-list-times.js';
import { LongEpoch1797547740000 } from './1797547740000-long-epoch.js';
import { UnaskedAddresses1797547800000 } from './1797547800000-unasked-addresses.js';
import { ConfigurationEvents1797551225761 } from './1797551225761-configuration-events.js';
import { ServicesOfManyPorts1797551300000 } from './1797551300000-services-of-many-ports.js';
import { OperationWarnings1797612609000 } from './1797612609000-operation-warnings.js';
import { PreparationChanges1797613400000 } from './1797613400000-preparation-changes.js';
import { ServerCheckPath1797613432000 } from './1797613432000-server-check-path.js';
import { ManagerLease1797823200000 } from './1797823200000-manager-lease.js';
import { LeftOutSections1797826228000 } from './1797826228000-left-out-sections.js';
import { UserSources1797846000000 } from './1797846000000-user-sources.js';
import { ManagerSettings1797847200000 } from './1797847200000-manager-settings.js';
import { Hosting1797847260000 } from './1797847260000-hosting.js';
import { SiteNodes1797861600000 } from './1797861600000-site-nodes.js';
import { NodeUsage1797865200000 } from './1797865200000-node-usage.js';
import { SiteMoves1797866400000 } from './1797866400000-site-moves.js';
import { OutsideMoves1797868000000 } from './1797868000000-outside-moves.js';
import { SiteGrants1797869000000 } from './1797869000000-site-grants.js';
import { SmsConfiguration1797940000000 } from './1797940000000-sms-configuration.js';
import { SmsJournal1797950000000 } from './1797950000000-sms-journal.js';
import { AlarmNotification1797960000000 } from './1797960000000-alarm-notification.js';
import { CommonPauses1798159548000 } from './1798159548000-common-pauses.js';
import { SiteRolls1798160297000 } from './1798160297000-site-rolls.js';
import { SmsRebalance1798162059000 } from './1798162059000-sms-rebalance.js';
import { Arbiter1798164107000 } from './1798164107000-arbiter.js';
import { WriterRoles1798164157000 } from './1798164157000-writer-roles.js';
import { RedundancyGroups1798164221000 } from './1798164221000-redundancy-groups.js';
import { ManagerPair1798164289000 } from './1798164289000-manager-pair.js';
import { AlarmWays1798165277000 } from './1798165277000-alarm-ways.js';
import { SmsClaims1798177577000 } from './1798177577000-sms-claims.js';
import { SmsTally1798177578000 } from './1798177578000-sms-tally.js';
import { SmsLinkTerms1798177969000 } from './1798177969000-sms-link-terms.js';
import { SmsPairs1798177970000 } from './1798177970000-sms-pairs.js';
import { OpenFiles1798178192000 } from './1798178192000-open-files.js';
import { FenceDevices1798180191000 } from './1798180191000-fence-devices.js';
import { SmsStatistics1798180837000 } from './1798180837000-sms-statistics.js';
import { StoreReplica1798181952000 } from './1798181952000-store-replica.js';
import { Watch1798239110000 } from './1798239110000-watch.js';
import { SmsParts1798300001000 } from './1798300001000-sms-parts.js';
import { SmsReceived1798300002000 } from './1798300002000-sms-received.js';
import { SiteRights1798300003000 } from './1798300003000-site-rights.js';
import { AllScopesTokens1798300005000 } from './1798300005000-all-scopes-tokens.js';
import { SiteDomainsAround1798300006000 } from './1798300006000-site-domains-around.js';
import { FailoverCounts1798400006000 } from './1798400006000-failover-counts.js';
import { FlappingAlarms1798400006100 } from './1798400006100-flapping-alarms.js';
import { RollingRun1798500002000 } from './1798500002000-rolling-run.js';
import { SiteObjects1798500003000 } from './1798500003000-site-objects.js';
import { SharedObjects1798500004000 } from './1798500004000-shared-objects.js';
import { ChangedRows1798500004100 } from './1798500004100-changed-rows.js';
import { SiteObjectTriggers1798500004150 } from './1798500004150-site-object-triggers.js';
import { SitePhp1798500010000 } from './1798500010000-site-php.js';
import { MailRelay1798500011000 } from './1798500011000-mail-relay.js';
import { Databases1798500020000 } from './1798500020000-databases.js';
import { AutomaticHttps1798500030000 } from './1798500030000-automatic-https.js';
import { ServiceDomains1798500030100 } from './1798500030100-service-domains.js';
import { UploadIdentity1798500040000 } from './1798500040000-upload-identity.js';
import { OpenCommands1798500050000 } from './1798500050000-open-commands.js';
import { SiteTraffic1798500060000 } from './1798500060000-site-traffic.js';
import { BackupSchedule1798500070000 } from './1798500070000-backup-schedule.js';
import { SiteApache1798500080000 } from './1798500080000-site-apache.js';
import { CustomerRole1798500090000 } from './1798500090000-customer-role.js';
import { SmsSpool1798600000000 } from './1798600000000-sms-spool.js';
import { SmsOptions1798600010000 } from './1798600010000-sms-options.js';
import { SmsCampaigns1798600020000 } from './1798600020000-sms-campaigns.js';
import { Dns1798700000000 } from './1798700000000-dns.js';
import { Mail1798700010000 } from './1798700010000-mail.js';
import { HaRun1798800000000 } from './1798800000000-ha-run.js';
import { RoleTies1798900000000 } from './1798900000000-role-ties.js';
import { StoreQuotaPath1798920000000 } from './1798920000000-store-quota-path.js';
import { SiteShortTags1799000400000 } from './1799000400000-site-short-tags.js';
import { TableChanges1799000500000 } from './1799000500000-table-changes.js';
import { EventState1799000600000 } from './1799000600000-event-state.js';
import { BackupDestination1799100100000 } from './1799100100000-backup-destination.js';
import { Rehearsal1799100200000 } from './1799100200000-rehearsal.js';
import { BackupVerification1799100300000 } from './1799100300000-backup-verification.js';
import { Recovery1799100400000 } from './1799100400000-recovery.js';
import { CommandOrder1799100550000 } from './1799100550000-command-order.js';
import { MailPlacement1799100700000 } from './1799100700000-mail-placement.js';
import { NodeAddresses1799200000000 } from './1799200000000-node-addresses.js';
import { AddressProvider1799300000000 } from './1799300000000-address-provider.js';
import { Overlay1799400000000 } from './1799400000000-overlay.js';
import { TrustedProxies1799600000000 } from './1799600000000-trusted-proxies.js';
import { PublicAddresses1799600100000 } from './1799600100000-public-addresses.js';
import { Firewall1799700000000 } from './1799700000000-firewall.js';
import { PageCache1799800000000 } from './1799800000000-page-cache.js';
import { SiteReplacements1799800000100 } from './1799800000100-site-replacements.js';
import { SiteShell1799810000000 } from './1799810000000-site-shell.js';
import { SiteRequestSettings1799820000000 } from './1799820000000-site-request-settings.js';
import { OwnerLimits1799830000000 } from './1799830000000-owner-limits.js';
import { Accounts1799900000000 } from './1799900000000-accounts.js';
import { MailHostKeys1799910000000 } from './1799910000000-mail-host-keys.js';
import { OrderBudget1799930000000 } from './1799930000000-order-budget.js';
import { SmsWarnings1799940000000 } from './1799940000000-sms-warnings.js';
import { AccountImports1799950000000 } from './1799950000000-account-imports.js';
import { PasswordResets1799970000000 } from './1799970000000-password-resets.js';
import { SiteActivity1799980000000 } from './1799980000000-site-activity.js';
import { OptOutPlans1799990000000 } from './1799990000000-opt-out-plans.js';
import { EndingAccess1800020000000 } from './1800020000000-ending-access.js';
import { EndedProcesses1800050000000 } from './1800050000000-ended-processes.js';
import { SiteRestores1800050100000 } from './1800050100000-site-restores.js';
import { SiteDirectSmtp1800060000000 } from './1800060000000-site-direct-smtp.js';
import { SiteSettingsHistory1800060001000 } from './1800060001000-site-settings-history.js';
import { UnprovenDomains1800070000000 } from './1800070000000-unproven-domains.js';
import { MailboxGenerations1800070001000 } from './1800070001000-mailbox-generations.js';
import { BackupCredentials1800090000000 } from './1800090000000-backup-credentials.js';
import { WebmailErasures1800090001000 } from './1800090001000-webmail-erasures.js';
import { AbandonedDestination1800090002000 } from './1800090002000-abandoned-destination.js';
import { MovedMailDomains1800090003000 } from './1800090003000-moved-mail-domains.js';
import { OperationNotes1800095000000 } from './1800095000000-operation-notes.js';
import { UpgradePackages1800100000000 } from './1800100000000-upgrade-packages.js';
import { RevisionStages1800110000000 } from './1800110000000-revision-stages.js';
import { QueuedCommands1800120000000 } from './1800120000000-queued-commands.js';
import { UnsentAlarms1800130000000 } from './1800130000000-unsent-alarms.js';

/** Every change of the schema in order; a released one is never edited. */
export const MIGRATIONS = [
  Foundation1795000000000,
  Fleet1795000001000,
  LoadBalancer1795000002000,
  ChangeControl1795000003000,
  Imports1795000004000,
  Statistics1795000005000,
  Access1795000006000,
  Maintenance1795000007000,
  Reads1796000001000,
  JoinRequests1796000002000,
  DrainedServices1796000005000,
  KernelForms1797545300000,
  EventEchoes1797546114000,
  ListTimes1797547132000,
  LongEpoch1797547740000,
  UnaskedAddresses1797547800000,
  ConfigurationEvents1797551225761,
  ServicesOfManyPorts1797551300000,
  OperationWarnings1797612609000,
  PreparationChanges1797613400000,
  ServerCheckPath1797613432000,
  ManagerLease1797823200000,
  LeftOutSections1797826228000,
  UserSources1797846000000,
  ManagerSettings1797847200000,
  Hosting1797847260000,
  SiteNodes1797861600000,
  NodeUsage1797865200000,
  SiteMoves1797866400000,
  OutsideMoves1797868000000,
  SiteGrants1797869000000,
  SmsConfiguration1797940000000,
  SmsJournal1797950000000,
  AlarmNotification1797960000000,
  CommonPauses1798159548000,
  SiteRolls1798160297000,
  SmsRebalance1798162059000,
  Arbiter1798164107000,
  WriterRoles1798164157000,
  RedundancyGroups1798164221000,
  ManagerPair1798164289000,
  AlarmWays1798165277000,
  SmsClaims1798177577000,
  SmsTally1798177578000,
  SmsLinkTerms1798177969000,
  SmsPairs1798177970000,
  OpenFiles1798178192000,
  FenceDevices1798180191000,
  SmsStatistics1798180837000,
  StoreReplica1798181952000,
  Watch1798239110000,
  SmsParts1798300001000,
  SmsReceived1798300002000,
  SiteRights1798300003000,
  AllScopesTokens1798300005000,
  SiteDomainsAround1798300006000,
  FailoverCounts1798400006000,
  FlappingAlarms1798400006100,
  RollingRun1798500002000,
  SiteObjects1798500003000,
  SharedObjects1798500004000,
  ChangedRows1798500004100,
  SiteObjectTriggers1798500004150,
  SitePhp1798500010000,
  MailRelay1798500011000,
  Databases1798500020000,
  AutomaticHttps1798500030000,
  ServiceDomains1798500030100,
  UploadIdentity1798500040000,
  OpenCommands1798500050000,
  SiteTraffic1798500060000,
  BackupSchedule1798500070000,
  SiteApache1798500080000,
  CustomerRole1798500090000,
  SmsSpool1798600000000,
  SmsOptions1798600010000,
  SmsCampaigns1798600020000,
  Dns1798700000000,
  Mail1798700010000,
  HaRun1798800000000,
  RoleTies1798900000000,
  StoreQuotaPath1798920000000,
  SiteShortTags1799000400000,
  TableChanges1799000500000,
  EventState1799000600000,
  BackupDestination1799100100000,
  Rehearsal1799100200000,
  BackupVerification1799100300000,
  Recovery1799100400000,
  CommandOrder1799100550000,
  MailPlacement1799100700000,
  NodeAddresses1799200000000,
  AddressProvider1799300000000,
  Overlay1799400000000,
  TrustedProxies1799600000000,
  PublicAddresses1799600100000,
  Firewall1799700000000,
  PageCache1799800000000,
  SiteReplacements1799800000100,
  SiteShell1799810000000,
  SiteRequestSettings1799820000000,
  OwnerLimits1799830000000,
  Accounts1799900000000,
  MailHostKeys1799910000000,
  OrderBudget1799930000000,
  SmsWarnings1799940000000,
  AccountImports1799950000000,
  PasswordResets1799970000000,
  SiteActivity1799980000000,
  OptOutPlans1799990000000,
  EndingAccess1800020000000,
  EndedProcesses1800050000000,
  SiteRestores1800050100000,
  SiteDirectSmtp1800060000000,
  SiteSettingsHistory1800060001000,
  UnprovenDomains1800070000000,
  MailboxGenerations1800070001000,
  BackupCredentials1800090000000,
  WebmailErasures1800090001000,
  AbandonedDestination1800090002000,
  MovedMailDomains1800090003000,
  OperationNotes1800095000000,
  UpgradePackages1800100000000,
  RevisionStages1800110000000,
  QueuedCommands1800120000000,
  UnsentAlarms1800130000000,
];
