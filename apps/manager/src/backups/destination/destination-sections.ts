import type { EntityManager } from 'typeorm';
import type { DocumentSections } from '#libs/contracts';
import { readDestinationRow } from '../model/backup-destination.entity.js';
import type { SectionContext } from '../../fleet/machine-documents/cluster-view.js';
import { mayHostData, readRepositories } from './repositories.js';

export async function readDestinationSections(
  tx: EntityManager,
  { machines }: SectionContext,
): Promise<Map<string, DocumentSections>> {
  const row = await readDestinationRow(tx);
  if (row?.isEnabled !== true || row.location === null) return new Map();
  const { location, password, markerId } = row;
  const backupDestination = { location, password, markerId, isReadOnly: false };
  const repositories = await readRepositories(tx);
  const nodes = machines.filter((node) => mayHostData(node, repositories));
  return new Map(nodes.map(({ id }) => [id, { backupDestination }]));
}
