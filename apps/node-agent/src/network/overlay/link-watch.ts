import type { ObservedOverlay, OverlayPeer, OverlaySection } from '#libs/contracts';
import { overlayAddressOf } from '#libs/net';
import type { Clock } from '../../shared/clock.js';

/** WireGuard repeats a handshake every five seconds, so each endpoint gets two attempts. */
const ENDPOINT_MS = 12_000;
/** WireGuard itself gives a silent session up after 15 seconds. */
const DOWN_AFTER_MS = 20_000;
const SIZE_CHECK_MS = 60_000;

export interface LinkWatchOptions {
  readonly section: () => OverlaySection | undefined;
  readonly ping: (address: string) => Promise<boolean>;
  readonly pingFullSize: (address: string) => Promise<boolean>;
  readonly setEndpoint: (publicKey: string, address: string) => Promise<void>;
  readonly clock: Pick<Clock, 'monotonicMs'>;
  readonly onChange: () => void;
}

interface Link {
  state: ObservedOverlay['links'][number]['state'];
  heardAtMs: number;
  sizeCheckedAtMs: number;
  endpointIndex: number;
  endpointSetAtMs: number;
}

/** Pings each peer through the overlay, and tries the other addresses of one that does not answer. */
export class LinkWatch {
  /** By the peer's public key. */
  private readonly links = new Map<string, Link>();

  constructor(private readonly options: LinkWatchOptions) {}

  report(): ObservedOverlay['links'] {
    return (this.options.section()?.peers ?? []).map(({ nodeId, name, publicKey }) => ({
      nodeId,
      name,
      state: this.links.get(publicKey)?.state ?? 'connecting',
    }));
  }

  async check(): Promise<void> {
    const section = this.options.section();
    const keys = new Set(section?.peers.map(({ publicKey }) => publicKey));
    for (const key of this.links.keys()) if (!keys.has(key)) this.links.delete(key);
    if (section === undefined) return;
    await Promise.all(
      section.peers.map((peer) => this.checkPeer(peer, overlayAddressOf(section.networks, 'ipv4', peer.hostNumber))),
    );
  }

  private async checkPeer(peer: OverlayPeer, address: string): Promise<void> {
    const nowMs = this.options.clock.monotonicMs();
    const link = this.links.get(peer.publicKey) ?? {
      state: 'connecting',
      heardAtMs: nowMs,
      sizeCheckedAtMs: nowMs,
      endpointIndex: 0,
      endpointSetAtMs: nowMs,
    };
    this.links.set(peer.publicKey, link);
    const before = link.state;
    if (await this.options.ping(address)) await this.noteAnswer(link, address, nowMs);
    else await this.noteSilence(link, peer, nowMs);
    if (link.state !== before) this.options.onChange();
  }

  private async noteAnswer(link: Link, address: string, nowMs: number): Promise<void> {
    const { ping, pingFullSize } = this.options;
    link.heardAtMs = nowMs;
    if (link.state === 'up' && nowMs - link.sizeCheckedAtMs < SIZE_CHECK_MS) return;
    link.sizeCheckedAtMs = nowMs;
    // One lost packet, or a peer that has just failed, says nothing about the size.
    if ((await pingFullSize(address)) || (await pingFullSize(address))) link.state = 'up';
    else if (await ping(address)) link.state = 'small-packets-only';
  }

  private async noteSilence(link: Link, { publicKey, endpoints }: OverlayPeer, nowMs: number): Promise<void> {
    if (nowMs - link.heardAtMs >= DOWN_AFTER_MS) link.state = 'down';
    if (nowMs - Math.max(link.heardAtMs, link.endpointSetAtMs) < ENDPOINT_MS) return;
    link.endpointIndex = (link.endpointIndex + 1) % endpoints.length;
    link.endpointSetAtMs = nowMs;
    await this.options.setEndpoint(publicKey, endpoints[link.endpointIndex] ?? '');
  }
}
