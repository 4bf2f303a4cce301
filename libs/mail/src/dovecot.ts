import { MAIL_QUEUE_OWNER, MESSAGE_MAX_MEGABYTES } from '#libs/contracts';
import { SITE_UIDS } from '#libs/domain';
import { listListenAddresses, type MailPlan } from './mail-plan.js';
import type { MailPaths } from './places.js';

/** Debian 12 has 2.3, and Debian 13 has 2.4. Neither reads the configuration of the other. */
export type DovecotVersion = '2.3' | '2.4';

const SPECIAL_FOLDERS = ['Drafts', 'Junk', 'Sent', 'Trash'];
/** Nothing here needs these services, and by default every local user could use their sockets. */
const OPEN_SOCKETS = { 'dns-client': 'dns-client', 'imap-urlauth-login': 'imap-urlauth', indexer: 'indexer' };

/** The message that fills a mailbox may exceed its quota, so that no accepted message has to be refused later. */
const GRACE = `${MESSAGE_MAX_MEGABYTES}M`;

/** These settings have the same names in both versions, but 2.3 wants them in the block `plugin`. */
const QUOTA_ANSWERS = `quota_status_success = DUNNO
quota_status_nouser = DUNNO
quota_status_overquota = 552 5.2.2 The mailbox is full`;

const listenFor = (path: string): string => `unix_listener ${path} {
    user = ${MAIL_QUEUE_OWNER}
    mode = 0600
  }`;

export function renderDovecot(
  { service }: MailPlan,
  paths: MailPaths,
  { version, sendmail }: { readonly version: DovecotVersion; readonly sendmail: string },
): string {
  return `${version === '2.3' ? renderFor23(paths) : renderFor24(paths)}
base_dir = ${paths.dovecotRun}
state_dir = ${paths.dovecotRun}/state
instance_name = directorate
log_path = ${paths.dovecotLog}
hostname = ${service.hostName}
postmaster_address = postmaster@${service.hostName}
protocols = imap pop3 lmtp
listen = ${listListenAddresses(service).join(', ')}
ssl = required
ssl_min_protocol = TLSv1.2
auth_mechanisms = plain login
auth_verbose = yes
first_valid_uid = ${SITE_UIDS.first}
last_valid_uid = ${SITE_UIDS.last}
default_process_limit = 1000
default_client_limit = 4100
mail_max_userip_connections = 50
# The mailboxes are on NFS.
mmap_disable = yes
mail_fsync = always
# Mail that does not fit waits in the queue, because a bounce may go to a forged sender.
quota_full_tempfail = yes
# Out-of-office replies count against the site's limit, as those of its PHP do.
sendmail_path = /usr/bin/perl ${sendmail}
namespace inbox {
  inbox = yes
${SPECIAL_FOLDERS.map((name) => `  mailbox ${name} {\n    auto = subscribe\n    special_use = \\${name}\n  }`).join('\n')}
}
service auth {
  ${listenFor(paths.authSocket)}
  unix_listener auth-userdb {
    mode = 0600
  }
}
service lmtp {
  ${listenFor(paths.lmtpSocket)}
  # Every local user may use the default socket.
  unix_listener lmtp {
    mode = 0
  }
}
${Object.entries(OPEN_SOCKETS)
  .map(([name, socket]) => `service ${name} {\n  unix_listener ${socket} {\n    mode = 0600\n  }\n}`)
  .join('\n')}
service quota-status {
  executable = quota-status -p postfix
  client_limit = 1
  ${listenFor(paths.quotaSocket)}
}
`;
}

const renderFor23 = (paths: MailPaths): string => `# Written by directorate-agent; what is changed here is overwritten.
ssl_cert = <${paths.certificate}
ssl_key = <${paths.certificate}
mail_location = maildir:~/Maildir
mail_plugins = quota
protocol imap {
  mail_plugins = quota imap_quota
}
protocol lmtp {
  mail_plugins = quota sieve
}
passdb {
  driver = passwd-file
  args = username_format=%{rip} ${paths.blockList}
  deny = yes
  # Otherwise each login from another address is logged as an unknown user, and counted as a failure.
  auth_verbose = no
}
passdb {
  driver = passwd-file
  args = username_format=%{rip}/%Lu ${paths.blockList}
  deny = yes
  auth_verbose = no
}
passdb {
  driver = passwd-file
  args = ${paths.dovecot}/passwords
}
userdb {
  driver = passwd-file
  args = ${paths.dovecot}/users
}
plugin {
quota = count:mailbox
quota_vsizes = yes
quota_grace = ${GRACE}
${QUOTA_ANSWERS}
sieve = file:${paths.sieve}/%u.sieve;bindir=~/sieve
}`;

const renderFor24 = (paths: MailPaths): string => `dovecot_config_version = 2.4.0
dovecot_storage_version = 2.4.0
# Written by directorate-agent; what is changed here is overwritten.
ssl_server_cert_file = ${paths.certificate}
ssl_server_key_file = ${paths.certificate}
# Imported mailboxes can have MD5 hashes.
auth_allow_weak_schemes = yes
mail_driver = maildir
mail_path = ~/Maildir
mail_plugins = quota
protocol imap {
  mail_plugins = quota imap_quota
}
protocol lmtp {
  mail_plugins = quota sieve
}
passdb blocked {
  driver = passwd-file
  passwd_file_path = ${paths.blockList}
  auth_username_format = %{remote_ip}
  deny = yes
  auth_verbose = no
}
passdb blocked-for-mailbox {
  driver = passwd-file
  passwd_file_path = ${paths.blockList}
  auth_username_format = %{remote_ip}/%{user | lower}
  deny = yes
  auth_verbose = no
}
passdb passwd-file {
  passwd_file_path = ${paths.dovecot}/passwords
}
userdb passwd-file {
  passwd_file_path = ${paths.dovecot}/users
}
quota mailbox {
}
quota_storage_grace = ${GRACE}
${QUOTA_ANSWERS}
sieve_script personal {
  path = ${paths.sieve}/%{user}.sieve
  active_path = ${paths.sieve}/%{user}.sieve
  bin_path = ~/sieve
}`;
