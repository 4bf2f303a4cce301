import { mkdir } from 'node:fs/promises';
import { DomainError } from '#libs/errors';
import { mustRun } from '../programs/runner.js';
import type { LabMachine } from '../types.js';

const LIMIT_MS = 240_000;
const FOLDERS = [
  '/srv/www',
  '/run/directorate-web',
  '/var/cache/directorate-web',
  '/run/directorate-db',
  '/run/directorate-uploads',
  '/run/directorate-shell',
  '/var/lib/directorate-dns',
  '/run/directorate-mail',
  '/var/lib/directorate-mail',
  '/var/lib/nfs',
  '/run/own-etc',
];
/** A system spec that runs at the same time has added the user of the mail queue to the host, with an id of its own. */
const COPY_ETC = `cp -a /etc/. /run/own-etc
for file in passwd shadow group gshadow; do sed -i '/^directorate-mail:/d' /run/own-etc/$file; done
mount --bind /run/own-etc /etc`;
/**
 * Gives a machine its own /etc by an overlay. This is used only in a guest, where a copy would have to read each file
 * from the host. On the host, /etc is copied instead, because an overlay would hide files that are mounted into /etc.
 */
const LAYER_ETC = `mkdir /run/own-etc/upper /run/own-etc/work
mount -t overlay -o lowerdir=/etc,upperdir=/run/own-etc/upper,workdir=/run/own-etc/work overlay /etc`;
const scriptOf = ({ isOnHost }: LabMachine): string => `
mountpoint -q /srv/www && exit 0
mkdir -p ${FOLDERS.join(' ')}
for path in ${FOLDERS.join(' ')}; do mount -t tmpfs tmpfs $path; done
${isOnHost ? COPY_ETC : LAYER_ETC}
# A machine that hosts a store needs its own list of exports.
mkdir -p /var/lib/nfs/nfsdcld /var/lib/nfs/v4recovery /var/lib/nfs/sm
touch /var/lib/nfs/etab /var/lib/nfs/rmtab`;

/**
 * Gives a machine private directories for sites and a private /etc. Machines share their kernel's file system, in some
 * cases the host's, and sites and their users must stay out of it.
 */
export async function giveOwnFolders(machine: LabMachine): Promise<void> {
  const { exitCode, stderr } = await machine.exec(['sh', '-ec', scriptOf(machine)], { timeoutMs: LIMIT_MS });
  if (exitCode !== 0)
    throw new DomainError(
      'command-failed',
      `Cannot create the private directories of ${machine.name}: ${stderr.trim()}`,
    );
}

/** Bind-mounts a host directory at another path, in this machine only. It is safe to call again. */
export async function bindFolder(machine: LabMachine, folder: string, path: string): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o755 });
  const script = 'mkdir -p "$1"; [ "$0" -ef "$1" ] || mount --bind "$0" "$1"';
  await mustRun(machine, ['sh', '-ec', script, folder, path]);
}
