import type { HealthCheckSpec, ServiceHealth } from '#libs/contracts';
import { namedChecks, type DesiredCheck } from '../named-checks.js';
import { DAMAGED, integerOf, isDamaged, isLine } from '../values.js';
import { negotiateCheck, type Exchange } from './negotiate.js';
import type { Settings } from './settings.js';

/** What the checks of one virtual service depend on besides its directives. */
export interface CheckContext {
  readonly protocol: 'tcp' | 'udp';
  /** The protocol to check: the `service` directive, or the usual protocol of the port. */
  readonly service: string;
  /** The protocol's default port if no server has a port. Null if the servers have one. */
  readonly port: number | null;
  /** The virtual server and its port, which are the first arguments of an external check. */
  readonly virtualArguments: readonly string[];
}

export interface ReadChecks {
  readonly checks: readonly HealthCheckSpec[];
  readonly combine: ServiceHealth['combine'];
  readonly remarks: readonly string[];
}

const CHECKS_MAX = 8;
const DIFFERENT =
  'The real servers have different requests, so each server now gets all of these checks and needs to pass only one. Add a check that suits all of them.';
const PROGRAM =
  "As before, the check program gets the real server's address and port as its last arguments. It runs as the user that is set in the check. List it in /etc/directorate/allowed-checks on each director before an admin adopts the service.";
const REDIRECTED =
  'As before, redirects are followed before the response is searched, but every request goes to the same real server. If the page is on another host, adjust the check.';
const CHECK_TYPES = ['connect', 'negotiate', 'ping', 'off', 'on', 'external', 'external-perl'];

interface Pace {
  readonly intervalMs: number;
  readonly connectMs: number;
  readonly negotiateMs: number;
  readonly fall: number;
}

const TIMEOUTS = ['checktimeout', 'negotiatetimeout'] as const;

/**
 * Finds a timeout in the same order as ldirectord's `ld_setup`. It tries the service's setting with this name, then the
 * service's other timeout setting, and then the two global settings in the same order.
 */
function timeoutOf(settings: Settings, name: (typeof TIMEOUTS)[number], usual: number): number {
  const names = name === TIMEOUTS[0] ? TIMEOUTS : [...TIMEOUTS].reverse();
  for (const scope of [settings.alone, settings.ofFile]) {
    for (const one of names) {
      const seconds = scope.integer(one, 1, 600);
      if (seconds !== undefined) return seconds;
    }
  }
  return usual;
}

function intervalOf(settings: Settings): number {
  const isOwnRead = settings.ofFile.flag('fork') ?? false;
  if (!isOwnRead) settings.skip(['checkinterval'], 'Without fork = yes, only the global checkinterval applies', null);
  return (isOwnRead ? settings : settings.ofFile).integer('checkinterval', 1, 3600) ?? 10;
}

function paceOf(settings: Settings): Pace {
  settings.skip(['checkcount'], 'This directive is deprecated and applies only to pings', 'Set fall in the check.');
  return {
    intervalMs: intervalOf(settings) * 1000,
    connectMs: timeoutOf(settings, 'checktimeout', 5) * 1000,
    negotiateMs: timeoutOf(settings, 'negotiatetimeout', 30) * 1000,
    fall: settings.integer('failurecount', 1, 100) ?? 1,
  };
}

function programCheck(settings: Settings, { virtualArguments }: CheckContext): DesiredCheck | string {
  const command = settings.text('checkcommand') ?? '/bin/true';
  if (isDamaged(command)) return `its command ${DAMAGED}`;
  const argv = [...command.trim().split(/\s+/), ...virtualArguments];
  if (!argv[0]?.startsWith('/') || argv.length > 32)
    return 'its command does not start with an absolute path, or has too many arguments';
  return argv.every((word) => isLine(word, 500)) ? { kind: 'program', argv } : 'its command has control characters';
}

/** Returns the distinct checks of the real servers, or a string with the reason why they cannot be imported. */
function negotiateWishes(
  settings: Settings,
  exchanges: readonly Exchange[],
  context: CheckContext,
): DesiredCheck[] | string {
  const wishes = new Map<string, DesiredCheck>();
  for (const exchange of exchanges) {
    const check = negotiateCheck(context.service, settings, exchange, context.protocol === 'tcp');
    if (isDamaged(typeof check === 'string' ? exchange : check)) return `one of its values ${DAMAGED}`;
    if (typeof check === 'string') return check;
    if (check !== null) wishes.set(JSON.stringify(check), check);
  }
  return wishes.size <= CHECKS_MAX ? [...wishes.values()] : 'its real servers have too many different requests';
}

/** Returns the checks for a `checktype` with their timing, or a string with the reason why they cannot be imported. */
function wishesOf(
  type: string,
  settings: Settings,
  exchanges: readonly Exchange[],
  pace: Pace,
  context: CheckContext,
): DesiredCheck[] | string {
  const isTcp = context.protocol === 'tcp';
  const connect = { kind: isTcp ? 'tcp' : 'icmp', timeoutMs: pace.connectMs, intervalMs: pace.intervalMs };
  const rounds = integerOf(type, 1, 10_000);
  if (type === 'on') return [];
  if (type === 'connect') return [connect];
  if (type === 'ping') return [{ ...connect, kind: 'icmp' }];
  if (type.startsWith('external')) {
    const program = programCheck(settings, context);
    return typeof program === 'string' ? program : [{ ...connect, ...program }];
  }
  const checks = negotiateWishes(settings, exchanges, context);
  if (typeof checks === 'string') return checks;
  const negotiate = checks.map((check) => ({ ...check, timeoutMs: pace.negotiateMs, intervalMs: pace.intervalMs }));
  // With several negotiate checks, add no connect check. The checks are combined with `any`, so the connect check would
  // let a broken server pass.
  if (rounds === null || negotiate.length > 1) return negotiate;
  const rarely = negotiate.map((one) => ({ ...one, intervalMs: Math.min(3_600_000, pace.intervalMs * (rounds + 1)) }));
  return [connect, ...rarely];
}

/** Reads all check settings. Returns null for `checktype = off`, with which ldirectord adds no server to the table. */
export function readChecks(
  settings: Settings,
  exchanges: readonly Exchange[],
  context: CheckContext,
): ReadChecks | null {
  const known = (text: string): string | null =>
    CHECK_TYPES.includes(text) || integerOf(text, 1, 10_000) !== null ? text : null;
  const type = settings.value('checktype', known, 'a known check type') ?? 'negotiate';
  if (type === 'off') return null;
  const pace = paceOf(settings);
  const port = settings.integer('checkport', 1, 65_535) ?? context.port;
  const wishes = wishesOf(type, settings, exchanges, pace, context);
  const none = (why: string): ReadChecks => ({
    checks: [],
    combine: 'all',
    remarks: [`The check cannot be imported: ${why}. Every real server counts as up until you add a check.`],
  });
  if (typeof wishes === 'string') return none(wishes);
  const named = namedChecks(
    wishes.map((wish) => ({
      rise: 1,
      fall: pace.fall,
      ...(port === null || wish['kind'] === 'program' ? {} : { port }),
      ...wish,
    })),
  );
  if (typeof named === 'string') return none(named);
  if (named.length === 0) {
    return {
      checks: named,
      combine: 'all',
      remarks: ['The service has no checks, so every real server counts as up.'],
    };
  }
  const isAny = named.length > 1 && named.every(({ kind }) => kind === named[0]?.kind);
  return {
    checks: named,
    combine: isAny ? 'any' : 'all',
    remarks: [...(isAny ? [DIFFERENT] : []), ...remarksOn(named)],
  };
}

function remarksOn(checks: readonly HealthCheckSpec[]): string[] {
  return checks
    .flatMap((check) => {
      if (check.kind === 'program') return [PROGRAM];
      return (check.kind === 'http' || check.kind === 'https') && check.expect !== null ? [REDIRECTED] : [];
    })
    .slice(0, 1);
}
