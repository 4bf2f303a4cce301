import { z } from 'zod';
import type { RoutedNetwork } from '#libs/contracts';
import { splitPrefix } from '#libs/domain';
import { Mutex } from '../../../shared/mutex.js';
import { type ApiRequest, type ApiResponse, parseBody } from './api-endpoint.js';
import { type CallBudget, rateLimitReached } from './call-budget.js';
import {
  ADMIN_RETRY_MS,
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

/** A project may make 3,600 calls an hour. The rest is left to the admin's other tools. */
const CALLS_PER_HOUR = { reads: 2400, moves: 600 };
const PAGE_SIZE = 50;
const PAGES_MAX = 100;
const ACTION_POLL_MS = 500;
const ACTION_TIMEOUT_MS = 60_000;
/** The limit refills by one call a second. `RateLimit-Reset` names the time when it is full, which is much too late. */
const RATE_LIMIT_PAUSE_MS = 10_000;

const network = z
  .union([z.ipv4(), z.cidrv6()])
  .transform((text): RoutedNetwork => ({ prefixLength: 32, ...splitPrefix(text) }));
const primaryIp = z.object({ ip: network }).nullish();
const server = z
  .object({ id: z.int(), name: z.string(), public_net: z.object({ ipv4: primaryIp, ipv6: primaryIp }) })
  .transform(({ id, name, public_net: { ipv4, ipv6 } }) => ({
    id,
    name,
    networks: [ipv4?.ip ?? [], ipv6?.ip ?? []].flat(),
  }));
const floatingIp = z
  .object({ id: z.int(), ip: network, server: z.int().nullable() })
  .transform(({ ip, ...rest }) => ({ ...ip, ...rest }));
const paging = z.object({ meta: z.object({ pagination: z.object({ next_page: z.int().nullable() }) }).optional() });
const actionBody = z.object({
  action: z.object({ id: z.int(), status: z.string(), error: z.object({ message: z.string() }).nullish() }),
});

type FloatingIp = z.infer<typeof floatingIp>;

/** Moves floating IPs. It looks the ids up in advance, so that a failover starts with the call that moves the address. */
export class HetznerCloud implements ProviderClient {
  private readonly reads: CallBudget;
  private readonly moves: CallBudget;
  private readonly listing = new Mutex();
  private servers: readonly (Server & { readonly id: number })[] = [];
  private floatingIps: readonly FloatingIp[] = [];
  private preparedAtMs: number | null = null;

  constructor(private readonly options: HetznerOptions) {
    this.reads = createBudget(options, 'reads', CALLS_PER_HOUR.reads);
    this.moves = createBudget(options, 'moves', CALLS_PER_HOUR.moves);
  }

  pace(): Pace {
    const pages = Math.ceil(this.floatingIps.length / PAGE_SIZE);
    const readEveryMs = Math.max(10_000, pages * this.reads.sustainableMs);
    return { firstRetryMs: 500, lastRetryMs: 15_000, readEveryMs, slowAfterMs: 15_000 };
  }

  async readDestinations(networks: readonly RoutedNetwork[]): Promise<(Destination | ProviderError)[]> {
    await this.listing.run(() => this.refresh());
    return networks.map((wanted) => {
      const found = findNetwork(this.floatingIps, wanted);
      if (found instanceof ProviderError) return found;
      if (found.server === null) return { isHere: false, name: null };
      const unlisted = { name: String(found.server), networks: [] };
      return toDestination(this.servers.find(({ id }) => id === found.server) ?? unlisted, this.options);
    });
  }

  async assign(wanted: RoutedNetwork, isWanted: () => boolean, isRetry = false): Promise<void> {
    if (isRetry) for (const budget of [this.moves, this.reads]) budget.assertMayRetry();
    if (this.preparedAtMs === null) await this.listing.run(() => this.refresh());
    const found = findNetwork(this.floatingIps, wanted);
    if (found instanceof ProviderError) throw found;
    const target = { server: findOwnServer(this.servers, this.options.node).id };
    const path = `/floating_ips/${found.id}`;
    if (!isWanted()) return;
    const response = await this.call('POST', `${path}/actions/assign`, target);
    if (readError(response).code !== 'floating_ip_assigned') return this.awaitAction(response);
    // The refusal does not say which server has the address.
    const current = parseBody(z.object({ floating_ip: floatingIp }), await this.call('GET', path)).floating_ip;
    if (current.server === target.server || !isWanted()) return;
    await this.awaitAction(await this.call('POST', `${path}/actions/unassign`, {}));
    if (isWanted()) await this.awaitAction(await this.call('POST', `${path}/actions/assign`, target));
  }

  private async refresh(): Promise<void> {
    const { clock, node } = this.options;
    this.floatingIps = await this.listAll('floating_ips', floatingIp);
    if (this.preparedAtMs !== null && clock.monotonicMs() - this.preparedAtMs < SERVERS_FRESH_MS) return;
    this.servers = await this.listAll('servers', server);
    findOwnServer(this.servers, node);
    await this.assertMayWrite();
    this.preparedAtMs = clock.monotonicMs();
  }

  /** A read-only token passes every reading, and would fail only in a failover. An update without fields reveals it. */
  private async assertMayWrite(): Promise<void> {
    const own = this.options.provider.networks
      .map((wanted) => findNetwork(this.floatingIps, wanted))
      .find((found): found is FloatingIp => !(found instanceof ProviderError));
    if (own === undefined) return;
    await this.call('PUT', `/floating_ips/${own.id}`, {}).catch((error: unknown) => {
      const isPastLogin = error instanceof ProviderError && (error.code === 'locked' || error.code === 'failed');
      if (!isPastLogin) throw error;
    });
  }

  private async listAll<Item>(name: string, item: z.ZodType<Item>): Promise<Item[]> {
    const items: Item[] = [];
    for (let page = 1; page <= PAGES_MAX; page += 1) {
      const response = await this.call('GET', `/${name}?page=${page}&per_page=${PAGE_SIZE}`);
      items.push(...(parseBody(z.object({ [name]: z.array(item) }), response)[name] ?? []));
      if ((parseBody(paging, response).meta?.pagination.next_page ?? null) === null) return items;
    }
    throw new ProviderError('failed', `The list /${name} has more than ${PAGES_MAX} pages.`, ADMIN_RETRY_MS);
  }

  /** The API accepts a move at once. Only its action shows whether the move worked. */
  private async awaitAction(accepted: ApiResponse): Promise<void> {
    const { clock } = this.options;
    const beganMs = clock.monotonicMs();
    let { action } = parseBody(actionBody, accepted);
    while (action.status === 'running') {
      const waitedMs = clock.monotonicMs() - beganMs;
      if (waitedMs > ACTION_TIMEOUT_MS) throw new ProviderError('slow', 'Hetzner Cloud has not finished the move.');
      await clock.sleep(Math.max(ACTION_POLL_MS, waitedMs / 4));
      ({ action } = parseBody(actionBody, await this.call('GET', `/actions/${action.id}`)));
    }
    if (action.status !== 'success')
      throw new ProviderError(
        'failed',
        `Hetzner Cloud could not move the address: ${action.error?.message ?? action.status}.`,
      );
  }

  private call(method: ApiRequest['method'], path: string, body?: object): Promise<ApiResponse> {
    const { endpoint, provider } = this.options;
    const headers = { authorization: `Bearer ${provider.secret.trim()}`, 'content-type': 'application/json' };
    return (method === 'POST' ? this.moves : this.reads).spend(async () => {
      const response = await endpoint.send({ method, path, headers, body: body && JSON.stringify(body) });
      // A server or an address may have been created again, with another id.
      if (response.status === 404) this.preparedAtMs = null;
      if (response.status >= 300 && readError(response).code !== 'floating_ip_assigned') throw toError(response);
      return response;
    });
  }
}

function toError(response: ApiResponse): ProviderError {
  const { code, text } = readError(response);
  if (response.status === 429)
    return rateLimitReached(Math.max(RATE_LIMIT_PAUSE_MS, Number(response.headers['retry-after']) * 1000 || 0));
  if (response.status === 401 || code === 'token_readonly' || code === 'forbidden') {
    const message = `Hetzner Cloud rejects the token: ${text}. Set a token with read and write permission.`;
    return new ProviderError('bad-credentials', message, ADMIN_RETRY_MS);
  }
  if (code === 'locked' || code === 'conflict')
    return new ProviderError('locked', `Hetzner Cloud has locked the address or the server: ${text}.`);
  return new ProviderError('failed', `Hetzner Cloud answered: ${text}.`);
}
