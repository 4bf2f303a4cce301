import { type ConfigurationKind, edited, removed } from '../../changes/kinds/configuration-kind.js';
import { CreateRedundancyGroup, PatchRedundancyGroup } from './group.dto.js';
import type { RedundancyGroups } from './groups.service.js';

const ANY = { kind: 'any' } as const;

export const groupKind = (groups: RedundancyGroups): ConfigurationKind => ({
  type: 'redundancy-group',
  table: 'redundancy_group',
  name: 't.name',
  where: 'true',
  unset: 'name = id',
  machineColumn: null,
  scope: 'cluster:write',
  edits: {
    create: edited(CreateRedundancyGroup, ({ actor, body, terms, id }) => groups.creation(actor, body, terms, id)),
    update: edited(PatchRedundancyGroup, ({ actor, id, body, terms }) =>
      groups.modification(actor, id, body, ANY, terms),
    ),
    delete: removed(({ actor, id, terms }) => groups.removal(actor, id, ANY, terms)),
  },
});
