/** An NFS server on DRBD as Debian's Pacemaker runs it, with every time tuned for a quick failover. */

export const NODES = [
  { name: 'pacemaker-1', address: '10.77.0.31' },
  { name: 'pacemaker-2', address: '10.77.0.32' },
] as const;
export const NFS_ADDRESS = '10.77.0.36';
export const PACEMAKER_PACKAGES = ['pacemaker', 'pacemaker-cli-utils', 'corosync', 'resource-agents', 'psmisc'];
export const BACKING_DEVICE = '/dev/loop0';
export const FENCE_AGENT = '/usr/sbin/fence_instant';
const SHARE = '/srv/share';

const COROSYNC = `totem {
  version: 2
  cluster_name: peer
  token: 1000
}
quorum {
  provider: corosync_votequorum
  two_node: 1
}
logging {
  to_syslog: yes
}
nodelist {
${NODES.map(({ name, address }, index) => `  node {\n    name: ${name}\n    nodeid: ${index + 1}\n    ring0_addr: ${address}\n  }`).join('\n')}
}
`;

/** DRBD notices a dead peer about when Corosync does. */
const DRBD = `resource share {
  device minor 0;
  disk ${BACKING_DEVICE};
  meta-disk internal;
  disk { c-min-rate 10M; c-max-rate 100M; }
  net { protocol C; ping-int 2; ping-timeout 5; timeout 15; connect-int 2; }
${NODES.map(({ name, address }) => `  on ${name} { address ${address}:7788; }`).join('\n')}
}
`;

/** Ten seconds are the kernel's minimum. */
const NFS = '[nfsd]\nvers3=n\nthreads=16\ngrace-time=10\nlease-time=10\n';

/** The test has already cut the power, so this fence device costs no time. */
const FENCE = `#!/bin/sh
grep -q metadata || exit 0
echo '<?xml version="1.0"?><resource-agent name="fence_instant" shortdesc="instant"><parameters/><actions>'
for action in on off reboot monitor metadata; do echo "<action name='$action'/>"; done
echo '</actions></resource-agent>'
`;

/** The files of each node, by their paths. */
export const FILES: Readonly<Record<string, string>> = {
  '/etc/corosync/corosync.conf': COROSYNC,
  '/etc/drbd.d/share.res': DRBD,
  '/etc/nfs.conf.d/share.conf': NFS,
  [FENCE_AGENT]: FENCE,
};

type Values = Readonly<Record<string, string>>;

const renderValues = (element: string, id: string, values: Values): string =>
  `<${element} id="${id}-${element}">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('')}</${element}>`;

/** `agent` names a Pacemaker resource agent, such as `ocf:heartbeat:IPaddr2`. A fence agent has an empty middle part. */
function renderResource(id: string, agent: string, values: Values): string {
  const [kind, provider, type] = agent.split(':');
  const operations = ['start', 'stop', 'promote', 'demote', 'notify']
    .slice(0, type === 'drbd' ? undefined : 2)
    .map((name) => `<op id="${id}-${name}" name="${name}" interval="0" timeout="120s"/>`);
  return `<primitive id="${id}" class="${kind}" ${provider === '' ? '' : `provider="${provider}"`} type="${type}">
    ${renderValues('instance_attributes', id, values)}<operations>${operations.join('')}</operations></primitive>`;
}

const SERVICES = [
  renderResource('mount', 'ocf:heartbeat:Filesystem', { device: '/dev/drbd0', directory: SHARE, fstype: 'ext4' }),
  // Without the shared directory and the scope, the clients would lose their locks.
  renderResource('server', 'ocf:heartbeat:nfsserver', {
    nfs_shared_infodir: `${SHARE}/state`,
    nfs_server_scope: 'share',
    nfsv4_only: 'true',
  }),
  renderResource('export', 'ocf:heartbeat:exportfs', {
    directory: `${SHARE}/data`,
    clientspec: '10.77.0.0/24',
    options: 'rw,sync,no_subtree_check,no_root_squash',
    fsid: '0',
  }),
  renderResource('address', 'ocf:heartbeat:IPaddr2', { ip: NFS_ADDRESS, cidr_netmask: '24' }),
];

/** The `configuration` section of Pacemaker's cluster information base. */
export const RESOURCES = `<configuration>
  <resources>
    ${renderResource('fence', 'stonith::fence_instant', { pcmk_host_list: NODES.map(({ name }) => name).join() })}
    <clone id="replica">
      ${renderValues('meta_attributes', 'replica', { promotable: 'true', notify: 'true' })}
      ${renderResource('drbd', 'ocf:linbit:drbd', { drbd_resource: 'share' })}
    </clone>
    <group id="nfs">${SERVICES.join('')}</group>
  </resources>
  <constraints>
    <rsc_colocation id="together" rsc="nfs" with-rsc="replica" with-rsc-role="Promoted" score="INFINITY"/>
    <rsc_order id="order" first="replica" first-action="promote" then="nfs" then-action="start"/>
  </constraints>
  <rsc_defaults>${renderValues('meta_attributes', 'defaults', { 'resource-stickiness': 'INFINITY' })}</rsc_defaults>
</configuration>`;
