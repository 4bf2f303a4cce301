import { FTPS_PASSIVE_PORTS, type NatAddress, NO_MAIL_GROUP, type TransferProtocol } from '#libs/contracts';

/** An upload account as ProFTPD sees it. */
export interface UploadLogin {
  readonly login: string;
  /** The name and the id of the site's user. */
  readonly user: string;
  readonly uid: number;
  /** The directory of the site's store, which contains the site's directory. */
  readonly store: string;
  readonly passwordHash: string | null;
  readonly publicKeys: readonly string[];
  /** Keeps the account out of the site's directory `mail`. */
  readonly hasMailboxes?: boolean;
}

/** No site has a dot in its name. */
const NO_MAIL = 'no.mail';

export interface ProftpdPlaces {
  /** This server's own directory, with the files `users` and `groups`, and a file for each login in `keys`. */
  readonly own: string;
  /** The directory with a link to the store of each login. The sites' users must be able to follow the links. */
  readonly roots: string;
  /** The file of `renderBlockList`. ProFTPD reads it as the user `nobody`, and lets everybody in if it cannot. */
  readonly blockList: string;
  /** The file for `readFailedLogins`. */
  readonly loginLog: string;
  readonly errorLog: string;
  readonly transferLog: string;
  /** The files with the host keys for SFTP, or the one file with the certificate and its key for FTPS. */
  readonly keyFiles: readonly string[];
}

/** Renders the configuration of one server. It names no account, so a change of accounts needs no reload. */
export function renderProftpd(
  protocol: TransferProtocol,
  port: number,
  places: ProftpdPlaces,
  behindNat: readonly NatAddress[],
): string {
  const { own, errorLog } = places;
  const settings = renderHostSettings(protocol, places);
  // The answer to PASV names an address, which a router cannot rewrite inside TLS.
  const virtualHosts = (protocol === 'ftps' ? behindNat : []).map(
    ({ address, publicAddress }) => `<VirtualHost ${address}>
Port ${port}
MasqueradeAddress ${publicAddress}
${settings}</VirtualHost>
`,
  );
  return `# Written by Directorate's node agent.
ModulePath /usr/lib/proftpd
# These two are built into the server of Debian 12, but not into that of Debian 13.
<IfModule !mod_ls.c>
  LoadModule mod_ls.c
</IfModule>
<IfModule !mod_xfer.c>
  LoadModule mod_xfer.c
</IfModule>
LoadModule mod_wrap2.c
LoadModule mod_wrap2_file.c
LoadModule ${protocol === 'sftp' ? 'mod_sftp.c' : 'mod_tls.c'}
ServerType standalone
Port ${port}
# The server listens on all addresses. Without an address of its own, it would not start unless the host name resolves.
DefaultAddress 127.0.0.1
DefaultServer on
UseReverseDNS off
PidFile "${own}/pid"
ScoreboardFile "${own}/scoreboard"
ControlsEngine off
MaxInstances 200
SystemLog "${errorLog}"
# The format has no text that the client chooses, so a client cannot get another address blocked.
LogFormat logins "%a %m %s %{note:mod_sftp.nonfatal-attempt}"

${settings}${virtualHosts.join('')}`;
}

/** Renders the settings that a virtual host does not inherit from the main server. */
function renderHostSettings(protocol: TransferProtocol, places: ProftpdPlaces): string {
  const { own, roots, blockList, loginLog, transferLog } = places;
  return `ServerIdent off
User nobody
Group nogroup
<IfModule mod_delay.c>
  DelayEngine off
</IfModule>
SyslogLevel notice
TransferLog "${transferLog}"
WtmpLog off
ExtendedLog "${loginLog}" AUTH logins
WrapEngine on
WrapTables file:/dev/null "file:${blockList}"

AuthOrder mod_auth_file.c
AuthUserFile "${own}/users"
AuthGroupFile "${own}/groups"
RequireValidShell off
UseFtpUsers off
AllowEmptyPasswords off
MaxConnectionsPerHost 20
MaxClientsPerUser 20
TimeoutLogin 60
TimeoutIdle 600
TimeoutStalled 600
TimeoutNoTransfer 0

# Sessions keep no privileges. With mod_cap, they could give files to other users.
RootRevoke on
CapabilitiesEngine off
DefaultRoot "${roots}/%u"
AllowOverride off
AllowOverwrite on
AllowStoreRestart on
Umask 022
<Directory />
  <Limit ALL>
    DenyAll
  </Limit>
</Directory>
# The mode of a site's directory is what keeps the programs of other sites out.
<Directory ~>
  <Limit ALL>
    AllowAll
  </Limit>
  <Limit SITE_CHMOD SETSTAT>
    DenyAll
  </Limit>
</Directory>
<Directory ~/*>
  <Limit ALL SITE_CHMOD SETSTAT>
    AllowAll
  </Limit>
  # The kernel lets the site's user rename its directory mail, and ProFTPD does not resolve every link on the way there.
  <Limit RNFR>
    AllowGroup !${NO_MAIL}
    DenyFilter (^|/)(mail|[.][.]?)/*$
  </Limit>
</Directory>
# On a hosted store, the kernel also keeps this group out.
<Directory ~/mail>
  <Limit ALL SITE_CHMOD SETSTAT>
    AllowGroup !${NO_MAIL}
    DenyAll
  </Limit>
</Directory>

${protocol === 'sftp' ? renderSftp(places) : renderFtps(places)}
`;
}

const renderSftp = ({ own, keyFiles }: ProftpdPlaces): string => `SFTPEngine on
${keyFiles.map((file) => `SFTPHostKey "${file}"`).join('\n')}
SFTPAuthMethods publickey password
SFTPAuthorizedUserKeys "file:${own}/keys/%u"
# Each key that the client's SSH agent offers counts as an attempt.
MaxLoginAttempts 12
# Clients send the mode of the local file, with which nginx often could not read the upload.
SFTPOptions IgnoreSFTPUploadPerms IgnoreSCPUploadPerms IgnoreSFTPSetOwners IgnoreFIFOs NoHostkeyRotation`;

const renderFtps = ({ keyFiles: [file = ''] }: ProftpdPlaces): string => `TLSEngine on
TLSRequired on
TLSProtocol TLSv1.2 TLSv1.3
TLSECCertificateFile "${file}"
TLSECCertificateKeyFile "${file}"
# Many client libraries cannot resume the TLS session on a data connection, which must still come from the same address.
TLSOptions NoSessionReuseRequired
PassivePorts ${FTPS_PASSIVE_PORTS.from} ${FTPS_PASSIVE_PORTS.to}
MaxLoginAttempts 3
ListOptions "-a"`;

/** Renders the accounts as in passwd(5). No password matches `!`. */
export const renderUsers = (logins: readonly UploadLogin[]): string =>
  logins
    .map(({ login, user, uid, store, passwordHash, hasMailboxes }) => {
      const hash = passwordHash !== null && /^\$[\w$./]+$/.test(passwordHash) ? passwordHash : '!';
      return `${login}:${hash}:${uid}:${hasMailboxes === true ? NO_MAIL_GROUP : uid}::${store}/${user}:/bin/false\n`;
    })
    .join('');

export const renderGroups = (logins: readonly UploadLogin[]): string =>
  [...new Set(logins.map(({ user, uid }) => `${user}:x:${uid}:\n`)), `${NO_MAIL}:x:${NO_MAIL_GROUP}:\n`].join('');

/** Renders keys as in RFC 4716, the only format that ProFTPD reads. */
export const renderKeyFile = (publicKeys: readonly string[]): string =>
  publicKeys
    .flatMap((key) => [
      '---- BEGIN SSH2 PUBLIC KEY ----',
      ...(key.match(/.{1,64}/g) ?? []),
      '---- END SSH2 PUBLIC KEY ----',
    ])
    .map((line) => `${line}\n`)
    .join('');

/** Renders IPv4 addresses and IPv6 networks, such as `2001:db8::/64`, as in hosts_access(5). */
export const renderBlockList = (sources: readonly string[]): string =>
  sources.map((source) => `ALL: ${source.replace(/^(.*:.*)\//, '[$1]/')}\n`).join('');

/** Returns the client's address for each wrong password. A key that is offered and refused is no guess. */
export const readFailedLogins = (log: string): string[] =>
  [...log.matchAll(/^([\da-f.:]+) PASS 530 (?!publickey)/gm)].map(([, address = '']) => address);
