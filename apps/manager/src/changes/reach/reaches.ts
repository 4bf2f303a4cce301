import type { HealthCheckSpec, PoolPolicy, ServiceHealth } from '#libs/contracts';
import type { ConfigurationObject } from '../model/revision.js';

type Body = ConfigurationObject['body'];

/** Where a node sends data that the user chooses, or whose answers the user can read. The port 0 means none, or many. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** The columns of a virtual service or a policy. */
export interface Balancing {
  readonly health: ServiceHealth | null;
  readonly pool: PoolPolicy | null;
  readonly port?: number | null;
  readonly ports?: readonly string[] | null;
  readonly addresses?: readonly string[] | null;
}

export interface Server {
  readonly address: string;
  readonly port: number;
}

/** Identifies each check that runs a program or reads a file by all that decides what it runs or reveals. */
export function listLocalChecks(balancing: Balancing | null): string[] {
  const healths = [balancing?.health, ...(balancing?.pool?.sorryServers ?? []).map(({ health }) => health)];
  return healths
    .flatMap((health) => health?.checks ?? [])
    .flatMap((check) => {
      if (check.kind === 'program') return [JSON.stringify([check.kind, check.user, check.argv, check.port])];
      return check.kind === 'file' ? [JSON.stringify([check.kind, check.file, check.expect, check.inverse])] : [];
    });
}

/** Lists the ports that a service names one by one, and the first port of each range, at which checks probe. */
export const listServicePorts = ({ port, ports }: Balancing): number[] =>
  ports?.map((entry) => Number.parseInt(entry.replace(/^\w+\//, ''), 10)) ?? [port ?? 0];

/** Lists where a server gets the packets of clients and of checks. */
export function listServerEndpoints(
  { address, port }: Server,
  checks: readonly HealthCheckSpec[],
  servicePorts: readonly number[],
): Endpoint[] {
  const ports = [...(port === 0 ? servicePorts : [port]), ...checks.flatMap((check) => check.port ?? [])];
  return ports.map((one) => ({ host: address, port: one }));
}

export function listServiceEndpoints(service: Balancing | null, servers: readonly Server[]): Endpoint[] {
  if (service === null) return [];
  const [checks, ports] = [service.health?.checks ?? [], listServicePorts(service)];
  return [
    ...servers.flatMap((server) => listServerEndpoints(server, checks, ports)),
    ...(service.pool?.sorryServers ?? []).flatMap((one) =>
      listServerEndpoints(one, one.health?.checks ?? checks, ports),
    ),
  ];
}

/** A URL whose host or port is filled in later can lead anywhere, so it counts as one that leads to the node itself. */
function parseUrl(text: string | undefined): Endpoint[] {
  if (text === undefined) return [];
  const url = URL.parse(text);
  if (url === null || /[{}]/.test(url.host)) return [{ host: 'localhost', port: 0 }];
  return [{ host: url.hostname, port: Number(url.port || (url.protocol === 'https:' ? 443 : 80)) }];
}

/** The fields of the specs that `ENDPOINTS_BY_TYPE` reads. */
interface Spec {
  readonly host?: string;
  readonly port?: number;
  readonly checks?: readonly HealthCheckSpec[];
  readonly transport?: { readonly url?: string };
  readonly action?: { readonly url?: string };
  readonly callback?: { readonly url: string } | null;
  readonly callbackHosts?: readonly string[];
  readonly mailPort?: number | null;
  readonly httpPort?: number | null;
  readonly external?: { readonly host: string } | null;
}

/** Stands for the addresses at which a gateway listens. */
const GATEWAYS = 'the gateways';

const ENDPOINTS_BY_TYPE: Partial<Record<ConfigurationObject['type'], (spec: Spec) => Endpoint[]>> = {
  'sms-link': ({ transport }) => parseUrl(transport?.url),
  'sms-keyword': ({ action }) => parseUrl(action?.url),
  'sms-account': ({ callback, callbackHosts = [], mailPort, httpPort }) => [
    ...[callback?.url, ...callbackHosts.map((host) => `http://${host}`)].flatMap(parseUrl),
    ...[mailPort ?? [], httpPort ?? []].flat().map((port) => ({ host: GATEWAYS, port })),
  ],
  'sms-monitor': ({ host = '', checks = [] }) => checks.map(({ port }) => ({ host, port: port ?? 0 })),
  // Sites get a plain TCP connection to an external database server.
  'database-service': ({ external, port = 0 }) => (external ? [{ host: external.host, port }] : []),
};

/** Lists the endpoints of an object that is neither a virtual service nor a real server. */
export const listObjectEndpoints = (type: ConfigurationObject['type'], body: Body | null): Endpoint[] =>
  body === null ? [] : (ENDPOINTS_BY_TYPE[type]?.(body['spec'] as Spec) ?? []);
