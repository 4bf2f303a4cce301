import type { EntityManager } from 'typeorm';
import type { ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { readRemovedNodeIds } from '../../fleet/machines/removed-nodes.js';
import { SEALED } from '../../platform/secrets/seal-mark.js';
import type { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { listMailNodes } from './mail-nodes.js';

/**
 * Returns the encrypted password with which the app servers log in once a node has been removed. It is derived from the
 * list of removed nodes, so none of them has ever been sent it, and no undo brings an earlier one back.
 */
export async function readRotatedSitesPassword(
  tx: EntityManager,
  cipher: SecretCipher,
  machines: readonly ViewedMachine[],
): Promise<string | undefined> {
  const removedIds = await readRemovedNodeIds(tx);
  // An agent of release 0.4 would keep expecting the first password.
  const isUnderstood = listMailNodes(machines).every(({ sections }) => sections?.includes('removedNodes'));
  if (removedIds.length === 0 || !isUnderstood) return undefined;
  return SEALED + (await cipher.encryptRepeatably(await cipher.derive(`sites' mail without ${removedIds.join()}`)));
}
