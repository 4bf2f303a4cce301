import type { CommandType } from '#libs/contracts';

/**
 * The commands that a rehearsal refuses, with what they do. A command that finds the other host in the node's document
 * needs no entry, because `isolateDocument` has removed that host.
 */
export const OUTWARD_COMMANDS: Partial<Record<CommandType, string>> = {
  'account.fetch': 'contact the servers that accounts are imported from',
  'backup.change-credentials': 'change the credentials of the backups',
  'backup.create': 'make backups',
  'backup.run': 'make backups',
  'backup.test': 'write to a backup destination',
  'backup.verify': 'verify and repair backups',
  'filer.examine': 'contact external NFS servers',
  'health.trial': 'check virtual IPs or real servers',
  'mail.fetch-imap': 'fetch mail from other servers',
};
