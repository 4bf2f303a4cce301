import { isDeepStrictEqual } from 'node:util';
import { messageOf } from '#libs/errors';
import type { NetworkPort } from '#libs/host';
import { isVirtualMacDevice } from '#libs/net';
import type { Failure } from '../machine-state/part.js';
import type { OwnAddress } from '../machine/machine-facts.js';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import type { StateDirectory } from '../shared/state-directory.js';
import { compare, hardware, type Hardware, type Place } from './hardware.js';

const FILE = 'hardware.json';
const PLACES_MAX = 16;
/** How long to wait for network interfaces on a host with a new board, before it counts as a different host. */
const NETWORK_MS = 30_000;
const POLL_MS = 1000;

const WAY_OUT =
  'If this host replaces the original, run "directorate-agent take-over" here. If it is a copy, run "directorate-agent leave" here, ' +
  'then join it as a new node.';

export interface CopyCheckOptions {
  readonly directory: StateDirectory;
  readonly network: NetworkPort;
  readonly ownAddresses: () => readonly OwnAddress[];
  readonly board: () => Promise<string | null>;
  readonly isMember: () => boolean;
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * Detects at startup whether this disk was in another host before. A clone must not act as the original node, and only
 * an admin knows whether this is a clone, a moved disk or a restored backup. Until the admin decides, the agent applies
 * nothing and accepts no commands. It still reports, so that the manager can raise an alarm.
 */
export class CopyCheck {
  private held: string | null = null;

  constructor(private readonly options: CopyCheckOptions) {}

  /** Why this host must not act as the node. Null if it is the original node, or not a member at all. */
  reason(): string | null {
    return this.options.isMember() ? this.held : null;
  }

  /** The same reason as a failure, for status output and reports. */
  failures(): Failure[] {
    const reason = this.reason();
    return reason === null ? [] : [{ subject: 'this node is waiting for a decision', message: `${reason} ${WAY_OUT}` }];
  }

  async load(): Promise<void> {
    const { isMember, log } = this.options;
    const former = await this.read();
    const present = await this.present(former);
    this.held = former === null || !isMember() ? null : await this.judge(former, present);
    if (this.held !== null) log.error('this node is waiting for a decision', { reason: this.held, hint: WAY_OUT });
    else if (present.places.length > 0) await this.write(present);
  }

  /** Makes this host the node from now on. */
  async takeOver(): Promise<void> {
    await this.write(await this.present(null));
    this.held = null;
  }

  /** Resolves when the admin has decided. It polls the file, because the CLI runs in a separate process. */
  async decided(signal: AbortSignal): Promise<void> {
    while (this.held !== null && !signal.aborted) {
      await this.options.clock.sleep(POLL_MS, signal);
      const [former, present] = [await this.read(), await this.present(null)];
      const isTaken = former !== null && (compare(former, present) === 'same' || isDeepStrictEqual(former, present));
      if (!isTaken && this.options.isMember()) continue;
      if (!isTaken) await this.write(present);
      this.held = null;
    }
  }

  private async judge(former: Hardware, present: Hardware): Promise<string | null> {
    const comparison = compare(former, present);
    if (comparison === 'same') return null;
    const original = await this.answering(former.places, [...new Set(this.own().map(({ device }) => device))]);
    if (original !== null) {
      return `This disk is a copy: the original host answers at ${original.address} (${original.mac}).`;
    }
    if (comparison === 'open') return null;
    const cards = former.places.slice(0, 4).map(({ address, mac }) => `${mac} at ${address}`);
    return `This disk was in another host before${cards.length === 0 ? '' : `, which had ${cards.join(', ')}`}.`;
  }

  /**
   * Reads the current hardware identity. If the board has changed, the network cards decide whether this is the same
   * host, so the method waits for them to come up.
   */
  private async present(former: Hardware | null): Promise<Hardware> {
    const { board, clock } = this.options;
    const number = await board();
    const untilMs = clock.monotonicMs() + NETWORK_MS;
    const isNew = former !== null && compare(former, { board: number, places: [] }) === 'other';
    while (isNew && this.own().length === 0 && clock.monotonicMs() < untilMs) await clock.sleep(POLL_MS);
    return { board: number, places: this.own().map(({ address, mac }) => ({ address, mac })) };
  }

  private own(): (OwnAddress & Place)[] {
    return this.options
      .ownAddresses()
      .filter(({ device }) => !isVirtualMacDevice(device))
      .flatMap((one) =>
        one.mac === null || /^(169\.254\.|fe80:)/i.test(one.address) ? [] : [{ ...one, mac: one.mac }],
      )
      .slice(0, PLACES_MAX);
  }

  private async read(): Promise<Hardware | null> {
    const text = await this.options.directory.read(FILE);
    if (text === null) return null;
    try {
      return hardware.parse(JSON.parse(text));
    } catch (error) {
      this.options.log.warn(`${FILE} cannot be read and will be recreated`, { error: messageOf(error) });
      return null;
    }
  }

  private write(present: Hardware): Promise<void> {
    return this.options.directory.write(FILE, JSON.stringify(present));
  }

  private async answering(former: readonly Place[], devices: readonly string[]): Promise<Place | null> {
    const { network } = this.options;
    const asked = former.slice(0, PLACES_MAX).flatMap((place) =>
      devices.slice(0, 4).map(async (device) => {
        const holder = await network.probeNeighbour(place.address, device).catch(() => null);
        return holder === place.mac ? place : null;
      }),
    );
    return (await Promise.all(asked)).find((place) => place !== null) ?? null;
  }
}
