import { isDeepStrictEqual } from 'node:util';
import type { MailSection, SingleMailSection } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { Clock } from '../../shared/clock.js';
import { ServiceAddress, type ServiceAddressOptions } from './service-address.js';

/** The longest time for which a stop delays the other parts of the node. */
const STOP_PATIENCE_MS = 10_000;

export interface SingleServiceOptions extends ServiceAddressOptions {
  readonly clock: Clock;
  /** Whether the gate of the writer roles manages this address. */
  readonly isRoleAddress: (address: string) => boolean;
}

/** Postfix and Dovecot. */
export interface SingleServers {
  /** Whether they still run, or are stopping, for the writer role. */
  isHeldByRole(): boolean;
  /** Whether their configuration, their store and rspamd work. */
  isReady(): boolean;
  /** Starts what does not run. Returns why mail is not being served, or null. */
  run(signal: AbortSignal): Promise<string | null>;
  stop(): Promise<void>;
}

type Order = SingleMailSection & Pick<MailSection, 'address' | 'isOnHold'>;

/**
 * Runs the mail service on its only node, without a writer role. The address is added before the servers start, and
 * removed after they have stopped, so a node whose probe finds the address unused also has the queue to itself.
 */
export class SingleService {
  readonly address: ServiceAddress;
  /** Why mail is not being served, or null. */
  trouble: string | null = null;
  private order: Order | null = null;
  /** The address at which this agent process has started the servers. */
  private servedAddress: string | null = null;
  private step: Promise<void> | null = null;
  private starting = new AbortController();

  constructor(
    private readonly options: SingleServiceOptions,
    private readonly servers: SingleServers,
  ) {
    this.address = new ServiceAddress(options);
  }

  get isWanted(): boolean {
    return this.order !== null;
  }

  /** Whether the servers may be running without a role, also from an earlier agent process. */
  get isInUse(): boolean {
    return this.servedAddress !== null || this.address.recorded !== null;
  }

  /** Starts or checks the service in the background, because that can wait minutes for a store. */
  keepRunning(order: Order): void {
    if (!isDeepStrictEqual(order, this.order)) this.starting.abort();
    this.order = order;
    void this.runStep(() => this.serve(order));
  }

  /** Returns false if the servers or the address are still there. */
  async stop(): Promise<boolean> {
    this.order = null;
    if (this.step === null && !this.isInUse) return true;
    const waited = new AbortController();
    const stopped = this.interrupt().then(() => (this.isWanted ? undefined : this.runStep(() => this.release())));
    await Promise.race([stopped, this.options.clock.sleep(STOP_PATIENCE_MS, waited.signal)]);
    waited.abort();
    return this.step === null && !this.isInUse;
  }

  private async interrupt(): Promise<void> {
    this.starting.abort();
    await this.step;
  }

  /** Does nothing while another step runs. The next reconciliation tries again. */
  private runStep(work: () => Promise<string | null>): Promise<void> {
    this.step ??= work()
      .catch(messageOf)
      .then((trouble) => {
        [this.trouble, this.step] = [trouble, null];
      });
    return this.step;
  }

  private async serve({ address, prefixLength, uplinkIp, isOnHold }: Order): Promise<string | null> {
    const { servers } = this;
    this.starting = new AbortController();
    const { signal } = this.starting;
    if (servers.isHeldByRole() || this.options.isRoleAddress(address)) return null;
    if (isOnHold === true) return this.release();
    if ((this.servedAddress ?? this.address.recorded ?? address) !== address) await this.release();
    if (!servers.isReady()) {
      // A node that was removed while it was cut off has lost its store, and its successor has the address.
      if (uplinkIp === undefined && (await this.address.isContested())) await this.release();
      if (this.servedAddress === null) return null;
    }
    const obstacle = prefixLength === null ? null : await this.address.assign({ address, prefixLength, uplinkIp });
    if (obstacle !== null) {
      await this.stopServers();
      return obstacle;
    }
    if (signal.aborted) return null;
    this.servedAddress = address;
    return servers.run(signal);
  }

  private async release(): Promise<null> {
    if (this.isInUse) await this.stopServers();
    await this.address.release();
    return null;
  }

  private async stopServers(): Promise<void> {
    await this.servers.stop();
    this.servedAddress = null;
  }
}
