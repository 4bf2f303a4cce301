import { Transactor } from '../../../../apps/manager/src/platform/database/transactor.js';
import type { NewOperation } from '../../../../apps/manager/src/records/operations/operation.js';
import { OperationsService } from '../../../../apps/manager/src/records/operations/operations.service.js';
import type { ApiClient } from '../../harness/api-client.js';
import type { TestCluster } from '../../harness/cluster.js';

/** Starts an operation of this user that runs until the test ends it. Returns its id. */
export async function startOperation(
  { manager: { app } }: TestCluster,
  user: ApiClient,
  operation: Omit<NewOperation, 'actor' | 'steps'>,
): Promise<string> {
  const { id: userId, name: userName } = (await user.get('/users/me')).body as { id: string; name: string };
  const actor = { userId, userName, tokenId: null, tokenName: null };
  const { id } = await app
    .get(Transactor)
    .run((tx) => app.get(OperationsService).create(tx, { ...operation, actor, steps: [] }));
  return id;
}
