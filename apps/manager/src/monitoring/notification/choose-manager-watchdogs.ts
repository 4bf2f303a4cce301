import type { AlarmWays } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import type { ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';

type Candidate = Pick<ViewedMachine, 'id' | 'roles' | 'sections' | 'messages'>;

/** Nodes with these roles already hold cluster secrets, so they may also get the secrets for sending notifications. */
const TRUSTED: ReadonlySet<MachineRole> = new Set(['manager', 'director', 'witness', 'sms']);
/** The maximum number of manager watchdogs. With three, at least one watchdog is outside a manager pair. */
const MOST = 3;
/** The first message version whose agents apply the TLS and login settings of a mail server. */
const MAIL_SECURITY_SINCE = 3;
/** The first message version whose agents send alarms through their node's SMS gateway. */
const GATEWAY_ALARMS_SINCE = 3;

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
  const isPlain = (mail?.tls ?? mail?.ca ?? mail?.login) === undefined;
  // An older agent would ignore the settings, and send mail without the login and without verifying the server.
  const canMail = ({ messages }: T): boolean => isPlain || messages >= MAIL_SECURITY_SINCE;
  const trusted = able.filter(isTrusted);
  const others = mail?.login === undefined ? able.filter((one) => !isTrusted(one) && canMail(one)) : [];
  const canText = ({ roles, messages }: T): boolean =>
    gateway !== undefined && roles.includes('sms') && messages >= GATEWAY_ALARMS_SINCE;
  return [
    ...trusted.filter(canMail).map((machine) => ({ machine, ways })),
    ...trusted.filter((one) => !canMail(one)).map((machine) => ({ machine, ways: { ...ways, mail: null } })),
    ...others.map((machine) => ({ machine, ways: { mail, provider: null, snmp: null } })),
  ]
    .filter(({ machine, ways: own }) => canText(machine) || (own.mail ?? own.provider ?? own.snmp) !== null)
    .map((one) => (canText(one.machine) ? { ...one, ways: { ...one.ways, gateway } } : one))
    .toSorted((one, other) => Number(canText(other.machine)) - Number(canText(one.machine)))
    .slice(0, MOST);
}
