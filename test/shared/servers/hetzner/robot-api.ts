import ipaddr from 'ipaddr.js';
import { splitPrefix } from '#libs/domain';
import type { Account, ModelRequest, ModelResponse } from './account.js';

const HOUR_MS = 3_600_000;
const BLOCK_MS = 600_000;
const CALLS_PER_HOUR: Readonly<Record<string, number>> = {
  'GET server': 200,
  'GET failover': 100,
  'POST failover': 50,
};

const refuse = (status: number, code: string): ModelResponse => ({
  status,
  body: { error: { status, code, message: code.toLowerCase().replaceAll('_', ' ') } },
});

/** The part of Hetzner Robot's web service that concerns failover IPs, with its rate limits and its login block. */
export class RobotApi {
  /** When each client was last blocked for failed logins. */
  readonly blockedAtMs = new Map<string, number>();
  private readonly times = new Map<string, number[]>();

  constructor(private readonly account: Account) {}

  async answer(request: ModelRequest): Promise<ModelResponse> {
    if (!this.logIn(request)) return refuse(401, 'UNAUTHORIZED');
    const { servers, addresses } = this.account.options;
    const [resource = '', ip] = request.url.pathname.split('/').slice(1);
    const kind = `${request.method} ${resource}`;
    const limit = CALLS_PER_HOUR[kind];
    if (limit === undefined) return refuse(404, 'NOT_FOUND');
    if (this.count(kind, HOUR_MS) > limit || this.account.fault === 'rate-limited')
      return refuse(403, 'RATE_LIMIT_EXCEEDED');
    if (resource === 'server') {
      const body = servers.map(({ name, ipv4, ipv6 = null }, index) => ({
        server: { server_number: index + 1, server_name: name, server_ip: ipv4, server_ipv6_net: ipv6 },
      }));
      return { status: 200, body };
    }
    if (ip === undefined && addresses.length > 0)
      return { status: 200, body: addresses.map((one) => this.describe(one)) };
    const address = addresses.find((one) => splitPrefix(one).address === ip);
    if (address === undefined) return refuse(404, 'NOT_FOUND');
    return request.method === 'GET' ? { status: 200, body: this.describe(address) } : this.move(address, request);
  }

  private logIn({ authorization, from }: ModelRequest): boolean {
    if (Date.now() - (this.blockedAtMs.get(from) ?? -Infinity) < BLOCK_MS) return false;
    if (authorization === `Basic ${btoa(`${this.account.login}:${this.account.secret}`)}`) return true;
    if (this.count(`login ${from}`, BLOCK_MS) >= 3) this.blockedAtMs.set(from, Date.now());
    return false;
  }

  /** Records an event, and returns how many of its kind are in the window. */
  private count(kind: string, windowMs: number): number {
    const times = [...(this.times.get(kind) ?? []).filter((atMs) => Date.now() - atMs < windowMs), Date.now()];
    this.times.set(kind, times);
    return times.length;
  }

  private async move(address: string, { body }: ModelRequest): Promise<ModelResponse> {
    const { account } = this;
    const target = new URLSearchParams(body).get('active_server_ip');
    const server = account.options.servers.find(({ ipv4, ipv6 }) => target === (address.includes(':') ? ipv6 : ipv4));
    if (server === undefined) return refuse(404, 'FAILOVER_NEW_SERVER_NOT_FOUND');
    if (account.isLocked(address)) return refuse(409, 'FAILOVER_LOCKED');
    if (account.holderOf(address) === server.name) return refuse(409, 'FAILOVER_ALREADY_ROUTED');
    if (!(await account.move(address, server.name))) return refuse(500, 'FAILOVER_FAILED');
    return { status: 200, body: this.describe(address, server.name) };
  }

  private describe(network: string, holder = this.account.holderOf(network)): object {
    const { servers } = this.account.options;
    const { address, prefixLength = 32 } = splitPrefix(network);
    const isIpv6 = address.includes(':');
    const active = servers.find(({ name }) => name === holder);
    return {
      failover: {
        ip: address,
        netmask: (isIpv6 ? ipaddr.IPv6 : ipaddr.IPv4).subnetMaskFromPrefixLength(prefixLength).toString(),
        server_ip: servers[0]?.ipv4,
        server_number: 1,
        active_server_ip: (isIpv6 ? active?.ipv6 : active?.ipv4) ?? null,
      },
    };
  }
}
