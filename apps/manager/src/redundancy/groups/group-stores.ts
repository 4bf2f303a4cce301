import type { EntityManager } from 'typeorm';
import type { DocumentSections } from '#libs/contracts';
import { DomainError, type FieldFault } from '#libs/errors';
import type { StoreUser } from '../../storage/stores/store-users.js';
import { preparedRows } from '../../platform/database/prepared.js';
import { candidatesOf, type Group, type GroupSpec, type Identity } from './group.js';

/** Lists each node that may hold an identity that has a store. */
export const listStoreUsers = (groups: readonly Group[]): (StoreUser & { readonly identity: Identity })[] =>
  groups.flatMap(({ spec }) =>
    spec.identities.flatMap((identity) => {
      const { store } = identity;
      return store === undefined ? [] : candidatesOf(spec, identity).map((nodeId) => ({ nodeId, store, identity }));
    }),
  );

const readStoreNames = async (tx: EntityManager): Promise<string[]> =>
  (await preparedRows<{ name: string }>(tx, 'SELECT name FROM store')).map(({ name }) => name);

/** Adds the section `identityStores`. It runs for every change, so it also refuses the removal of a store by an undo. */
export async function addStoreSections(
  tx: EntityManager,
  groups: readonly Group[],
  sections: Map<string, DocumentSections>,
): Promise<Map<string, DocumentSections>> {
  const users = listStoreUsers(groups);
  const names = users.length === 0 ? [] : await readStoreNames(tx);
  for (const { nodeId, store, identity } of users) {
    if (!names.includes(store))
      throw new DomainError('conflict', `The identity ${identity.name} needs the store ${store}.`, {
        hint: 'Give the identity another store, or none, first.',
      });
    const own = sections.get(nodeId);
    sections.set(nodeId, {
      ...own,
      identityStores: [...(own?.identityStores ?? []), { roleId: identity.roleId, store }],
    });
  }
  return sections;
}

export async function storeFaults(tx: EntityManager, spec: GroupSpec): Promise<FieldFault[]> {
  const names = await readStoreNames(tx);
  return spec.identities.flatMap((identity, place): FieldFault[] => {
    if (identity.store === undefined) return [];
    const pointer = `/spec/identities/${place}/store`;
    if (!names.includes(identity.store)) return [{ pointer, message: 'is not the name of a store' }];
    if (spec.isPreloaded) {
      const hint = "A preloaded standby would write to the holder's files. Turn preloading off.";
      return [{ pointer, message: 'cannot be used in a preloaded group', hint }];
    }
    return [];
  });
}
