import type { AlarmWays } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import type { ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';

type Candidate = Pick<ViewedMachine, 'id' | 'roles' | 'sections'>;

/** Nodes with these roles already hold cluster secrets, so they may also get the secrets for sending notifications. */
const TRUSTED: ReadonlySet<MachineRole> = new Set(['manager', 'director', 'witness', 'sms']);
/** The maximum number of manager watchdogs. With three, at least one watchdog is outside a manager pair. */
const MOST = 3;

/**
 * Chooses the nodes that act as manager watchdogs, in order, with the notification channels that each may use. SMS
 * gateways come first if phones are to be notified, and then nodes that already hold cluster secrets.
 * Other nodes fill the remaining places and may only send mail, and
 * only if the mail server needs no password.
 */
export function chooseManagerWatchdogs<T extends Candidate>(
  machines: readonly T[],
  managerIds: readonly string[],
  { gateway, ...ways }: AlarmWays,
): { machine: T; ways: AlarmWays }[] {
  const able = machines.filter(({ sections }) => sections?.includes('lookout') === true);
  const isTrusted = ({ id, roles }: T): boolean => managerIds.includes(id) || roles.some((role) => TRUSTED.has(role));
  const { mail } = ways;
  const trusted = able.filter(isTrusted);
  const others = mail?.login === undefined ? able.filter((one) => !isTrusted(one)) : [];
  const canText = ({ roles }: T): boolean => gateway !== undefined && roles.includes('sms');
  return [
    ...trusted.map((machine) => ({ machine, ways })),
    ...others.map((machine) => ({ machine, ways: { mail, provider: null, snmp: null } })),
  ]
    .filter(({ machine, ways: own }) => canText(machine) || (own.mail ?? own.provider ?? own.snmp) !== null)
    .map((one) => (canText(one.machine) ? { ...one, ways: { ...one.ways, gateway } } : one))
    .toSorted((one, other) => Number(canText(other.machine)) - Number(canText(one.machine)))
    .slice(0, MOST);
}
