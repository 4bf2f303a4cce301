import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { rowsOf } from '../../platform/database/rows-of.js';
import { IN_LOCK_ORDER } from './command-locks.js';

/**
 * Replaces older configuration commands with newer ones. A configuration document contains a node's complete desired
 * state, so only the newest document needs to be sent.
 */
@Injectable()
export class SupersededCommands {
  /**
   * Marks all older unanswered configuration commands for the node as superseded by the newer command, including
   * commands that were already superseded. They then wait for the newer command's outcome.
   */
  async supersedeOlder(tx: EntityManager, newer: { readonly id: string; readonly machineId: string }): Promise<void> {
    await tx.query(
      `UPDATE command SET state = 'superseded', superseded_by = $1 WHERE id = ANY (ARRAY(
         SELECT id FROM command WHERE machine_id = $2 AND id <> $1 AND type = 'machine-state.apply'
           AND finished_at IS NULL ${IN_LOCK_ORDER}))`,
      [newer.id, newer.machineId],
    );
  }

  /** Returns the superseded commands that this command's outcome also applies to, oldest first. */
  async waitingFor(tx: EntityManager, id: string): Promise<string[]> {
    const rows = await rowsOf<{ id: string }>(
      tx,
      `SELECT id FROM command WHERE superseded_by = $1 AND finished_at IS NULL ${IN_LOCK_ORDER}`,
      [id],
    );
    return rows.map((row) => row.id).reverse();
  }
}
