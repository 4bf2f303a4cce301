import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ulid } from 'ulid';
import { describe, expect, it } from 'vitest';
import { openDiskFile } from './source-files.js';

describe(openDiskFile.name, () => {
  it('rejects if the file is gone, even if the reader gives up before it listens for errors', async () => {
    const open = openDiskFile(join(tmpdir(), ulid()));
    await expect(open(() => Promise.reject(new Error('out of time')))).rejects.toThrow('ENOENT');
  });
});
