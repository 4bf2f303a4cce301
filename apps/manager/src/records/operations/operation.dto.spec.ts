import { describe, expect, it } from 'vitest';
import { toOperationView } from './operation.dto.js';
import type { Operation } from './operation.js';

function showResult(kind: string, result: object): unknown {
  const at = new Date(0);
  const operation: Partial<Operation> = {
    kind,
    result,
    steps: [],
    log: [],
    error: null,
    createdAt: at,
    updatedAt: at,
    finishedAt: at,
  };
  return toOperationView(operation as Operation).result;
}

describe('the view of an operation', () => {
  it.each(['site.examine-htaccess', 'site.examine-cpanel', 'mail.trace'])('hides the secret result of %s', (kind) => {
    expect(showResult(kind, { encrypted: 'ciphertext' })).toBeNull();
  });

  it('shows any other result', () => {
    expect(showResult('database.dump', { file: 'shop.sql.gz' })).toEqual({ file: 'shop.sql.gz' });
  });
});
