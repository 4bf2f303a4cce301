import type { EntityManager } from 'typeorm';

const FAILURE = { code: 'command-failed', message: 'The cluster was recovered from a backup.', hint: null };

/**
 * Ends whatever was in progress when the backup was made. It concerns nodes that no longer exist, and the old cluster
 * has probably finished it already.
 */
export async function endUnfinishedWork(tx: EntityManager): Promise<void> {
  await tx.query(
    `UPDATE operation SET state = 'cancelled', error = $1, finished_at = now(), revision = revision + 1 WHERE state = 'running'`,
    [JSON.stringify(FAILURE)],
  );
  await tx.query(`
    UPDATE operation_step SET state = 'skipped', finished_at = now() WHERE state IN ('pending', 'running');
    UPDATE command SET state = 'cancelled', finished_at = now() WHERE state IN ('pending', 'sent');
    UPDATE drain SET state = 'cancelled', ended_at = now() WHERE ended_at IS NULL;
    UPDATE site_move SET phase = 'cancelled', paused_at = NULL, ended_at = now() WHERE ended_at IS NULL;
    DELETE FROM site_copy USING store WHERE store.id = store_id AND kind = 'machine';
    DELETE FROM site_roll_operation;
    DELETE FROM site_restore WHERE is_open;
    DELETE FROM node_task;
    DELETE FROM rolling_run;
    DELETE FROM recovery;
    DELETE FROM account_import;
    DELETE FROM idempotency_record;

    -- Its deadline has passed, and the rollback would bring the old addresses back.
    UPDATE configuration_revision SET state = 'confirmed' WHERE state = 'unconfirmed';

    -- The manager raises an alarm again if its cause still exists.
    UPDATE alarm SET cleared_at = now() WHERE cleared_at IS NULL;
    DELETE FROM alarm_told;
    DELETE FROM alarm_notice;
    DELETE FROM webhook_delivery WHERE finished_at IS NULL;

    -- These may have been used up or revoked after the backup.
    DELETE FROM session;
    DELETE FROM join_token;
    DELETE FROM join_request;`);
}
