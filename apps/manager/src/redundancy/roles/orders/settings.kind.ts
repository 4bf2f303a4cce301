import { type ConfigurationKind, edited } from '../../../changes/kinds/configuration-kind.js';
import { PatchRedundancy } from '../api/redundancy.dto.js';
import { DEFAULT_SPEC } from '../../model/settings.entity.js';
import type { RedundancySettings } from './redundancy-settings.js';

const DEFAULTS = `'${JSON.stringify(DEFAULT_SPEC)}'`;

/**
 * Describes which redundancy settings are part of the configuration history: those in `spec`. The others are left out,
 * because an undo must not disable failover again, or restore the fence device of hardware that has been replaced.
 */
export const redundancyKind = (settings: RedundancySettings): ConfigurationKind => ({
  type: 'redundancy',
  table: 'redundancy_settings',
  name: `'settings'`,
  where: `t.spec <> ${DEFAULTS}`,
  unset: null,
  machineColumn: null,
  sharedRow: { otherColumns: ['disabled', 'fence_devices'], reset: `spec = ${DEFAULTS}` },
  edits: {
    update: edited(PatchRedundancy, ({ actor, body, terms }) =>
      settings.modification(actor, body, { kind: 'any' }, terms),
    ),
  },
});
