import { open, rm } from 'node:fs/promises';
import { unwrap } from '#libs/api-client';
import { messageOf } from '#libs/errors';
import { UsageError } from '../../exit-codes.js';
import type { Session } from '../../session.js';

async function downloadKit({ api }: Session): Promise<string> {
  const { text } = unwrap(await api.POST('/api/v1/backup-destination/kit')).body;
  if (text === null) throw new Error('The manager sent no recovery kit');
  return text;
}

/**
 * The file is created first, because a download ends the reminders to save the kit. No file is replaced, because it may
 * be the only key to other backups.
 */
export async function saveKit(session: Session, path: string): Promise<void> {
  if (path === '-') {
    const text = await downloadKit(session);
    session.printer.text(text.trimEnd(), JSON.parse(text));
    return;
  }
  const file = await open(path, 'wx', 0o600).catch((error: unknown) => {
    const exists = (error as NodeJS.ErrnoException).code === 'EEXIST';
    throw new UsageError(
      exists ? `${path} exists already. Choose another name.` : `The kit cannot be saved: ${messageOf(error)}`,
    );
  });
  try {
    await file.writeFile(await downloadKit(session));
    await file.sync();
  } catch (error) {
    await rm(path);
    throw error;
  } finally {
    await file.close();
  }
  session.printer.note(
    `Saved the recovery kit to ${path}. It opens all backups, so keep it safe and outside the cluster.`,
  );
}
