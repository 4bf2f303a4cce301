import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { rowsOf } from './rows-of.js';

/**
 * Whether this cluster is a test copy that was recovered from backups while the original still runs. Code that would
 * act on the world outside of the cluster must ask first. What nodes may do is decided in `fleet/rehearsal`.
 */
export class Rehearsal {
  constructor(readonly isOn: boolean) {}

  /** The flag is set before the manager first starts and is never cleared, so one reading is enough. */
  static async read(tx: EntityManager): Promise<Rehearsal> {
    return new Rehearsal((await rowsOf(tx, 'SELECT id FROM cluster WHERE is_rehearsal')).length > 0);
  }

  /** Returns null outside of a rehearsal. `action` is a phrase such as "send webhooks". */
  explainRefusal(action: string): string | null {
    return this.isOn ? `This cluster is a rehearsal of a recovery, so it does not ${action}.` : null;
  }

  /** Throws in a rehearsal. */
  refuse(action: string): void {
    const refusal = this.explainRefusal(action);
    if (refusal !== null) throw new DomainError('conflict', refusal);
  }
}
