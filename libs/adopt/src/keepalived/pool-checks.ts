import { namedChecks, type DesiredCheck } from '../named-checks.js';
import type { HealthCheckSpec, ServiceHealth } from '#libs/contracts';
import type { ImportRecord } from '../import-record.js';

import { commandOf, hasMark, markedCall } from './program-calls.js';
import type { ReadServer } from './real-server.js';

/** The checks of a service: one set for all its servers. */
export interface PoolChecks {
  readonly checks: readonly HealthCheckSpec[];
  readonly combine: ServiceHealth['combine'];
  readonly remarks: readonly string[];
}

/** A list of checks and the servers that share it. */
interface CheckSet {
  readonly wishes: readonly DesiredCheck[];
  readonly servers: readonly ReadServer[];
}

const CHECKS_MAX = 8;
const PACE = ['intervalMs', 'timeoutMs', 'fall'];
const FIT = 'After adoption, add a check that suits all of its servers.';
const BY_SHELL =
  "The program is run through /bin/sh. A check appends the real server's address and port, which keepalived did not, so the shell receives them as $1 and $2.";
const WITHOUT_SHELL = "The check program gets the real server's address and port as its last arguments, as before.";
const USER =
  'The check program runs as the user that is set in the check. List it in /etc/directorate/allowed-checks on each director before an admin adopts the service.';

const nameOf = ({ address, port }: ReadServer): string => `${address} port ${port}`;
const callOf = (wish: DesiredCheck): readonly string[] | null =>
  (wish['argv'] as readonly string[] | undefined) ?? null;

/** Identifies what a check probes, ignoring its interval, timeout and fall count. */
const questionOf = (wish: DesiredCheck): string =>
  JSON.stringify(Object.entries(wish).filter(([name]) => !PACE.includes(name)));

/** Merges two equal checks, using the larger interval, timeout and fall count. */
const patient = (one: DesiredCheck, other: DesiredCheck | undefined): DesiredCheck => ({
  ...one,
  ...Object.fromEntries(PACE.map((name) => [name, Math.max(Number(one[name]), Number(other?.[name] ?? 0))])),
});

/**
 * Groups servers that have the same checks. Program calls that differ only in the server's own address count as equal.
 */
function setsOf(servers: readonly ReadServer[], withPort: boolean): CheckSet[] {
  const sets = new Map<string, CheckSet>();
  for (const server of servers) {
    const wishes = server.checkers
      .flatMap((checker) => checker.wishes)
      .map((wish) => {
        const call = callOf(wish);
        return call === null ? wish : { ...wish, argv: markedCall(call, server, withPort) };
      });
    if (wishes.length === 0) continue;
    const question = wishes.map(questionOf).join('\n');
    const known = sets.get(question);
    const paced = wishes.map((wish, index) => patient(wish, known?.wishes[index]));
    sets.set(question, { wishes: paced, servers: [...(known?.servers ?? []), server] });
  }
  return [...sets.values()].sort((one, other) => other.servers.length - one.servers.length);
}

/**
 * Groups servers with the same checks, and also treats port numbers in program calls as placeholders. Ports are
 * replaced only if that merges groups, and if packets really go to the configured ports.
 */
function alikeSets(servers: readonly ReadServer[]): CheckSet[] {
  const sets = setsOf(servers, false);
  const keepPort = servers.every(({ config }) => config.forwardingMethod === 'masquerading');
  const withPorts = sets.length > 1 && keepPort ? setsOf(servers, true) : sets;
  return withPorts.length < sets.length ? withPorts : sets;
}

/**
 * Returns the distinct checks of all servers. Returns null if there are too many, or if a program does not probe the
 * server that it is run for.
 */
function unionOf(sets: readonly CheckSet[]): DesiredCheck[] | null {
  const wishes = new Map<string, DesiredCheck>();
  for (const wish of sets.flatMap((set) => set.wishes)) {
    const call = callOf(wish);
    if (call !== null && !hasMark(call)) return null;
    wishes.set(questionOf(wish), patient(wish, wishes.get(questionOf(wish))));
  }
  return wishes.size <= CHECKS_MAX ? [...wishes.values()] : null;
}

/**
 * Chooses the checks of a service. keepalived has checkers per real server, but Directorate has checks per service. The
 * checks that most servers share are imported, and the other checker blocks are skipped. If no set of checks has a
 * majority, every server gets all checks and needs to pass only one. That way, no server that passes its original
 * checker is taken out.
 */
export function poolChecks(record: ImportRecord, servers: readonly ReadServer[]): PoolChecks {
  const sets = alikeSets(servers);
  const [most, ...others] = sets;
  if (most === undefined) return none(servers);
  const count = sets.reduce((sum, set) => sum + set.servers.length, 0);
  if (others.length === 0 || most.servers.length * 2 > count) {
    for (const set of others) skipMinorityCheckers(record, set.servers);
    return checksOf(record, most, servers, 'all');
  }
  const wishes = unionOf(sets);
  if (wishes !== null) return checksOf(record, { wishes, servers }, servers, wishes.length > 1 ? 'any' : 'all');
  skipCheckers(
    record,
    servers,
    'Checks are set per service, but the servers of this service have different checks',
    FIT,
  );
  return {
    checks: [],
    combine: 'all',
    remarks: [
      'The servers have different checks, so none is imported. Every real server counts as up until you add a check.',
    ],
  };
}

function checksOf(
  record: ImportRecord,
  { wishes, servers: asked }: CheckSet,
  servers: readonly ReadServer[],
  combine: PoolChecks['combine'],
): PoolChecks {
  const [port = 0, ...ports] = new Set(asked.map((server) => server.port));
  const commands = wishes.map((wish) => {
    const call = callOf(wish);
    return call === null ? wish : { ...wish, argv: commandOf(call, ports.length === 0 ? port : null) };
  });
  const isTooLong = commands.some((wish) => callOf(wish) === null && wish['kind'] === 'program');
  const checks = isTooLong ? 'The command line is too long for a program check' : namedChecks(commands);
  if (typeof checks === 'string') {
    skipCheckers(record, asked, checks, 'Add the check by hand.');
    return none(servers);
  }
  const isAny = combine === 'any';
  const remarks = [
    ...servers.filter(({ checkers }) => checkers.length === 0).map(uncheckedRemark),
    ...(isAny
      ? [`The servers have different checks, so each server now gets all of them and needs to pass only one. ${FIT}`]
      : []),
    ...programRemarks(checks),
  ];
  if (checks.length <= CHECKS_MAX) return { checks, combine, remarks };
  const more = `Only the first ${CHECKS_MAX} of ${checks.length} checks are imported.`;
  return { checks: checks.slice(0, CHECKS_MAX), combine, remarks: [...remarks, more] };
}

function programRemarks(checks: readonly HealthCheckSpec[]): string[] {
  const programs = checks.flatMap((check) => (check.kind === 'program' ? [check.argv[0]] : []));
  if (programs.length === 0) return [];
  const shells = programs.filter((program) => program === '/bin/sh').length;
  return [...(shells > 0 ? [BY_SHELL] : []), ...(shells < programs.length ? [WITHOUT_SHELL] : []), USER];
}

const uncheckedRemark = (server: ReadServer): string =>
  server.checkerCount === 0
    ? `${nameOf(server)} had no checker. It now gets the same checks as the other servers.`
    : `${nameOf(server)} had a checker that cannot be imported. It now gets the same checks as the other servers.`;

/** Skips the checker blocks of servers whose checks differ from those of the majority. */
function skipMinorityCheckers(record: ImportRecord, servers: readonly ReadServer[]): void {
  const why = 'Checks are set per service, and the checks of this server differ from those that most servers have';
  const hint = 'Create a separate service for this server, or use the same checks for all servers.';
  skipCheckers(record, servers, why, hint);
}

function skipCheckers(record: ImportRecord, servers: readonly ReadServer[], why: string, hint: string): void {
  for (const { checkers } of servers) {
    for (const { statement } of checkers) record.skip(statement, why, hint);
  }
}

function none(servers: readonly ReadServer[]): PoolChecks {
  const wasChecked = servers.some(({ checkerCount }) => checkerCount > 0);
  const remark = wasChecked
    ? 'None of the checks can be imported, so every real server counts as up until you add a check.'
    : 'The service has no checks, so every real server counts as up.';
  return { checks: [], combine: 'all', remarks: servers.length === 0 ? [] : [remark] };
}
