import type { ServedProxy } from '#libs/contracts';
import { keyOf } from './nginx-paths.js';
import { word } from './word.js';

/** The nginx variables that describe a visitor, and the lines that define them. */
export interface VisitorVariables {
  readonly lines: readonly string[];
  readonly address: string;
  readonly scheme: string;
  /** `on` or empty. */
  readonly https: string;
  readonly serverPort: string;
  /** What applications get in place of request headers, by the header's name in lower case. */
  readonly headers: ReadonlyMap<string, string>;
}

/** Each proxy has a letter, so that a variable can hold a set of proxies as a word. */
type LetteredProxy = ServedProxy & { readonly letter: string };
type HeaderProxy = LetteredProxy & { readonly headers: NonNullable<ServedProxy['headers']> };

const WITHOUT_PROXIES: VisitorVariables = {
  lines: [],
  address: '$remote_addr',
  scheme: '$scheme',
  https: '$https',
  serverPort: '$server_port',
  headers: new Map(),
};

/** One entry of a list such as X-Forwarded-For. Some proxies add a port, or write IPv4 addresses as IPv6. */
const ENTRY = String.raw`(?:^|,) *(?|(?:::ffff:)?(?<entry>\d+\.\d+\.\d+\.\d+)(?::\d+)?|\[?(?<entry>[\da-f:]+)(?:\](?::\d+)?)?) *`;

/**
 * Follows a request back through at most three trusted proxies: one with the PROXY protocol, then the `near` and the
 * `far` one with headers. Each is believed only about its own client, so nothing that a visitor sends is ever read.
 *
 * nginx's realip module cannot do this. It has one list and one header for the server block that all sites share.
 */
export function renderVisitor(served: readonly ServedProxy[]): VisitorVariables {
  if (served.length === 0) return WITHOUT_PROXIES;
  const proxies = served.map((proxy, index) => ({ ...proxy, letter: String.fromCodePoint(0x61 + index) }));
  const withHeaders = proxies.filter((proxy): proxy is HeaderProxy => proxy.headers !== null);
  const corrected = renderCorrectedHeaders(proxies);
  return {
    lines: [
      '# An absolute redirect would have the scheme and the port that the proxy has used.',
      'absolute_redirect off;',
      ...renderProxyProtocol(proxies.filter(({ headers }) => headers === null)),
      ...withHeaders.flatMap(renderHeaderReaders),
      ...renderAddress(withHeaders),
      ...renderScheme(withHeaders),
      ...corrected.lines,
    ],
    address: '$directorate_visitor',
    scheme: '$directorate_scheme',
    https: '$directorate_https',
    serverPort: '$directorate_port',
    headers: corrected.headers,
  };
}

/** Defines `peer`, who has sent the HTTP request, and `sender`, which is the same but empty if that is not known. */
const renderProxyProtocol = (proxies: readonly LetteredProxy[]): string[] => [
  ...renderMatches('$remote_addr', 'balancers', proxies),
  ...renderMap('$directorate_balancers:$proxy_protocol_addr', 'claimed_peer', '""', [
    String.raw`"~^\w+:(?:::ffff:(?=.*\.))?(?<peer>.+)" $peer`,
  ]),
  ...renderValidAddress('$directorate_claimed_peer', 'peer', '$remote_addr'),
  ...renderMap('$proxy_protocol_addr', 'sender', '$directorate_claimed_peer', ['"" $remote_addr']),
];

function renderHeaderReaders({ letter, headers }: HeaderProxy): string[] {
  const list = toHeaderVariable(headers.address);
  return [
    ...renderMap(list, `last_${letter}`, '""', [String.raw`"~*${ENTRY}\z" $entry`]),
    ...renderMap(list, `second_last_${letter}`, '""', [String.raw`"~*${ENTRY},[^,]*\z" $entry`]),
    // The patterns also match the JSON in Cloudflare's header CF-Visitor.
    ...renderMap(
      headers.scheme === null ? '$scheme' : toHeaderVariable(headers.scheme),
      `scheme_${letter}`,
      '$scheme',
      [String.raw`"~*\bhttps\W*\z" https`, String.raw`"~*\bhttp\W*\z" http`],
    ),
  ];
}

function renderAddress(proxies: readonly HeaderProxy[]): string[] {
  const ofNear = proxies.map(({ letter }) => `${letter} $directorate_last_${letter}`);
  const ofFar = proxies.flatMap((near) =>
    proxies
      .filter((far) => far !== near)
      .map((far) => {
        const isAppended = far.headers.address.toLowerCase() === near.headers.address.toLowerCase();
        return `${near.letter}${far.letter} $directorate_${isAppended ? 'second_last' : 'last'}_${far.letter}`;
      }),
  );
  return [
    ...renderMatches('$directorate_sender', 'near_matches', proxies),
    ...renderMap('$directorate_near_matches', 'near', '""', ['"~^(?<near>.)" $near']),
    ...renderMap('$directorate_near', 'near_claim', '""', ofNear),
    ...renderValidAddress('$directorate_near_claim', 'near_client', '$directorate_peer'),
    ...renderMatches('$directorate_near_claim', 'far_matches', proxies),
    // No proxy counts twice, because the customers of a CDN can run programs at its addresses.
    ...renderMap('$directorate_near$directorate_far_matches', 'far', '""', [String.raw`"~^(.)(?!.*\1)(?<far>.)" $far`]),
    ...renderMap('$directorate_near$directorate_far', 'far_claim', '""', ofFar),
    ...renderValidAddress('$directorate_far_claim', 'visitor', '$directorate_near_client'),
  ];
}

function renderScheme(proxies: readonly HeaderProxy[]): string[] {
  const ofProxies = proxies.map(({ letter }) => `~^${letter} $directorate_scheme_${letter}`);
  return [
    ...renderMap('$directorate_far$directorate_near', 'scheme', '$scheme', ofProxies),
    ...renderMap('$directorate_scheme', 'https', '""', ['https on']),
    ...renderMap('$directorate_scheme:$directorate_near$proxy_protocol_addr', 'port', '$server_port', [
      '~^http:. 80',
      '~^https:. 443',
    ]),
  ];
}

/** Many applications believe these headers from anybody. A site that trusts no proxy gets them unchanged. */
function renderCorrectedHeaders(proxies: readonly LetteredProxy[]): Pick<VisitorVariables, 'lines' | 'headers'> {
  const listNames = ({ headers }: ServedProxy): string[] => [
    'x-forwarded-proto',
    'x-forwarded-for',
    'x-real-ip',
    ...(headers === null ? [] : [headers.address.toLowerCase()]),
  ];
  const names = [...new Set(proxies.flatMap(listNames))];
  const maps = names.flatMap((name, index) => {
    const letters = proxies.flatMap((proxy) => (listNames(proxy).includes(name) ? proxy.letter : [])).join('');
    const sent = toHeaderVariable(name);
    const truth = name === 'x-forwarded-proto' ? '$directorate_scheme' : '$directorate_visitor';
    return renderMap(`$directorate_trusted:${sent}`, `header_${index}`, sent, [
      String.raw`"~^\w*[${letters}]\w*:." ${truth}`,
    ]);
  });
  return {
    lines: [...renderBySite('trusted', proxies, ({ letter }) => letter), ...maps],
    headers: new Map(names.map((name, index) => [name, `$directorate_header_${index}`])),
  };
}

/** Defines a variable with the letters of the proxies that have this address and that the requested site trusts. */
function renderMatches(address: string, name: string, proxies: readonly LetteredProxy[]): string[] {
  const variableOf = ({ letter }: LetteredProxy): string => `$directorate_${name}_${letter}`;
  return [
    ...proxies.flatMap((proxy) => [
      `geo ${address} ${variableOf(proxy)} {`,
      ...proxy.networks.map((network) => `  ${networkWord(network)} ${proxy.letter};`),
      ...proxy.excludedAddresses.map((excluded) => `  ${networkWord(excluded)} "";`),
      '}',
    ]),
    ...renderBySite(name, proxies, variableOf),
  ];
}

/** Defines a variable that joins the values of the requested site's proxies. Those that name the site come first. */
function renderBySite(
  name: string,
  proxies: readonly LetteredProxy[],
  valueOf: (proxy: LetteredProxy) => string,
): string[] {
  const join = (chosen: readonly LetteredProxy[]): string => `"${chosen.map(valueOf).join('')}"`;
  const ofAll = proxies.filter(({ users }) => users === null);
  const entries = [...new Set(proxies.flatMap(({ users }) => users ?? []))].map(
    (user) => `${keyOf({ user })} ${join([...proxies.filter(({ users }) => users?.includes(user)), ...ofAll])}`,
  );
  return renderMap('$directorate_user', name, join(ofAll), entries);
}

/** nginx's geo module reads any text that is not an address as 255.255.255.255. */
const renderValidAddress = (claim: string, name: string, fallback: string): string[] => [
  `geo ${claim} $directorate_${name}_is_invalid {`,
  '  255.255.255.255 1;',
  '}',
  ...renderMap(`$directorate_${name}_is_invalid`, name, claim, [`1 ${fallback}`]),
];

const renderMap = (source: string, name: string, fallback: string, entries: readonly string[]): string[] => [
  `map ${source} $directorate_${name} {`,
  ...[`default ${fallback}`, ...entries].map((entry) => `  ${entry};`),
  '}',
];

const networkWord = (network: string): string => word(network.replace(/^::/, '0::'));

export const toCgiName = (header: string): string => `HTTP_${word(header).toUpperCase().replaceAll('-', '_')}`;
const toHeaderVariable = (header: string): string => `$${toCgiName(header).toLowerCase()}`;
