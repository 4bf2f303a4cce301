import {
  CATCH_ALL,
  MAIL_PORTS,
  MAIL_QUEUE_OWNER,
  MESSAGE_MAX_MEGABYTES,
  type ServedMailRelay,
  SITES_LOGIN,
  TEST_MAILBOX,
} from '#libs/contracts';
import { domainOf } from './addresses.js';
import { listClientCertificates } from './client-names.js';
import { MX_TAG, toUnforwardedAddress } from './forwards.js';
import { indexSenders, listListenAddresses, type MailPlan } from './mail-plan.js';
import { BOUNCE_DAEMON_NAME, type MailPaths, POSTSUPER_DIRECTORY } from './places.js';
import { renderPostfixPatterns } from './postfix-patterns.js';

/** The most addresses that one recipient may lead to through chains of forwarders. */
const EXPANSION_MAX = 50;

/** Renders the files of Postfix's configuration directory, by name. */
export const renderPostfixFiles = (plan: MailPlan, paths: MailPaths): Record<string, string> => ({
  'main.cf': renderMain(plan, paths),
  [`${POSTSUPER_DIRECTORY}/main.cf`]: renderQueueSettings(plan, paths),
  'master.cf': renderMaster(plan, paths),
  domains: renderTable([
    ...plan.domains
      .filter(({ acceptsMail }) => acceptsMail)
      .map(({ domain, site }) => [domain, `lmtp:unix:${paths.siteSockets}/${site.name}`] as const),
    ...plan.heldDomains.map((domain) => [domain, 'retry:4.3.0 The domain is unavailable at the moment'] as const),
  ]),
  'held-recipients': renderHeldRecipients(plan),
  'full-domains': renderTable(
    plan.domains
      .filter(({ acceptsMail, site }) => acceptsMail && site.isFull)
      .map(({ domain }) => [domain, '452 4.2.2 The domain has no space for more mail']),
  ),
  ...renderMovedDomains(plan),
  mailboxes: renderTable(plan.mailboxes.map(({ address }) => [address, 'local'])),
  routes: renderRoutes(plan),
  'blocked-recipients': renderTable(
    plan.domains
      .flatMap(({ acceptsMail, blockedAddresses = [] }) => (acceptsMail ? blockedAddresses : []))
      .filter((address) => !plan.routes.has(address) && !plan.heldAddresses.includes(address))
      .map((address) => [address, '550 5.1.1 User unknown']),
  ),
  'client-names': renderTable(listClientCertificates(plan, paths).map(({ name, path }) => [name, path])),
  senders: renderTable([...indexSenders(plan)].map(([sender, logins]) => [toKey(sender), logins.join(',')])),
  ...renderPostfixPatterns(plan),
  'relay-login': renderRelayLogin(plan.service.relay),
});

const renderTable = (rows: readonly (readonly [key: string, value: string])[]): string =>
  rows.map(([key, value]) => `${key} ${value}\n`).join('');

/** Postfix writes a catch-all as `@DOMAIN`. */
const toKey = (address: string): string => address.replace(CATCH_ALL, '');

/** Postfix does not expand an address further that leads to itself. */
function renderRoutes({ routes, mailboxes }: MailPlan): string {
  const unforwarded = mailboxes
    .filter(({ address }) => (routes.get(address)?.length ?? 0) > 1)
    .map(({ address }) => toUnforwardedAddress(address));
  return renderTable([
    ...[...routes].map(([address, destinations]) => [toKey(address), destinations.join(',')] as const),
    ...unforwarded.map((address) => [address, address] as const),
  ]);
}

/** A domain as the key stands for its catch-all, so the other addresses of that domain are listed as exceptions. */
function renderHeldRecipients({ routes, heldAddresses, heldDomains }: MailPlan): string {
  const held = new Set([...heldAddresses.map((address) => address.replace(`${CATCH_ALL}@`, '')), ...heldDomains]);
  return renderTable([
    ...[...held].map((key) => [key, '450 4.2.1 The address is unavailable at the moment'] as const),
    ...[...routes.keys()]
      .filter((address) => held.has(domainOf(address)))
      .map((address) => [address, 'DUNNO'] as const),
  ]);
}

/** Tagged mail that still waits when its domain returns matches no line here, and so reaches the mailbox. */
function renderMovedDomains({ domains, service: { relay } }: MailPlan): Record<string, string> {
  const moved = domains.filter(({ hasMoved }) => hasMoved).map(({ domain }) => domain);
  const transport = `mx:${relay === null ? '' : relayHostOf(relay)}`;
  const routes = moved.map((domain) => [`/@${domain.replaceAll('.', '[.]')}$/`, transport] as const);
  return {
    'moved-domains': renderTable(moved.map((domain) => [domain, 'OK'])),
    'mx-routes': `if /[+]${MX_TAG}@/\n${renderTable(routes)}endif\n`,
  };
}

const relayHostOf = ({ host, port }: ServedMailRelay): string => `[${host}]:${port}`;

const renderRelayLogin = (relay: ServedMailRelay | null): string =>
  relay?.login ? renderTable([[relayHostOf(relay), `${relay.login.user}:${relay.login.password}`]]) : '';

function renderOutgoing(relay: ServedMailRelay | null, directory: string): string {
  if (relay === null) return 'smtp_tls_security_level = may';
  return `relayhost = ${relayHostOf(relay)}
smtp_tls_security_level = ${relay.encryption === 'none' ? 'none' : 'secure'}
smtp_tls_wrappermode = ${relay.encryption === 'tls' ? 'yes' : 'no'}
smtp_sasl_auth_enable = ${relay.login === null ? 'no' : 'yes'}
smtp_sasl_password_maps = texthash:${directory}/relay-login
# Since Postfix 3.10, a sender's header "TLS-Required: no" would turn the check of the relay's certificate off.
tls_required_enable = no
smtp_sasl_tls_verified_security_options = noanonymous`;
}

const renderQueueSettings = ({ service }: MailPlan, paths: MailPaths): string =>
  `# Written by directorate-agent; what is changed here is overwritten.
compatibility_level = 3.6
queue_directory = ${paths.spool}
data_directory = ${paths.postfixData}
mail_owner = ${MAIL_QUEUE_OWNER}
enable_long_queue_ids = yes
myhostname = ${service.hostName}
inet_protocols = ipv4
`;

function renderMain(plan: MailPlan, paths: MailPaths): string {
  const { address, relay } = plan.service;
  const directory = paths.postfix;
  return `${renderQueueSettings(plan, paths)}
maillog_file = ${paths.postfixLog}
maillog_file_prefixes = ${paths.logs}
smtpd_banner = $myhostname ESMTP
message_size_limit = ${MESSAGE_MAX_MEGABYTES * 2 ** 20}
notify_classes =
# Dovecot 2.3 does not accept such mail, so it would be bounced.
smtputf8_enable = no

# master.cf has the address to listen on, so that Postfix's tools also work on a node without it.
inet_interfaces = loopback-only
proxy_interfaces = ${address}
# A node that has lost the role cannot use this address, so it sends nothing twice.
smtp_bind_address = ${address}
smtp_bind_address_enforce = yes
minimal_backoff_time = 60s
queue_run_delay = 60s
# Converting a message to 7 bits would break its signatures.
disable_mime_output_conversion = yes
smtp_tls_CAfile = /etc/ssl/certs/ca-certificates.crt
${renderOutgoing(relay, directory)}

# Sites run on this node, so no address is trusted.
mynetworks =
mydestination =
relay_domains =
alias_maps =
alias_database =
local_recipient_maps =
local_transport = error:5.1.1 There are no local users
virtual_mailbox_domains = texthash:${directory}/domains
virtual_mailbox_maps = texthash:${directory}/mailboxes
virtual_alias_domains = $myhostname
virtual_alias_maps = regexp:${directory}/mx-addresses, texthash:${directory}/routes, regexp:${directory}/return-addresses
lmtp_generic_maps = regexp:${directory}/original-senders
virtual_alias_expansion_limit = ${EXPANSION_MAX}
# Each site has a name of its own for Dovecot's socket, so deliveries that hang hold up no other site.
transport_maps = regexp:${directory}/mx-routes, texthash:${directory}/domains
lmtp_destination_concurrency_limit = 5
recipient_delimiter = +
propagate_unmatched_extensions =

smtpd_tls_chain_files = ${paths.certificate}
tls_server_sni_maps = texthash:${directory}/client-names
smtpd_tls_security_level = may
smtpd_tls_mandatory_protocols = >=TLSv1.2
smtpd_sasl_type = dovecot
smtpd_sasl_path = ${paths.authSocket}
smtpd_sender_login_maps = texthash:${directory}/senders
smtpd_command_filter = regexp:${directory}/commands
smtpd_helo_required = yes
disable_vrfy_command = yes
# Against SMTP smuggling (CVE-2023-51764).
smtpd_forbid_bare_newline = yes
smtpd_sender_restrictions = reject_non_fqdn_sender
smtpd_relay_restrictions = reject_unauth_destination
# If the quota of a mailbox cannot be read, its mail is accepted and waits in the queue.
smtpd_policy_service_timeout = 3s
smtpd_policy_service_default_action = DUNNO
known_recipient = reject_non_fqdn_recipient, check_recipient_access texthash:${directory}/blocked-recipients, check_recipient_access texthash:${directory}/held-recipients, reject_unlisted_recipient, check_recipient_access texthash:${directory}/full-domains, check_policy_service unix:${paths.quotaSocket}
# A domain in a table does not stand for its subdomains.
parent_domain_matches_subdomains =
untagged_recipient = check_recipient_access regexp:{{/[+]${MX_TAG}@/ 550 5.1.1 User unknown}}
smtpd_recipient_restrictions = $untagged_recipient, check_recipient_access regexp:{{/^${TEST_MAILBOX}[@+]/ 550 5.1.1 User unknown}}, $known_recipient
# Only its new provider knows the addresses of a moved domain.
submitted_recipient = $untagged_recipient, check_recipient_access texthash:${directory}/moved-domains, $known_recipient
smtpd_reject_unlisted_recipient = no
# The app servers have already checked the senders of sites.
own_sender = reject_non_fqdn_sender, check_sasl_access inline:{${SITES_LOGIN}=OK}, reject_sender_login_mismatch
# Some receivers refuse mail without Date or Message-ID.
local_header_rewrite_clients = permit_sasl_authenticated
smtpd_milters = unix:${paths.milterSocket}
# rspamd signs the bounces, too.
non_smtpd_milters = $smtpd_milters
internal_mail_filter_classes = bounce
milter_default_action = tempfail
`;
}

const SUBMISSION = [
  'smtpd_sasl_auth_enable=yes',
  'smtpd_relay_restrictions=permit_sasl_authenticated,reject',
  'smtpd_sender_restrictions=$own_sender',
  'smtpd_recipient_restrictions=$submitted_recipient',
  // Nothing needs the name of a client that logs in, and a slow reverse lookup would delay its greeting.
  'smtpd_peername_lookup=no',
  // All sites of an app server come from one address.
  'smtpd_client_connection_count_limit=80',
].map((setting) => `-o ${setting}`);

const renderListeners = (address: string): string => `${address}:${MAIL_PORTS.smtp} inet n - n - - smtpd
${address}:${MAIL_PORTS.submission} inet n - n - - smtpd -o smtpd_tls_security_level=encrypt ${SUBMISSION.join(' ')}
${address}:${MAIL_PORTS.submissions} inet n - n - - smtpd -o smtpd_tls_wrappermode=yes ${SUBMISSION.join(' ')}`;

/** The agent asks the service `check`, so that a flood of connections on port 25 does not look like a failure. */
const renderMaster = (
  { service }: MailPlan,
  paths: MailPaths,
): string => `# Written by directorate-agent; what is changed here is overwritten.
${listListenAddresses(service).map(renderListeners).join('\n')}
check unix y - n - 5 smtpd -o syslog_name=check -o smtpd_milters=
# Nothing is picked up, but "postqueue -f" fails without this service.
pickup unix n - n - 1 pickup
cleanup unix n - n - 0 cleanup -o milter_macro_daemon_name=${BOUNCE_DAEMON_NAME}
qmgr unix n - n 60 1 qmgr
tlsmgr unix - - n 1000? 1 tlsmgr
rewrite unix - - n - - trivial-rewrite
bounce unix - - n - 0 bounce
defer unix - - n - 0 bounce
trace unix - - n - 0 bounce
flush unix n - n 1000? 0 flush
proxymap unix - - n - - proxymap
smtp unix - - n - - smtp
# For moved domains. Their MX may just have returned to this server, which Postfix must not take for a loop.
mx unix - - n - - smtp -o smtp_generic_maps=regexp:${paths.postfix}/untagged-addresses -o proxy_interfaces= -o myhostname=mx.invalid -o smtp_helo_name=${service.hostName}
showq unix n - n - - showq
error unix - - n - - error
retry unix - - n - - error
lmtp unix - - n - - lmtp
anvil unix - - n - 1 anvil
scache unix - - n - 1 scache
postlog unix-dgram n - n - 1 postlogd
`;
