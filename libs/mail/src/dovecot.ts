import { MAIL_QUEUE_OWNER, MESSAGE_MAX_MEGABYTES, SITES_LOGIN } from '#libs/contracts';
import { SITE_UIDS } from '#libs/domain';
import { listClientCertificates } from './client-names.js';
import { type DovecotVersion, FOLDER_ESCAPE, renderNamespaces } from './dovecot-folders.js';
import { type NodeSize, renderProcesses } from './dovecot-processes.js';
import { listListenAddresses, type MailPlan } from './mail-plan.js';
import type { MailPaths } from './places.js';
import { deriveWebmailPrefix } from './webmail-login.js';

/** What the configuration depends on besides the plan. */
export interface DovecotHost extends NodeSize {
  readonly version: DovecotVersion;
}

/** Nothing here needs these services, and by default every local user could use their sockets. */
const OPEN_SOCKETS = { 'dns-client': 'dns-client', 'imap-urlauth-login': 'imap-urlauth', indexer: 'indexer' };

/** The message that fills a mailbox may exceed its quota, so that no accepted message has to be refused later. */
const GRACE = `${MESSAGE_MAX_MEGABYTES}M`;

/** These settings have the same names in both versions, but 2.3 wants them in the block `plugin`. */
const QUOTA_ANSWERS = `quota_status_success = DUNNO
quota_status_nouser = DUNNO
quota_status_overquota = 452 4.2.2 The mailbox is full`;

/** `auth_verbose_passwords` would also log the marks of right passwords, because they miss the list of blocked addresses. */
const MARK_COMMENT = `# Only failed logins get here. They are logged as the unknown user NAME/MARK, where the mark is 16 bits of the
# password's hash. That is enough for the agent to recognize a repeated password, and too little to reveal it.`;

const WEBMAIL_COMMENT = `# Webmail's prefix is removed only after the blocks were checked. It limits the wrong passwords of its clients itself.`;

const listenFor = (path: string): string => `unix_listener ${path} {
    user = ${MAIL_QUEUE_OWNER}
    mode = 0600
  }`;

const renderCertificate = (path: string, version: DovecotVersion): string =>
  version === '2.3'
    ? `ssl_cert = <${path}\nssl_key = <${path}`
    : `ssl_server_cert_file = ${path}\nssl_server_key_file = ${path}`;

export function renderDovecot(plan: MailPlan, paths: MailPaths, host: DovecotHost, sendmail: string): string {
  const [{ service }, { version }] = [plan, host];
  const prefix = deriveWebmailPrefix(service.sitesPassword);
  const clientNames = listClientCertificates(plan, paths).map(
    ({ name, path }) => `local_name ${name} {\n${renderCertificate(path, version)}\n}\n`,
  );
  return `${version === '2.3' ? renderFor23(paths, prefix) : renderFor24(paths, prefix)}
${renderCertificate(paths.certificate, version)}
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
auth_username_chars = abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_@'
auth_verbose = yes
first_valid_uid = ${SITE_UIDS.first}
last_valid_uid = ${SITE_UIDS.last}
${renderProcesses(host, version)}
mail_max_userip_connections = 50
# The mailboxes are on NFS.
mmap_disable = yes
mail_fsync = always
# Mail that does not fit waits in the queue, because a bounce may go to a forged sender.
quota_full_tempfail = yes
# Out-of-office replies count against the site's limit, as those of its PHP do.
sendmail_path = /usr/bin/perl ${sendmail}
${renderNamespaces(version)}
# After wrong passwords, Dovecot would delay all logins from that address, also those of mail(). The agent blocks instead.
service anvil {
  unix_listener anvil-auth-penalty {
    mode = 0
  }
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
${clientNames.join('')}`;
}

const renderFor23 = (
  paths: MailPaths,
  webmailPrefix: string,
): string => `# Written by directorate-agent; what is changed here is overwritten.
mail_location = maildir:~/Maildir
# Imported messages can be compressed.
mail_plugins = quota listescape zlib
protocol imap {
  mail_plugins = $mail_plugins imap_quota
}
protocol lmtp {
  mail_plugins = $mail_plugins sieve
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
${WEBMAIL_COMMENT}
passdb {
  driver = static
  username_filter = ${webmailPrefix}*
  args = user=%${webmailPrefix.length}.0u noauthenticate=yes
}
passdb {
  driver = passwd-file
  args = ${paths.dovecot}/sites-password
  username_filter = ${SITES_LOGIN}
}
# Unlike passwd-file, this driver checks passwords in several processes.
passdb {
  driver = dict
  args = ${paths.dovecot}/mailbox-passwords.conf
  username_filter = !${SITES_LOGIN}
  result_internalfail = return
}
${MARK_COMMENT}
passdb {
  driver = static
  args = user=%{original_user}/%4Mw noauthenticate=yes
}
passdb {
  driver = passwd-file
  args = ${paths.dovecot}/sites-password
}
userdb {
  driver = passwd-file
  args = ${paths.dovecot}/users
}
plugin {
listescape_char = ${FOLDER_ESCAPE}
quota = count:mailbox
quota_vsizes = yes
quota_grace = ${GRACE}
${QUOTA_ANSWERS}
sieve = file:${paths.sieve}/%u.sieve;bindir=~/sieve
}`;

const renderFor24 = (paths: MailPaths, webmailPrefix: string): string => `dovecot_config_version = 2.4.0
dovecot_storage_version = 2.4.0
# Written by directorate-agent; what is changed here is overwritten.
# Imported mailboxes can have MD5 hashes.
auth_allow_weak_schemes = yes
mail_driver = maildir
mail_path = ~/Maildir
mailbox_list_storage_escape_char = ${FOLDER_ESCAPE}
# Imported messages can be compressed.
mail_plugins = quota mail_compress
protocol imap {
  mail_plugins = quota mail_compress imap_quota
}
protocol lmtp {
  mail_plugins = quota mail_compress sieve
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
${WEBMAIL_COMMENT}
passdb webmail {
  driver = static
  username_filter = ${webmailPrefix}*
  fields {
    user = %{user | substr(${webmailPrefix.length})}
    noauthenticate = yes
  }
}
passdb sites {
  driver = passwd-file
  passwd_file_path = ${paths.dovecot}/sites-password
  username_filter = ${SITES_LOGIN}
}
passdb mailboxes {
  driver = passwd-file
  passwd_file_path = ${paths.dovecot}/mailbox-passwords
  username_filter = !${SITES_LOGIN}
  use_worker = yes
  result_internalfail = return
}
${MARK_COMMENT}
passdb mark {
  driver = static
  fields {
    user = %{original_user}/%{password | md5 | substr(0, 2)}
    noauthenticate = yes
  }
}
passdb marked {
  driver = passwd-file
  passwd_file_path = ${paths.dovecot}/sites-password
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
