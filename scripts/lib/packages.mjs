import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { logFile, Refusal } from './project.mjs';
import { run, tail } from './process.mjs';

/** The programs that the project runs, their possible paths, and the package that provides each. */
const ALWAYS = [
  { package: 'postgresql', anyOf: [] },
  { package: 'redis-server', anyOf: ['/usr/bin/redis-server', '/usr/bin/valkey-server'] },
  { package: 'ipvsadm', anyOf: ['/usr/sbin/ipvsadm', '/sbin/ipvsadm'] },
  { package: 'iproute2', anyOf: ['/usr/sbin/ip', '/sbin/ip', '/usr/bin/ip'] },
  { package: 'nftables', anyOf: ['/usr/sbin/nft'] },
  { package: 'iputils-arping', anyOf: ['/usr/bin/arping', '/usr/sbin/arping'] },
  { package: 'iputils-ping', anyOf: ['/usr/bin/ping', '/bin/ping'] },
  { package: 'socat', anyOf: ['/usr/bin/socat'] },
  { package: 'procps', anyOf: ['/usr/sbin/sysctl', '/sbin/sysctl'] },
  { package: 'kmod', anyOf: ['/usr/sbin/modprobe', '/sbin/modprobe'] },
  { package: 'openssl', anyOf: ['/usr/bin/openssl'] },
];
/** What the guest needs where the running kernel has no IPVS. */
export const GUEST = [
  { package: 'qemu-system-x86', anyOf: ['/usr/bin/qemu-system-x86_64'] },
  { package: 'busybox-static', anyOf: ['/bin/busybox', '/usr/bin/busybox'] },
  { package: 'xz-utils', anyOf: ['/usr/bin/xz'] },
];
/** The project does not use these packages' system services, so a newly installed one stays disabled. */
const SERVICES = [
  'postgresql.service',
  'redis-server.service',
  'nftables.service',
  'keepalived.service',
  'ldirectord.service',
  'lighttpd.service',
  'dovecot.service',
  'postfix.service',
  'rspamd.service',
  'slapd.service',
  'freeradius.service',
  'kamailio.service',
  'kannel.service',
  'knot.service',
  'nginx.service',
  'proftpd.service',
  'ssh.service',
  'nfs-kernel-server.service',
  'rpcbind.service',
  'quota.service',
  'gammu-smsd.service',
  'snmptrapd.service',
  'snmptrapd.socket',
  'snmpd.service',
  'ipmievd.service',
  'openipmi.service',
  'etcd.service',
  'mariadb.service',
  'varnish.service',
  'haproxy.service',
];

/** The static checks of Lua, PHP, Python and shell. */
export const LINTERS = [
  { package: 'lua-check', anyOf: ['/usr/bin/luacheck'] },
  { package: 'php-cli', anyOf: ['/usr/bin/php'] },
  { package: 'pyflakes3', anyOf: ['/usr/bin/pyflakes3'] },
  { package: 'shellcheck', anyOf: ['/usr/bin/shellcheck'] },
];

/** The browser for the panel's tests. */
export const BROWSER = [{ package: 'chromium', anyOf: ['/usr/bin/chromium'] }];

/** An LDAP server, as a target of health checks and a source of users. */
const DIRECTORY = { package: 'slapd', anyOf: ['/usr/sbin/slapd'] };

/** Another SMS gateway, for interoperability tests and benchmarks. */
const KANNEL = { package: 'kannel', anyOf: ['/usr/sbin/bearerbox'] };

/** The fence agent with which one of two voters powers off the other. */
const FENCE = { package: 'fence-agents', anyOf: ['/usr/sbin/fence_redfish'] };

const SSH_SERVER = { package: 'openssh-server', anyOf: ['/usr/sbin/sshd'] };
const MAIL_SERVER = { package: 'python3-aiosmtpd', anyOf: ['/usr/bin/aiosmtpd'] };
const IMAP_AND_POP3 = [
  { package: 'dovecot-imapd', anyOf: ['/usr/lib/dovecot/imap'] },
  { package: 'dovecot-pop3d', anyOf: ['/usr/lib/dovecot/pop3'] },
];
const DNSMASQ = { package: 'dnsmasq-base', anyOf: ['/usr/sbin/dnsmasq'] };
export const RSYNC = { package: 'rsync', anyOf: ['/usr/bin/rsync'] };

/** A CA for tests, and the web server that answers its challenges. */
export const PEBBLE = { package: 'pebble', anyOf: ['/usr/bin/pebble'] };
const NGINX = { package: 'nginx-light', anyOf: ['/usr/sbin/nginx'] };

/** Additional packages for the e2e specs. */
export const E2E = [
  ...BROWSER,
  PEBBLE,
  NGINX,
  DIRECTORY,
  SSH_SERVER,
  KANNEL,
  { package: 'kannel-extras', anyOf: ['/usr/lib/kannel/test/drive_smpp'] },
  FENCE,
  { package: 'tshark', anyOf: ['/usr/bin/tshark'] },
  { package: 'snmptrapd', anyOf: ['/usr/sbin/snmptrapd'] },
  { package: 'snmp', anyOf: ['/usr/bin/snmpget'] },
  { package: 'snmpd', anyOf: ['/usr/sbin/snmpd'] },
  { package: 'ipmitool', anyOf: ['/usr/bin/ipmitool'] },
  { package: 'openipmi', anyOf: ['/usr/bin/ipmi_sim'] },
  { package: 'libfaketime', anyOf: ['/usr/share/doc/libfaketime'] },
];

/** What the specs of sites need: the servers of a node. */
export const SITES = [
  NGINX,
  { package: 'php-fpm', anyOf: ['8.2', '8.3', '8.4', '8.5'].map((version) => `/usr/sbin/php-fpm${version}`) },
  { package: 'bubblewrap', anyOf: ['/usr/bin/bwrap'] },
  { package: 'libarchive-tools', anyOf: ['/usr/bin/bsdtar'] },
  { package: 'apache2-bin', anyOf: ['/usr/sbin/apache2'] },
  { package: 'media-types', anyOf: ['/etc/mime.types'] },
  { package: 'msmtp', anyOf: ['/usr/bin/msmtp'] },
  { package: 'publicsuffix', anyOf: ['/usr/share/publicsuffix/public_suffix_list.dat'] },
  { package: 'zstd', anyOf: ['/usr/bin/zstd'] },
  { package: 'restic', anyOf: ['/usr/bin/restic'] },
  { package: 'gpgv', anyOf: ['/usr/bin/gpgv'] },
  { package: 'sqv', anyOf: ['/usr/bin/sqv'] },
];

/** The server and the clients for the specs of upload accounts. */
export const UPLOADS = [
  { package: 'proftpd-mod-crypto', anyOf: ['/usr/lib/proftpd/mod_sftp.so'] },
  { package: 'openssh-client', anyOf: ['/usr/bin/sftp'] },
  SSH_SERVER,
  { package: 'git', anyOf: ['/usr/bin/git'] },
  { package: 'composer', anyOf: ['/usr/bin/composer'] },
  { package: 'curl', anyOf: ['/usr/bin/curl'] },
];

/** The name server, and BIND's tools as its clients. */
export const DNS = [
  { package: 'knot', anyOf: ['/usr/sbin/knotd'] },
  { package: 'bind9-dnsutils', anyOf: ['/usr/bin/delv'] },
  { package: 'bind9-utils', anyOf: ['/usr/bin/named-compilezone', '/usr/sbin/named-compilezone'] },
];

/** The mail servers, with an SMTP client, verifiers of SPF, DKIM and DMARC, and the servers that play the Internet. */
export const MAIL = [
  { package: 'postfix', anyOf: ['/usr/lib/postfix/sbin/master'] },
  ...IMAP_AND_POP3,
  { package: 'dovecot-lmtpd', anyOf: ['/usr/lib/dovecot/lmtp'] },
  { package: 'dovecot-sieve', anyOf: ['/usr/bin/sievec'] },
  { package: 'rspamd', anyOf: ['/usr/bin/rspamd'] },
  { package: 'libsasl2-modules', anyOf: ['/usr/share/doc/libsasl2-modules'] },
  { package: 'swaks', anyOf: ['/usr/bin/swaks'] },
  { package: 'libnet-ssleay-perl', anyOf: ['/usr/share/doc/libnet-ssleay-perl'] },
  { package: 'libmail-dkim-perl', anyOf: ['/usr/share/perl5/Mail/DKIM.pm'] },
  { package: 'redis-server', anyOf: ['/usr/bin/redis-server'] },
  { package: 'python3-dkim', anyOf: ['/usr/bin/dkimsign'] },
  { package: 'python3-spf', anyOf: ['/usr/lib/python3/dist-packages/spf.py'] },
  { package: 'python3-authheaders', anyOf: ['/usr/lib/python3/dist-packages/authheaders'] },
  DNSMASQ,
  MAIL_SERVER,
];

/** What the specs of database services need. */
export const DATABASES = [
  { package: 'mariadb-server', anyOf: ['/usr/bin/mariadbd-safe'] },
  { package: 'mariadb-backup', anyOf: ['/usr/bin/mariadb-backup'] },
  { package: 'bzip2', anyOf: ['/usr/bin/bzip2'] },
  {
    package: 'php-mysql',
    anyOf: ['8.2', '8.3', '8.4', '8.5'].map((version) => `/etc/php/${version}/mods-available/mysqli.ini`),
  },
];

/** Adminer and Roundcube. */
export const WEB_TOOLS = [
  { package: 'adminer', anyOf: ['/usr/share/adminer/adminer.php'] },
  { package: 'roundcube-core', anyOf: ['/usr/share/roundcube/index.php'] },
  { package: 'roundcube-plugins', anyOf: ['/usr/share/roundcube/plugins/password'] },
];

/** What the specs of the firewall need. They unpack ufw and firewalld themselves, and run them in namespaces. */
export const FIREWALLS = [
  SSH_SERVER,
  { package: 'dbus', anyOf: ['/usr/share/dbus-1/system.conf'] },
  ...['dbus', 'gi'].map((name) => ({ package: `python3-${name}`, anyOf: [`/usr/lib/python3/dist-packages/${name}`] })),
];

/** The third-party modem driver, for the modem specs. */
export const MODEMS = [{ package: 'gammu-smsd', anyOf: ['/usr/bin/gammu-smsd'] }];

/** Hetzner's client, which checks the model of its API, and the BGP daemon of the manual's recipe. */
export const PROVIDERS = [
  { package: 'hcloud-cli', anyOf: ['/usr/bin/hcloud'] },
  { package: 'bird2', anyOf: ['/usr/sbin/bird'] },
];

/** The package that a voter needs. */
export const ETCD = { package: 'etcd-server', anyOf: ['/usr/bin/etcd'] };

/** The tools for replicated stores. */
export const DRBD = { package: 'drbd-utils', anyOf: ['/usr/sbin/drbdadm', '/sbin/drbdadm'] };

export const KEEPALIVED = { package: 'keepalived', anyOf: ['/usr/sbin/keepalived'] };

/** The overlay network. wireguard-go stands in for the module where the host's kernel has none. */
const OVERLAY = [
  { package: 'wireguard-tools', anyOf: ['/usr/bin/wg'] },
  { package: 'wireguard-go', anyOf: ['/usr/bin/wireguard-go'] },
];

/** Real servers to test health checks against. None of them conflicts with another package. */
const CHECKED = [
  { package: 'lighttpd', anyOf: ['/usr/sbin/lighttpd'] },
  MAIL_SERVER,
  ...IMAP_AND_POP3,
  { package: 'python3-pyftpdlib', anyOf: ['/usr/lib/python3/dist-packages/pyftpdlib/__main__.py'] },
  DNSMASQ,
  DIRECTORY,
  { package: 'mariadb-server-core', anyOf: ['/usr/sbin/mariadbd'] },
  { package: 'freeradius', anyOf: ['/usr/sbin/freeradius'] },
  { package: 'kamailio', anyOf: ['/usr/sbin/kamailio'] },
];

/** Packages for a storage node and its clients. */
export const STORAGE = [
  { package: 'nfs-kernel-server', anyOf: ['/usr/sbin/rpc.nfsd'] },
  { package: 'nfs-common', anyOf: ['/usr/sbin/mount.nfs', '/sbin/mount.nfs'] },
  { package: 'rpcbind', anyOf: ['/usr/sbin/rpcbind', '/sbin/rpcbind'] },
  { package: 'e2fsprogs', anyOf: ['/usr/sbin/mkfs.ext4', '/sbin/mkfs.ext4'] },
  { package: 'quota', anyOf: ['/usr/sbin/setquota'] },
  RSYNC,
];

/**
 * Packages for the scenarios: servers for checks, storage and sites, the director to adopt, and the client's browser.
 */
export const LAB = [
  ...OVERLAY,
  ...CHECKED,
  ...STORAGE,
  ...SITES,
  ...UPLOADS,
  ...DATABASES,
  ...DNS,
  { package: 'bind9', anyOf: ['/usr/sbin/named'] },
  ...MAIL,
  ...WEB_TOOLS,
  PEBBLE,
  KEEPALIVED,
  ETCD,
  FENCE,
  DRBD,
  ...BROWSER,
];

/** What the commands of the guides need, on the nodes and on the servers that the guides name. */
export const MANUAL = [
  ...SITES,
  ...UPLOADS,
  ...DATABASES,
  ...DNS,
  ...MAIL,
  ETCD,
  KEEPALIVED,
  FENCE,
  SSH_SERVER,
  MAIL_SERVER,
  ...STORAGE,
];

/** Tools that create fresh hosts for the installation test. */
export const INSTALL = [
  { package: 'debootstrap', anyOf: ['/usr/sbin/debootstrap'] },
  { package: 'e2fsprogs', anyOf: ['/usr/sbin/mkfs.ext4', '/sbin/mkfs.ext4'] },
  { package: 'openssh-client', anyOf: ['/usr/bin/ssh'] },
  { package: 'curl', anyOf: ['/usr/bin/curl'] },
];

/** The servers of the whole-cluster test run User-Mode Linux, which has to be compiled. */
export const WHOLE_CLUSTER = [
  ...INSTALL,
  PEBBLE,
  ...['gcc', 'make', 'flex', 'bison', 'bc', 'curl', 'restic'].map((name) => ({
    package: name,
    anyOf: [`/usr/bin/${name}`],
  })),
  { package: 'openssh-server', anyOf: ['/usr/sbin/sshd'] },
  { package: 'libc6-dev', anyOf: ['/usr/include/stdio.h'] },
  { package: 'xz-utils', anyOf: ['/usr/bin/xz'] },
  { package: 'kmod', anyOf: ['/usr/sbin/depmod', '/sbin/depmod'] },
  { package: 'bind9-dnsutils', anyOf: ['/usr/bin/dig'] },
];

export const ONE_ADDRESS = [
  ...WHOLE_CLUSTER,
  ...['swaks', 'python3'].map((name) => ({ package: name, anyOf: [`/usr/bin/${name}`] })),
];

/** The packages of the Debian 13 root. The host needs none of them. */
export const IN_DEBIAN_13 = [
  ...[...ALWAYS, ...SITES, ...UPLOADS, ...DNS, ...MAIL, RSYNC]
    .map((one) => one.package)
    .filter((name) => name !== 'postgresql'),
  // For Node.js
  'libatomic1',
];

/** The programs that the benchmarks compare against, and the lab packages that they need. */
export const BENCH = [
  KEEPALIVED,
  ...WHOLE_CLUSTER,
  { package: 'ldirectord', anyOf: ['/usr/sbin/ldirectord'] },
  ...BROWSER,
  ...STORAGE,
  ...SITES,
  ...UPLOADS,
  ...DATABASES,
  ...DNS,
  ...MAIL,
  KANNEL,
  ETCD,
  { package: 'dnsperf', anyOf: ['/usr/bin/dnsperf'] },
  { package: 'varnish', anyOf: ['/usr/sbin/varnishd'] },
  { package: 'wrk', anyOf: ['/usr/bin/wrk'] },
  { package: 'haproxy', anyOf: ['/usr/sbin/haproxy'] },
  { package: 'ethtool', anyOf: ['/usr/sbin/ethtool', '/sbin/ethtool'] },
];

const APT_ENV = { DEBIAN_FRONTEND: 'noninteractive', LC_ALL: 'C' };
// Never remove an installed package: fail instead.
const APT = [
  '-y',
  '--no-install-recommends',
  '--no-remove',
  '-o',
  'Dpkg::Options::=--force-confold',
  '-o',
  'DPkg::Lock::Timeout=180',
];

/** By default, Roundcube's package creates a database in a local MariaDB, and adds itself to Apache and lighttpd. */
const ROUNDCUBE_ANSWERS = `roundcube-core roundcube/dbconfig-install boolean false
roundcube-core roundcube/reconfigure-webserver multiselect
`;

const hasPostgres = () =>
  existsSync('/usr/lib/postgresql') &&
  readdirSync('/usr/lib/postgresql').some((version) => existsSync(`/usr/lib/postgresql/${version}/bin/postgres`));

/** Whether the running kernel has IPVS, built in or as a module. */
export function hasKernelIpvs(release) {
  if (existsSync('/proc/net/ip_vs')) return true;
  const index = `/lib/modules/${release}/modules.dep`;
  return existsSync(index) && /\/ip_vs\.ko/.test(readFileSync(index, 'utf8'));
}

/** Lists the missing packages. `more` adds task-specific ones, each with the possible paths of its program. */
export function missingPackages({ withGuest, more = [] }) {
  return [...ALWAYS, ...(withGuest ? GUEST : []), ...more]
    .filter((one) => (one.package === 'postgresql' ? !hasPostgres() : !one.anyOf.some((path) => existsSync(path))))
    .map((one) => one.package);
}

/** Whether the first package source answers, with apt's own proxies and certificates. */
export async function canReachDebian() {
  const { output } = await run('apt-get', ['update', '--print-uris'], { env: APT_ENV });
  const uri = /^'([^']+)'/m.exec(output)?.[1];
  if (uri === undefined) return false;
  const folder = mkdtempSync(join(tmpdir(), 'directorate-probe-'));
  const args = ['-o', 'Acquire::http::Timeout=15', '-o', 'Acquire::Retries=0', 'download-file', uri, join(folder, 'x')];
  const { status } = await run('/usr/lib/apt/apt-helper', args, { env: APT_ENV, timeoutMs: 40_000 });
  rmSync(folder, { recursive: true, force: true });
  return status === 0;
}

/** Installs packages without starting their services, now or at the next boot. */
export async function installPackages(names) {
  const undo = keepServicesOff();
  try {
    if (names.includes('roundcube-core')) execFileSync('debconf-set-selections', { input: ROUNDCUBE_ANSWERS });
    if (!(await areKnown(names))) await update();
    if (!(await install(names)).isDone) {
      await update();
      const again = await install(names);
      if (!again.isDone)
        throw new Refusal(`apt-get could not install ${names.join(' ')} (${logFile('apt')}):\n${again.why}`);
    }
    await disableServices(names);
  } finally {
    undo();
  }
}

async function areKnown(names) {
  const { output } = await run('apt-cache', ['policy', ...names], { env: APT_ENV });
  return output.split(/^(?=\S)/m).filter((part) => /Candidate: \d/.test(part)).length === names.length;
}

async function update() {
  await run('apt-get', ['update', '-o', 'DPkg::Lock::Timeout=180'], {
    env: APT_ENV,
    logFile: logFile('apt-update'),
    timeoutMs: 300_000,
  });
}

async function install(names) {
  const options = { env: APT_ENV, logFile: logFile('apt'), timeoutMs: 900_000 };
  const { status, output } = await run('apt-get', ['install', ...APT, ...names], options);
  return { isDone: status === 0, why: tail(output) };
}

async function disableServices(names) {
  const comesWith = (service, name) => name === service || name.startsWith(`${service}-`);
  const fresh = SERVICES.filter((service) => names.some((name) => comesWith(service.replace('.service', ''), name)));
  if (names.includes('roundcube-core')) fresh.push('roundcube-cleandb.timer', 'roundcube-gc.timer');
  if (fresh.length > 0 && existsSync('/usr/bin/systemctl')) {
    await run('/usr/bin/systemctl', ['disable', '--quiet', ...fresh], { env: APT_ENV });
  }
}

/**
 * Places two files that stop Debian's packages from starting services and creating a database. Returns a function that
 * removes them.
 */
function keepServicesOff() {
  const undone = [
    placeFile('/usr/sbin/policy-rc.d', `#!/bin/sh\n${MARK}\nexit 101\n`, 0o755),
    placeFile(
      '/etc/postgresql-common/createcluster.d/directorate.conf',
      `${MARK}\ncreate_main_cluster = false\n`,
      0o644,
    ),
  ];
  const undo = () => {
    for (const one of undone.splice(0)) one();
    process.off('exit', undo);
  };
  process.on('exit', undo);
  return undo;
}

const MARK = '# Placed by Directorate while it installs packages; taken away afterwards.';

function placeFile(path, text, mode) {
  const kept = `${path}.before-directorate`;
  const made = [];
  for (let folder = dirname(path); !existsSync(folder); folder = dirname(folder)) made.push(folder);
  mkdirSync(dirname(path), { recursive: true });
  // A killed run may have left our own file behind.
  if (existsSync(path) && !readFileSync(path, 'utf8').includes(MARK)) renameSync(path, kept);
  writeFileSync(path, text, { mode });
  return () => {
    rmSync(path, { force: true });
    if (existsSync(kept)) renameSync(kept, path);
    for (const folder of made) removeWhenEmpty(folder);
  };
}

function removeWhenEmpty(folder) {
  try {
    rmdirSync(folder);
  } catch {
    // The directory is not empty, because a package has since put its own files there.
  }
}
