import type { UploadLogin } from './proftpd.js';
import { decodeStrings } from './ssh-wire.js';

export const SESSIONS_PER_CONNECTION = 10;

export interface SshdPlaces {
  /** The directory with `keys`, `empty` and the scripts. The sites' users must be able to search it. */
  readonly run: string;
  readonly hostKeyFiles: readonly string[];
  /** The entry program of the sites' sandboxes. */
  readonly sandboxEntry: string;
  /** The script that starts each connection. Null before OpenSSH 9.8, which runs its own `argv[0]` instead. */
  readonly sessionProgram: string | null;
}

/** Renders sshd_config(5). It names no account, so a change of accounts needs no reload. */
export function renderSshd(port: number, { run, hostKeyFiles, sandboxEntry, sessionProgram }: SshdPlaces): string {
  // Penalties would lock out the directors, whose health checks never log in. A key cannot be guessed anyway.
  const sinceOpenSsh98 = sessionProgram === null ? '' : `SshdSessionPath "${sessionProgram}"\nPerSourcePenalties no\n`;
  return `# Written by Directorate's node agent.
Port ${port}
${hostKeyFiles.map((file) => `HostKey "${file}"`).join('\n')}
PidFile none
${sinceOpenSsh98}# At a higher level, each health check would add lines to the log.
LogLevel FATAL
UseDNS no

AllowUsers *.*
PermitRootLogin no
AuthenticationMethods publickey
PasswordAuthentication no
KbdInteractiveAuthentication no
AuthorizedKeysFile "${run}/keys/%u"
# The agent owns the keys, and this check would refuse them below a directory such as /tmp.
StrictModes no
UsePAM yes
# Each key that the client's SSH agent offers counts as an attempt.
MaxAuthTries 12
LoginGraceTime 30
# These count only connections that have not logged in yet.
MaxStartups 200
PerSourceMaxStartups 20
PerSourceNetBlockSize 32:64
MaxSessions ${SESSIONS_PER_CONNECTION}
# This ends the sessions of vanished clients, and keeps idle ones in the table of the director.
ClientAliveInterval 60
ClientAliveCountMax 3

# sshd itself is outside of the sandbox, so it does nothing on a client's behalf.
DisableForwarding yes
PermitTunnel no
PermitUserRC no
PermitUserEnvironment no
PrintMotd no
PrintLastLog no
SetEnv LANG=C.UTF-8
Subsystem sftp /usr/lib/openssh/sftp-server
ForceCommand exec /usr/bin/setpriv --pdeathsig KILL /bin/sh "${run}/start-session.sh" "${sandboxEntry}"
`;
}

/** Renders a login's keys. The comment names the directory for which they are valid, and is checked at each login. */
export function renderAuthorizedKeys({ store, user, publicKeys }: UploadLogin): string {
  const lines = publicKeys.flatMap((key) => {
    const type = decodeStrings(Buffer.from(key, 'base64'))?.[0]?.toString('latin1') ?? '';
    return /^[\w-]+$/.test(type) ? [`restrict,pty ${type} ${key}\n`] : [];
  });
  return `# ${store}/${user}\n${lines.join('')}`;
}

/** Renders the logins as in passwd(5). `home` is empty and belongs to root, so that sshd never reads a store. */
export const renderShellUsers = (logins: readonly UploadLogin[], home: string): string =>
  logins.map(({ login, uid }) => `${login}:*:${uid}:${uid}::${home}:/bin/sh\n`).join('');

/** Renders the PAM rules. `admission` is a command line that runs as root after a key was accepted. */
export const renderShellPam = (admission: string): string => `auth required pam_permit.so
account required pam_exec.so quiet stdout ${admission}
session required pam_exec.so quiet ${admission}
password required pam_deny.so
`;
