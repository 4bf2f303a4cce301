import { type ConfigurationKind, editsOf } from '../../changes/kinds/configuration-kind.js';
import { CreateStore, PatchStore } from './store.dto.js';
import type { StoresService } from './stores.service.js';

export const storeKind = (stores: StoresService): ConfigurationKind => ({
  type: 'store',
  table: 'store',
  name: 't.name',
  where: 'true',
  unset: null,
  machineColumn: 'node_id',
  // An undo or restore must not change these columns. They say where the store's newest files are, and an undo does not
  // move files. A store cannot shrink either, and its size from before a recovery may not fit its new node.
  unrecorded: ['replica'],
  unrestored: ['node_id', 'device', 'size_bytes'],
  describeUnrestored: (name) => `The store ${name} keeps its size and its node, because an undo moves no files.`,
  edits: editsOf(stores, CreateStore, PatchStore),
});
