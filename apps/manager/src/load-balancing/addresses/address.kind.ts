import type { EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import type { ObjectPair } from '../../changes/model/revision.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { type ConfigurationKind, editsOf } from '../../changes/kinds/configuration-kind.js';
import { CreateAddress, PatchAddress } from './address.dto.js';
import type { AddressesService } from './addresses.service.js';
import { readAddresses } from './read-addresses.js';

/** Registers virtual IPs as a configuration kind, so that revisions and change sets cover them. */
export const addressKind = (addresses: AddressesService): ConfigurationKind => ({
  type: 'address',
  table: 'address',
  name: 't.address',
  where: `t.purpose = 'virtual-ip'`,
  unset: null,
  machineColumn: null,
  edits: editsOf(addresses, CreateAddress, PatchAddress),
  assertRestorable,
});

const OWN_ADDRESSES = `SELECT address FROM address JOIN machine ON machine.id = node_id
  UNION SELECT own->>'address' FROM machine, jsonb_array_elements(addresses) own WHERE state IN ('member', 'quarantined')`;

/** An agent removes a virtual IP that it no longer holds. After a recovery, a former virtual IP can be a node's own. */
async function assertRestorable(tx: EntityManager, pairs: readonly ObjectPair[]): Promise<void> {
  const restored = pairs.flatMap(({ type, before }) => (type === 'address' && before !== null ? [before] : []));
  if (restored.length === 0) return;
  const virtualIps = new Set((await readAddresses(tx, 'virtual-ip')).map(({ address }) => address));
  const own = new Set((await rowsOf<{ address: string }>(tx, OWN_ADDRESSES)).map(({ address }) => address));
  const hint = 'Restore a newer revision, or undo single revisions that do not concern this address.';
  for (const row of restored) {
    const address = String(row['address']);
    const wasNodeAddress = typeof row['node_id'] === 'string';
    if (wasNodeAddress && virtualIps.has(address))
      throw new DomainError('conflict', `${address} would become a node address, but it is now a virtual IP.`, {
        hint,
      });
    if (!wasNodeAddress && own.has(address) && !virtualIps.has(address))
      throw new DomainError('conflict', `${address} would become a virtual IP, but it is now a node's own address.`, {
        hint,
      });
  }
}
