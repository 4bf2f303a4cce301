import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { nodesQuery } from '../../api/machines.js';
import { texts } from '../../texts/index.js';
import { Ticks } from '../../ui/dialogs/choices.js';
import { wordsIn } from '../../ui/typed.js';

const t = texts.redundancyGroups;

interface CatalogueTicksProps {
  readonly nodeId: string;
  /** The comma-separated names of the selected services. Names that the node does not have are kept. */
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/** Offers the programs and systemd units in a node's service catalogue. */
export function CatalogueTicks({ nodeId, value, onChange }: CatalogueTicksProps): ReactElement | null {
  const node = useQuery(nodesQuery).data?.items.find(({ id }) => id === nodeId);
  if (node === undefined || node.status.services.length === 0) return null;
  return (
    <Ticks
      label={t.catalogueOf(node.name)}
      help={t.catalogueHelp}
      isOrdered
      options={node.status.services.map(({ name }) => [name, name] as const)}
      chosen={wordsIn(value)}
      onChange={(chosen) => onChange(chosen.join(', '))}
    />
  );
}
