import type { WatchedTable } from '../../../platform/common/table-changes.js';
import type { RolesSnapshot } from '../status/roles-snapshot.js';

/** Roles come from many kinds of objects, but a new role or voter always changes the documents of its nodes. */
export const ROLE_TABLES: readonly WatchedTable[] = ['machine_state', 'redundancy_settings', 'writer_role_order'];

export const areRolesUnused = ({ section, voterIds, orders, settings }: RolesSnapshot): boolean =>
  section.roles.length + voterIds.length + orders.size === 0 && settings.disabled === null;
