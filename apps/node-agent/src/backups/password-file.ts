import { randomBytes } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';

/**
 * Generates the backup password if there is none. Returns true if it did; the admin must then keep a copy elsewhere.
 */
export async function ensurePassword(file: string): Promise<boolean> {
  const known = await readFile(file, 'utf8').catch((error: unknown) => {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw error;
  });
  if (known !== null) return false;
  await mkdir(dirname(file), { recursive: true, mode: 0o755 });
  await writeFile(file, `${randomBytes(24).toString('base64url')}\n`, { mode: 0o600, flag: 'wx' });
  return true;
}
