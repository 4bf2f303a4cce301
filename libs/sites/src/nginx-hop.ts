import type { VisitorVariables } from './nginx-visitor.js';
import { WEB_USER, type WebPlaces } from './site.js';
import { word } from './word.js';

/** The headers in which the front nginx describes a request to the nginx of a store. A visitor's own are replaced. */
export const HOP_HEADERS = { client: 'X-Directorate-Client', visit: 'X-Directorate-Visit' } as const;

/** Only nginx may enter this directory, because whoever connects to a socket in it can claim any address. */
export const storeSocketsOf = ({ run }: Pick<WebPlaces, 'run'>): string => `${run}/stores`;

export const storeSocketOf = (places: Pick<WebPlaces, 'run'>, store: string): string =>
  `${storeSocketsOf(places)}/${store}.sock`;

/** The sockets at which the agent holds requests while it replaces the nginx of a store. */
export const storeDetoursOf = (places: Pick<WebPlaces, 'run'>): string => `${storeSocketsOf(places)}/held`;

/** The first lines of the configuration of each nginx. All of them write to one error log. */
export const renderMainContext = (places: WebPlaces, name: string): string =>
  `# Written by directorate-agent; what is changed here is overwritten.
daemon off;
user ${WEB_USER};
worker_processes auto;
worker_shutdown_timeout 15m;
pcre_jit on;
pid ${word(places.state)}/${word(name)}.pid;
error_log ${word(places.state)}/log/error.log warn;
events {
  worker_connections 8192;
}`;

/** Returns a size for nginx's hash table: the smallest power of two that holds twice the entries, and at least 2048. */
export const tableSize = (entries: number): number => 2 ** Math.max(11, Math.ceil(Math.log2(entries * 2 + 1)));

/** The request headers that the front sets. A location that sets one more must repeat them all. */
export const renderHopHeaders = (visitor: VisitorVariables): string[] => [
  'proxy_set_header Host $directorate_host;',
  'proxy_set_header Connection "";',
  `proxy_set_header ${HOP_HEADERS.client} ${visitor.address};`,
  `proxy_set_header ${HOP_HEADERS.visit} "$directorate_user ${visitor.scheme} $remote_port $server_addr ${visitor.serverPort} $server_protocol $directorate_settings";`,
  ...[...visitor.headers].map(([name, value]) => `proxy_set_header ${name} ${value};`),
];

/** The visitor as the nginx of a store knows it. Its lines also define `$directorate_user`. */
export const FORWARDED_VISITOR = {
  lines: String.raw`set_real_ip_from unix:;
real_ip_header ${HOP_HEADERS.client};
map $http_x_directorate_visit $directorate_user {
  default -;
  "~^(?<site_user>\S+) (?<directorate_scheme>\S+) (?<directorate_client_port>\S*) (?<directorate_server_address>\S+) (?<directorate_port>\S+) (?<directorate_protocol>\S*) (?<directorate_settings>\S+)" $site_user;
}
map $directorate_scheme $directorate_https {
  default "";
  https on;
}
# This nginx knows neither the visitor's scheme nor the port.
absolute_redirect off;`.split('\n'),
  address: '$remote_addr',
  scheme: '$directorate_scheme',
  https: '$directorate_https',
  serverPort: '$directorate_port',
  clientPort: '$directorate_client_port',
  serverAddress: '$directorate_server_address',
  protocol: '$directorate_protocol',
} as const;
