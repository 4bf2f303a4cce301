import type { AlarmCode } from './alarm.js';

/** Instructions for the admin on call, shown with every alarm of one code. */
export interface Runbook {
  readonly meaning: string;
  /** What visitors notice, and what else does not work while the alarm is raised. */
  readonly effect: string;
  /** What to do, in order. */
  readonly steps: readonly string[];
}

export const RUNBOOKS: Readonly<Record<AlarmCode, Runbook>> = {
  'backup-overdue': {
    meaning: 'The nightly backup of the manager has not been made, or not been copied, for several days.',
    effect: 'No effect yet. If the manager is lost, all changes since the last backup are lost too.',
    steps: [
      'On the manager, run "directorate-manager backup --scheduled". It makes a backup or prints why it cannot.',
      'Check that the timer is active: systemctl list-timers directorate-backup.timer',
      'If the disk is full, free some space or lower DIRECTORATE_BACKUPS_KEPT.',
    ],
  },
  'certificate-authority': {
    meaning:
      'For an hour, an ACME certificate authority has been unreachable or has refused the account. Or its rate limits make sites wait for more than a day.',
    effect: 'Existing certificates stay valid. Orders and renewals go to the other certificate authorities, or wait.',
    steps: [
      'Read the reason with "directorate certificate-authorities list".',
      'Check that the manager can reach the directory URL, and that the EAB key is correct if the CA needs one.',
      'If the CA is down or its limits are used up, add another one with "directorate certificate-authorities add".',
    ],
  },
  'certificate-expiry': {
    meaning: 'A certificate expires soon, or has expired, and was not renewed automatically.',
    effect:
      'No effect until the date in the alarm. After that date, connections to the node or server that uses the certificate fail.',
    steps: [
      'Follow the hint in the alarm. It names the file and says who needs write access to it.',
      'For a node certificate, check that the agent is running and has the same version as the manager. Then run "directorate-agent doctor" on the node.',
      'Check that the clocks of the manager and the node are correct.',
    ],
  },
  'copied-machine': {
    meaning:
      'Two machines are using the identity of the same node. This happens when a virtual machine is cloned or its disk is moved.',
    effect:
      'The original keeps serving. The manager ignores the copy, but the copy may be using the same IP addresses.',
    steps: [
      'Find both machines by the addresses in the alarm, and decide which one should be the node.',
      'If the new machine replaces the original, power off the original and run "directorate-agent take-over" on the new one.',
      'If the new machine is a copy, run "directorate-agent leave" on it, then add it as a separate node.',
    ],
  },
  'drain-deadline': {
    meaning: 'A draining server still has clients at the deadline, and the drain is not allowed to disconnect them.',
    effect:
      'Existing clients stay connected and the server gets no new ones. Anything that waits for the drain to finish keeps waiting.',
    steps: [
      'Check which clients remain: run "directorate drains list", or open the drain on the page of the service.',
      'Keep waiting, or disconnect the clients with "directorate drains set-mode ID immediate".',
      'To put the server back in service instead, run "directorate drains cancel ID".',
    ],
  },
  'heartbeat-path': {
    meaning: 'Two running nodes are not receiving each other’s heartbeats on one of their networks.',
    effect: 'This alone causes no failover, but one more fault may isolate a node.',
    steps: [
      'Run "directorate redundancy heartbeats" to see which addresses are unreachable, and from which nodes.',
      'If no node receives heartbeats from an address, check the cable and the switch port of the node that has it.',
      'If heartbeats have never arrived from that address, check the firewalls between the nodes.',
    ],
  },
  'hostile-script': {
    meaning:
      'A node blocked the command queue (Redis) for all other nodes by running a script that the Directorate agent never sends.',
    effect:
      'The node is quarantined and can no longer use the queue. It keeps serving visitors with its current configuration, but receives no changes.',
    steps: [
      'Treat the node as compromised until you know otherwise. Check who has root access to it and which processes are running.',
      'If the node is clean, run "directorate nodes readmit NAME".',
      'If it is not, run "directorate nodes remove NAME --force" and reinstall the operating system.',
    ],
  },
  'invalid-reports': {
    meaning: 'A node is sending reports that the manager cannot read, or far more events than the manager can list.',
    effect:
      'Visitors are not affected. The dropped reports are missing from the status, statistics and events of this node.',
    steps: [
      'Compare the versions with "directorate nodes list" and "directorate --version". Install the same version on the node and the manager.',
      'If the node sends too many events, its latest events show what keeps changing. Fix that; the cause is often a health check that is too strict.',
    ],
  },
  'maintenance-overdue': {
    meaning: 'The planned maintenance time is over, and the node is still in maintenance.',
    effect: 'The other servers handle this node’s share of the traffic.',
    steps: [
      'Ask the person who started the maintenance. The page of the node shows their name and the reason.',
      'End the maintenance with "directorate maintenance end NODE", or extend it with "directorate maintenance update NODE --for 2h".',
    ],
  },
  'ha-stopped': {
    meaning: 'The run that pairs two servers, or replaces one, has stopped because a step failed or took too long.',
    effect: 'The finished steps stay in effect. The cluster may not survive the loss of a server yet.',
    steps: [
      'Read the cause with "directorate ha status", and fix it.',
      'Continue with "directorate ha resume", or give the run up with "directorate ha cancel".',
    ],
  },
  'recovery-incomplete': {
    meaning: 'Some data of a lost store or database service could not be restored from the backups.',
    effect: 'The affected sites stay unavailable, and their mail waits. Their last backups are kept.',
    steps: [
      'Fix the cause that the alarm names, and run "directorate nodes recover" again.',
      'If a backup is damaged, add --day to use an earlier one.',
      'If no backup is usable, add --accept-data-loss. The affected directories and databases then start empty.',
    ],
  },
  'rolling-stopped': {
    meaning: 'A rolling reboot or upgrade has stopped at a node, because a step failed or took too long.',
    effect: 'The remaining nodes have not been touched. The node at which the run stopped may still be in maintenance.',
    steps: [
      'Read the cause with "directorate rolling status", and fix it.',
      'Continue with "directorate rolling resume", or give the run up with "directorate rolling cancel".',
    ],
  },
  'address-immovable': {
    meaning: 'The network does not let a virtual IP or the address of a writer role move, or that has not been proven.',
    effect: 'A standby still takes the address over, but clients may not reach it there.',
    steps: [
      'Run "directorate redundancy status", which names each address and the cause.',
      'If a provider routes the address, add or repair its address provider.',
      'Otherwise run "directorate directors drill" or "directorate redundancy drill". Clients are cut off during the drill if the router does not follow.',
    ],
  },
  'router-check': {
    meaning: "The router answers a ping from the node's own address, but not one from a moving address that it holds.",
    effect: 'Clients behind the router probably cannot reach that address.',
    steps: [
      'Clear the address from the ARP or neighbour cache of the router.',
      'If the router ignores gratuitous ARP, run "directorate director-settings update --failover-virtual-mac on", or for a writer role "directorate redundancy update --virtual-mac on".',
      'If the virtual MAC is already on, check that the switch or hypervisor allows it on the port of every node.',
    ],
  },
  'address-provider': {
    meaning: 'A node cannot use the API of an address provider, or the provider routed an address to the wrong server.',
    effect:
      'An address that is routed to the wrong server may not answer. Otherwise, the next failover may move no traffic.',
    steps: [
      'Run "directorate address-providers list", which names the cause.',
      'Replace a rejected token or password with "directorate address-providers update".',
      "While the API is down, move the address to its holder in the provider's console.",
    ],
  },
  'node-clock': {
    meaning: "The node's clock differs from the manager's by more than two seconds.",
    effect: 'Cron jobs run at the wrong time, and certificates and DNSSEC signatures can count as invalid.',
    steps: [
      'Run "timedatectl" on the node and on the manager, to see which clock is not synchronised.',
      'Install chrony there, and let it reach a time server by UDP port 123.',
    ],
  },
  'bond-degraded': {
    meaning: 'A network bond of the node has lost the link of a member, or has only one member.',
    effect: 'The next failure of a cable or a switch may cut the node off.',
    steps: [
      'Run "cat /proc/net/bonding/*" on the node to see the state of each member.',
      'Check the cable and the switch port. If a member is missing, "dmesg" shows what happened to its network card.',
    ],
  },
  'overlay-link': {
    meaning: 'The node cannot set the overlay network up, or does not reach a running node through it.',
    effect: 'Balancing, NFS, replication and database connections between these nodes fail.',
    steps: [
      'Run "directorate overlay show" to see which nodes are affected.',
      "Allow UDP port 7485 between all nodes, in their own firewalls and in the provider's.",
      'Run "ip netns exec directorate-overlay wg" on the node to see the address and the last handshake of each peer.',
    ],
  },
  'manager-backup': {
    meaning:
      "The manager's backup at the cluster's destination has failed or has not started, or its repository is damaged.",
    effect: 'No effect yet. A recovery would lack the sites and the changes since the last good backup.',
    steps: [
      'Fix the cause that the alarm names. The host of the active manager must reach the destination itself.',
      'Read the log on that host: journalctl -u directorate-backup-destination',
      'Try again: directorate backups run --wait',
    ],
  },
  'backup-credentials': {
    meaning: 'A node that knew the credentials of the backups was removed, and they could not all be replaced.',
    effect: 'Whoever has that host or its disk can read or delete the backups.',
    steps: [
      'Do what the alarm says, such as adding an SSH key at the destination or replacing the S3 key.',
      'Download the recovery kit again: directorate backups kit FILE',
      'If backups are disabled and the destination no longer exists, give it up: directorate backups disable',
    ],
  },
  'backup-passphrase': {
    meaning: "The copies of the manager's backups are encrypted with a passphrase that the manager has generated.",
    effect: 'If this host is lost, its copies can be restored only with that passphrase.',
    steps: [
      'Store the passphrase from the file that the alarm names outside this host.',
      'Set DIRECTORATE_BACKUP_PASSPHRASE_FILE to that file in /etc/directorate/manager.env, and restart the manager.',
    ],
  },
  'node-state': {
    meaning: 'A node has stopped reporting to the manager, or has not applied its configuration.',
    effect:
      'Directors send no traffic to a server that fails its health check. A node that is not reporting keeps running with its last configuration and receives no changes.',
    steps: [
      'Check whether the node is reachable at all. If it is not, check its power, network and console.',
      'On the node, run "directorate-agent doctor". It shows what is wrong and how to fix it.',
      'If the agent is not running, start it with "systemctl start directorate-agent". "journalctl -u directorate-agent" shows why it stopped.',
      'If the node will not be back soon, remove it from the cluster with "directorate nodes remove NAME --force".',
    ],
  },
  'queue-silent': {
    meaning: 'Redis is not responding. The manager and all agents communicate through it.',
    effect:
      'Visitors are not affected, because directors run health checks and balance traffic without the manager. Configuration changes do not reach any node.',
    steps: [
      'On the manager, run "directorate-manager doctor".',
      'Restart Redis with "systemctl restart directorate-redis". Nothing is lost, because pending commands are stored in PostgreSQL.',
      'If Redis stops again, check "journalctl -u directorate-redis". The usual cause is a lack of memory or disk space.',
    ],
  },
  'restart-needed': {
    meaning:
      'A program that the agent runs, or one of its libraries, was updated. The agent has not restarted the program, because that would interrupt a service.',
    effect: 'The program works, but still runs the old code, without the security fixes of the update.',
    steps: [
      'Follow the remedy that the alarm gives for each program. "directorate-agent doctor" on the node shows it too.',
      'Or reboot the node, which first hands its work over to the other nodes.',
    ],
  },
  'role-damped': {
    meaning: 'A writer role has failed over several times within a short period.',
    effect:
      'The role is still served, and failover still works. If fallback is set to automatic, it is suspended for a while.',
    steps: [
      'Run "directorate redundancy history ROLE" to see when the role moved, then read the log of the node that lost it.',
      'If short outages are normal in your network, raise the outage tolerance: "directorate redundancy update --outage-tolerance 30s".',
    ],
  },
  'virtual-ip-flapping': {
    meaning: 'Virtual IPs have moved between the directors several times within a short period, and nobody ordered it.',
    effect: 'Each move pauses the traffic to these addresses, and may break open connections.',
    steps: [
      'Run "directorate redundancy history" to see which director keeps losing the addresses.',
      'Check the load of that director, and the network between the directors for packet loss.',
      'Put the director into maintenance until it is repaired. The alarm clears after 15 minutes without a move.',
    ],
  },
  'director-drill': {
    meaning: 'In the last failover drill, the virtual IPs did not move to another director, or did not move back.',
    effect: 'A real failover may fail in the same way.',
    steps: [
      'Run "directorate directors list" to see where the virtual IPs are now and what is wrong with each director.',
      'Fix the problem, then run "directorate directors drill". A successful drill clears the alarm.',
    ],
  },
  'role-drill': {
    meaning: 'In the last failover drill, a writer role did not move to the other node, or did not move back.',
    effect: 'A real failover may fail in the same way.',
    steps: [
      'Run "directorate redundancy roles ROLE" to see which node holds the role now and what is wrong with each candidate.',
      'Fix the problem, then run "directorate redundancy drill ROLE --wait". A successful drill clears the alarm.',
    ],
  },
  'role-etcd-version': {
    meaning: 'The voters have different releases of etcd, or a witness has an older release than the voters.',
    effect:
      'None yet. But once only newer voters are members, etcd refuses the older release permanently. With two voters, one reboot of the older node is enough.',
    steps: [
      'Run "directorate redundancy status" to see the etcd version of each voter.',
      'Upgrade etcd-server on the older nodes, one at a time. Debian 12 has etcd 3.4, and Debian 13 has 3.5.',
      'If a node cannot be upgraded, give the role witness to a node with the newer release instead.',
    ],
  },
  'role-on-standby': {
    meaning:
      'A writer role has failed over to a standby, because its regular node failed, restarted or lost its network.',
    effect:
      'The role is still served. While the standby holds it, that standby cannot protect other roles of the same or lower importance.',
    steps: [
      'Bring the regular node back. "directorate redundancy roles ROLE" shows when it is ready.',
      'If fallback is set to manual, pick a quiet time and fail back with "directorate redundancy handover ROLE NODE".',
    ],
  },
  'role-quorum': {
    meaning:
      'A voter is unreachable, or a fence device or the tie-breaker is failing. If the alarm is an error, quorum is lost: no majority of the voters responds.',
    effect:
      'No effect while a majority of the voters works. Without a majority no writer role can fail over, and a holder keeps its role only while all other candidates confirm it (failsafe mode).',
    steps: [
      'Run "directorate redundancy status" to see what is wrong with each voter. Every voter needs the package etcd-server.',
      'Do not restart any other voter until this is fixed. Without a majority, do not restart the agent of a holder or a standby either.',
      'If only one voter is left, power off the others and run "directorate-agent vote-alone" on the remaining one.',
      'If a voter is permanently lost, remove its node while the others still have a majority. Another node then becomes a voter.',
    ],
  },
  'role-unserved': {
    meaning: 'No node holds a writer role, or the node that holds it cannot serve it.',
    effect: 'The IP addresses or services of the role are down.',
    steps: [
      'Run "directorate redundancy roles ROLE" to see why each candidate cannot take over.',
      'If the role is locked to a node that is down, run "directorate redundancy unlock ROLE".',
      'If failover is disabled, run "directorate redundancy enable", or hand the role over manually.',
    ],
  },
  'service-https': {
    meaning: 'The automatic certificate of the panel or the SMS gateways cannot be ordered or renewed.',
    effect: 'Once the certificate expires, browsers show a warning and programs refuse to connect by that name.',
    steps: [
      'Read the reason with "directorate service-domains list".',
      "Check the domain's DNS records, and that the CA can reach port 80 at their address.",
    ],
  },
  'service-state': {
    meaning: 'Some or all real servers of a virtual service are down.',
    effect:
      'The remaining servers handle all traffic. If none remain, the service is down, or visitors get the sorry server.',
    steps: [
      'Open the service in the panel and click "Why?". It shows, for each server, which health check failed and what the response was.',
      'If many services fail at once, check what they have in common: a node, a database, a network switch or a certificate.',
      'If the site works and the health check is wrong, correct the check.',
      'If a configuration change caused the failure, open Revisions and click "Undo".',
    ],
  },
  'site-https': {
    meaning: "The renewal of a site's automatic certificate is overdue, or no CA has accepted its order for an hour.",
    effect:
      'Browsers show a warning for names that have no certificate, and for all names once the certificate expires.',
    steps: [
      'Read the reason for each name with "directorate sites https status SITE".',
      'Correct the DNS records or the settings of the CA, then run "directorate sites https check SITE".',
      'If the domains have left the cluster, run "directorate sites update SITE --automatic-https disabled".',
    ],
  },
  'site-certificate': {
    meaning: 'The TLS certificate of a site expires soon, or has expired.',
    effect:
      'No effect until the certificate expires. After that, browsers show a warning to every visitor and programs refuse to connect.',
    steps: [
      'Renew the certificate with its issuer.',
      'Upload the new certificate with "directorate sites update SITE --certificate chain.pem --key key.pem". Visitors are not interrupted.',
    ],
  },
  'proxy-list': {
    meaning: "The manager cannot download the list of a trusted proxy's networks, and keeps the previous one.",
    effect:
      "If the proxy connects from a network that is missing, sites see the proxy's address, and redirects may loop.",
    steps: ['Read the reason with "directorate trusted-proxies list".', "Open the list URL from the manager's host."],
  },
  'upload-server': {
    meaning:
      'A site has an upload account, but an app server cannot run ProFTPD, which serves SFTP and FTPS, or the SSH server for the shells of sites.',
    effect:
      'Clients are sent to the other app servers. If none can run it, nobody can upload. Visitors are not affected.',
    steps: [
      'If ProFTPD is missing, run "apt install proftpd-core proftpd-mod-crypto && systemctl disable --now proftpd" on the node.',
      'If another program uses the port, stop that program. The alarm names it.',
      "Otherwise read the logs in the directories uploads and shell of the agent's state directory. The agent keeps trying to start the server.",
    ],
  },
  'dns-secondary': {
    meaning:
      "For two minutes, a secondary name server has not answered, or has not had the cluster's version of a zone.",
    effect: 'Resolvers that ask this secondary get former records, signatures that they refuse, or no answer.',
    steps: [
      'See what each secondary has with "directorate dns secondaries SITE ZONE".',
      "On the secondary, add the zone with the TSIG key, and list the nodes' own addresses as its primaries.",
      'Force a transfer there, with "rndc retransfer ZONE" for BIND or "knotc zone-retransfer ZONE" for Knot.',
      "If it only does not answer the manager, allow the manager's host to reach its UDP port.",
    ],
  },
  'name-server': {
    meaning: 'A node with the role dns cannot run Knot DNS, or cannot load the current records of a zone.',
    effect:
      'If Knot does not answer, questions go to the other nodes. If it only cannot load a zone, it gives outdated or no answers for that zone.',
    steps: [
      'If Knot is missing, run "apt install knot && systemctl disable --now knot" on the node.',
      'If another program uses port 53, stop that program. The alarm names it.',
      "Otherwise check the free space in /var/lib/directorate-dns, and read dns/log/knot.log in the agent's state directory.",
    ],
  },
  'database-service': {
    meaning: 'No node serves a database service, or its writer is running out of free space.',
    effect: 'Without a writer, the sites on this service cannot use their databases. On a full disk, all writes stop.',
    steps: [
      'Read the reason with "directorate databases services show SERVICE".',
      'If it names a missing package, install that package on the node. The agent then starts MariaDB.',
      'If MariaDB exits, read mariadb.log in the directory of the service, below /var/lib/directorate-db.',
      'To free space, purge the data that "directorate databases removed" lists.',
    ],
  },
  'backup-damage': {
    meaning: 'A file in the backup repository of a store or a database service is, or was, missing or corrupt.',
    effect: 'Visitors are not affected. The node repairs the repository, but older backups may lack data for good.',
    steps: [
      'Check the disks of the backup destination, and whether anything else deletes files there.',
      'If you have a copy of a missing file, put it back.',
      'Run "directorate backups verify --read-all --wait". The alarm ends if every backup is complete.',
      'If backups still lack data, restore what you need from them, then run "directorate backups verify --discard-damaged --wait".',
    ],
  },
  'backup-unverified': {
    meaning: 'A test restore has failed or could not be made, or backups have not been verified for too long.',
    effect: 'Visitors are not affected. The backups may be intact, but that is not proven.',
    steps: [
      'If space is short, free some in the directory that the alarm names, or mount a larger disk there.',
      'If a database does not load or differs, correct the table that the alarm names, and make a new backup.',
      'Run "directorate backups verify --wait".',
    ],
  },
  'backup-warning': {
    meaning: 'A backup was made, but a dump left something out, or expired backups could not be removed.',
    effect: 'A restore lacks what the dump left out. If expired backups stay, the destination fills up.',
    steps: [
      'Ask the owner of the site to repair or drop the object that the alarm names.',
      'The node retries the removal every hour. It cannot succeed while the alarm backup-damage names backups that lack data.',
    ],
  },
  'database-backup': {
    meaning:
      'The last backup of a database service failed, was partial or was missed, or one of its nodes makes no backups.',
    effect: 'Visitors are not affected. Data that is deleted or damaged now cannot be restored to yesterday’s version.',
    steps: [
      'On the node that serves the databases, run "directorate-agent backup". It makes a backup or prints why it cannot.',
      'Both nodes of a pair need the same destination. "directorate backups enable" sets one for all nodes.',
    ],
  },
  'database-standby': {
    meaning:
      'The standby of a database service has fallen a minute or more behind, or has an older MariaDB than the writer.',
    effect:
      'Sites keep working. Planned moves wait for the standby. After a failover, all databases of the service are unavailable until it has caught up.',
    steps: [
      'See the lag, the database and its site with "directorate databases services show SERVICE".',
      'Let the standby catch up. A restart makes it begin the same statement again.',
      'Ask the owner of the site to give each large table a primary key. Without one, the standby may read the whole table for each changed row.',
      'If the versions differ, upgrade MariaDB on the standby, and reboot that node.',
      'The alarm ends when the service has been up for five minutes.',
    ],
  },
  'database-quota': {
    meaning: 'A database of a site uses more than 90% of its quota, or is over it.',
    effect: 'A database that is over its quota refuses INSERT, UPDATE and CREATE. Reading and deleting still work.',
    steps: [
      'See the sizes with "directorate databases list SITE".',
      'Raise the quota with "directorate databases update SITE DATABASE --quota 2G".',
      'Or delete rows, and then shrink the file of each table with ALTER TABLE name FORCE.',
    ],
  },
  'site-cron': {
    meaning: "The last run of a site's cron job failed, reached its time limit, or was lost when its node failed.",
    effect:
      'The work of that run was not done, or only in part. The run is not repeated, but the next one starts on schedule.',
    steps: [
      'Read the exit status and the output with "directorate sites cron-jobs output SITE JOB".',
      'Fix the command or its script, or raise the time limit with "directorate sites cron-jobs update SITE JOB --time-limit 2h".',
      'Run the job with "directorate sites cron-jobs run SITE JOB --wait". The alarm clears when a run succeeds, or when you disable the job.',
    ],
  },
  'mail-relay': {
    meaning: "An app server cannot pass the sites' mail to the relay, or has given up messages that waited.",
    effect: 'Messages such as password resets wait on that node. Those that were given up are kept there for 30 days.',
    steps: [
      'If the alarm says that msmtp is missing, install the package msmtp on the node.',
      'Otherwise compare "directorate mail relays list" with the settings of your provider, and check that the node can reach that host and port.',
      "If mail could not be delivered, read the reason in the site's PHP log. For another attempt, move the files from web/mail-spool/SITE.ID.failed to web/mail-spool/SITE.ID in the agent's state directory.",
      'The alarm clears when a message from each affected node has been sent, and a day after the last message was given up.',
    ],
  },
  'mail-service': {
    meaning: 'No node runs the mail service, its DNS resolvers are silent, or its queue is long or full.',
    effect:
      "While no node runs it, nobody can read or send mail, and PHP's mail() fails. Other servers keep their messages and try again.",
    steps: [
      'Read the reason with "directorate mail services list". If it names missing packages, install them on that node.',
      "If another program uses a mail port, stop that program. It is often Debian's own postfix or dovecot service.",
      'If no DNS resolver answers, repair the resolver, or add a second one to /etc/resolv.conf on the mail nodes.',
      'For a long queue, run "directorate mail queue". If one mailbox sends spam, change its password.',
    ],
  },
  'site-php-version': {
    meaning: 'An app server has a newer PHP than another one, and some sites have not chosen a version.',
    effect:
      'The version depends on which node gets a request. A site that needs the older PHP fails for some visitors.',
    steps: [
      'Keep a site on the older version with "directorate sites update SITE --php-version 8.2".',
      'Or install the newer version, with the same extensions, on all app servers.',
    ],
  },
  'site-limit': {
    meaning: 'A site has reached its limit on memory, processes or mail within the last hour.',
    effect: 'Some requests, cron jobs or messages of this site failed. Other sites are not affected.',
    steps: [
      'See which limit was reached, and where, with "directorate sites show SITE".',
      'If the load is unexpected, check the site for a faulty plugin or an intruder.',
      'Otherwise raise the limit, as in "directorate sites update SITE --max-memory 4G". The alarm clears an hour after the limit was last reached.',
    ],
  },
  'site-quota': {
    meaning: 'A site has almost used up its disk quota.',
    effect:
      'No effect yet. Once the quota is reached the site cannot write files, so uploads, orders and logging fail.',
    steps: [
      'Ask the owner of the site to delete files that are not needed, starting with old logs, backups and caches.',
      'Or raise the quota with "directorate sites update SITE --quota 20G". Check first that the store has enough free space.',
    ],
  },
  'site-state': {
    meaning: 'Some nodes cannot serve sites on a store, although they can access the store itself.',
    effect: 'Visitors who reach these nodes may get an error, or the site as it was before its last change.',
    steps: [
      'Run "directorate sites show SITE" to see what each node reports.',
      'On an affected node, run "directorate-agent doctor" and read the nginx and PHP logs.',
    ],
  },
  'sms-certificate': {
    meaning: 'The TLS certificate of the SMS gateways expires soon, or has expired.',
    effect:
      'Once the certificate has expired, clients that use HTTPS, STARTTLS or SMPP over TLS refuse to send messages.',
    steps: [
      'Get a new certificate for the host name that clients connect to.',
      'Install it with "directorate sms settings update --certificate FILE --key FILE". Open connections are not interrupted.',
    ],
  },
  'sms-doubt': {
    meaning:
      'A gateway or its connection failed while messages were being sent. It is not known whether the provider received them.',
    effect: 'These messages may not have been delivered. They are not resent automatically.',
    steps: [
      'List the failovers with "directorate sms failovers", and the affected messages with "directorate sms messages list --state uncertain".',
      'Resend messages that must arrive, such as login codes: "directorate sms messages resend --failover EPOCH".',
      'Give up on messages that must not arrive twice: "directorate sms messages discard --failover EPOCH".',
      'To resend urgent messages automatically next time, run "directorate sms settings update --doubt-urgent resend".',
    ],
  },
  'sms-gateways': {
    meaning: 'One or more SMS gateways are not accepting messages.',
    effect:
      'While one gateway still works, it accepts all messages. If none works, clients are asked to retry later. Messages that were already accepted are not lost.',
    steps: [
      'Run "directorate sms status" to see which gateways are affected, and why.',
      'On an affected node, run "directorate-agent doctor". "journalctl -u directorate-agent" shows the last log lines of the gateway.',
      'If no gateway can reach the manager, check that port 7444 on the manager is open to the nodes.',
    ],
  },
  'sms-link': {
    meaning: 'An SMS provider or modem is unreachable, or is rejecting many messages.',
    effect:
      'Messages are sent over the other links of their route. If a route has no other link, its messages stay queued.',
    steps: [
      'Run "directorate sms status" to see the response of the provider.',
      'If the provider rejects the password, set it again with "directorate sms links update LINK --secret".',
      'If the provider allows fewer connections or messages than the link uses, lower --binds or --per-second on the link.',
      'In the meantime, move the affected routes to another link: "directorate sms routes update ROUTE --links OTHER".',
    ],
  },
  'sms-partner': {
    meaning: 'One gateway of an SMS pair cannot reach its partner by ping, HTTP or SMPP.',
    effect:
      'If a gateway is down, its partner takes over what the pair shares. If only the network between them has failed, both keep running.',
    steps: [
      'Run "directorate sms pairs list" to see what each gateway can reach.',
      'If "directorate sms status" shows both gateways as serving, check the cables and firewalls between them.',
    ],
  },
  'sms-queue': {
    meaning: 'SMS messages have been queued for more than a minute.',
    effect: 'Messages arrive late. One-time codes may expire before they arrive.',
    steps: [
      'Run "directorate sms status" to see which link the messages are waiting for.',
      'If that link is up, messages are coming in faster than it may send them. Add another link to the route, or ask the provider for a higher rate.',
      'If one account sends large batches, give it the bulk class: "directorate sms accounts update ACCOUNT --class bulk".',
    ],
  },
  'sms-spool': {
    meaning:
      'The spool of an SMS gateway was full or cannot be written, or the gateway cannot reach the other gateways.',
    effect: 'While the manager is down, the gateway asks clients to retry, or cannot keep its provider connections.',
    steps: [
      'Run "directorate sms status" to see the cause.',
      'Free disk space below /var/lib/directorate-agent on the node. The alarm clears five minutes after the spool works again.',
      'Open TCP port 7445 between the gateways.',
    ],
  },
  'sms-sender': {
    meaning: 'SMS messages arrived from numbers that could not be converted to international format.',
    effect:
      'For these senders, STOP has no effect, keywords are not answered, and replies are not delivered to any account.',
    steps: [
      'List the messages with "directorate sms messages received". The affected numbers have no plus sign.',
      'Set the country for one link with "directorate sms links update LINK --country GB", or for all links with "directorate sms settings update --country GB". Pending opt-outs then take effect.',
      'If the country is already correct, ask the provider to send international numbers, and add the senders who opted out to a block list. The alarm clears one day after the last such message.',
    ],
  },
  'standby-data': {
    meaning: 'The directories of an identity could not be copied to one of its nodes.',
    effect: 'The node keeps its last complete copy. A failover to it loses everything that was written since then.',
    steps: [
      'Fix the cause that the alarm names, such as a full or unmounted disk.',
      'Run "directorate redundancy-groups sync GROUP IDENTITY", or wait for the next attempt.',
      'If the node with the newest data is lost and the identity runs nowhere, run "directorate redundancy-groups accept-data GROUP IDENTITY NODE --lose-changes".',
    ],
  },
  'standby-unready': {
    meaning: 'A standby node for a writer role is not reporting, or would not be able to serve the role.',
    effect: 'No effect yet. If the node that holds the role fails, this standby will not take over.',
    steps: [
      'Run "directorate redundancy roles" to see which roles are no longer protected.',
      'On the standby node, run "directorate-agent doctor".',
      'If you are working on the node, put it in maintenance. That clears the alarm.',
    ],
  },
  'store-backup': {
    meaning: 'The last backup of the site files on a store failed, was partial or was missed.',
    effect:
      'Visitors are not affected. Files that are deleted or damaged now cannot be restored to yesterday’s version.',
    steps: [
      'On the node that hosts the store, run "directorate-agent backup". It makes a backup or prints why it cannot.',
      'The usual causes are a backup disk that is full or not mounted, or a changed key on the remote backup host.',
    ],
  },
  'store-full': {
    meaning: 'A store is almost full, or will be full within a week at its current rate of growth.',
    effect:
      'No effect yet. Once the store is full, no site on it can write files. Pages that only read files keep working.',
    steps: [
      'Purge deleted sites: list them with "directorate sites list --state archived", then run "directorate sites purge".',
      'If the store is a disk image, grow it online with "directorate stores update STORE --size 200G". Its node needs enough free space.',
      'Run "directorate sites list" to see which sites are growing.',
    ],
  },
  'store-replica': {
    meaning: 'One of the two copies of a replicated store is out of date, or its node would not be able to serve it.',
    effect:
      'No effect while the other node serves the store. If that node fails, the store is down until it returns, because an outdated copy is never served.',
    steps: [
      'Run "directorate stores show STORE" to see which node is behind, and why.',
      'Check that both nodes can reach each other on TCP port 7484. On the nodes, "cat /proc/drbd" and "dmesg" show the state of DRBD.',
      'If the node is permanently lost, run "directorate stores unreplicate STORE", then replicate the store to another node.',
    ],
  },
  'store-state': {
    meaning: 'A store has failed, or some nodes cannot access it.',
    effect:
      'A node that cannot access the store serves none of its sites, and visitors are sent to the other nodes. If no node can access the store, its sites are down.',
    steps: [
      'Run "directorate stores show STORE" to see what is wrong on each node.',
      'If all nodes report a problem, check the server that hosts the store, including its disk and network.',
      'If only one node does, check its network connection to the store. The node remounts the store automatically.',
      'Do not restart the nodes. Processes that are blocked on the store continue when it is back.',
    ],
  },
  'unknown-script': {
    meaning:
      'A script blocked the command queue (Redis), and the client that sent it disconnected before it could be identified.',
    effect: 'The script was stopped. Changes may have been delayed by a few seconds.',
    steps: [
      'If it happens again, the node that sent the script will be identified and quarantined.',
      'Until then, check the nodes for unknown programs. Start with nodes on which other people have root access.',
    ],
  },
};
