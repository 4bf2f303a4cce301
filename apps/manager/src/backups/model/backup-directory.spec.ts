import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { LAST_COPY, readBackupRecord } from './backup-directory.js';

describe(readBackupRecord.name, () => {
  it.each(['', '{"at":"2026-12-2'])('reports the last backup despite a damaged copy record: %j', async (text) => {
    const stateDir = await mkdtemp(join(tmpdir(), 'directorate-backups-'));
    onTestFinished(() => rm(stateDir, { recursive: true }));
    await mkdir(join(stateDir, 'backups'));
    await writeFile(join(stateDir, 'backups/directorate-2026-12-20T02-30-00.backup'), 'whole');
    await writeFile(join(stateDir, 'backups', LAST_COPY), text);
    expect(await readBackupRecord(stateDir)).toMatchObject({ last: { bytes: 5 }, copy: null });
  });
});
