import { mkdir } from 'node:fs/promises';
import { DomainError } from '#libs/errors';
import { mustRun } from '../programs/runner.js';
import type { LabMachine } from '../types.js';

const LIMIT_MS = 240_000;
const FOLDERS = ['/srv/www', '/run/directorate-web', '/run/own-etc'];
const COPY_ETC = `cp -a /etc/. /run/own-etc
mount --bind /run/own-etc /etc`;
/** A guest would read each file of a copy from the host. On a host, files that are mounted into /etc would be lost under a layer. */
const LAYER_ETC = `mkdir /run/own-etc/upper /run/own-etc/work
mount -t overlay -o lowerdir=/etc,upperdir=/run/own-etc/upper,workdir=/run/own-etc/work overlay /etc`;
const scriptOf = ({ isOnHost }: LabMachine): string => `
mountpoint -q /srv/www && exit 0
mkdir -p ${FOLDERS.join(' ')}
for path in ${FOLDERS.join(' ')}; do mount -t tmpfs tmpfs $path; done
${isOnHost ? COPY_ETC : LAYER_ETC}
# One that keeps a store has a list of exports of its own.
mount -t tmpfs tmpfs /var/lib/nfs
mkdir -p /var/lib/nfs/nfsdcld /var/lib/nfs/v4recovery /var/lib/nfs/sm
touch /var/lib/nfs/etab /var/lib/nfs/rmtab`;

/** Machines share the disk of their kernel, and some that of the host: sites and their users are to be on none of them. */
export async function giveOwnFolders(machine: LabMachine): Promise<void> {
  const { exitCode, stderr } = await machine.exec(['sh', '-ec', scriptOf(machine)], { timeoutMs: LIMIT_MS });
  if (exitCode !== 0)
    throw new DomainError('command-failed', `${machine.name} got no folders of its own: ${stderr.trim()}`);
}

/** Shows a folder of the host at another path, in this machine only; may be called again. */
export async function bindFolder(machine: LabMachine, folder: string, path: string): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o755 });
  const script = 'mkdir -p "$1"; [ "$0" -ef "$1" ] || mount --bind "$0" "$1"';
  await mustRun(machine, ['sh', '-ec', script, folder, path]);
}
