export { domainOf, localPartOf, toAsciiAddress } from './addresses.js';
export { renderAutoconfig } from './autoconfig.js';
export { clientNameOf, listClientRecords } from './client-names.js';
export { CPANEL_MAIL_FILE, hasCpanelFilters, readCpanelMail } from './cpanel-mail.js';
export { createDkimKey, listHostRecords, listMailRecords } from './dns-records.js';
export { listFailedLogins, renderBlockedAddresses } from './dovecot-accounts.js';
export { type DovecotVersion, toFolderDirectory } from './dovecot-folders.js';
export { imapSessionLimitOf, type NodeSize } from './dovecot-processes.js';
export { PUBLIC_CA_FILE, renderImapClient, splitImapFolder } from './imap-client.js';
export { type MailFile, type MailProgram, renderMailFiles } from './mail-files.js';
export { RSPAMD_WORKERS } from './rspamd.js';
export {
  listListenAddresses,
  type MailPlan,
  type MailSite,
  planMail,
  mayForward,
  planHeldRoutes,
} from './mail-plan.js';
export {
  DKIM_SELECTOR,
  type MailPlaces,
  mailboxHomeOf,
  mailPathsOf,
  type MailPaths,
  QUEUE_DIRECTORIES,
  RSPAMD_DIRECTORIES,
} from './places.js';
export { listMailNeeds, POSTFIX_MASTER } from './packages.js';
export { MessageTrace, readQueueLine } from './postfix-output.js';
export { checkMailDomain, checkMailHost, findUnpublishedKey } from './check/check-delivery.js';
export { DELIVERY_STATES, DELIVERY_TOPICS, type DeliveryFinding, type SendingHost } from './check/findings.js';
export { findMovedDomains } from './check/moved-domains.js';
export { deriveWebmailPrefix } from './webmail-login.js';
