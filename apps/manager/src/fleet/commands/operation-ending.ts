/** Derives the end of an operation from its commands. It does no I/O. */
import { type CommandType, guardVerdict } from '#libs/contracts';
import type { OperationFailure } from '../../records/operations/operation.js';
import type { Command } from './command.js';
import { describeUnfinished, failureOf, isResent } from './command-ending.js';
import { LONG_WORK } from './long-work.js';

type EndedCommand = Pick<Command, 'type' | 'machineName' | 'payload' | 'attempts' | 'outcome'>;

/** Commands whose result becomes the result of their operation. */
export const ASKED: readonly CommandType[] = [
  'diagnosis.collect',
  'service.control',
  'ipvs.connections',
  'health.probe',
  'addresses.ask',
  'network.change',
  'network.confirm',
  'network.undo',
  'firewall.examine',
  'health.trial',
  'manager-pair.examine',
  'identity-data.sync',
  'filer.examine',
  'import.examine',
  'htaccess.examine',
  'site.import',
  'wordpress.install',
  'database.dump',
  'database.import',
  'database.site-dump',
  'cpanel.examine',
  'account.unpack',
  'account.fetch',
  'account.read-site',
  'account.copy-files',
  'account.publish',
  'mail.list-blocks',
  'mail.measure-mailboxes',
  'mail.list-queue',
  'mail.trace',
  'mail.test',
  'mail.examine-cpanel',
  'backup.test',
  'backup.status',
  'backup.list',
  'backup.browse',
];

const isDecisive = ({ outcome }: EndedCommand): boolean => outcome !== null && !isResent(outcome);

/** Returns the result of the operation's only query command. Document updates sent along with it are ignored. */
export function resultOf(commands: readonly EndedCommand[]): object | null {
  const [only, ...others] = commands.filter((command) => isDecisive(command) && ASKED.includes(command.type));
  return others.length === 0 ? (only?.outcome?.result ?? null) : null;
}

const NOT_IMPORTED =
  'The server was restarted during the import, so nothing was imported. The database has its previous contents. Import the dump again.';
const MIXED =
  'Another server has already restored its part, so the site has a mix of the backup and of newer data. Restore it again.';

export function findFailure(commands: readonly EndedCommand[]): OperationFailure | null {
  // The node that guards a customer's import knows its outcome, even if the node that loaded the dump does not.
  const guard = commands.findLast(({ type }) => type === 'database.guard-import');
  const isImported = guardVerdict.safeParse(guard?.outcome?.result).data?.isImported;
  const open = commands.filter(({ type }) => isImported !== true || type !== 'database.site-dump');
  const failure = findFirstFailure(open);
  if (failure?.code === 'interrupted' && isImported === false)
    return { code: 'interrupted', message: NOT_IMPORTED, hint: null, forOwner: NOT_IMPORTED };
  if (failure === null || !isHalfRestored(commands)) return failure;
  const { message, forOwner } = failure;
  return { ...failure, message: `${message} ${MIXED}`, forOwner: `${forOwner ?? 'The restore has failed.'} ${MIXED}` };
}

function findFirstFailure(commands: readonly EndedCommand[]): OperationFailure | null {
  const failed = commands.filter(isDecisive).find(({ outcome }) => outcome?.outcome !== 'succeeded');
  if (failed?.outcome) return failureOf(failed, failed.outcome);
  const dropped = commands.find(({ outcome, type }) => outcome === null && type in LONG_WORK);
  return dropped === undefined ? null : describeUnfinished(dropped, dropped.attempts > 0);
}

/** Whether a restore without steps has succeeded on one of its two nodes only. */
function isHalfRestored(commands: readonly EndedCommand[]): boolean {
  const parts = commands.filter(
    ({ type, payload, outcome }) =>
      type === 'backup.restore' && !(payload as { isTrial?: boolean }).isTrial && !(outcome && isResent(outcome)),
  );
  return new Set(parts.map(({ outcome }) => outcome?.outcome === 'succeeded')).size > 1;
}
