import { mustRun, type LabMachine } from '../../../lab/src/index.js';
import { PATIENCE_MS } from '../../../lab/src/checks/expect.js';

/** A separate file system that the server exports. It is stored in a file in the machine's memory. */
export interface StoreExport {
  /** The export's name. Clients mount it as `/<name>`. */
  readonly name: string;
  /** The number that clients know the file system by. */
  readonly fsid: number;
  /** Who may mount the export, in the syntax of exports(5): an address, a network or `*`. */
  readonly clients: string;
  /** Options of exports(5) in place of the recommended ones; `fsid` is added. */
  readonly options?: string;
  readonly sizeMb?: number;
}

/**
 * `recommended`: NFS 4.1 and 4.2, and nothing but TCP port 2049 listens. `version-3`: NFS 3 alone, with the portmapper
 * and the mount service that it needs.
 */
export type StoreKind = 'recommended' | 'version-3';

export const RECOMMENDED_OPTIONS = 'rw,sync,no_subtree_check,root_squash,sec=sys';
/** The parent directory of all exports. It is not part of the paths that clients see. */
const EXPORT_ROOT = '/srv/export';
const PRIVATE = '/srv/private-nfs';
const DEFAULT_SIZE_MB = 64;
const THREADS = 8;

const CONFIGURATIONS: Readonly<Record<StoreKind, string>> = {
  recommended: 'vers3=n\nvers4=y\nvers4.0=n\nvers4.1=y\nvers4.2=y',
  'version-3': 'vers3=y\nvers4=n',
};

/**
 * Gives a machine private copies of the NFS files. nfsd, mountd and exportfs use fixed paths, which all machines in the
 * guest would otherwise share.
 */
const privateFiles = (kind: StoreKind): string => `
mkdir -p ${PRIVATE} ${EXPORT_ROOT} /etc/exports.d
mount -t tmpfs -o mode=755 tmpfs ${PRIVATE}
mkdir -p ${PRIVATE}/disks ${PRIVATE}/exports.d ${PRIVATE}/nfs/sm ${PRIVATE}/nfs/sm.bak ${PRIVATE}/nfs/v4recovery
mkdir -p ${PRIVATE}/nfs/rpc_pipefs ${PRIVATE}/nfs/nfsdcld
touch ${PRIVATE}/nfs/etab ${PRIVATE}/nfs/rmtab ${PRIVATE}/exports /etc/exports /etc/nfs.conf
cat > ${PRIVATE}/nfs.conf <<'END'
[exports]
rootdir=${EXPORT_ROOT}
[nfsd]
${CONFIGURATIONS[kind]}
threads=${THREADS}
grace-time=15
lease-time=15
END
mount --bind ${PRIVATE}/nfs /var/lib/nfs
mount --bind ${PRIVATE}/nfs.conf /etc/nfs.conf
mount --bind ${PRIVATE}/exports /etc/exports
mount --bind ${PRIVATE}/exports.d /etc/exports.d
# Whoever keeps a store of the cluster on another machine has settings there.
mkdir -p /etc/nfs.conf.d
mount -t tmpfs -o mode=755 tmpfs /etc/nfs.conf.d
mount -t rpc_pipefs rpc_pipefs /var/lib/nfs/rpc_pipefs
# nfsd stops when the last of these mounts goes.
mount -t nfsd nfsd /proc/fs/nfsd
# The root of the guest cannot be exported, not even as the directory above the exports.
mount -t tmpfs -o mode=755 tmpfs ${EXPORT_ROOT}`;

const makeDisk = ({ name, sizeMb = DEFAULT_SIZE_MB }: StoreExport): string => `
truncate -s ${sizeMb}M ${PRIVATE}/disks/${name}
mkfs.ext4 -q -O quota,project -E quotatype=usrquota:grpquota:prjquota ${PRIVATE}/disks/${name}
mkdir -p ${EXPORT_ROOT}/${name}
mount -o loop,noatime,usrquota,prjquota ${PRIVATE}/disks/${name} ${EXPORT_ROOT}/${name}`;

const writeExports = (exports: readonly StoreExport[]): string => `
cat > /etc/exports.d/store.exports <<'END'
${exports.map(({ name, clients, options, fsid }) => `/${name} ${clients}(${options ?? RECOMMENDED_OPTIONS},fsid=${fsid})`).join('\n')}
END
exportfs -ra`;

/** Starts the portmapper with a private `/run`. Its socket is a file, which a network namespace does not isolate. */
const PORTMAPPER = `
mount -t tmpfs -o mode=755 tmpfs /run
mkdir -p /run/rpcbind /run/lock
rpcbind </dev/null >/dev/null 2>&1`;

const startDaemons: Readonly<Record<StoreKind, string>> = {
  recommended: 'nfsdcld </dev/null >/dev/null 2>&1\nrpc.mountd -N 2 -N 3 </dev/null >/dev/null 2>&1',
  'version-3': 'rpc.mountd </dev/null >/dev/null 2>&1',
};

/**
 * An NFS server that uses the kernel's nfsd, on a machine of the lab. The machine must run in the guest, because few
 * hosts have nfsd.
 */
export class NfsStore {
  private hasPortmapper: boolean;

  private constructor(
    private readonly machine: LabMachine,
    kind: StoreKind,
    private exports: readonly StoreExport[],
  ) {
    this.hasPortmapper = kind === 'version-3';
  }

  static async start(machine: LabMachine, kind: StoreKind, exports: readonly StoreExport[]): Promise<NfsStore> {
    const store = new NfsStore(machine, kind, exports);
    const portmapper = kind === 'version-3' ? PORTMAPPER : '';
    const disks = exports.map(makeDisk).join('\n');
    await store.run(`modprobe -a loop nfsd\n${privateFiles(kind)}\n${disks}\n${portmapper}\n${writeExports(exports)}
${startDaemons[kind]}
rpc.nfsd`);
    return store;
  }

  /** Where the export is on the machine itself. */
  pathOf(name: string): string {
    return `${EXPORT_ROOT}/${name}`;
  }

  /** Changes the settings of an export. Settings that are not in `change` stay the same. */
  async changeExport(name: string, change: Partial<Pick<StoreExport, 'clients' | 'options' | 'fsid'>>): Promise<void> {
    this.exports = this.exports.map((one) => (one.name === name ? { ...one, ...change } : one));
    await this.run(writeExports(this.exports));
  }

  /** Starts rpc.rquotad. It replaces an earlier one in the portmapper. */
  async startQuotaService(option: '--setquota' | '--no-setquota'): Promise<void> {
    if (!this.hasPortmapper) await this.run(PORTMAPPER);
    this.hasPortmapper = true;
    await this.run(`rpc.rquotad ${option} --port ${option === '--setquota' ? 875 : 876} </dev/null >/dev/null`);
  }

  /** Stops the kernel's NFS server. Disks, exports and client state are kept. */
  async pause(): Promise<void> {
    await this.run('rpc.nfsd 0');
  }

  async resume(): Promise<void> {
    await this.run('rpc.nfsd');
  }

  /** Stops the server and all programs of its machine, and frees the memory of its disks. */
  async stop(): Promise<void> {
    const disks = this.exports.map(({ name }) => `umount ${this.pathOf(name)}`).join('\n');
    await this.run(`rpc.nfsd 0\nexportfs -ua\nexportfs -f\n${disks}`);
    await this.machine.killAll();
    await this.run(`umount ${EXPORT_ROOT} /proc/fs/nfsd /var/lib/nfs/rpc_pipefs
umount /var/lib/nfs /etc/nfs.conf /etc/exports /etc/exports.d /etc/nfs.conf.d
${this.hasPortmapper ? 'umount /run' : ''}
umount ${PRIVATE}`);
  }

  /** Runs a shell script on the machine, stopping at the first error, and returns its output. */
  run(script: string): Promise<string> {
    return mustRun(this.machine, ['/bin/dash', '-e'], { stdin: script, timeoutMs: PATIENCE_MS });
  }
}
