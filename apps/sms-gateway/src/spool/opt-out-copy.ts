import type { JournalClient } from '../journal/journal-client.js';
import type { DurableMap } from './durable-map.js';

/** The key under which the serial number of the last copied change is kept. It is longer than any sender. */
const SERIAL = 'serial of the last change';

/** This gateway's copy of the numbers that have opted out, so that a STOP also holds while the journal is down. */
export class OptOutCopy {
  private isUpdating = false;

  constructor(private readonly numbers: DurableMap<number>) {}

  has(number: string): boolean {
    return this.numbers.get(number) !== undefined;
  }

  async apply(numbers: readonly string[], isOut: boolean): Promise<void> {
    const differing = numbers.filter((number) => this.has(number) !== isOut);
    await Promise.all(differing.map((number) => this.numbers.force(number, isOut ? 1 : null)));
  }

  /** Copies the next changes, if the journal's serial number shows that there are any. */
  async update(journal: Pick<JournalClient, 'request'>, journalSerial: number): Promise<void> {
    const { numbers } = this;
    const afterSerial = numbers.get(SERIAL) ?? 0;
    if (this.isUpdating || afterSerial === journalSerial) return;
    this.isUpdating = true;
    try {
      if (journalSerial < afterSerial) {
        // The journal was replaced, so start again.
        await Promise.all([SERIAL, ...new Map(numbers.entries()).keys()].map((key) => numbers.force(key, null)));
        return;
      }
      const { changes } = await journal.request('list-opt-outs', { afterSerial });
      await Promise.all(
        changes.map(({ number, isOut }) => (isOut ? numbers.put(number, 1) : numbers.force(number, null))),
      );
      await numbers.put(SERIAL, changes.at(-1)?.serial ?? afterSerial);
    } finally {
      this.isUpdating = false;
    }
  }
}
