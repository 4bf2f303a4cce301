import { expect, it, vi } from 'vitest';
import { checkQuickly, type Repository } from './check-repository.js';

it('does not take a download that broke off for a corrupt pack', async () => {
  const restic: Repository['restic'] = {
    place: '/backups',
    run: (_name, _args, options) => {
      options?.onErrorLine?.(`pack ${'a'.repeat(64)} contains 1 errors: [partial download error: connection lost]`);
      return Promise.reject(new Error('Fatal: repository contains errors'));
    },
    snapshots: vi.fn(),
    setAside: vi.fn(),
    clearCache: () => Promise.reject(new Error('The pack was taken for corrupt')),
  };
  await expect(checkQuickly({ restic, name: 'main', scratchRoot: '' })).rejects.toThrow(
    /cannot be read.*connection lost/,
  );
});
