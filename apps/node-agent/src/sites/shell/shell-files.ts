import { readdir, readFile, rm } from 'node:fs/promises';
import { ADMIT_SESSION_SCRIPT, START_SESSION_SCRIPT } from '#libs/host';
import { renderAuthorizedKeys, renderShellPam, renderShellUsers, type UploadLogin } from '#libs/uploads';
import { makeDirectory, removeDirectory, replaceFile } from '../../shared/run-files.js';

export interface ShellPlaces {
  /** The directory for configuration files, which a reboot empties. */
  readonly run: string;
  /** The directory with the entry program and the descriptions of the sandboxes. */
  readonly sandboxes: string;
  readonly loginLog: string;
}

export const CONNECTIONS_PER_SITE = 20;

/** The files that sshd reads at each login: the keys, the scripts, and the `/etc` of a new connection. */
export class ShellFiles {
  /** The text of each file that this agent has written, by its path below the directory. */
  private readonly written = new Map<string, string>();

  constructor(private readonly places: ShellPlaces) {}

  /** Returns true if anything has changed. */
  async write(logins: readonly UploadLogin[]): Promise<boolean> {
    const { run, sandboxes, loginLog } = this.places;
    for (const name of ['', 'keys', 'empty', 'node-etc']) await makeDirectory(`${run}/${name}`, 0o711);
    for (const name of ['private', 'sessions']) await makeDirectory(`${run}/${name}`, 0o700);
    for (const name of ['etc', 'etc/pam.d']) await makeDirectory(`${run}/${name}`, 0o755);
    const admission = `/usr/bin/perl ${run}/admit-session.pl ${run} ${sandboxes} ${loginLog} ${CONNECTIONS_PER_SITE}`;
    // sshd needs the user with which it handles clients that have not logged in.
    const systemUsers = (await readFile('/etc/passwd', 'utf8')).match(/^(root|sshd):.*\n/gm) ?? [];
    const files = new Map([
      ['admit-session.pl', ADMIT_SESSION_SCRIPT],
      ['start-session.sh', START_SESSION_SCRIPT],
      ['etc/nsswitch.conf', 'passwd: files\ngroup: files\n'],
      ['etc/pam.d/other', renderShellPam(admission)],
      ['etc/group', 'root:x:0:\ntty:x:5:\n'],
      ['etc/passwd', systemUsers.join('') + renderShellUsers(logins, `${run}/empty`)],
      ...logins.map((one) => [`keys/${one.login}`, renderAuthorizedKeys(one)] as const),
    ]);
    // Keys are removed first, because that also works while /run is full.
    const outdated = (await readdir(`${run}/keys`)).map((name) => `keys/${name}`).filter((name) => !files.has(name));
    for (const name of outdated) {
      await rm(`${run}/${name}`, { force: true });
      this.written.delete(name);
    }
    const changed = [...files].filter(([name, text]) => this.written.get(name) !== text);
    for (const [name, text] of changed) {
      await replaceFile(`${run}/${name}`, text, 0o644);
      this.written.set(name, text);
    }
    return outdated.length + changed.length > 0;
  }

  async remove(): Promise<void> {
    await removeDirectory(this.places.run);
    this.written.clear();
  }
}
