import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { rowsOf } from '../../platform/database/rows-of.js';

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
    // An outcome locks its own command before those that wait for it. The same order here avoids a deadlock.
    for (const which of [
      `state IN ('pending', 'sent')`,
      `state = 'superseded' AND finished_at IS NULL AND superseded_by IS DISTINCT FROM $1`,
    ]) {
      await tx.query(
        `UPDATE command SET state = 'superseded', superseded_by = $1
         WHERE machine_id = $2 AND id <> $1 AND type = 'machine-state.apply' AND ${which}`,
        [newer.id, newer.machineId],
      );
    }
  }

  /** Returns the superseded commands that this command's outcome also applies to. */
  async waitingFor(tx: EntityManager, id: string): Promise<string[]> {
    const rows = await rowsOf<{ id: string }>(
      tx,
      `SELECT id FROM command WHERE superseded_by = $1 AND finished_at IS NULL ORDER BY id FOR UPDATE`,
      [id],
    );
    return rows.map((row) => row.id);
  }
}
