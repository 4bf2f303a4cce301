import { waitUnless } from '../../../lab/src/checks/expect.js';
import type { Grounds } from '../../../lab/src/install/grounds.js';
import { Machine } from '../../../lab/src/install/machine.js';
import { USER_MODE_LINUX } from '../../../lab/src/install/user-mode-boot.js';
import { baseOf, until } from '../cluster/cluster.js';
import {
  BACKING_DEVICE,
  FENCE_AGENT,
  FILES,
  NFS_ADDRESS,
  NODES,
  PACEMAKER_PACKAGES,
  RESOURCES,
} from './configuration.js';

/** Where both nodes mount the share. */
export const MOUNT_POINT = '/mnt';
const IMAGE = '/var/lib/share.img';
const ATTACH = `modprobe -a loop drbd && losetup --direct-io=on ${BACKING_DEVICE} ${IMAGE}`;

async function installNode(grounds: Grounds, { name, address }: (typeof NODES)[number]): Promise<Machine> {
  const machine = await Machine.make(name, address, baseOf(grounds));
  machine.mainUnit = 'multi-user.target';
  await machine.run(`apt install --no-install-recommends ${PACEMAKER_PACKAGES.join(' ')} drbd-utils nfs-kernel-server`);
  await machine.run('systemctl disable --now pacemaker corosync nfs-server && rm -f /var/lib/pacemaker/cib/*');
  for (const [path, text] of Object.entries(FILES))
    await machine.run(`mkdir -p $(dirname ${path}) && cat >${path}`, { stdin: text });
  await machine.run(`chmod +x ${FENCE_AGENT} && truncate --size 256M ${IMAGE} && sync`);
  await machine.installKernel(USER_MODE_LINUX);
  await machine.run(`${ATTACH} && drbdadm create-md share && drbdadm up share`);
  return machine;
}

/** Two servers that share a file system by NFS, and both use it. */
export class PacemakerPair {
  private constructor(private readonly nodes: readonly [Machine, Machine]) {}

  static async install(grounds: Grounds): Promise<PacemakerPair> {
    const nodes = await Promise.all([installNode(grounds, NODES[0]), installNode(grounds, NODES[1])]);
    const [first] = nodes;
    await first.run(`set -e; drbdadm wait-connect share; drbdadm -- --clear-bitmap new-current-uuid share/0
      drbdadm primary share; mkdir -p /root/share/data /root/share/state; mkfs.ext4 -q -d /root/share /dev/drbd0`);
    for (const node of nodes) await node.run('drbdadm down share && systemctl start pacemaker && sync');
    await until('Pacemaker', () => first.run('cibadmin --modify --allow-create --xml-pipe', { stdin: RESOURCES }));
    const pair = new PacemakerPair(nodes);
    await pair.untilProtected();
    return pair;
  }

  readVersion(): Promise<string> {
    return this.nodes[0].run('pacemakerd --version | head -1');
  }

  /** Returns the node that serves the share, and then the other. */
  async listHolderFirst(): Promise<[Machine, Machine]> {
    const [first, second] = this.nodes;
    return (await first.run('drbdadm role share')).startsWith('Primary') ? [first, second] : [second, first];
  }

  async bringBack(node: Machine): Promise<void> {
    await node.boot();
    await node.run(`${ATTACH} && systemctl start pacemaker`);
    await this.untilProtected();
  }

  /** Also lets each node write, so that the NFS server knows both as clients. */
  private async untilProtected(): Promise<void> {
    const mount = `mountpoint -q ${MOUNT_POINT} || mount -o vers=4.1,hard,retry=0 ${NFS_ADDRESS}:/ ${MOUNT_POINT}`;
    for (const node of this.nodes) {
      await until(`the share on ${node.name}`, async () => {
        const disks = await node.run('drbdadm dstate share');
        waitUnless(disks.trim() === 'UpToDate/UpToDate', `The disks are ${disks}`);
        await node.run(`crm_resource --wait && { ${mount}; } && date >${MOUNT_POINT}/${node.name}`);
      });
    }
  }
}
