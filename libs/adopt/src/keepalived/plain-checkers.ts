import { quotedWordsOf } from '#libs/keepalived';
import type { DesiredCheck } from '../named-checks.js';
import { addressOf, isHostName, isLine, portOf } from '../values.js';
import type { CheckerSurroundings } from './checker-surroundings.js';
import { Scope } from './scope.js';

const DNS_TYPES = ['A', 'AAAA', 'NS', 'MX', 'SOA', 'TXT', 'CNAME'];
const USER = /^[a-zA-Z0-9](?:[a-zA-Z0-9._-]{0,61}[a-zA-Z0-9])?$/;

/** Reads an SMTP_CHECK. Its deprecated `host` blocks can set another port. */
export function smtpCheck(scope: Scope, { address }: CheckerSurroundings): DesiredCheck[] {
  const name = ([word = '']: readonly string[]): string | null => (isHostName(word) ? word : null);
  const helloName = scope.value(['helo_name'], name, 'a host name');
  const hosts = scope.all('host').map((host) => {
    scope.record.markImported(host);
    const inner = new Scope(scope.record, host.block);
    const elsewhere = inner.value(['connect_ip'], ([word]) => addressOf(word ?? ''), 'an address');
    const port = inner.value(['connect_port'], ([word]) => portOf(word), 'a port');
    if (elsewhere === undefined || elsewhere === address) return port;
    scope.record.skip(host, 'A check always probes the real server', 'Use a program check.');
    return undefined;
  });
  const port = hosts.find((one) => one !== undefined && one > 0);
  return [{ kind: 'smtp', ...(helloName === undefined ? {} : { helloName }), ...(port === undefined ? {} : { port }) }];
}

/** Reads a DNS_CHECK. By default it queries the SOA record of the root zone. */
export function dnsCheck(scope: Scope): DesiredCheck[] {
  const typeOf = ([word = '']: readonly string[]): string | null => {
    const upper = word.toUpperCase();
    return DNS_TYPES.includes(upper) ? upper : null;
  };
  const queryType = scope.value(['type'], typeOf, `one of ${DNS_TYPES.join(', ')}`) ?? 'SOA';
  const nameOf = ([word = '']: readonly string[]): string | null => (word !== '' && isLine(word, 253) ? word : null);
  const queryName = scope.value(['name'], nameOf, 'a domain name') ?? '.';
  return [{ kind: 'dns', queryType, queryName }];
}

/** Reads a MISC_CHECK, which runs a program on the director. The arguments are split as keepalived splits them. */
export function miscCheck(scope: Scope, surroundings: CheckerSurroundings): DesiredCheck[] | null {
  const read = (command: string): string[] | null => {
    const argv = quotedWordsOf(command) ?? [];
    const isSound = argv.length > 0 && argv.length <= 32 && argv.every((word) => isLine(word, 500));
    return isSound && (argv[0] ?? '').startsWith('/') ? argv : null;
  };
  const argv = scope.quotedValue(['misc_path'], read, 'a program with an absolute path and at most 31 arguments');
  const timeoutMs = scope.milliseconds('misc_timeout') ?? surroundings.timing.delayLoopMs;
  const dynamic = 'The exit status cannot change the weight: 0 passes and any other status fails';
  scope.skip(['misc_dynamic'], dynamic, 'To adjust weights to the load of each node, set pool.feedback.');
  const user = scope.value(
    ['user'],
    ([word = '']) => (USER.test(word) && word !== 'root' ? word : null),
    'a user other than root',
  );
  if (argv === undefined) return null;
  return [
    {
      kind: 'program',
      argv,
      ...(timeoutMs === undefined ? {} : { timeoutMs: Math.min(600_000, Math.max(50, timeoutMs)) }),
      ...(user === undefined ? {} : { user }),
    },
  ];
}

/**
 * Normalises a hexadecimal payload, for example `Ab12f 3` to `ab120f03`. Each pair of digits is one byte. A leftover
 * digit at the end of a word is a byte of its own.
 */
function hexOf(words: readonly string[]): string | null {
  if (words.length === 0 || !words.every((word) => /^[0-9a-fA-F]{1,4096}$/.test(word))) return null;
  const bytes = words.flatMap(
    (word) => word.match(/../g)?.concat(word.length % 2 === 1 ? [`0${word.at(-1) ?? ''}`] : []) ?? [`0${word}`],
  );
  const hex = bytes.join('').toLowerCase();
  return hex.length <= 8000 ? hex : null;
}

/** Reads a UDP_CHECK. It passes if no ICMP error arrives or, with `require_reply`, if a reply arrives. */
export function udpCheck(scope: Scope): DesiredCheck[] {
  const payload = scope.value(['payload'], (words) => hexOf(words.flatMap((word) => word.split(/\s+/))), 'hex digits');
  const requireReply = scope.value(['require_reply'], () => true, 'given') ?? false;
  for (const reply of scope.all('require_reply')) {
    if (reply.words.length === 1) continue;
    const why = 'A reply is required, but its content is not compared';
    scope.record.skip(reply, why, 'Set expect to a regular expression that the reply must match.');
  }
  const length = 'The length of the reply is not checked';
  scope.skip(['min_reply_length', 'max_reply_length'], length, 'To check the content of the reply, set expect.');
  return [{ kind: 'udp', requireReply, ...(payload === undefined ? {} : { send: `hex:${payload}` }) }];
}
