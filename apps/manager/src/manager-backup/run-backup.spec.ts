import { afterEach, expect, it, vi } from 'vitest';
import { runBackup } from './run-backup.js';

afterEach(() => vi.restoreAllMocks());

it('refuses --new-place without --scheduled, because only a scheduled backup is copied', async () => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  expect(await runBackup(['/nonexistent/today.backup', '--new-place'])).toBe(2);
  expect(write.mock.calls.join()).toContain('--new-place works only with --scheduled');
});
