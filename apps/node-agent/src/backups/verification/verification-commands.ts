import { DomainError } from '#libs/errors';
import type { CommandHandlers } from '../../commands/command-handlers.js';
import type { VerificationRecords } from './verification-records.js';
import type { AskedVerification } from './verification-run.js';

/** This many parts fit into the result of a command, even if each has a failure. */
const PAGE_PARTS = 200;

interface Backups {
  readonly verifications: VerificationRecords;
  isServed(subjectId: string): boolean;
  verify(subjectId: string, asked: AskedVerification): Promise<string[]>;
}

export function verificationCommands(
  parts: Readonly<Record<'storeBackups' | 'databaseBackups', Backups | null>>,
): Pick<CommandHandlers, 'backup.verify' | 'backup.status'> {
  const findBackups = (subjectId: string): Backups => {
    const found = [parts.storeBackups, parts.databaseBackups].find((backups) => backups?.isServed(subjectId));
    if (found) return found;
    throw new DomainError('conflict', 'This node does not back up that store or database service at the moment.');
  };
  return {
    'backup.verify': async ({ subjects, ...asked }, context) => {
      const failures: string[] = [];
      for (const [index, { id, title }] of subjects.entries()) {
        const onProgress = (line: string): void =>
          context.progress(Math.floor((100 * index) / subjects.length), `${title}: ${line}`);
        const found = await findBackups(id).verify(id, { ...asked, onProgress });
        if (found.length > 0) failures.push(`${title}:`, ...found);
      }
      if (failures.length > 0) throw new DomainError('command-failed', failures.join(' '));
      return null;
    },
    'backup.status': ({ subjectId, offset }) => {
      const all = findBackups(subjectId).verifications.get(subjectId).parts;
      return Promise.resolve({
        parts: all.slice(offset, offset + PAGE_PARTS),
        isLast: offset + PAGE_PARTS >= all.length,
      });
    },
  };
}
