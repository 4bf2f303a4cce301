import type { DesiredCheck } from '../named-checks.js';
import type { Statement } from '../import-record.js';
import { integerOf, isHostName, isPattern, readTarget } from '../values.js';

import { Scope } from './scope.js';

const HOST = /^[a-zA-Z0-9_.:[\]-]{1,255}$/;
const STATUSES_MAX = 16;

function statusesOf(words: readonly string[]): { from: number; to: number }[] | null {
  const ranges = words.map((word) => {
    const [low, high = low] = word.split('-');
    return { from: integerOf(low, 100, 599), to: integerOf(high, 100, 599) };
  });
  const known = ranges.flatMap(({ from, to }) => (from === null || to === null || from > to ? [] : [{ from, to }]));
  return known.length === ranges.length && known.length > 0 && known.length <= STATUSES_MAX ? known : null;
}

/** Reads the `virtualhost` of a block. An invalid host name is skipped, and the check is imported without it. */
export function hostOf(scope: Scope, inherited: string | undefined): string | undefined {
  const own = scope.value(['virtualhost'], ([word]) => (HOST.test(word ?? '') ? (word ?? null) : null), 'a host name');
  return own ?? inherited;
}

/** Returns the TLS server name: the host without its port, or undefined for an IP address. */
const serverNameOf = (host: string | undefined): string | undefined => {
  const name = host?.replace(/:\d+$/, '') ?? '';
  return isHostName(name) ? name : undefined;
};

/** Reads one `url` block: the request and the expected response. */
function readUrl(outer: Scope, url: Statement, inherited: string | undefined): DesiredCheck | null {
  outer.record.markImported(url);
  const scope = new Scope(outer.record, url.block);
  const path = scope.all('path');
  const target = scope.value(['path'], ([word = '']) => readTarget(word), 'a path that starts with /');
  if (path.length > 0 && target === undefined) return null;
  const statuses = scope.value(['status_code'], statusesOf, 'a list of status codes from 100 to 599');
  const host = hostOf(scope, inherited);
  const why = 'Response digests are not supported';
  scope.skip(['digest'], why, 'Set expect to a regular expression that the response must match.');
  const options = scope.all('regex_options');
  if (options.length > 0) {
    const hint = 'Rewrite the expression so that it needs no options, and set it as expect.';
    scope.skip(['regex', 'regex_no_match'], 'The expression depends on PCRE options', hint);
    scope.skip(['regex_options'], 'PCRE options are not supported', hint);
  }
  const readable = options.length > 0 ? [] : ['regex'];
  const expected = 'a valid ECMAScript regular expression (the syntax differs from PCRE)';
  const expect = scope.quotedValue(readable, (word) => (isPattern(word) ? word : null), expected);
  const inverse = expect !== undefined && (scope.flag('regex_no_match') ?? false);
  scope.skip(['regex_stack', 'regex_min_offset', 'regex_max_offset'], 'The whole response is searched', null);
  return {
    target: target ?? '/',
    statuses: statuses ?? [{ from: 200, to: 299 }],
    ...(host === undefined ? {} : { host }),
    ...(expect === undefined ? {} : { expect, inverse }),
  };
}

/** Reads an HTTP_GET or SSL_GET. Each `url` becomes a separate check, and all of them must pass. */
export function urlChecks(scope: Scope, kind: 'http' | 'https', inherited: string | undefined): DesiredCheck[] | null {
  const host = hostOf(scope, inherited);
  scope.skip(['http_protocol'], 'Checks always use HTTP/1.1 and close each connection', null);
  scope.skip(['fast_recovery'], 'All URLs are checked in parallel', null);
  const wantsName = scope.flag('enable_sni') ?? false;
  const sni = scope.value(['sni_name'], ([word]) => serverNameOf(word) ?? null, 'a host name');
  scope.skip(['tls_compliant'], 'TLS connections are always closed as the standard requires', null);
  const urls = scope.all('url');
  const answers = urls.map((url) => readUrl(scope, url, host));
  const known = answers.filter((answer) => answer !== null);
  if (known.length === 0) return null;
  return known.map((wish) => {
    const serverName = sni ?? (wantsName ? serverNameOf((wish as { host?: string }).host) : undefined);
    return { kind, ...wish, ...(kind === 'https' && serverName !== undefined ? { tls: { serverName } } : {}) };
  });
}
