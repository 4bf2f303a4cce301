import { type ConfigurationKind, editsOf } from '../../changes/kinds/configuration-kind.js';
import { CreateSite, PatchSite } from './site.dto.js';
import type { SitesService } from './sites.service.js';

export const siteKind = (sites: SitesService): ConfigurationKind => ({
  type: 'site',
  table: 'site',
  name: 't.name',
  where: 'true',
  // Only operators can undo and restore revisions. If an undo or restore suspends a site again, the suspension
  // therefore counts as an operator's, and a grant holder cannot lift it.
  unset: 'stopped_by_grant = false',
  unrecorded: [
    'stopped_by_grant',
    'domains_around_at_deletion',
    'pages_purged_at',
    'php_restarted_at',
    'processes_ended_at',
  ],
  unrestored: ['former_store'],
  machineColumn: null,
  edits: editsOf(sites, CreateSite, PatchSite),
});
