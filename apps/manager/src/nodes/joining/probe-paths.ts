import { randomBytes } from 'node:crypto';
import type { PathEnd, PathProbe, PathProbeStep } from '#libs/contracts';
import { isRoutedKind, type NetworkKind, type NetworkPath } from '../../fleet/machines/network-paths.js';

/** Has one host carry out a step of the network test. */
export type RunProbeStep = (step: PathProbeStep) => Promise<PathEnd[]>;

interface Director {
  readonly id: string;
  readonly addresses: readonly string[];
  readonly run: RunProbeStep;
}

/**
 * Has a host and a director send test packets to each other, in each network that connects them. `natAddress` is the
 * address at which others reach a host behind 1:1 NAT.
 */
export async function probePaths(
  onHost: RunProbeStep,
  director: Director,
  natAddress?: string,
): Promise<NetworkPath[]> {
  const token = randomBytes(6).toString('hex');
  const targetOf = ({ address, isOnLink, isUplink }: PathEnd): string =>
    !isOnLink && isUplink && !address.includes(':') ? (natAddress ?? address) : address;
  const listening = await onHost({ step: 'listen', token, peerAddresses: director.addresses.slice(0, 16) });
  if (listening.length === 0) {
    await onHost({ step: 'finish', token });
    return [];
  }
  await director.run({ step: 'listen', token, peerAddresses: listening.map(targetOf) });
  await director.run({ step: 'send', token, isAnswer: false });
  await onHost({ step: 'send', token, isAnswer: true });
  const finish = { step: 'finish', token } as const;
  const [hostEnds, directorEnds] = await Promise.all([onHost(finish), director.run(finish)]);
  const pairs = hostEnds.flatMap((near) => {
    const far = directorEnds.find(({ peerAddress }) => peerAddress === targetOf(near));
    return far === undefined ? [] : { near, far };
  });
  // The default route also leads towards addresses that the host cannot reach, such as those of a container bridge.
  const connected = pairs.filter(({ near, far }) => near.isOnLink || near.arrived.length + far.arrived.length > 0);
  return (connected.length > 0 ? connected : pairs).map(({ near, far }) => ({
    address: near.address,
    directorId: director.id,
    directorAddress: near.peerAddress,
    isUplink: near.isUplink,
    kind: classifyNetwork([near, far]),
    passesFrames: arrivedAtAll([near, far], 'frame'),
    passesTunnels: near.arrived.includes('tunnel'),
    passesForeignSources: hasForeignSource(far),
    passesOverlay: arrivedAtAll([near, far], 'overlay'),
  }));
}

/** Whether test packets pass in both directions between a host and one address of its peer. */
export async function probeLink(onHost: RunProbeStep, onPeer: RunProbeStep, peerAddress: string): Promise<boolean> {
  const paths = await probePaths(onHost, { id: '', addresses: [peerAddress], run: onPeer });
  // Broadcasts are enough, because a firewall that drops the other test packets may still allow the link's own port.
  return paths.some(({ kind, passesOverlay }) => !isRoutedKind(kind) || passesOverlay);
}

const arrivedAtAll = (ends: readonly PathEnd[], probe: PathProbe): boolean =>
  ends.every(({ arrived }) => arrived.includes(probe));

const hasForeignSource = ({ arrived }: PathEnd): boolean =>
  arrived.includes('foreign-source') || arrived.includes('frame');

function classifyNetwork(ends: readonly PathEnd[]): NetworkKind {
  const passesBroadcasts = arrivedAtAll(ends, 'broadcast');
  if (passesBroadcasts && arrivedAtAll(ends, 'frame')) return 'shared-segment';
  // The two datagrams differ only in their source address.
  if (ends.some((end) => end.arrived.includes('overlay') && !hasForeignSource(end))) return 'drops-foreign-sources';
  // Where only broadcasts arrive, a filter for ports cannot be distinguished from a filter for addresses.
  return passesBroadcasts ? 'unknown' : 'routed';
}
