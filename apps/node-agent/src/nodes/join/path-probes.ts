import { setTimeout as sleep } from 'node:timers/promises';
import { type PathEnd, type PathProbe, type PathProbeStep } from '#libs/contracts';
import { familyOf, isPrivateAddress } from '#libs/domain';
import type { NetworkPort, PathProbeChannel } from '#libs/host';
import { OVERLAY_DEVICE, PROBE_ADDRESSES } from '#libs/net';
import { JoinRefusal } from './join-refusal.js';

/** Each packet is sent once before each of these pauses, so that a lost packet does not decide the test. */
const PAUSES_MS = [50, 150, 300] as const;
const EXPIRY_MS = 60_000;
const MOST_TESTS = 32;
const MOST_PATHS = 4;
const REPEAT = 'Repeat the test in a minute.';

type Path = Omit<PathEnd, 'arrived'> & { readonly device: string };
type OpenPath = Path & { readonly channel: PathProbeChannel };

/** This host's part in the tests that find out which packets pass between a node and a director. */
export class PathProbes {
  private readonly tests = new Map<string, OpenPath[]>();

  constructor(private readonly network: NetworkPort) {}

  async run(request: PathProbeStep): Promise<PathEnd[]> {
    const { token } = request;
    if (request.step === 'listen') this.listen(token, await this.findPaths(request.peerAddresses));
    if (request.step === 'send') await this.send(token, request.isAnswer);
    const ends = this.getPaths(token).map(({ channel, address, peerAddress, isOnLink, isUplink }) => ({
      address,
      peerAddress,
      isOnLink,
      isUplink,
      arrived: channel.listArrived(),
    }));
    if (request.step === 'finish') this.close(token);
    return ends;
  }

  /** Chooses one of the peer's addresses for each device and address family. */
  private async findPaths(peerAddresses: readonly string[]): Promise<Path[]> {
    const paths = new Map<string, Path>();
    for (const peerAddress of peerAddresses) {
      const route = await this.network.routeTo(peerAddress);
      if (typeof route?.source !== 'string' || route.device === OVERLAY_DEVICE) continue;
      const { device, source: address } = route;
      const [isOnLink, family] = [route.via === null, familyOf(address)];
      // Providers treat packets for private addresses on a public network as a scan.
      if (!isOnLink && isPrivateAddress(peerAddress) && !isPrivateAddress(address)) continue;
      const key = `${device} ${family}`;
      const chosen = paths.get(key);
      if (chosen !== undefined && (chosen.isOnLink || !isOnLink)) continue;
      const uplink = await this.network.routeTo(PROBE_ADDRESSES[family].visitor);
      paths.set(key, { device, address, peerAddress, isOnLink, isUplink: uplink?.device === device });
    }
    return [...paths.values()].slice(0, MOST_PATHS);
  }

  private listen(token: string, paths: readonly Path[]): void {
    this.close(token);
    if (this.tests.size >= MOST_TESTS)
      throw new JoinRefusal('invalid-input', 'Too many network tests are running', REPEAT);
    const open: OpenPath[] = [];
    this.tests.set(token, open);
    setTimeout(() => this.close(token), EXPIRY_MS).unref();
    for (const path of paths) {
      const channel = this.network.openPathProbe(path, Buffer.from(token, 'hex'));
      if (channel !== null) open.push({ ...path, channel });
    }
  }

  private async send(token: string, isAnswer: boolean): Promise<void> {
    for (const pauseMs of PAUSES_MS) {
      for (const { channel, isOnLink } of this.getPaths(token)) {
        const probes: PathProbe[] = ['overlay', 'foreign-source'];
        if (isOnLink) probes.push('broadcast', 'frame');
        // Outgoing IPIP would open a stateful firewall for some minutes, and a repeated test would pass by mistake.
        if (!isAnswer || channel.listArrived().includes('tunnel')) probes.push('tunnel');
        channel.send(probes);
      }
      await sleep(pauseMs);
    }
  }

  private getPaths(token: string): OpenPath[] {
    const paths = this.tests.get(token);
    if (paths === undefined) throw new JoinRefusal('invalid-input', 'The network test has expired', REPEAT);
    return paths;
  }

  private close(token: string): void {
    for (const { channel } of this.tests.get(token) ?? []) channel.close();
    this.tests.delete(token);
  }
}
