/** The tables that have the trigger `announce_change`. Another table needs a migration that adds the trigger. */
export const WATCHED_TABLES = [
  'account_import',
  'address_provider',
  'alarm',
  'alarm_notification',
  'automatic_certificate',
  'certificate_authority',
  'command',
  'configuration_change',
  'configuration_revision',
  'database_service',
  'dns_service',
  'drain',
  'event',
  'ha_run',
  'machine',
  'machine_state',
  'mail_service',
  'node_maintenance',
  'recovery',
  'redundancy_group',
  'redundancy_settings',
  'rolling_run',
  'service_domain',
  'site_move',
  'site_restore',
  'sms_monitor',
  'store',
  'trusted_proxy',
  'virtual_service',
  'webhook_delivery',
  'writer_role_order',
  'writer_role_switch',
] as const;

export type WatchedTable = (typeof WATCHED_TABLES)[number];

/** A moment, with which later writes are compared. */
export interface ChangeMark {
  /** Also true whenever a write could have gone unnoticed, and once the mark is some minutes old. */
  mayHaveChanged(tables: readonly WatchedTable[]): boolean;
}

/** Knows without a query whether anybody has written to a table. */
export abstract class TableChanges {
  /** Call this before reading the tables, so that a commit during the read counts as a change. */
  abstract mark(): ChangeMark;
}
