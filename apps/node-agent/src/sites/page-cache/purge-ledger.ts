import { randomUUID } from 'node:crypto';
import { type PagePurge, type PagePurgesAnswer, PURGES_PER_ANSWER } from '#libs/contracts';

const keyOf = ({ user, origin }: Omit<PagePurge, 'stamp'>): string => `${user} ${origin}`;

/**
 * The purges that this node knows of, including those that it has learned from other nodes. They are state and not
 * messages, so a node that was cut off catches up from any one peer.
 */
export class PurgeLedger {
  /** A cursor from an earlier run of the agent is not comparable, so its sender gets all purges. */
  private readonly runId = randomUUID();
  private revision = 0;
  /** In the order of their revisions. */
  private readonly entries = new Map<string, { readonly purge: PagePurge; readonly revision: number }>();

  /** Records the purges, and returns those that are new to this node. */
  merge(purges: readonly PagePurge[]): PagePurge[] {
    return purges.filter((purge) => {
      if (purge.stamp <= this.stampOf(purge)) return false;
      this.revision += 1;
      this.entries.delete(keyOf(purge));
      this.entries.set(keyOf(purge), { purge, revision: this.revision });
      return true;
    });
  }

  /** Describes a purge that begins on this node. The time keeps its stamp growing although a reboot empties the ledger. */
  createPurge(user: string, origin: string, nowMs: number): PagePurge {
    return { user, origin, stamp: Math.max(nowMs, this.stampOf({ user, origin }) + 1) };
  }

  isCurrent(cursor: string): boolean {
    return cursor === `${this.runId} ${this.revision}`;
  }

  /** Returns the oldest purges that the answer with this cursor did not have. */
  listSince(cursor: string): PagePurgesAnswer {
    if (this.isCurrent(cursor)) return { cursor, purges: [] };
    const [runId, revision] = cursor.split(' ');
    const known = runId === this.runId ? Number(revision) : 0;
    const newer = [...this.entries.values()].filter((entry) => entry.revision > known);
    const last = newer.length > PURGES_PER_ANSWER ? newer[PURGES_PER_ANSWER - 1] : undefined;
    return {
      cursor: `${this.runId} ${last?.revision ?? this.revision}`,
      purges: newer.slice(0, PURGES_PER_ANSWER).map(({ purge }) => purge),
    };
  }

  list(): PagePurge[] {
    return [...this.entries.values()].map(({ purge }) => purge);
  }

  /** Forgets the purges of all sites except these. */
  keep(users: Pick<ReadonlySet<string>, 'has'>): void {
    for (const [key, { purge }] of this.entries) if (!users.has(purge.user)) this.entries.delete(key);
  }

  private stampOf(purge: Omit<PagePurge, 'stamp'>): number {
    return this.entries.get(keyOf(purge))?.purge.stamp ?? -1;
  }
}
