import { isLaterEntry, type Report } from '#libs/contracts';

/**
 * Retention class of a stream entry. Only the newest `snapshot` is kept. `record` entries (events, outcomes) and
 * `statistics` are kept until they are read.
 */
export type Shelf = 'snapshot' | 'record' | 'statistics';

export interface StoredReport {
  /** The entry's id in the Redis stream. */
  readonly id: string;
  readonly shelf: Shelf;
  readonly bytes: number;
}

const MIB = 1024 * 1024;
/** Bytes per node, limited because all nodes share one Redis. The last report may exceed the limit. */
const SPACE: Readonly<Record<Exclude<Shelf, 'snapshot'>, number>> = { record: 4 * MIB, statistics: 4 * MIB };

export function shelfOf(kind: Report['kind']): Shelf {
  if (kind === 'machine') return 'snapshot';
  return kind === 'statistics' ? 'statistics' : 'record';
}

/** Tracks this node's entries in its stream, oldest first, and the space that is left. */
export class StreamSpace {
  private stored: StoredReport[] = [];

  add(report: StoredReport): void {
    this.stored.push(report);
  }

  /** Drops the entries up to and including this ID, which the manager has read. */
  forgetUpTo(id: string): void {
    this.stored = this.stored.filter((one) => isLaterEntry(one.id, id));
  }

  /** If true, one more report of any size may be written. */
  hasSpace(shelf: Shelf): boolean {
    return shelf === 'snapshot' || sizeOf(this.on(shelf)) < SPACE[shelf];
  }

  /** Removes and returns the entries that must be deleted before another report is written, oldest first. */
  makeSpace(shelf: Shelf): StoredReport[] {
    const gone = new Set<StoredReport>();
    let left = sizeOf(this.on(shelf));
    for (const one of this.on(shelf)) {
      if (shelf !== 'snapshot' && left < SPACE[shelf]) break;
      gone.add(one);
      left -= one.bytes;
    }
    this.stored = this.stored.filter((one) => !gone.has(one));
    return [...gone];
  }

  private on(shelf: Shelf): readonly StoredReport[] {
    return this.stored.filter((one) => one.shelf === shelf);
  }
}

const sizeOf = (reports: readonly StoredReport[]): number => reports.reduce((sum, { bytes }) => sum + bytes, 0);
