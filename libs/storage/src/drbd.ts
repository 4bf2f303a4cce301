/** A node has at most one replicated store, so these values are fixed. */
export const DRBD = {
  resource: 'directorate',
  minor: 100,
  device: '/dev/drbd100',
  port: 7484,
  file: '/etc/drbd.d/directorate.res',
  handler: '/etc/drbd.d/directorate.fence-peer',
  questions: '/run/directorate-drbd',
} as const;

/** The state of the DRBD device, with the state names that the kernel uses. */
export interface DrbdStatus {
  readonly connection: string;
  readonly isPrimary: boolean;
  readonly isPeerPrimary: boolean;
  readonly disk: string;
  readonly peerDisk: string;
  /** True if all reads and writes are blocked. */
  readonly isSuspended: boolean;
  readonly syncPercent: number | null;
  /** Increases whenever the local disk completes a write. */
  readonly writtenKib: number;
  /** The number of requests that the local disk has not completed yet. */
  readonly localRequests: number;
  /** The number of the file system's requests that still wait for either node. */
  readonly openRequests: number;
}

export interface DrbdLink {
  readonly address: string;
  readonly peerAddress: string;
  readonly secret: string;
}

interface Resource extends DrbdLink {
  readonly replicaId: string;
  readonly disk: string;
  readonly metaDisk: string;
}

const MIB = 1024 ** 2;

/** The metadata needs one bit per 4 KiB of data, plus the superblock and the activity log. */
export const metadataBytes = (dataBytes: number): number => (1 + Math.ceil(dataBytes / 32_768 / MIB)) * MIB;

/** Parses our device from the text of `/proc/drbd`. Returns null if the kernel does not have it. */
export function parseDrbdStatus(text: string): DrbdStatus | null {
  const own = text.split(/^ *(?=\d+: cs:)/m).find((part) => part.startsWith(`${DRBD.minor}:`));
  if (own === undefined) return null;
  // A device with neither disk nor connection shows only "Unconfigured".
  const [, connection = 'StandAlone', role, peerRole, disk = 'Diskless', peerDisk = 'DUnknown', flow] =
    /cs:(\w+) ro:(\w+)\/(\w+) ds:(\w+)\/(\w+) . ([rs])/.exec(own) ?? [];
  const percent = /sync'ed: *(\d+)/.exec(own)?.[1];
  return {
    connection,
    disk,
    peerDisk,
    isPrimary: role === 'Primary',
    isPeerPrimary: peerRole === 'Primary',
    isSuspended: flow === 's',
    syncPercent: percent === undefined ? null : Number(percent),
    writtenKib: Number(/ dw:(\d+)/.exec(own)?.[1] ?? 0),
    localRequests: Number(/ lo:(\d+)/.exec(own)?.[1] ?? 0),
    openRequests: Number(/ ap:(\d+)/.exec(own)?.[1] ?? 0),
  };
}

/**
 * DRBD's fence-peer handler. The kernel runs it and waits for it before writing without the peer. The handler puts its
 * request to the agent in a file, so that the request is not lost while the agent is down. Exit status 4 means "the
 * peer is outdated". After exit status 1, the kernel writes nothing.
 */
export const FENCE_SCRIPT = `mkdir -p -m 700 ${DRBD.questions} && cd ${DRBD.questions} || exit 1
question=$(mktemp asked.XXXXXXXXXX) || exit 1
polls=0
while [ -e "$question" ]; do
  if [ $((polls += 1)) -le 40 ]; then sleep 0.025; else sleep 0.2; fi
done
rm "granted.$question" && exit 4
exit 1
`;

/**
 * drbdadm takes this name for the local host. With the real name, drbdadm and thus the fence handler would fail after the
 * host is renamed. With `floating`, they would fail when the link loses its address.
 */
const OWN_HOST = 'on "_this_host"';

/** Converts a resource file of release 0.2, which has the host name. */
export const withoutHostName = (resourceText: string): string => resourceText.replace(/(?<=^ {2})on ".*?"/m, OWN_HOST);

const endpoint = (address: string): string =>
  `${address.includes(':') ? `ipv6 [${address}]` : `ipv4 ${address}`}:${DRBD.port}`;

/**
 * Renders a drbd.conf(5) for version 8.4. A silent peer is dropped after `ping-int` seconds plus `ping-timeout` tenths
 * of a second. DRBD never resolves a split brain automatically: the arbiter's record decides which copy is overwritten.
 */
export const renderResource = (
  resource: Resource,
): string => `# Written by Directorate's node agent for the replica ${resource.replicaId}
resource ${DRBD.resource} {
  device minor ${DRBD.minor};
  disk "${resource.disk}";
  meta-disk "${resource.metaDisk}";
  handlers { fence-peer "/bin/sh ${DRBD.handler}"; }
  disk {
    fencing resource-and-stonith;
    on-io-error detach;
    c-fill-target 1M;
    c-min-rate 10M;
    c-max-rate 100M;
  }
  net {
    protocol C;
    cram-hmac-alg sha256;
    shared-secret "${resource.secret}";
    timeout 25;
    ping-int 3;
    ping-timeout 20;
    connect-int 3;
    after-sb-0pri disconnect;
    after-sb-1pri disconnect;
    after-sb-2pri disconnect;
  }
  ${OWN_HOST} { address ${endpoint(resource.address)}; }
  on "directorate-partner" { address ${endpoint(resource.peerAddress)}; }
}
`;

export const replicaIdIn = (resourceText: string): string | null =>
  /^# .* for the replica (\w+)$/m.exec(resourceText)?.[1] ?? null;
