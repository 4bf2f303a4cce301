import { z } from 'zod';
import { ip, type RoutedNetwork } from '#libs/contracts';
import { bytesOfAddress, familyOf, isInNetwork } from '#libs/domain';
import { Mutex } from '../../../shared/mutex.js';
import { type ApiResponse, parseBody } from './api-endpoint.js';
import { type CallBudget, rateLimitReached } from './call-budget.js';
import {
  createBudget,
  findNetwork,
  findOwnServer,
  type HetznerOptions,
  readError,
  type Server,
  SERVERS_FRESH_MS,
  toDestination,
} from './hetzner-account.js';
import { type Destination, type Pace, type ProviderClient, ProviderError } from './provider-client.js';
import { FailedLogins } from './failed-logins.js';

/** Robot has a limit for each kind of request. */
const CALLS_PER_HOUR = { servers: 200, reads: 100, moves: 50 };
/** Robot answers only when the move is done, which takes about a minute. */
const MOVE_TIMEOUT_MS = 180_000;
const RATE_LIMIT_PAUSE_MS = 300_000;
const LOGIN_FRESH_MS = 5000;
const REJECTED = 'Hetzner Robot rejects the login. Set the name and the password of the web service user.';

const countBits = (netmask: string): number =>
  bytesOfAddress(netmask).reduce((sum, byte) => sum + byte.toString(2).replaceAll('0', '').length, 0);

const server = z
  .object({
    server: z.object({ server_number: z.int(), server_ip: z.ipv4().nullish(), server_ipv6_net: z.ipv6().nullish() }),
  })
  .transform(({ server: { server_number: number, server_ip: ipv4, server_ipv6_net: ipv6 } }): Server => ({
    name: `#${number}`,
    networks: [
      ...(typeof ipv4 === 'string' ? [{ address: ipv4, prefixLength: 32 }] : []),
      ...(typeof ipv6 === 'string' ? [{ address: ipv6, prefixLength: 64 }] : []),
    ],
  }));
/** The field `server_ip` names the server for which the address was ordered, and never changes. */
const failoverIp = z
  .object({ failover: z.object({ ip, netmask: ip, active_server_ip: ip.nullable() }) })
  .transform(({ failover }) => ({
    address: failover.ip,
    prefixLength: countBits(failover.netmask),
    activeIp: failover.active_server_ip,
  }));

type FailoverIp = z.infer<typeof failoverIp>;

/** Moves the failover IPs and subnets of dedicated servers. */
export class HetznerRobot implements ProviderClient {
  private readonly budgets: Readonly<Record<keyof typeof CALLS_PER_HOUR, CallBudget>>;
  private readonly logins: FailedLogins;
  /** Parallel requests with a revoked password would each count as a failed login. */
  private readonly oneAtATime = new Mutex();
  private servers: readonly Server[] = [];
  private failoverIps: readonly FailoverIp[] | null = null;
  private serversReadAtMs = -Infinity;
  private loggedInAtMs = -Infinity;

  constructor(private readonly options: HetznerOptions) {
    this.logins = new FailedLogins(options);
    this.budgets = {
      servers: createBudget(options, 'servers', CALLS_PER_HOUR.servers),
      reads: createBudget(options, 'reads', CALLS_PER_HOUR.reads),
      moves: createBudget(options, 'moves', CALLS_PER_HOUR.moves),
    };
  }

  pace(): Pace {
    return {
      firstRetryMs: 10_000,
      lastRetryMs: 60_000,
      readEveryMs: this.budgets.reads.sustainableMs,
      slowAfterMs: 90_000,
    };
  }

  readDestinations(networks: readonly RoutedNetwork[]): Promise<(Destination | ProviderError)[]> {
    return this.oneAtATime.run(async () => {
      if (this.options.clock.monotonicMs() - this.serversReadAtMs > SERVERS_FRESH_MS) await this.readServers();
      const offered = await this.readFailoverIps();
      return networks.map((wanted) => {
        const found = findNetwork(offered, wanted);
        return found instanceof ProviderError ? found : this.findDestination(found);
      });
    });
  }

  async assign(wanted: RoutedNetwork, isWanted: () => boolean, isRetry = false): Promise<void> {
    if (isRetry) this.budgets.moves.assertMayRetry();
    const found = await this.oneAtATime.run(async () => {
      await this.proveLogin();
      return findNetwork(this.failoverIps ?? (await this.readFailoverIps()), wanted);
    });
    if (found instanceof ProviderError) throw found;
    const { networks } = findOwnServer(this.servers, this.options.node);
    const target = networks.find(({ address }) => familyOf(address) === familyOf(found.address));
    if (target === undefined)
      throw new ProviderError(
        'unknown-server',
        `This server has no main address in the IP family of ${found.address}.`,
      );
    if (!isWanted()) return;
    const form = new URLSearchParams({ active_server_ip: target.address });
    const response = await this.call(this.budgets.moves, `/failover/${found.address}`, form);
    const { code, text } = readError(response);
    if (response.status === 200 || code === 'FAILOVER_ALREADY_ROUTED') return;
    if (code === 'FAILOVER_LOCKED') throw new ProviderError('locked', `Hetzner Robot has locked the address: ${text}.`);
    throw new ProviderError('failed', `Hetzner Robot could not move the address: ${text}.`);
  }

  /** Moves take so long that they must run in parallel. One short request checks the password for all of them. */
  private async proveLogin(): Promise<void> {
    const knowsServers = this.servers.length > 0;
    if (knowsServers && this.options.clock.monotonicMs() - this.loggedInAtMs < LOGIN_FRESH_MS) return;
    await this.readServers().catch((error: unknown) => {
      const isOtherLimit = error instanceof ProviderError && error.code === 'rate-limited';
      if (!knowsServers || !isOtherLimit) throw error;
    });
  }

  private findDestination({ activeIp }: FailoverIp): Destination {
    if (activeIp === null) return { isHere: false, name: null };
    const active = this.servers.find(({ networks }) =>
      networks.some((one) => isInNetwork(activeIp, one.address, one.prefixLength)),
    );
    return toDestination(active ?? { name: activeIp, networks: [] }, this.options);
  }

  private async readServers(): Promise<void> {
    this.servers = await this.list(this.budgets.servers, '/server', server);
    findOwnServer(this.servers, this.options.node);
    this.serversReadAtMs = this.options.clock.monotonicMs();
  }

  private async readFailoverIps(): Promise<readonly FailoverIp[]> {
    this.failoverIps = await this.list(this.budgets.reads, '/failover', failoverIp);
    return this.failoverIps;
  }

  private async list<Item>(budget: CallBudget, path: string, item: z.ZodType<Item>): Promise<Item[]> {
    const response = await this.call(budget, path);
    if (response.status === 200) return parseBody(z.array(item), response);
    const { code, text } = readError(response);
    // Robot answers with an error instead of an empty list.
    if (code.endsWith('NOT_FOUND')) return [];
    throw new ProviderError('failed', `Hetzner Robot answered: ${text}.`);
  }

  private async call(budget: CallBudget, path: string, form?: URLSearchParams): Promise<ApiResponse> {
    const { endpoint, provider, clock } = this.options;
    const headers = {
      authorization: `Basic ${Buffer.from(`${provider.login}:${provider.secret}`).toString('base64')}`,
      'content-type': 'application/x-www-form-urlencoded',
    };
    this.logins.assertAllowed();
    return budget.spend(async () => {
      const beganMs = clock.monotonicMs();
      const response = await endpoint.send(
        form === undefined
          ? { method: 'GET', path, headers }
          : { method: 'POST', path, headers, body: form.toString(), timeoutMs: MOVE_TIMEOUT_MS },
      );
      if (response.status === 401) throw await this.logins.recordFailure(REJECTED);
      this.loggedInAtMs = Math.max(this.loggedInAtMs, beganMs);
      if (readError(response).code === 'RATE_LIMIT_EXCEEDED') throw rateLimitReached(RATE_LIMIT_PAUSE_MS);
      return response;
    });
  }
}
