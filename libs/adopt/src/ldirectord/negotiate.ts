import type { DesiredCheck } from '../named-checks.js';
import { isLine, isPattern, readTarget } from '../values.js';
import type { Settings } from './settings.js';

/** The request and the expected response. A real server's own values override those of the service. */
export interface Exchange {
  readonly request: string | undefined;
  readonly receive: string | undefined;
}

/** The default `service` for each port; see ldirectord(8). */
const BY_PORT: ReadonlyMap<number, string> = new Map([
  [21, 'ftp'], [25, 'smtp'], [53, 'dns'], [80, 'http'], [110, 'pop'], [119, 'nntp'], [143, 'imap'],
  [389, 'ldap'], [443, 'https'], [587, 'submission'], [636, 'ldaps'], [993, 'imaps'], [995, 'pops'],
  [1521, 'oracle'], [1812, 'radius'], [3128, 'http_proxy'], [3306, 'mysql'], [5432, 'pgsql'], [5060, 'sip'],
]); // prettier-ignore

export const serviceOfPort = (port: number): string => BY_PORT.get(port) ?? 'none';

/** The port to probe when neither `checkport` nor a real server sets one. Null if the protocol has no default. */
export const portOfService = (service: string): number | null =>
  [...BY_PORT].find(([, name]) => name === service)?.[0] ?? null;

const HOST = /^[a-zA-Z0-9_.:[\]-]{1,255}$/;

function expectOf({ receive }: Exchange): DesiredCheck | string {
  if (receive === undefined || receive === '') return {};
  return isPattern(receive) ? { expect: receive } : 'the receive pattern is not a valid ECMAScript regular expression';
}

function httpCheck(kind: 'http' | 'https', settings: Settings, exchange: Exchange): DesiredCheck | string {
  const request = exchange.request ?? '/';
  if (/^https?:\/\//.test(request)) return 'its request goes to a server other than the real server';
  const target = readTarget(request.startsWith('/') ? request : `/${request}`);
  if (target === null) return 'its request is not a valid path';
  const expect = expectOf(exchange);
  if (typeof expect === 'string') return expect;
  const methodOf = (text: string): string | null => (/^(GET|HEAD)$/i.test(text) ? text.toUpperCase() : null);
  const method = settings.value('httpmethod', methodOf, 'GET or HEAD') ?? 'GET';
  const host = settings.value('virtualhost', (text) => (HOST.test(text) ? text : null), 'a host name');
  return {
    kind,
    target,
    method,
    // ldirectord follows up to 7 redirects (LWP::UserAgent). If no text is expected, the first response is enough.
    ...('expect' in expect
      ? { redirects: 7, statuses: [{ from: 200, to: 299 }] }
      : { statuses: [{ from: 200, to: 399 }] }),
    ...expect,
    ...(host === undefined ? {} : { host }),
  };
}

function credentials(settings: Settings): { username?: string; password?: string } {
  const username = settings.text('login');
  const password = settings.text('passwd');
  return { ...(username === undefined ? {} : { username }), ...(password === undefined ? {} : { password }) };
}

function databaseCheck(kind: 'mysql' | 'postgresql', settings: Settings, { request }: Exchange): DesiredCheck {
  const database = settings.text('database');
  const query = request?.replace(/^\//, '');
  return {
    kind,
    ...credentials(settings),
    ...(database === undefined ? {} : { database }),
    ...(query === undefined ? {} : { query }),
  };
}

function dnsCheck(settings: Settings, isTcp: boolean, { request, receive }: Exchange): DesiredCheck | string {
  const queryName = (request ?? '').replace(/^\//, '');
  if (queryName === '' || !isLine(queryName, 253)) return 'its request has no valid name to look up';
  const literal = receive?.replaceAll('\\.', '.').replace(/^\^/, '').replace(/\$$/, '');
  if (literal !== undefined && /[\\^$*+?()[\]{}|]/.test(literal))
    return 'the receive pattern is not a single address or name';
  const queryType = /^[\d.]+$/.test(queryName) ? 'PTR' : 'A';
  settings.skip(['httpmethod', 'virtualhost'], 'This directive does not apply to this kind of service', null);
  return {
    kind: 'dns',
    transport: isTcp ? 'tcp' : 'udp',
    queryName,
    queryType,
    ...(literal === undefined || literal === '' ? {} : { expectRecord: literal }),
  };
}

function simpleTcpCheck(exchange: Exchange): DesiredCheck | string {
  const expect = expectOf(exchange);
  if (typeof expect === 'string') return expect;
  const send = exchange.request?.replaceAll('\\n', '\n');
  return { kind: 'tcp', ...expect, ...(send === undefined ? {} : { send }) };
}

function radiusCheck(settings: Settings): DesiredCheck | string {
  const [secret, username, password] = [settings.text('secret'), settings.text('login'), settings.text('passwd')];
  if (!secret || !username || !password) return 'it needs secret, login and passwd';
  return { kind: 'radius', secret, username, password, accept: 'any' };
}

function sipCheck(settings: Settings, isTcp: boolean): DesiredCheck {
  const login = settings.text('login');
  settings.skip(['passwd'], 'SIP OPTIONS requests need no password', null);
  return { kind: 'sip', transport: isTcp ? 'tcp' : 'udp', ...(login === undefined ? {} : { uri: `sip:${login}` }) };
}

function ldapCheck(security: 'none' | 'implicit', settings: Settings, { request }: Exchange): DesiredCheck {
  const { username, password } = credentials(settings);
  const baseDn = (request ?? '').replace(/^\//, '');
  return {
    kind: 'ldap',
    security,
    baseDn,
    ...(username === undefined ? {} : { bindDn: username }),
    ...(password === undefined ? {} : { password }),
  };
}

/** The reasons to report when a check does not use `request` or `receive`. */
const LOST: Readonly<Record<string, Readonly<Record<string, readonly [why: string, whatInstead: string | null]>>>> = {
  ftp: {
    request: ['The check only logs in and fetches no file', 'Use a program check that fetches the file.'],
    receive: ['The check only logs in and compares no file', 'Use a program check that compares the file.'],
  },
  ldap: { receive: ['The check searches for the entry but does not compare its name', null] },
};
const UNUSED = ['ldirectord does not use this directive for this kind of service', null] as const;
const USES: Readonly<Record<string, readonly string[]>> = {
  http: ['request', 'receive'],
  https: ['request', 'receive'],
  dns: ['request', 'receive'],
  simpletcp: ['request', 'receive'],
  ldap: ['request'],
  mysql: ['request'],
  pgsql: ['request'],
};

function skipUnusedExchange(service: string, settings: Settings): void {
  const name = service.replace(/^ldaps$/, 'ldap');
  for (const word of ['request', 'receive']) {
    if (USES[name]?.includes(word) !== true) settings.skip([word], ...(LOST[name]?.[word] ?? UNUSED));
  }
}

/**
 * Converts a `negotiate` check. Returns a string with the reason if it cannot be imported, or null if the service is
 * not checked.
 */
export function negotiateCheck(
  service: string,
  settings: Settings,
  exchange: Exchange,
  isTcp: boolean,
): DesiredCheck | string | null {
  skipUnusedExchange(service, settings);
  switch (service) {
    case 'none':
      return null;
    case 'http':
    case 'https':
      return httpCheck(service, settings, exchange);
    case 'ftp':
      return { kind: 'ftp', ...credentials(settings) };
    case 'imap':
    case 'imaps':
      return { kind: 'imap', security: service === 'imaps' ? 'implicit' : 'none', ...credentials(settings) };
    case 'pop':
    case 'pops':
      return { kind: 'pop3', security: service === 'pops' ? 'implicit' : 'none', ...credentials(settings) };
    case 'ldap':
    case 'ldaps':
      return ldapCheck(service === 'ldaps' ? 'implicit' : 'none', settings, exchange);
    case 'mysql':
      return databaseCheck('mysql', settings, exchange);
    case 'pgsql':
      return databaseCheck('postgresql', settings, exchange);
    case 'smtp':
    case 'submission':
      return { kind: 'smtp' };
    case 'dns':
      return dnsCheck(settings, isTcp, exchange);
    case 'nntp':
      return { kind: 'tcp', expect: '^20[01]' };
    case 'simpletcp':
      return simpleTcpCheck(exchange);
    case 'radius':
      return radiusCheck(settings);
    case 'sip':
      return sipCheck(settings, isTcp);
    default:
      return `checks for ${service} are not supported`;
  }
}
