import { DRBD, keptAt } from '#libs/storage';
import type { Machine } from '../../../lab/src/install/machine.js';
import { eventually, sleep } from '../../../lab/src/checks/expect.js';
import { RECOVERY_MS } from '../cluster/cluster.js';
import { ROLE_ADDRESSES, VIRTUAL_IP } from '../cluster/layout.js';
import { NOTICE_MS, type Trial } from './experiment.js';

const STORE = keptAt('main');
const ADDRESSES = [VIRTUAL_IP, ...Object.values(ROLE_ADDRESSES)];

/** Titles and commands. */
const ON_BOTH_SERVERS = {
  'The IPVS table is cleared': 'ipvsadm --clear',
  'Networking is restarted': 'systemctl stop networking && sleep 5 && systemctl start networking',
  "The cluster's addresses are removed": ADDRESSES.map((address) => `ip address flush to ${address}`).join(' && '),
  'systemd, D-Bus and the journal are restarted': 'systemctl daemon-reexec && systemctl restart dbus systemd-journald',
};
const ON_STORE_HOLDER = {
  'nfsdcld crashes': 'systemctl kill --signal KILL nfsdcld',
  'rpc.mountd crashes': 'systemctl kill --signal KILL nfs-mountd',
  'The NFS server is restarted': 'systemctl restart nfs-server',
  'All exports are removed': 'exportfs -ua',
  'DRBD is disconnected': `drbdadm disconnect ${DRBD.resource}`,
  "DRBD detaches the store's disk": `drbdadm detach ${DRBD.resource}`,
  "An error makes the store's file system read-only": `mount -o remount,abort ${STORE}`,
};

async function runOn(machines: readonly Machine[], command: string): Promise<void> {
  for (const machine of machines) {
    await machine.run(command);
    await sleep(NOTICE_MS);
  }
}

export const mishaps: Trial = {
  name: 'mishaps',
  about: 'admins, other programs and the kernel undo what the agents have set up',
  async run(experiment) {
    const { cluster } = experiment;
    for (const [title, command] of Object.entries(ON_STORE_HOLDER)) {
      await experiment.observe(title, async () => runOn([await cluster.findHolder('store-main')], command));
      const holder = await cluster.findHolder('store-main');
      await eventually('nfsdcld to run', RECOVERY_MS, () => holder.run('systemctl is-active nfsdcld'));
    }
    for (const [title, command] of Object.entries(ON_BOTH_SERVERS))
      await experiment.observe(title, () => runOn(cluster.servers, command));
  },
};
