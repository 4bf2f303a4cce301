export interface ModelServer {
  readonly name: string;
  readonly ipv4: string;
  /** The first address of its /64, such as `2001:db8:1::`. */
  readonly ipv6?: string;
}

export interface AccountOptions {
  readonly servers: readonly ModelServer[];
  /** The floating or failover IPs, such as `198.51.100.7` and `2001:db8:5::/64`. */
  readonly addresses: readonly string[];
  /** How long a move takes. */
  readonly delayMs?: number;
  /** Changes the route. A move is complete when this has returned. */
  readonly onRoute?: (address: string, server: ModelServer | null) => unknown;
}

/**
 * - `down`: every request gets HTTP 503. `hanging`: no request is answered.
 * - `lying`: a move reports success and changes nothing. `failing`: a move is accepted and then fails.
 * - `read-only` and `must-unassign` concern only Hetzner Cloud.
 */
export type ModelFault =
  | 'down'
  | 'hanging'
  | 'rate-limited'
  | 'locked'
  | 'lying'
  | 'failing'
  | 'read-only'
  | 'must-unassign';

export interface ModelRequest {
  readonly method: string;
  readonly url: URL;
  readonly authorization: string;
  readonly body: string;
  /** The client's IP address. */
  readonly from: string;
}

export interface ModelResponse {
  readonly status: number;
  readonly body: unknown;
}

/** The servers and routes behind both APIs. */
export class Account {
  readonly login = '#ws+model';
  /** The Cloud token and the Robot password. Change it to revoke them. */
  secret = 'model-secret-'.padEnd(64, '0');
  fault: ModelFault | null = null;
  delayMs: number;
  /** Every change of a route, oldest first. */
  readonly moves: { readonly address: string; readonly to: string | null }[] = [];
  private readonly moving = new Set<string>();

  constructor(readonly options: AccountOptions) {
    this.delayMs = options.delayMs ?? 0;
  }

  /** The name of the server to which the address is routed. */
  holderOf(address: string): string | null {
    return this.moves.findLast((move) => move.address === address)?.to ?? null;
  }

  /** Changes a route at once, as someone in the provider's console would. */
  async route(address: string, to: string | null): Promise<void> {
    await this.options.onRoute?.(address, this.options.servers.find(({ name }) => name === to) ?? null);
    this.moves.push({ address, to });
  }

  isLocked(address: string): boolean {
    return this.fault === 'locked' || this.moving.has(address);
  }

  /** Carries out a move that an API has accepted. Returns whether the API reports success. */
  async move(address: string, to: string | null): Promise<boolean> {
    const { fault } = this;
    this.moving.add(address);
    try {
      await new Promise((resolve) => setTimeout(resolve, this.delayMs));
      if (fault !== 'lying' && fault !== 'failing') await this.route(address, to);
      return fault !== 'failing';
    } finally {
      this.moving.delete(address);
    }
  }
}
