import type { CommandPayload, CommandType } from '#libs/contracts';
import type { LogFields } from '../shared/log.js';

export interface CommandContext {
  readonly commandId: string;
  /** Log fields that identify the command: its ID, and its operation's ID if the manager sent one. */
  readonly origin: LogFields;
  /** Set if an earlier agent began this repeatable command, and was stopped before its end. */
  readonly wasInterrupted?: boolean;
  progress(percent: number, message: string): void;
  /**
   * Frees the command's slot in the node's queue, for a command that only waits from now on. If the agent ends before
   * the outcome, the manager sends the command again.
   */
  releaseJob?(): void;
}

/**
 * One handler per command type. Its result goes into the outcome, and an exception makes the outcome `failed`. The set
 * is fixed, and no payload value is used as a program or a path.
 */
export type CommandHandlers = {
  readonly [T in CommandType]: (payload: CommandPayload<T>, context: CommandContext) => Promise<unknown>;
};

/**
 * Whether a command goes to its handler again if the agent died while running it. A handler that must not do its work
 * twice checks `wasInterrupted`, and then only finds out what happened and cleans up.
 */
export const IS_REPEATABLE: Readonly<Record<CommandType, boolean>> = {
  'machine-state.apply': true,
  'service.control': false,
  'diagnosis.collect': true,
  'manager.moved': true,
  'node.leave': true,
  'node.reboot': true,
  'node.upgrade': true,
  'ipvs.zero': false,
  'ipvs.connections': true,
  'health.probe': true,
  'health.trial': true,
  'addresses.ask': true,
  'director.hand-over': false,
  'network.change': false,
  'network.confirm': false,
  'network.undo': false,
  'firewall.examine': true,
  'firewall.admit': true,
  'manager-pair.examine': true,
  'fence.test': true,
  'identity-data.sync': true,
  'identity-data.accept': false,
  'arbiter.vote-alone': false,
  'filer.examine': true,
  'import.examine': true,
  'htaccess.examine': true,
  'site.import': true,
  'wordpress.install': true,
  'database.dump': true,
  'database.import': true,
  'database.site-dump': true,
  'database.guard-import': true,
  'cpanel.examine': true,
  'cpanel.import': true,
  'account.unpack': true,
  'account.fetch': true,
  'account.read-site': true,
  'account.fetch-part': true,
  'account.copy-files': true,
  'account.publish': true,
  'account.discard': true,
  'mail.list-queue': true,
  'mail.change-queue': true,
  'mail.trace': true,
  'mail.test': true,
  'mail.examine-cpanel': true,
  'mail.import-cpanel': true,
  'mail.fetch-imap': true,
  'mail.list-blocks': true,
  'mail.lift-block': true,
  'mail.measure-mailboxes': true,
  'mail.erase-mailbox': true,
  'backup.test': true,
  'backup.change-credentials': true,
  'backup.run': true,
  'backup.list': true,
  'backup.browse': true,
  'backup.status': true,
  'backup.verify': false,
  'backup.create': true,
  'backup.restore': false,
  'backup.restore-step': true,
  'packages.install': true,
  'certificate.install': true,
};
