import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Finding, warning } from '#libs/installation';

/** The programs that the agent runs with its own configuration and data, outside the paths that a stock profile allows. */
const PROGRAMS =
  /\b(mariadbd|mysqld|php-fpm|nginx|apache2|msmtp|dovecot|postfix|rspamd|knotd|proftpd|keepalived|etcd|postgres|redis-server|wg(?!-))(?![a-z])/;

/** Names the enforcing AppArmor profiles of such programs. `directory` has the kernel's loaded profiles. */
export async function checkAppArmor(directory = '/sys/kernel/security/apparmor/policy/profiles'): Promise<Finding[]> {
  const profilesByProgram = new Map<string, string[]>();
  for (const entry of await readdir(directory).catch(() => [])) {
    const read = async (file: string): Promise<string> => (await readFile(join(directory, entry, file), 'utf8')).trim();
    if (!['enforce', 'kill'].includes(await read('mode'))) continue;
    const name = await read('name');
    // The kernel shows a profile's path only in some cases, and otherwise its name or `<unknown>`.
    const [program] = PROGRAMS.exec(`${await read('attach')} ${name}`) ?? [];
    if (program !== undefined) profilesByProgram.set(program, [...(profilesByProgram.get(program) ?? []), name]);
  }
  return [...profilesByProgram].map(([program, names]) =>
    warning('AppArmor', {
      found: `${program} is confined by an enforcing profile: ${names.join(', ')}`,
      effect: `If this node runs ${program} for the cluster, it may fail with "Permission denied", because its files are not at Debian's usual paths.`,
      mend: `Allow the paths that "journalctl -g DENIED" shows in /etc/apparmor.d/local, or run aa-complain on the profile's file.`,
    }),
  );
}
