import type { ImportRecord, Statement } from '../import-record.js';
import type { DesiredCheck } from '../named-checks.js';
import { addressOf, DAMAGED, isDamaged, portOf } from '../values.js';
import type { CheckerSurroundings } from './checker-surroundings.js';
import { dnsCheck, miscCheck, smtpCheck, udpCheck } from './plain-checkers.js';
import { Scope } from './scope.js';
import { checkTiming, readTiming, type TimingDefaults } from './timing.js';
import { urlChecks } from './url-checkers.js';

/** A parsed checker block. Its checks have no names yet. */
export interface ReadChecker {
  readonly statement: Statement;
  readonly wishes: readonly DesiredCheck[];
}

type Reader = (scope: Scope, surroundings: CheckerSurroundings) => readonly DesiredCheck[] | null;

const USUAL: TimingDefaults = { retry: 1, delayBeforeRetryMs: 1000 };

interface Kind {
  readonly defaults: TimingDefaults;
  readonly read: Reader;
  /** False if the checker opens no connection and so has no connection options. */
  readonly connects?: false;
  /** The directive names that set `retry`. */
  readonly retryNames?: readonly string[];
}

const URL_RETRY = { retryNames: ['retry', 'nb_get_retry'] };

const KINDS: Readonly<Record<string, Kind>> = {
  TCP_CHECK: { defaults: USUAL, read: () => [{ kind: 'tcp' }] },
  PING_CHECK: { defaults: USUAL, read: () => [{ kind: 'icmp' }] },
  HTTP_GET: {
    ...URL_RETRY,
    defaults: { retry: 1, delayBeforeRetryMs: 3000 },
    read: (scope, { virtualHost }) => urlChecks(scope, 'http', virtualHost),
  },
  SSL_GET: {
    ...URL_RETRY,
    defaults: { retry: 1, delayBeforeRetryMs: 3000 },
    read: (scope, { virtualHost }) => urlChecks(scope, 'https', virtualHost),
  },
  SMTP_CHECK: { defaults: USUAL, read: smtpCheck },
  DNS_CHECK: { defaults: { retry: 3, delayBeforeRetryMs: null }, read: dnsCheck },
  MISC_CHECK: { defaults: { retry: 0, delayBeforeRetryMs: 1000 }, read: miscCheck, connects: false },
  UDP_CHECK: { defaults: USUAL, read: udpCheck },
};

const REFUSED: Readonly<Record<string, readonly [why: string, whatInstead: string]>> = {
  BFD_CHECK: ['BFD is not supported', 'Use an icmp or tcp check with an interval below one second.'],
  FILE_CHECK: [
    'Reading the weight from a file is not supported',
    'Use a file check for up and down. To shift traffic, change the weight or drain the server through the API.',
  ],
};

/** Names of all checker blocks. */
export const CHECKERS: readonly string[] = [...Object.keys(KINDS), ...Object.keys(REFUSED)];

function readConnection(scope: Scope, { address, port }: CheckerSurroundings): DesiredCheck {
  const elsewhere = scope.value(['connect_ip'], ([word]) => addressOf(word ?? ''), 'an address');
  if (elsewhere !== undefined && elsewhere !== address) {
    const why = 'A check always probes the real server, not another address';
    scope.skip(['connect_ip'], why, 'Use a program check that probes that address.');
  }
  const other = scope.value(['connect_port'], ([word]) => portOf(word), 'a port');
  const source = scope.value(['bindto'], ([word]) => addressOf(word ?? ''), 'an address');
  scope.skip(
    ['bind_if', 'bind_port'],
    'The kernel chooses the interface and the source port',
    'Set the source address of the check to choose the route.',
  );
  const own = 'Checks cannot carry a custom firewall mark, because the director uses its own marks for path checks';
  scope.skip(['fwmark'], own, 'To send a check through IPVS, set its path to virtual-service.');
  return {
    ...(other === undefined || other === 0 || other === port ? {} : { port: other }),
    ...(source === undefined ? {} : { sourceAddress: source }),
  };
}

const hasDamagedWord = ({ words, block }: Statement): boolean => isDamaged(words) || (block ?? []).some(hasDamagedWord);

/** Reads one checker block. Returns null if it cannot be imported; `record` then holds the reason. */
export function readChecker(
  record: ImportRecord,
  statement: Statement,
  surroundings: CheckerSurroundings,
): ReadChecker | null {
  const name = statement.words[0] ?? '';
  const refused = REFUSED[name];
  if (refused !== undefined) {
    record.skip(statement, ...refused);
    return null;
  }
  const kind = KINDS[name];
  if (kind === undefined) return null;
  record.markImported(statement);
  const scope = new Scope(record, statement.block);
  scope.skip(['log_all_failures'], 'Every check result is recorded with its reason', null);
  skipAlpha(scope);
  const connection = kind.connects === false ? {} : readConnection(scope, surroundings);
  const timing = checkTiming(readTiming(scope, surroundings.timing, kind.retryNames), kind.defaults);
  const wishes = kind.read(scope, surroundings);
  if (wishes === null) {
    const fault = hasDamagedWord(statement) ? DAMAGED : 'is missing or unsupported';
    record.skip(statement, `A required setting of this checker ${fault}`, 'Add the check by hand.');
    return null;
  }
  return { statement, wishes: wishes.map((wish) => ({ ...timing, ...connection, ...wish })) };
}

/** `alpha` can appear in a virtual server, a real server or a checker. */
export function skipAlpha(scope: Scope): void {
  scope.skip(
    ['alpha'],
    'The first check result sets the state, so that adopting the service takes no server out',
    'To have new servers start as down, set initialState through the API or an apply file after adoption.',
  );
}
