import type { ObservedRecovery, RecoveryOrder } from '#libs/contracts';
import { joinNames } from '#libs/domain';
import { errorOutputOf, resticFaultOf } from '#libs/host';
import { formatLocalTime, parseEndOfLocalDay } from '#libs/storage';
import { oneLine } from '../shared/one-line.js';
import type { Snapshot } from '../backups/snapshots.js';

export type Progress = Omit<ObservedRecovery, 'id' | 'attemptId'>;

const NAMED_AT_MOST = 20;

const listNames = (names: readonly string[]): string => joinNames(names, NAMED_AT_MOST);

/** One attempt at restoring a store or a database service. It collects what became of each item. */
export class Attempt {
  /** The time of the backup from which each item was restored. */
  readonly restored = new Map<string, Date>();
  /** The restored items whose backup lacks files that could not be read. */
  readonly incomplete: string[] = [];
  /** The items that had data already. */
  readonly kept: string[] = [];
  /** The items that were never backed up. */
  readonly empty: string[] = [];
  /** Why each of the other items was not restored. */
  readonly failed = new Map<string, string>();

  constructor(
    readonly order: RecoveryOrder,
    readonly signal: AbortSignal,
  ) {}

  /** Whether the snapshot was made by the end of the requested day. */
  allows({ at }: Snapshot): boolean {
    return this.order.day === null || at <= parseEndOfLocalDay(this.order.day);
  }

  fail(name: string, error: unknown): void {
    // The usual advice is about the backup disk, to which a recovery writes nothing.
    const isFull = resticFaultOf(error) === 'full';
    const place = this.order.kind === 'store' ? 'The store' : 'The disk of the databases';
    this.failed.set(name, isFull ? `${place} has too little free space. Enlarge it.` : errorOutputOf(error));
  }

  failAsMissing(name: string): void {
    const { day } = this.order;
    this.failed.set(name, `No backup${day === null ? '' : ` up to ${day}`} has it.`);
  }

  describeProgress(): Progress {
    return { state: 'restoring', detail: `${this.countRestored()}.` };
  }

  describeOutcome(): Progress {
    const { kept, empty, incomplete, failed, order } = this;
    const failedNames = [...failed.keys()];
    const failures = [...new Set(failed.values())].slice(0, NAMED_AT_MOST).map((reason) => {
      const names = listNames(failedNames.filter((name) => failed.get(name) === reason));
      return `Not restored: ${names}. ${oneLine(reason, 400)}`;
    });
    const warnings = [
      ...(incomplete.length === 0
        ? []
        : [
            `Some files could not be read for the backup, and are missing: ${listNames(incomplete)}. An earlier backup may have them.`,
          ]),
      ...(empty.length === 0 ? [] : [`Empty, because no backup has them: ${listNames(empty)}.`]),
      ...(kept.length === 0
        ? []
        : [`Left unchanged, because they were restored earlier or never lost their data: ${listNames(kept)}.`]),
      ...(order.acceptsDataLoss ? failures : []),
    ];
    return {
      state: 'done',
      detail: oneLine([`${this.countRestored()}${this.describeBackups()}.`, ...failures].join(' '), 2000),
      ...(warnings.length === 0 ? {} : { warning: oneLine(warnings.join(' '), 2000) }),
      failedNames: order.acceptsDataLoss ? [] : failedNames,
    };
  }

  private countRestored(): string {
    const { kind, items } = this.order;
    return `${kind === 'store' ? 'Directories' : 'Databases'} restored: ${this.restored.size} of ${items.length}`;
  }

  private describeBackups(): string {
    const times = [...new Set(this.restored.values())].map(formatLocalTime).sort();
    const [oldest, newest] = [times[0], times.at(-1)];
    if (oldest === undefined) return '';
    return oldest === newest ? `, from the backup of ${oldest}` : `, from backups between ${oldest} and ${newest}`;
  }
}
