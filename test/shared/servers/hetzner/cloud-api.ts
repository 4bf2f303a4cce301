import type { Account, ModelRequest, ModelResponse, ModelServer } from './account.js';

const CALLS_PER_HOUR = 3600;
const FIRST_SERVER_ID = 1001;
const FIRST_ADDRESS_ID = 5001;
const CREATED = '2024-01-01T00:00:00+00:00';
const LOCATION = { id: 1, name: 'fsn1', network_zone: 'eu-central' };

interface Action {
  readonly id: number;
  readonly command: string;
  readonly started: string;
  status: 'running' | 'success' | 'error';
  error: { code: string; message: string } | null;
}

const refuse = (status: number, code: string, message: string): ModelResponse => ({
  status,
  body: { error: { code, message } },
});
const NOT_FOUND = refuse(404, 'not_found', 'resource not found');

/** The part of Hetzner Cloud's API that concerns floating IPs. */
export class CloudApi {
  private readonly actions: Action[] = [];
  private remaining = CALLS_PER_HOUR;
  private countedAtMs = Date.now();

  constructor(private readonly account: Account) {}

  answer(request: ModelRequest): ModelResponse {
    const { secret, fault } = this.account;
    if (request.authorization !== `Bearer ${secret}`) return refuse(401, 'unauthorized', 'unable to authenticate');
    if (fault === 'rate-limited' || !this.countCall()) return refuse(429, 'rate_limit_exceeded', 'limit reached');
    if (fault === 'read-only' && request.method !== 'GET')
      return refuse(403, 'token_readonly', 'the token is read-only');
    const [resource, id] = request.url.pathname.split('/').slice(2);
    if (resource === 'floating_ips' && request.method === 'POST') return this.startMove(Number(id), request);
    const items = this.list(resource);
    if (resource === undefined || items === undefined) return NOT_FOUND;
    if (id === undefined) return toPage(resource, items, request.url.searchParams);
    const item = items.find((one) => one.id === Number(id));
    return item === undefined ? NOT_FOUND : { status: 200, body: { [resource.slice(0, -1)]: item } };
  }

  /** The limit refills by one call a second. */
  private countCall(): boolean {
    this.remaining = Math.min(CALLS_PER_HOUR, this.remaining + (Date.now() - this.countedAtMs) / 1000);
    this.countedAtMs = Date.now();
    if (this.remaining < 1) return false;
    this.remaining -= 1;
    return true;
  }

  private list(resource: string | undefined): readonly { id: number; name?: string }[] | undefined {
    const { servers, addresses } = this.account.options;
    if (resource === 'actions') return this.actions;
    if (resource === 'servers') return servers.map(describeServer);
    if (resource !== 'floating_ips') return undefined;
    return addresses.map((ip, index) => {
      const holder = servers.findIndex(({ name }) => name === this.account.holderOf(ip));
      return {
        id: FIRST_ADDRESS_ID + index,
        name: `floating-${index + 1}`,
        ip,
        type: ip.includes(':') ? 'ipv6' : 'ipv4',
        server: holder === -1 ? null : FIRST_SERVER_ID + holder,
        home_location: LOCATION,
        created: CREATED,
      };
    });
  }

  private startMove(id: number, { url, body }: ModelRequest): ModelResponse {
    const { account } = this;
    const address = account.options.addresses[id - FIRST_ADDRESS_ID];
    const verb = /\/actions\/(assign|unassign)$/.exec(url.pathname)?.[1];
    const serverId = verb === 'assign' ? (JSON.parse(body) as { server: number }).server : null;
    const to = serverId === null ? null : account.options.servers[serverId - FIRST_SERVER_ID]?.name;
    if (address === undefined || verb === undefined || to === undefined) return NOT_FOUND;
    if (account.isLocked(address)) return refuse(423, 'locked', 'another action is running');
    if (account.fault === 'must-unassign' && to !== null && account.holderOf(address) !== null)
      return refuse(422, 'floating_ip_assigned', 'the floating IP is already assigned');
    const action: Action = {
      id: this.actions.length + 1,
      command: `${verb}_floating_ip`,
      started: CREATED,
      status: 'running',
      error: null,
    };
    this.actions.push(action);
    void account
      .move(address, to)
      .catch(() => false)
      .then((isDone) => {
        action.status = isDone ? 'success' : 'error';
        action.error = isDone ? null : { code: 'action_failed', message: 'action failed' };
      });
    return { status: 201, body: { action: { ...action } } };
  }
}

const describeServer = ({ name, ipv4, ipv6 }: ModelServer, index: number) => ({
  id: FIRST_SERVER_ID + index,
  name,
  status: 'running',
  created: CREATED,
  public_net: { ipv4: { ip: ipv4 }, ipv6: ipv6 === undefined ? null : { ip: `${ipv6}/64` } },
  datacenter: { id: 1, name: 'fsn1-dc14', location: LOCATION },
});

function toPage(
  resource: string,
  all: readonly { id: number; name?: string }[],
  query: URLSearchParams,
): ModelResponse {
  const items = all.filter(
    ({ id, name }) =>
      (!query.has('name') || query.get('name') === name) &&
      (!query.has('id') || query.getAll('id').includes(String(id))),
  );
  const [page, size] = [Number(query.get('page') ?? 1), Math.min(50, Number(query.get('per_page') ?? 25))];
  const lastPage = Math.max(1, Math.ceil(items.length / size));
  const pagination = {
    page,
    per_page: size,
    next_page: page < lastPage ? page + 1 : null,
    last_page: lastPage,
    total_entries: items.length,
  };
  return { status: 200, body: { [resource]: items.slice((page - 1) * size, page * size), meta: { pagination } } };
}
